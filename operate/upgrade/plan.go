package upgrade

import (
	"fmt"
	"slices"
	"strings"

	"github.com/blang/semver"
	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/internal/machineconfig"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/manifests"
	"github.com/inferadb/infra/operate/observe"
)

// stepKind is what an upgrade does to one node.
type stepKind int

const (
	// finishNode waits for a node that runs the version already, and uncordons it: an earlier run was interrupted.
	finishNode stepKind = iota
	upgradeTalos
	// upgradeComponent gives a node another version of a part of Kubernetes.
	upgradeComponent
	// syncManifests brings Cilium and the stack's own objects in line with what the stack wants.
	syncManifests
	// syncRendered brings the objects in line that Talos itself renders.
	syncRendered
)

// step is the next thing that an upgrade does.
type step struct {
	kind stepKind
	// node is a machine's name; component one of parts.
	node, component string
}

// plan returns what is left to do until the cluster runs the versions. It knows nothing but the observation, so that a
// run which was interrupted at any point goes on.
func plan(o *observe.Observation, target cluster.Upgrade) []step {
	var steps []step
	for _, n := range o.Order() {
		switch {
		case observe.Compare(n.Talos, target.Talos) != 0 || gates.IsOther(o, n.Schematic):
			steps = append(steps, step{kind: upgradeTalos, node: n.Name})
		case n.Kubernetes != nil && n.Kubernetes.Cordoned == drain.ByUpgrade:
			// It comes first: two nodes are never away at once.
			steps = slices.Insert(steps, 0, step{kind: finishNode, node: n.Name})
		}
	}
	kubernetes := planKubernetes(o, target)
	if len(syncable(o, false)) > 0 {
		at := len(kubernetes)
		if manifestsFirst(o, target.Kubernetes) {
			at = 0
		}
		kubernetes = slices.Insert(kubernetes, at, step{kind: syncManifests})
	}
	// What Talos renders depends on the versions that its control planes run: it comes last.
	if len(syncable(o, true)) > 0 {
		kubernetes = append(kubernetes, step{kind: syncRendered})
	}
	return append(steps, kubernetes...)
}

// planKubernetes returns the steps of an upgrade of Kubernetes. In none of them a kubelet is newer than an API server.
func planKubernetes(o *observe.Observation, target cluster.Upgrade) []step {
	var steps []step
	for _, part := range slices.Concat(observe.Components, []string{manifests.KubeProxy, manifests.Kubelet}) {
		for _, n := range o.Nodes {
			if observe.Compare(n.Runs(part).Version, target.Kubernetes) != 0 {
				steps = append(steps, step{kind: upgradeComponent, node: n.Name, component: part})
			}
		}
	}
	return steps
}

// checkPath returns why the cluster cannot be upgraded to the versions; nil if it can.
func checkPath(o *observe.Observation, target cluster.Upgrade) []gates.Finding {
	var all []gates.Finding
	refuse := func(node, problem, remedy string) {
		all = append(
			all,
			gates.Finding{Gate: "path", Level: gates.Degraded, Node: node, Problem: problem, Remedy: remedy},
		)
	}
	want := o.Cluster.Want
	if observe.Compare(want.TalosVersion, target.Talos) > 0 ||
		observe.Compare(want.KubernetesVersion, target.Kubernetes) > 0 {
		refuse("", fmt.Sprintf("the stack file has Talos %s and Kubernetes %s, and an upgrade never goes back",
			want.TalosVersion, want.KubernetesVersion),
			"name versions that are not lower")
	}
	known := machineconfig.Newer(target.Talos) == ""
	if !known &&
		slices.ContainsFunc(
			o.Nodes,
			func(n *observe.Node) bool { return observe.Compare(n.Talos, target.Talos) != 0 },
		) {
		refuse("", fmt.Sprintf("Talos %s is newer than this version of the program, which does not know whether the "+
			"nodes can be upgraded to it", target.Talos), "take a newer version of the program: "+
			"docs/upgrade.md#upgrade-the-program")
	}
	for _, n := range o.Nodes {
		if problem, remedy := versionPath("Talos", n.Talos, target.Talos); known && problem != "" {
			refuse(n.Name, problem, remedy)
		}
		for _, part := range observe.Reported {
			if problem, remedy := versionPath(part, n.Runs(part).Version, target.Kubernetes); problem != "" {
				refuse(n.Name, problem, remedy)
			}
		}
		for _, version := range []string{n.Runs(observe.Components[0]).Version, target.Kubernetes} {
			if version == "" {
				continue
			}
			if err := machineconfig.CheckVersions(target.Talos, version); err != nil {
				refuse(n.Name, err.Error(), "upgrade in steps: Talos and Kubernetes by one minor version at a time")
			}
		}
	}
	for _, problem := range startupProblems(o, target) {
		refuse("", problem, "correct the stack file, run make up, and upgrade then")
	}
	return all
}

