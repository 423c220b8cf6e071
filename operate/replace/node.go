package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/inferadb/infra/operate/lock"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/rolling"
)

// next replaces the next machine, once all gates pass, and reports whether there was one. After the last one it waits
// for the gates once more.
func (r *Replace) next(ctx context.Context) (bool, error) {
	runs, machines, err := r.open(ctx)
	if err != nil {
		return false, err
	}
	defer rolling.CloseRuns(ctx, runs)
	for _, run := range runs {
		o := run.Op.Observe(ctx)
		if err := r.forgetFinished(ctx, run, o); err != nil {
			return false, err
		}
		work := slices.DeleteFunc(r.plan(o, machines), func(one replacement) bool {
			return one.node.Name == r.Machine && slices.Contains(r.done, r.Machine)
		})
		r.leaveOut(run, o, work)
		if len(work) == 0 || !work[0].left && !work[0].hangs {
			if o, err = run.WaitForGates(ctx, 2); err != nil {
				return false, err
			}
		}
		if len(work) == 0 {
			continue
		}
		name := work[0].node.Name
		switch {
		case ctx.Err() != nil:
			return false, fmt.Errorf("interrupted before %s", name)
		case slices.Contains(r.done, name):
			return false, fmt.Errorf("%s was replaced, and still: %s", name, machines[name].Differences[0])
		}
		if err := r.LockAll(ctx, []*rolling.Run{run}); err != nil {
			return false, err
		}
		r.Logf("machine %d of %d: %s", len(r.done)+1, len(r.done)+len(work), name)
		if err := r.replace(ctx, run, o, name, machines[name]); err != nil {
			return false, fmt.Errorf("%s: %w", name, err)
		}
		r.done = append(r.done, name)
		return true, nil
	}
	return false, nil
}

// forgetFinished takes away the notes of machines that the first update has made: a later fault of one would be taken
// for its leaving.
func (r *Replace) forgetFinished(ctx context.Context, run *rolling.Run, o *observe.Observation) error {
	for _, name := range r.finishes {
		if o.Leaving[name] == "" {
			continue
		}
		if err := lock.Note(ctx, run.Op.Kubernetes, observe.LeavingPrefix+name, ""); err != nil {
			return fmt.Errorf("%s is made, and the lock keeps the note that it leaves: %w", name, err)
		}
	}
	return nil
}

// replace lets a node leave, and has an update make its machine anew. The new one joins by itself.
func (r *Replace) replace(
	ctx context.Context,
	run *rolling.Run,
	o *observe.Observation,
	name string,
	state MachineState,
) error {
	var err error
	switch n := o.Node(name); {
	case hasLeft(o, n):
	case r.Machine == name && hangs(o, n):
		state.Hangs = true
		err = r.giveUp(ctx, run, n)
	default:
		o, err = r.retire(ctx, run, o, n)
	}
	if err != nil {
		return err
	}
	// A machine that has left is made anew.
	ctx = context.WithoutCancel(ctx)
	if err := rolling.DeleteNode(ctx, run.Op.Kubernetes, o.Node(name)); err != nil {
		return fmt.Errorf("it has left, and %w", err)
	}
	r.Logf("%s: an update makes a new machine", name)
	if err := r.Remake(ctx, name, state); err != nil {
		return err
	}
	return lock.Note(ctx, run.Op.Kubernetes, observe.LeavingPrefix+name, "")
}

// giveUp notes that a machine which hangs leaves. Nothing can be asked of it. Without its node, Kubernetes makes its
// pods elsewhere, and the update ends the machine before a volume can be attached there. The new machine takes the
// place of a control plane's member of etcd: Talos removes one that has its name.
// https://github.com/siderolabs/talos/blob/v1.14.1/internal/app/machined/pkg/system/services/etcd.go
func (r *Replace) giveUp(ctx context.Context, run *rolling.Run, n *observe.Node) error {
	if n.ControlPlane {
		if err := r.SaveAll(ctx, []*rolling.Run{run}); err != nil {
			return err
		}
	}
	return lock.Note(ctx, run.Op.Kubernetes, observe.LeavingPrefix+n.Name, r.Again)
}

// retire drains a node and lets it leave for good.
func (r *Replace) retire(
	ctx context.Context,
	run *rolling.Run,
	o *observe.Observation,
	n *observe.Node,
) (*observe.Observation, error) {
	if n.ControlPlane && !slices.ContainsFunc(r.done, func(name string) bool { return o.Node(name) != nil }) {
		if err := r.SaveAll(ctx, []*rolling.Run{run}); err != nil {
			return nil, err
		}
	}
	ready, err := run.PrepareRestart(ctx, o, n)
	if err != nil && wasToLeave(o, n) {
		return nil, err // Its reset may be running.
	}
	if err != nil {
		return nil, errors.Join(err, run.Restore(context.WithoutCancel(ctx), n))
	}
	r.started[n.Name] = ready.Node(n.Name).StaticPods[observe.Components[0]].Started
	knows := func(o *observe.Observation) bool {
		return slices.ContainsFunc(o.Following(), func(other *observe.Node) bool { return other.Name != n.Name })
	}
	return ready, run.Retire(ctx, ready, n.Name, knows)
}
