// Package upgrade brings the machines of a stack to other versions of Talos and Kubernetes, one at a time. The file
// plan.go decides what is done, and in which order; the order of the machines is that of observe.Observation.Order.
package upgrade

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/config"
	"github.com/inferadb/infra/internal/machineconfig"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
)

// Upgrade brings the machines of a stack that have names to versions of Talos and Kubernetes, one machine at a time,
// and then writes the versions into the stack file. It never goes back by itself: it stops with the reason, and goes on
// when it is run again.
type Upgrade struct {
	rolling.Settings
	// Check returns why no update would take the stack file with other values of some settings.
	Check func(ctx context.Context, changed map[string]string) error
}

// run is the upgrade of one cluster.
type run struct {
	*rolling.Run
	// synced means that the stack's manifests are in line, rendered that those of Talos are.
	synced, rendered bool
}

// upgradeRuns returns the upgrades of the clusters.
func upgradeRuns(runs []*rolling.Run) []*run {
	var all []*run
	for _, r := range runs {
		all = append(all, &run{Run: r})
	}
	return all
}

// Run does the upgrade, all of it that is left. The context's end lets the node that is being worked on be finished.
func (u *Upgrade) Run(ctx context.Context) error {
	if err := u.checkTarget(); err != nil {
		return err
	}
	u.Again = u.Command("upgrade")
	opened, err := u.Open(ctx)
	if err != nil {
		return err
	}
	defer rolling.CloseRuns(ctx, opened)
	runs := upgradeRuns(opened)
	left, err := u.preflight(ctx, runs)
	if err != nil {
		return err
	}
	if u.DryRun {
		return nil
	}
	if left > 0 {
		if err := u.begin(ctx, opened, runs); err != nil {
			return err
		}
		for _, r := range runs {
			if err := r.upgradeCluster(ctx); err != nil {
				return err
			}
		}
	}
	if err := u.Stack.Record(u.Target); err != nil {
		return fmt.Errorf("all nodes run the versions, and the stack file does not have them: %w", err)
	}
	// A note that stays says nothing to whoever has these versions.
	_ = rolling.NoteUpgrade(ctx, opened, cluster.Upgrade{})
	u.Logf("%s has talosVersion: %s and kubernetesVersion: %s", u.Stack.StackFile(), u.Target.Talos,
		u.Target.Kubernetes)
	return nil
}

// checkTarget fills in the versions and holds them to the mark of an upgrade that is under way.
func (u *Upgrade) checkTarget() error {
	if err := u.Stack.CheckUp(); err != nil {
		return err
	}
	marked, want := u.Stack.Marked, u.Stack.Clusters[0].Want
	for _, version := range []struct {
		name           string
		target         *string
		marked, wanted string
	}{
		{"Talos", &u.Target.Talos, marked.Talos, want.TalosVersion},
		{"Kubernetes", &u.Target.Kubernetes, marked.Kubernetes, want.KubernetesVersion},
	} {
		if *version.target != "" && version.marked != "" && *version.target != version.marked {
			return progress.Refuse(
				"an upgrade to %s %s is under way, and another to %s would mix them; finish it: make "+
					"upgrade STACK=%s",
				version.name,
				version.marked,
				*version.target,
				u.Stack.Name,
			)
		}
		for _, known := range []string{version.marked, version.wanted} {
			if *version.target == "" {
				*version.target = known
			}
		}
	}
	if err := machineconfig.CheckTalosVersion(u.Target.Talos); err != nil {
		return progress.Refuse("--talos: %w", err)
	}
	if err := machineconfig.CheckKubernetesVersion(u.Target.Kubernetes); err != nil {
		return progress.Refuse("--kubernetes: %w", err)
	}
	if err := machineconfig.CheckVersions(u.Target.Talos, u.Target.Kubernetes); err != nil {
		return progress.Refuse("%w", err)
	}
	return u.CheckAccept()
}

