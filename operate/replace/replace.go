// Package replace makes machines anew, one at a time, that differ from the stack file or are broken.
package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
)

// Replace makes machines anew that have names, one at a time, so that they get what no running machine takes: another
// size, disk, disk key, zone or image. It keeps nothing: every step begins with the nodes, the stack's state and its
// file.
type Replace struct {
	rolling.Settings
	// Machine is the only one to replace, even if it does not differ from the stack file; empty for all that do.
	Machine string
	// Read reads the stack and what its state has of the machines. Up brings the stack up, and leaves out the
	// configuration of a machine that hangs, if there is one. Remake has an update make one machine anew.
	Read   func(context.Context) (*deployed.Stack, MachineStates, error)
	Up     func(ctx context.Context, hangs string) error
	Remake func(ctx context.Context, machine string, state MachineState) error

	// hangs is the machine if it neither answers nor runs pods: nothing is drained, and it cannot leave by itself.
	hangs string
	// finishes are the machines that an earlier run was cut off making: the first update of this one ends that.
	finishes []string
	// done are the machines that this run has replaced, started the times at which API servers had started before that.
	done    []string
	started map[string]time.Time
}

// MachineStates are the machines of a stack's state, by their names.
type MachineStates map[string]MachineState

// MachineState is what a stack's state has of a named machine.
type MachineState struct {
	URN string
	// Protected reports whether an update refuses to replace the machine.
	Protected bool
	// Unfinished reports whether an update was cut off while it made the machine.
	Unfinished bool
	// Hangs reports whether the machine does not answer, so that no update can configure it.
	Hangs bool
	// Differences from the stack file, for people: "machine type t4g.xlarge becomes t4g.2xlarge".
	Differences []string
}

// replacement is a machine to replace.
type replacement struct {
	node *observe.Node
	// left reports whether the node has left already: an earlier run has come so far.
	left bool
	// begun reports whether an earlier run was about to have it leave, and it still answers.
	begun bool
	// hangs reports whether the machine was named and hangs.
	hangs       bool
	differences []string
}

// Run replaces the machines that are left to replace. The context's end lets the one that was begun be finished.
func (r *Replace) Run(ctx context.Context) error {
	r.started = map[string]time.Time{}
	left, err := r.preflight(ctx)
	if err != nil || r.DryRun || !left {
		return err
	}
	if err := r.Confirm(); err != nil {
		return progress.Interrupt("%w", err)
	}
	r.Logf("an update first, which brings the rest in line with the stack file")
	if err := r.Up(ctx, r.hangs); err != nil {
		return r.Stopped(ctx, err)
	}
	for again := true; again; {
		if again, err = r.next(ctx); err != nil {
			return r.Stopped(ctx, err)
		}
	}
	return nil
}

// open reads the stack anew and connects to its clusters: a new machine may have another address.
func (r *Replace) open(ctx context.Context) ([]*rolling.Run, MachineStates, error) {
	ctx = context.WithoutCancel(ctx)
	wait := progress.Begin(ctx, r.Out, time.Minute)
	wait.Title("reading the state of the stack")
	stack, machines, err := r.Read(ctx)
	wait.End()
	if err != nil {
		return nil, nil, err
	}
	if err := stack.CheckSettled(); err != nil {
		return nil, nil, err
	}
	r.Stack = stack
	r.Again = r.Command("replace-machines")
	if r.Machine != "" && !slices.Contains(r.done, r.Machine) {
		r.Again += " MACHINE=" + r.Machine
	}
	runs, err := r.Settings.Open(ctx)
	for _, run := range runs {
		run.Started = r.started
	}
	return runs, machines, err
}