// startupProblems returns why components would not start with the target versions and the configurations that the nodes
// run: an upgrade would stop at the first of them.
func startupProblems(o *observe.Observation, target cluster.Upgrade) []string {
	var all []string
	for _, n := range o.Nodes {
		if n.Config == nil {
			continue
		}
		for _, problem := range machineconfig.StartupProblems(n.Config, target.Talos, target.Kubernetes) {
			if !slices.Contains(all, problem.Error()) {
				all = append(all, problem.Error())
			}
		}
	}
	return all
}

// versionPath returns why what a node runs cannot be upgraded from one version to another; empty if it can. Kubernetes
// and Talos both go up by one minor version at a time.
func versionPath(component, runs, target string) (problem, remedy string) {
	from, err := semver.ParseTolerant(runs)
	if err != nil {
		// checkReach names a node that gives no version.
		return "", ""
	}
	to, err := semver.ParseTolerant(target)
	switch {
	case err != nil:
		return fmt.Sprintf("%s %q: %s", component, target, err), "write it like that of the node, " + runs
	case to.LT(from):
		return fmt.Sprintf("it runs %s %s, and an upgrade never goes back to %s", component, runs, target),
			"name " + runs + " or a later version"
	case to.Major != from.Major || to.Minor > from.Minor+1:
		return fmt.Sprintf("it runs %s %s, and %s skips a minor version", component, runs, target),
			fmt.Sprintf("upgrade to the last release of %d.%d first", from.Major, from.Minor+1)
	}
	return "", ""
}

// describe writes the steps for people: one line for each kind.
func (r *run) describe(o *observe.Observation, steps []step) []string {
	var lines []string
	target, pace := r.Target, "one at a time"
	for i := range steps {
		if len(r.nextBatch(o, steps[i:])) > 1 {
			pace = fmt.Sprintf("workers of a stateless pool up to %d at a time, all others one at a time",
				r.MaxUnavailable)
			break
		}
	}
	add := func(format string, kind stepKind, component string, version string) {
		var names []string
		for _, s := range steps {
			if s.kind == kind && s.component == component {
				names = append(names, s.node)
			}
		}
		if len(names) > 0 {
			lines = append(lines, fmt.Sprintf(format, version, strings.Join(names, ", ")))
		}
	}
	add("finish what was interrupted%s: %s", finishNode, "", "")
	add("Talos %s, "+pace+", with a drain and a reboot each: %s", upgradeTalos, "", target.Talos)
	for _, component := range observe.Components {
		add(component+" %s: %s", upgradeComponent, component, target.Kubernetes)
	}
	add("kube-proxy %s in the configurations of %s", upgradeComponent, manifests.KubeProxy, target.Kubernetes)
	add("kubelet %s, one at a time, without a reboot: %s", upgradeComponent, manifests.Kubelet, target.Kubernetes)
	return lines
}

// describeImages names the nodes that have the version already, in an image of another schematic.
func describeImages(o *observe.Observation, target cluster.Upgrade) []string {
	var names []string
	for _, n := range o.Order() {
		if gates.IsOther(o, n.Schematic) && observe.Compare(n.Talos, target.Talos) == 0 {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("of these the same version with the schematic %s: %s", gates.Schematic(o),
		strings.Join(names, ", "))}
}
