package replace

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const command = "make replace-machines STACK=staging"

// noteLeaving leaves a node as the command does before it asks for the reset.
func noteLeaving(o *observe.Observation, n *observe.Node) {
	o.Leaving[n.Name], n.Kubernetes.Cordoned = command, drain.ByUpgrade
}

// TestAMachineThatWasAboutToLeave goes first, and is the only one that may be away. Where it cannot go, the remedy is
// not the command that has just refused.
func TestAMachineThatWasAboutToLeave(t *testing.T) {
	const leader, other = observetest.ClusterName + "-control-plane-0", observetest.ClusterName + "-control-plane-1"
	for name, test := range map[string]struct {
		change        func(*observe.Observation, MachineStates)
		plan, refusal string
	}{
		"it answers": {change: func(*observe.Observation, MachineStates) {}, refusal: `^\[\]$`,
			plan: "^" + leader + ": .*an earlier run has begun with it"},
		"another command has it": {refusal: "interrupted: make control-planes",
			change: func(o *observe.Observation, _ MachineStates) { o.Leaving[leader] = "make control-planes TO=1" }},
		"another member is lost": {refusal: other,
			change: func(o *observe.Observation, _ MachineStates) { observetest.Silence(o.Nodes[1]) }},
		"another was about to leave too": {refusal: "MACHINE=" + leader + "; to keep it: kubectl uncordon ",
			change: func(o *observe.Observation, _ MachineStates) { noteLeaving(o, o.Nodes[1]) }},
		"it hangs since": {refusal: command + " MACHINE=" + leader,
			change: func(o *observe.Observation, _ MachineStates) { observetest.Silence(o.Nodes[0]) }},
		"the route to it is broken": {refusal: "no answer in time; check the route",
			change: func(o *observe.Observation, _ MachineStates) { o.Nodes[0].TalosError = "no answer in time" }},
		"it differs no more": {plan: leader + " was about to leave.* MACHINE=" + leader, refusal: "MACHINE=" + leader,
			change: func(_ *observe.Observation, machines MachineStates) { delete(machines, leader) }},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			o.Leaving = map[string]string{}
			noteLeaving(o, o.Nodes[0])
			machines := allDiffer(o)
			test.change(o, machines)
			r := &Replace{Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}}}
			work := r.plan(o, machines)
			lines := append(describeReplacements(o, work, nil), r.describeOthers(o, work, machines)...)
			assert.Regexp(t, test.plan, strings.Join(lines, "\n"))
			assert.Regexp(t, test.refusal, fmt.Sprint(r.problems(&rolling.Run{Settings: &r.Settings}, o, work, nil)))
		})
	}
}

// replacing returns the command for machines that differ, whose updates succeed.
func replacing(s *rollingtest.Simulated, machines MachineStates, out *rollingtest.Hooked) *Replace {
	r := &Replace{
		Settings: s.Settings(out),
		Read:     func(context.Context) (*deployed.Stack, MachineStates, error) { return s.Stack(), machines, nil },
		Up:       func(context.Context, string) error { return nil },
		Remake: func(_ context.Context, name string, _ MachineState) error {
			remake(s, name)
			delete(machines, name)
			return nil
		},
	}
	r.Renew = 2 * time.Second // A busy computer renews the lock in time.
	return r
}

// TestAReplacementThatWasKilledBeforeTheReset goes on with the same command, which is refused while the first one runs.
func TestAReplacementThatWasKilledBeforeTheReset(t *testing.T) {
	t.Parallel()
	for name, uncordoned := range map[string]bool{"as it was left": false, "uncordoned since": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := rollingtest.Start(t, rollingtest.WithFlannel)
			machines := MachineStates{observetest.ClusterName + "-control-plane-1": differing}
			var killed sync.WaitGroup
			first := replacing(s, machines, &rollingtest.Hooked{Hook: func(line string) {
				if strings.Contains(line, "leaving etcd") {
					out := &rollingtest.Hooked{}
					said := rollingtest.Ends(t, progress.Refused, "works on this cluster now",
						replacing(s, machines, out).Run(t.Context()), out)
					assert.NotContains(t, said, "an update first")
					runtime.Goexit()
				}
			}})
			killed.Go(func() { t.Errorf("it was not killed: %v", first.Run(t.Context())) })
			killed.Wait()
			require.NotContains(t, strings.Join(s.Log(), "\n"), ": Reset")
			if uncordoned {
				k, err := clients.OpenKubernetes(s.Kubeconfig())
				require.NoError(t, err)
				require.NoError(t, drain.Uncordon(t.Context(), k, s.Listed(1).Kubernetes.Name))
			}
			out := &rollingtest.Hooked{}
			rollingtest.Ends(t, 0, "control-plane-1: an update makes a new machine",
				replacing(s, machines, out).Run(t.Context()), out)
			assert.Empty(t, machines)
			assert.Empty(t, s.Observe().Leaving)
			s.Settled()
		})
	}
}