// preflight prints the plan and reports whether anything is left to do. All that is in the way is named at once.
func (r *Replace) preflight(ctx context.Context) (bool, error) {
	runs, machines, err := r.open(ctx)
	if err != nil {
		return false, progress.Refuse("%w", err)
	}
	defer rolling.CloseRuns(ctx, runs)
	if err := errors.Join(r.CheckAccept(), r.checkMachine(runs)); err != nil {
		return false, err
	}
	var problems []gates.Finding
	left := false
	for _, run := range runs {
		o := run.Look(ctx)
		work := r.plan(o, machines)
		if err := r.checkKilled(ctx, run, work); err != nil {
			return false, err
		}
		if len(work) > 0 && work[0].hangs {
			r.hangs = r.Machine
		}
		fmt.Fprintf(r.Out, "%s:\n", o.Cluster.Name)
		unfinished := unfinished(o, machines)
		r.finishes = append(r.finishes, unfinished...)
		for _, line := range slices.Concat(describeReplacements(o, work, unfinished),
			r.describeOthers(o, work, machines)) {
			fmt.Fprintln(r.Out, "  "+line)
		}
		if len(work)+len(unfinished) > 0 {
			left = true
			problems = append(problems, r.problems(run, o, work, unfinished)...)
		}
	}
	return left, r.Refuse(ctx, problems, "replacement")
}

// checkMachine refuses the name of a machine that the chosen clusters do not have.
func (r *Replace) checkMachine(runs []*rolling.Run) error {
	var names []string
	for _, run := range runs {
		for _, m := range run.Op.Cluster.Machines() {
			names = append(names, m.Name)
		}
	}
	if r.Machine == "" || slices.Contains(names, r.Machine) {
		return nil
	}
	return progress.Refuse("--machine: %q is no control plane and no named worker; those are %s", r.Machine,
		strings.Join(names, ", "))
}

// plan returns the machines to replace: first those that have left already or were about to, then control planes, the
// leader of etcd as the last of them, then workers.
func (r *Replace) plan(o *observe.Observation, machines MachineStates) []replacement {
	var all []replacement
	for _, n := range o.Order() {
		state := machines[n.Name]
		chosen := r.Machine == n.Name || r.Machine == "" && len(state.Differences) > 0 && !losesData(o, n)
		if !chosen || state.Unfinished {
			continue
		}
		all = append(all, replacement{node: n, left: hasLeft(o, n), hangs: r.Machine == n.Name && hangs(o, n),
			begun: wasToLeave(o, n) && n.TalosError == "", differences: state.Differences})
	}
	slices.SortStableFunc(all, func(a, b replacement) int { return observe.TrueFirst(a.begun, b.begun) })
	slices.SortStableFunc(all, func(a, b replacement) int { return observe.TrueFirst(a.left, b.left) })
	return all
}

// losesData reports whether the disk of a node may have the only copy of data: a worker of a stateful pool.
func losesData(o *observe.Observation, n *observe.Node) bool {
	pool, known := o.Pool(n.Pool)
	return !n.ControlPlane && (!known || pool.Workload == cluster.Stateful)
}

// hasLeft reports whether a machine was retired and is still to be replaced. A control plane is silent and no member of
// etcd; a worker is silent, and its Kubernetes node is deleted or was cordoned for this.
func hasLeft(o *observe.Observation, n *observe.Node) bool {
	switch {
	case n.TalosError == "" || o.APIError != "" || len(o.Members) == 0:
		return false
	case n.ControlPlane:
		return !o.IsMember(n.Name)
	}
	return n.Kubernetes == nil || n.Kubernetes.Cordoned == drain.ByUpgrade
}

// hangs reports whether a node neither answers nor runs pods. While Kubernetes finds it ready, it may be the route to
// it. Where the others do not know, it is not decided.
func hangs(o *observe.Observation, n *observe.Node) bool {
	return n.TalosError != "" && o.APIError == "" && len(o.Members) > 0 && !n.RunsPods()
}

// unfinished returns the names of the machines that an update did not finish.
func unfinished(o *observe.Observation, machines MachineStates) []string {
	var names []string
	for _, n := range o.Nodes {
		if machines[n.Name].Unfinished {
			names = append(names, n.Name)
		}
	}
	return names
}

