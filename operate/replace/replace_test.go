package replace

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/repair"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// differing is a machine that is to become larger.
var differing = MachineState{Differences: []string{"machine type t4g.medium becomes t4g.xlarge"}}

// allDiffer are the machines of an observation, each with the same difference.
func allDiffer(o *observe.Observation) MachineStates {
	machines := MachineStates{}
	for _, n := range o.Nodes {
		machines[n.Name] = differing
	}
	return machines
}

// TestPlanOfReplacements decides by an observation, without any server.
func TestPlanOfReplacements(t *testing.T) {
	short := func(work []replacement) (names []string) {
		for _, one := range work {
			names = append(names, strings.TrimPrefix(one.node.Name, observetest.ClusterName+"-"))
		}
		return names
	}
	for name, test := range map[string]struct {
		change func(*observe.Observation, MachineStates)
		only   string
		want   []string
		lines  string
	}{
		"the leader of etcd is the last control plane": {
			want:  []string{"control-plane-1", "control-plane-2", "control-plane-0", "workers-0", "workers-1"},
			lines: "workers-0: machine type t4g.medium becomes t4g.xlarge; its disk is deleted, with all data that pods have on it"},
		"what is as it should be stays": {change: func(_ *observe.Observation, machines MachineStates) {
			clear(machines)
			machines[observetest.ClusterName+"-workers-1"] = differing
		}, want: []string{"workers-1"}},
		"nothing differs": {change: func(_ *observe.Observation, machines MachineStates) { clear(machines) }, lines: "nothing to do"},
		"the only copy of data stays": {change: func(o *observe.Observation, _ MachineStates) {
			o.Cluster.Want.Pools[0].Workload = cluster.Stateful
		}, want: []string{"control-plane-1", "control-plane-2", "control-plane-0"},
			lines: "its disk may have the only copy of data; once there is another: make replace-machines STACK=staging MACHINE=" +
				observetest.ClusterName + "-workers-0"},
		"a machine is replaced by its name": {only: observetest.ClusterName + "-workers-0", change: func(o *observe.Observation, machines MachineStates) {
			o.Cluster.Want.Pools[0].Workload = cluster.Stateful
			clear(machines)
		}, want: []string{"workers-0"}, lines: "workers-0: a new machine like this one"},
		"one that has left comes first": {change: func(o *observe.Observation, _ MachineStates) {
			observetest.Silence(o.Nodes[2])
			o.Members = o.Members[:2]
			observetest.Silence(o.Nodes[4])
			o.Nodes[4].Kubernetes = nil
		}, want: []string{"control-plane-2", "workers-1", "control-plane-1", "control-plane-0", "workers-0"},
			lines: "it has left the cluster already"},
		"an image changes in place": {change: func(o *observe.Observation, machines MachineStates) {
			clear(machines)
			o.Nodes[3].Schematic = "abc"
		}, lines: "workers-0 stays: its image is of another schematic, which changes in place: make upgrade STACK=staging"},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			machines := allDiffer(o)
			if test.change != nil {
				test.change(o, machines)
			}
			r := &Replace{Machine: test.only, Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}}}
			work := r.plan(o, machines)
			assert.Equal(t, test.want, short(work))
			lines := append(describeReplacements(o, work, nil), r.describeOthers(o, work, machines)...)
			assert.Contains(t, strings.Join(lines, "\n"), test.lines)
		})
	}
}

// TestOnlyControlPlaneIsNotReplaced: etcd would go with it.
func TestOnlyControlPlaneIsNotReplaced(t *testing.T) {
	o := observetest.Observe(t)
	o.Nodes, o.Cluster.ControlPlanes, o.Members = o.Nodes[:1], o.Cluster.ControlPlanes[:1], o.Members[:1]
	r := &Replace{Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}}}
	run := &rolling.Run{Settings: &r.Settings}
	found := r.problems(run, o, r.plan(o, allDiffer(o)), nil)
	require.Len(t, found, 1)
	assert.Contains(t, found[0].String(), "it is the only control plane, and all data of etcd would go with it; "+
		"let etcd have more members first: make control-planes STACK=staging TO=3")
}

// remake makes a machine anew, as an update does.
func remake(s *rollingtest.Simulated, name string) {
	s.RemoveMachine(name)
	s.AddMachine(name, strings.TrimRight(strings.TrimPrefix(name, observetest.ClusterName+"-"), "-0123456789"))
}

