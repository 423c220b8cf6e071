package replace

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/inferadb/infra/operate/lock"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/rolling"
)

// wasToLeave reports whether this command has drained a node and noted that it leaves. It may have been killed before
// it asked for the reset, or the reset may have failed. A node whose reset runs ignores a second one.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_controller.go#L119
func wasToLeave(o *observe.Observation, n *observe.Node) bool {
	return o.IsLeaving(n) && strings.HasPrefix(o.Leaving[n.Name], "make replace-machines ") &&
		n.Kubernetes != nil && n.Kubernetes.Cordoned != ""
}

// firstBegun returns the place of the machine that a run goes on with, or -1. A second one stays in the way: it may be
// another member of etcd.
func firstBegun(work []replacement) int {
	return slices.IndexFunc(work, func(one replacement) bool { return one.begun })
}

// checkKilled refuses to go on with a machine whose run is still at work: its update would meet that of this one.
func (r *Replace) checkKilled(ctx context.Context, run *rolling.Run, work []replacement) error {
	if r.DryRun || firstBegun(work) < 0 {
		return nil
	}
	return lock.Idle(ctx, run.Op.Kubernetes, r.Out, r.Renew)
}

// howToGoOn returns the remedy for a machine that was to leave, and that this run does not go on with.
func (r *Replace) howToGoOn(n *observe.Node) string {
	byName := fmt.Sprintf("to replace it: %s MACHINE=%s", r.Command("replace-machines"), n.Name)
	switch {
	case n.TalosError == "":
		return byName + "; to keep it: kubectl uncordon " + n.Kubernetes.Name
	case n.RunsPods():
		return "its Talos API does not answer: " + n.TalosError + "; check the route to it, or wait if it shuts down"
	}
	return "it does not answer; " + byName
}