// problems returns the findings at which the work does not begin. Those about machines that an earlier run has taken
// away are none. Nothing is drained on a machine whose kubelet does not work, and what ran there is missing until
// Kubernetes starts it elsewhere, after five minutes:
// https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
func (r *Replace) problems(
	run *rolling.Run,
	o *observe.Observation,
	work []replacement,
	unfinished []string,
) []gates.Finding {
	run.Away = slices.Clone(unfinished)
	r.leaveOut(run, o, work)
	found := run.InTheWay(o)
	if n := o.Node(r.Machine); n != nil && !n.RunsPods() {
		found = slices.DeleteFunc(found, func(f gates.Finding) bool { return f.Gate == "system" && f.Node == "" })
	} else {
		found = append(found, r.Blocking(gates.Findings(o, func(g gates.Gate) bool { return g.Name == "drain" }))...)
	}
	for i, f := range found {
		if n := o.Node(f.Node); n != nil && wasToLeave(o, n) && f.Gate == "leaving" {
			found[i].Remedy = r.howToGoOn(n)
		}
	}
	for _, one := range work {
		if one.node.ControlPlane && len(o.ControlPlanes()) == 1 {
			found = append(found, gates.Finding{Gate: "etcd", Level: gates.Degraded, Node: one.node.Name,
				Problem: "it is the only control plane, and all data of etcd would go with it",
				Remedy: fmt.Sprintf("let etcd have more members first: make control-planes STACK=%[1]s TO=3, then "+
					"make replace-machines STACK=%[1]s, then make control-planes STACK=%[1]s TO=1", r.Stack.Name)})
		}
	}
	return found
}

// leaveOut has the gates not ask after machines that are away on purpose, nor after the one that was named if it has a
// fault: it is to go. A control plane that runs and does not answer stays: nobody can have it leave etcd.
func (r *Replace) leaveOut(run *rolling.Run, o *observe.Observation, work []replacement) {
	found, begun := run.InTheWay(o), firstBegun(work)
	for i, one := range work {
		n := one.node
		named := r.Machine == n.Name && (one.hangs || !n.ControlPlane || n.TalosError == "")
		faulty := slices.ContainsFunc(found, func(f gates.Finding) bool { return f.Node == n.Name })
		if one.left || i == begun || named && faulty {
			run.Away = append(run.Away, n.Name)
		}
	}
}

// describeReplacements writes the plan for people.
func describeReplacements(o *observe.Observation, work []replacement, unfinished []string) []string {
	var lines []string
	if len(unfinished) > 0 {
		lines = append(lines, "finish what an update was making: "+strings.Join(unfinished, ", "))
	}
	for _, one := range work {
		parts := slices.Clone(one.differences)
		if gates.IsOther(o, one.node.Schematic) {
			parts = append(parts, "image of the schematic "+one.node.Schematic+" becomes "+gates.Schematic(o))
		}
		if len(parts) == 0 {
			parts = append(parts, "a new machine like this one")
		}
		if one.begun {
			parts = append(parts, "an earlier run has begun with it")
		}
		switch {
		case one.left:
			parts = append(parts, "it has left the cluster already")
		case one.hangs:
			parts = append(parts, "it does not answer, so nothing is drained, and its disk is deleted; other nodes "+
				"get its volumes within ten minutes (docs/recover.md#a-machine-that-hangs)")
		case !one.node.ControlPlane:
			parts = append(parts, "its disk is deleted, with all data that pods have on it")
		}
		lines = append(lines, one.node.Name+": "+strings.Join(parts, "; "))
	}
	if slices.ContainsFunc(work, func(one replacement) bool { return one.node.ControlPlane }) {
		lines = append(lines, "while a control plane is replaced, etcd has one member less")
	}
	if len(lines) == 0 {
		lines = append(lines, "nothing to do")
	}
	return lines
}

// describeOthers names machines that differ and stay as they are.
func (r *Replace) describeOthers(o *observe.Observation, work []replacement, machines MachineStates) []string {
	var lines []string
	for _, n := range o.Nodes {
		planned := slices.ContainsFunc(work, func(one replacement) bool { return one.node == n })
		switch {
		case planned || r.Machine != "":
		case wasToLeave(o, n):
			lines = append(lines, n.Name+" was about to leave; "+r.howToGoOn(n))
		case len(machines[n.Name].Differences) > 0:
			lines = append(lines, fmt.Sprintf("%s stays: %s, and its disk may have the only copy of data; once there "+
				"is another: make replace-machines STACK=%s MACHINE=%[1]s", n.Name,
				strings.Join(machines[n.Name].Differences, "; "), r.Stack.Name))
		case gates.IsOther(o, n.Schematic):
			lines = append(lines, fmt.Sprintf("%s stays: its image is of another schematic, which changes in place: "+
				"make upgrade STACK=%s", n.Name, r.Stack.Name))
		}
	}
	return lines
}