// TestWhatANamedMachineHas wrong does not keep it from being replaced, and what others have does.
func TestWhatANamedMachineHas(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*observe.Observation)
		// only is the control plane that is named; without it a worker is.
		only int
		want []string
	}{
		"it hangs": {change: func(o *observe.Observation) {
			observetest.Silence(o.Nodes[4])
			o.Workloads = append(o.Workloads, observe.Workload{Kind: "DaemonSet", Name: "cilium", Ready: 5, Desired: 6})
			o.Workloads[0].Ready = 1
			o.Budgets = []observe.Budget{{Namespace: "db", Name: "ledger", Nodes: []string{o.Nodes[4].Name}}}
		}},
		"a control plane that runs and does not answer": {only: 1, change: func(o *observe.Observation) {
			o.Nodes[1].TalosError = "no answer in time"
		}, want: []string{"reach"}},
		"a control plane with a slow disk": {only: 1, change: func(o *observe.Observation) { o.Nodes[1].Etcd.AppliedIndex = 1 }},
		"its kubelet does not work":        {change: func(o *observe.Observation) { o.Nodes[4].Kubernetes.Ready = false }},
		"the route to it does not work":    {change: func(o *observe.Observation) { o.Nodes[4].TalosError = "no answer in time" }},
		"another hangs as well": {change: func(o *observe.Observation) {
			observetest.Silence(o.Nodes[4])
			observetest.Silence(o.Nodes[3])
		}, want: []string{"reach", "nodes"}},
		"etcd has lost a member": {change: func(o *observe.Observation) {
			observetest.Silence(o.Nodes[4])
			observetest.Silence(o.Nodes[1])
		}, want: []string{"reach", "nodes"}},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			test.change(o)
			r := &Replace{Machine: o.Nodes[cmp.Or(test.only, 4)].Name, Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}}}
			var gates []string
			for _, f := range r.problems(&rolling.Run{Settings: &r.Settings}, o, r.plan(o, nil), nil) {
				gates = append(gates, f.Gate)
			}
			assert.Equal(t, test.want, gates)
		})
	}
}

// TestReplaceAMachineThatHangs makes a worker and a control plane anew that nobody can ask to leave.
func TestReplaceAMachineThatHangs(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, strings.Replace(rollingtest.WithFlannel, "provider: aws", "provider: gcp", 1))
	s.Guard(s.Listed(4).Kubernetes.Name)
	for _, suffix := range []string{"workers-1", "control-plane-1"} {
		name, leftOut := observetest.ClusterName+"-"+suffix, ""
		s.Fault(suffix, "unreachable")
		s.Eventually(func(context.Context) error {
			if o := s.Observe(); !hangs(o, o.Node(name)) {
				return errors.New("it works")
			}
			return nil
		})
		out := &rollingtest.Hooked{}
		r := &Replace{
			Settings: s.Settings(out), Machine: name,
			Read: func(context.Context) (*deployed.Stack, MachineStates, error) { return s.Stack(), nil, nil },
			Up: func(_ context.Context, hangs string) error {
				leftOut = hangs
				return nil
			},
			Remake: func(_ context.Context, name string, was MachineState) error {
				assert.True(t, was.Hangs)
				remake(s, name)
				return nil
			},
		}
		rollingtest.Ends(t, 0, suffix+": a new machine like this one; it does not answer, so nothing is drained", r.Run(t.Context()), out)
		assert.Equal(t, name, leftOut, "no update can configure it")
		s.Settled()
	}
	assert.NotContains(t, strings.Join(s.Log(), "\n"), ": Reset")
}