// checkFile returns why the stack file could not have the target's versions. They are written into it at the end, and
// every later command reads it.
func (u *Upgrade) checkFile(ctx context.Context) []gates.Finding {
	want := u.Stack.Clusters[0].Want
	if u.Target == (cluster.Upgrade{Talos: want.TalosVersion, Kubernetes: want.KubernetesVersion}) {
		return nil
	}
	err := u.Check(
		ctx,
		map[string]string{deployed.TalosKey: u.Target.Talos, deployed.KubernetesKey: u.Target.Kubernetes},
	)
	if err == nil {
		return nil
	}
	// What else would help, such as another network, is for clusters that do not run yet.
	const remedy = "choose versions that fit the stack file: docs/versions.md"
	var wrong config.Errors
	if !errors.As(err, &wrong) {
		return []gates.Finding{{Gate: "path", Level: gates.Degraded, Problem: err.Error(), Remedy: remedy}}
	}
	var found []gates.Finding
	for _, one := range wrong {
		found = append(found, gates.Finding{Gate: "path", Level: gates.Degraded, Problem: one.Path + ": " + one.Problem,
			Remedy: remedy})
	}
	return found
}

// preflight asks everything that can be asked before the first change, prints the plan and returns how many steps are
// left. All that is in the way is named at once.
func (u *Upgrade) preflight(ctx context.Context, runs []*run) (int, error) {
	problems := u.checkFile(ctx)
	left := 0
	for _, r := range runs {
		o, found := r.observeFirst(ctx)
		if err := errors.Join(r.compareManifests(ctx, o), r.compareRendered(ctx, o)); err != nil {
			found = append(found, gates.Finding{Gate: "manifests", Level: gates.Degraded, Problem: err.Error()})
		}
		steps := plan(o, u.Target)
		left += len(steps)
		ofComponent := func(s step) bool { return slices.Contains(observe.Components, s.component) }
		if o.APIError == "" && slices.ContainsFunc(steps, ofComponent) {
			r.askRemoved(ctx, o)
		}
		if len(steps) > 0 {
			found = append(checkPath(o, u.Target), found...)
			found = append(found,
				u.Blocking(gates.Findings(o,
					func(g gates.Gate) bool {
						return slices.Contains([]string{"drain", "manifests", "removed"},
							g.Name)
					}))...)
		}
		// A plan knows nothing of what does not answer: that there is no step is no proof that there is nothing to do.
		problems = append(problems, found...)
		fmt.Fprintf(u.Out, "%s: Talos %s, Kubernetes %s; %d control planes, %d workers, %d machines of "+
			"scaling groups\n", r.Op.Cluster.Name,
			u.Target.Talos, u.Target.Kubernetes, len(o.ControlPlanes()), len(o.Nodes)-len(o.ControlPlanes()),
			len(o.GroupNodes))
		for _, line := range slices.Concat(r.describe(o, steps), describeImages(o, u.Target),
			describeRendered(o, steps), describeManifests(o)) {
			fmt.Fprintln(u.Out, "  "+line)
		}
		if len(o.ControlPlanes()) == 1 && len(steps) > 0 {
			fmt.Fprintln(u.Out, "  the cluster has one control plane: the Kubernetes API is away while that reboots")
		}
	}
	if err := u.Refuse(ctx, problems, "upgrade"); err != nil {
		return 0, err
	}
	if left == 0 {
		fmt.Fprintln(u.Out, "  all nodes run these versions")
	}
	fmt.Fprintf(u.Out, "  then the versions are written into %s; machines of scaling groups follow "+
		"with the next: make up STACK=%s\n",
		u.Stack.StackFile(), u.Stack.Name)
	return left, nil
}

// observeFirst looks at a cluster, and returns what is in the way. After an interruption a node may still be on its way
// back.
func (r *run) observeFirst(ctx context.Context) (*observe.Observation, []gates.Finding) {
	if r.Stack.Marked != (cluster.Upgrade{}) && !r.DryRun {
		if o, err := r.WaitForGates(ctx, 1); err == nil {
			return o, nil
		}
	}
	o := r.Look(ctx)
	return o, r.InTheWay(o)
}

// begin asks, makes sure that nothing which must be fetched is missing, saves etcd, and marks the stack file.
func (u *Upgrade) begin(ctx context.Context, opened []*rolling.Run, runs []*run) error {
	if err := u.Confirm(); err != nil {
		return progress.Interrupt("%w", err)
	}
	if err := u.LockAll(ctx, opened); err != nil {
		return err
	}
	for _, r := range runs {
		if err := r.pullImages(ctx); err != nil {
			return progress.Refuse("%w; nothing was changed", err)
		}
	}
	if err := u.SaveAll(ctx, opened); err != nil {
		return err
	}
	if err := rolling.NoteUpgrade(ctx, opened, u.Target); err != nil {
		return progress.Refuse("%w; nothing was changed", err)
	}
	if err := u.Stack.Mark(u.Target); err != nil {
		return progress.Refuse("the stack file cannot be marked: %w", err)
	}
	u.Logf("%s is marked: until the upgrade is through, no update runs", u.Stack.StackFile())
	return nil
}