// TestReplaceMachines replaces a control plane and a worker. Each time the update that makes the new machine fails, and
// another run goes on.
func TestReplaceMachines(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.WithFlannel)
	machines := MachineStates{}
	ctx, remakeLater := t.Context(), cutOffOnce(s, machines)
	replace := func(code int, message string, change func(*Replace)) string {
		out := &rollingtest.Hooked{}
		r := &Replace{
			Settings: s.Settings(out),
			Read:     func(context.Context) (*deployed.Stack, MachineStates, error) { return s.Stack(), machines, nil },
			Up:       func(context.Context, string) error { return nil },
			Remake:   remakeLater,
		}
		if change != nil {
			change(r)
		}
		return rollingtest.Ends(t, code, message, r.Run(ctx), out)
	}
	replace(0, "nothing to do", nil)
	replace(progress.Refused, `"nobody" is no control plane and no named worker`, func(r *Replace) { r.Machine = "nobody" })
	machines[observetest.ClusterName+"-control-plane-0"], machines[observetest.ClusterName+"-workers-1"] = differing, differing
	dry := func(r *Replace) { r.DryRun = true }
	replace(0, "control-plane-0: machine type t4g.medium becomes t4g.xlarge", dry)
	assert.NotContains(t, strings.Join(s.Log(), "\n"), "Reset")

	worker := s.Listed(4)
	free := s.Guard(worker.Kubernetes.Name)
	var interrupted time.Time
	said := replace(progress.Interrupted, "continue with: make replace-machines STACK=staging ARGS='--accept=drain' MACHINE="+worker.Name, func(r *Replace) {
		var interrupt context.CancelFunc
		ctx, interrupt = context.WithCancel(ctx)
		r.Machine, r.Accept, r.Drain = worker.Name, []string{"drain"}, time.Hour
		r.Out.(*rollingtest.Hooked).Hook = func(line string) {
			if strings.Contains(line, worker.Name+": draining: default/ledger-0: Cannot evict pod") {
				assert.Equal(t, "make replace-machines STACK=staging ARGS='--accept=drain' MACHINE="+worker.Name, s.Listed(4).Kubernetes.Command)
				interrupted = time.Now()
				interrupt()
			}
		}
	})
	assert.Less(t, time.Since(interrupted), time.Second)
	assert.Regexp(t, `disruption budget ledger .* \(since [\d:]+, until [\d:]+ at most\)`, said)
	assert.Equal(t, "", s.Listed(4).Kubernetes.Cordoned, "it has its pods again")
	ctx = t.Context()
	free()
	replace(progress.Stopped, "control-plane-0: cut off; when that is mended, continue with: make replace-machines STACK=staging", nil)
	s.IsLeaving("control-plane-0", "make replace-machines STACK=staging")
	repairNames(t, s, "make replace-machines STACK=staging")
	replace(0, "control-plane-0: machine type t4g.medium becomes t4g.xlarge; it has left the cluster already", dry)
	assert.Contains(t, replace(progress.Stopped, "workers-1: cut off", nil), "control-plane-0: an update makes a new machine")
	// This update was cut off when it had begun to make the machine.
	machines[worker.Name] = MachineState{Unfinished: true}
	replace(0, "finish what an update was making: "+worker.Name, func(r *Replace) {
		r.Up = func(ctx context.Context, _ string) error { return remakeLater(ctx, worker.Name, MachineState{}) }
	})
	assert.Empty(t, machines)
	isWholeAgain(t, s)
}

// isWholeAgain expects that two machines were replaced, and that nothing of that is left.
func isWholeAgain(t *testing.T, s *rollingtest.Simulated) {
	t.Helper()
	o := s.Observe()
	assert.Empty(t, o.Leaving)
	assert.Len(t, o.Members, 3)
	assert.Empty(t, gates.Findings(o, func(g gates.Gate) bool { return g.Upgrade }))
	assert.Equal(t, 2, strings.Count(strings.Join(s.Log(), "\n"), ": Reset"), "each machine leaves once")
}

// repairNames expects that repair names the command that goes on.
func repairNames(t *testing.T, s *rollingtest.Simulated, command string) {
	t.Helper()
	out := &rollingtest.Hooked{}
	ended := (&repair.Repair{Settings: s.Settings(out)}).Run(t.Context())
	rollingtest.Ends(t, progress.Stopped, "continue it: "+command, ended, out)
}

// cutOffOnce returns an update that makes a machine anew, and fails at the first time for each.
func cutOffOnce(s *rollingtest.Simulated, machines MachineStates) func(context.Context, string, MachineState) error {
	failed := map[string]bool{}
	return func(_ context.Context, name string, _ MachineState) error {
		if !failed[name] {
			failed[name] = true
			return errors.New("cut off")
		}
		remake(s, name)
		delete(machines, name)
		return nil
	}
}