// upgradeCluster goes on until nothing is left to do.
func (r *run) upgradeCluster(ctx context.Context) error {
	var last []step
	for done := 0; ; done += len(last) {
		o, err := r.WaitForGates(ctx, 1)
		if err != nil {
			return r.Stopped(ctx, err)
		}
		if err := r.compareManifests(ctx, o); err != nil {
			return err
		}
		steps := plan(o, r.Target)
		if len(steps) == 0 {
			if err := r.compareRendered(ctx, o); err != nil {
				return err
			}
			if steps = plan(o, r.Target); len(steps) == 0 {
				return nil
			}
		}
		// Another run may have upgraded the cluster further while this one waited for its answer or for the lock.
		if found := checkPath(o, r.Target); len(found) > 0 {
			return errors.New(found[0].String())
		}
		if err := r.Lock.Check(ctx); err != nil {
			return err
		}
		if ctx.Err() != nil {
			return r.Stopped(ctx, fmt.Errorf("interrupted before %s", steps[0]))
		}
		if slices.Contains(last, steps[0]) {
			return fmt.Errorf("%s was done and is still to do; run: make status STACK=%s", steps[0], r.Stack.Name)
		}
		last = r.nextBatch(o, steps)
		for i, s := range last {
			r.Logf("step %d of %d: %s", done+i+1, done+len(steps), s)
		}
		if err := r.doAll(ctx, o, last); err != nil {
			return r.Stopped(ctx, err)
		}
	}
}

// nextBatch returns the first steps, as many as are done at the same time: Talos on workers of the same stateless pool.
func (r *run) nextBatch(o *observe.Observation, steps []step) []step {
	first := o.Node(steps[0].node)
	if steps[0].kind != upgradeTalos || first.ControlPlane {
		return steps[:1]
	}
	if pool, known := o.Pool(first.Pool); !known || pool.Workload == cluster.Stateful {
		return steps[:1]
	}
	n := 1
	for n < min(len(steps), r.MaxUnavailable) && steps[n].kind == upgradeTalos &&
		o.Node(steps[n].node).Pool == first.Pool {
		n++
	}
	return steps[:n]
}

// doAll does steps at the same time and waits for all.
func (r *run) doAll(ctx context.Context, o *observe.Observation, steps []step) error {
	if len(steps) == 1 {
		return r.doOne(ctx, o, steps[0])
	}
	failures, looks := make([]error, len(steps)), rolling.NewLooks()
	var work []func()
	for i, s := range steps {
		base := *r.Run
		base.Looks = looks
		own := &run{Run: &base, synced: r.synced, rendered: r.rendered}
		for _, other := range steps {
			if other != s {
				own.Away = append(own.Away, other.node)
			}
		}
		work = append(work, func() { failures[i] = own.doOne(ctx, o, s) })
	}
	observe.InParallel(work...)
	return errors.Join(failures...)
}

func (r *run) doOne(ctx context.Context, o *observe.Observation, s step) error {
	if err := r.do(ctx, o, s); err != nil {
		return fmt.Errorf("%s: %w", s, err)
	}
	return nil
}

// String returns the step for people.
func (s step) String() string {
	switch s.kind {
	case finishNode:
		return s.node + ": finish"
	case upgradeTalos:
		return s.node + ": Talos"
	case syncManifests:
		return "the manifests of Cilium and of the stack file"
	case syncRendered:
		return "the manifests of Talos"
	}
	return s.node + ": " + s.component
}

func (r *run) do(ctx context.Context, o *observe.Observation, s step) error {
	switch s.kind {
	case finishNode:
		return r.Finish(ctx, o.Node(s.node))
	case upgradeTalos:
		return r.UpgradeTalos(ctx, o, o.Node(s.node))
	}
	// What was begun is finished.
	ctx = context.WithoutCancel(ctx)
	switch s.kind {
	case syncManifests:
		err := r.sync(ctx, o, syncable(o, false))
		r.synced = err == nil
		return err
	case syncRendered:
		return r.syncRendered(ctx, o)
	}
	return r.component(ctx, o, o.Node(s.node), s.component)
}
