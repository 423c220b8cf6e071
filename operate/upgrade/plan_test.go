package upgrade

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/config"
	"github.com/inferadb/infra/internal/machineconfig"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/manifests"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/tests/daytwo"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// otherSchematic is that of an image with an extension.
const otherSchematic = "c9078f9419961640c712a8bf2bb9174933dfcf1da383fd8ea2b7dc21493f8bac"

// short returns texts without the name of the cluster.
func short[T any](texts []T, text func(T) string) []string {
	var all []string
	for _, t := range texts {
		all = append(all, strings.ReplaceAll(text(t), observetest.ClusterName+"-", ""))
	}
	return all
}

// everyNode is the order of an upgrade: control planes before workers, and the leader of etcd as the last of them.
var everyNode = []string{"control-plane-1: Talos", "control-plane-2: Talos", "control-plane-0: Talos", "workers-0: Talos",
	"workers-1: Talos"}

func TestPlan(t *testing.T) {
	ofTalos := cluster.Upgrade{Talos: "v1.14.8", Kubernetes: "1.35.4"}
	for name, test := range map[string]struct {
		change func(*observe.Observation)
		target cluster.Upgrade
		want   []string
	}{
		"nothing to do": {target: cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.35.4"}},
		"Talos":         {target: ofTalos, want: everyNode},
		"Kubernetes: API servers before what talks to them, kubelets after those": {
			target: cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.36.5"}, want: []string{
				"control-plane-0: kube-apiserver", "control-plane-1: kube-apiserver", "control-plane-2: kube-apiserver",
				"control-plane-0: kube-controller-manager", "control-plane-1: kube-controller-manager",
				"control-plane-2: kube-controller-manager",
				"control-plane-0: kube-scheduler", "control-plane-1: kube-scheduler", "control-plane-2: kube-scheduler",
				"control-plane-0: kubelet", "control-plane-1: kubelet", "control-plane-2: kubelet", "workers-0: kubelet",
				"workers-1: kubelet",
			}},
		"a node that an upgrade left cordoned comes first": {change: func(o *observe.Observation) {
			o.Nodes[1].Talos, o.Nodes[1].Kubernetes.Cordoned = "v1.14.8", drain.ByUpgrade
		}, target: ofTalos, want: append([]string{"control-plane-1: finish"}, everyNode[1:]...)},
		"the same version from another image": {change: func(o *observe.Observation) { o.Nodes[4].Schematic = otherSchematic },
			target: cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.35.4"}, want: everyNode[4:]},
		"another schematic in the stack file": {change: func(o *observe.Observation) { o.Cluster.Want.Schematic = otherSchematic },
			target: cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.35.4"}, want: everyNode},
		"a schematic that nobody knows": {change: func(o *observe.Observation) { o.Nodes[4].Schematic = "" },
			target: cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.35.4"}},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			if test.change != nil {
				test.change(o)
			}
			assert.Empty(t, checkPath(o, test.target))
			assert.Equal(t, test.want, short(plan(o, test.target), step.String))
		})
	}
}

// TestManifestsComeWhereTheirCiliumIsTested: with the version of Kubernetes that runs, or with the next.
func TestManifestsComeWhereTheirCiliumIsTested(t *testing.T) {
	const ours = "the manifests of Cilium and of the stack file"
	for from, test := range map[string]struct {
		to    string
		first bool
	}{"1.32.6": {"1.33.2", false}, "1.33.2": {"1.34.1", true}} {
		o := observetest.Observe(t)
		o.APIVersion, o.Manifests = from, []*manifests.ManifestChange{{Origin: manifests.OfCilium}, {Origin: manifests.OfTalos}}
		steps := short(plan(o, cluster.Upgrade{Talos: "v1.13.8", Kubernetes: test.to}), step.String)
		at := map[bool]int{true: 0, false: len(steps) - 2}[test.first]
		assert.Equal(t, ours, steps[at], test.to)
		assert.Equal(t, "the manifests of Talos", steps[len(steps)-1])
	}
}

// TestNoWay has versions that a cluster cannot be upgraded to.
func TestNoWay(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*observe.Observation)
		target cluster.Upgrade
		want   string
	}{
		"a lower Talos":      {nil, cluster.Upgrade{Talos: "v1.13.7"}, "an upgrade never goes back"},
		"a lower Kubernetes": {nil, cluster.Upgrade{Kubernetes: "1.35.3"}, "an upgrade never goes back"},
		"a node is further": {func(o *observe.Observation) { o.Nodes[1].Talos = "v1.14.8" }, cluster.Upgrade{Talos: "v1.13.9"},
			"control-plane-1: it runs Talos v1.14.8, and an upgrade never goes back to v1.13.9"},
		"a minor version of Talos": {func(o *observe.Observation) { o.Nodes[4].Talos = "v1.11.6" }, rollingtest.Target,
			"workers-1: it runs Talos v1.11.6, and v1.14.8 skips a minor version; upgrade to the last release of 1.12 first"},
		"a minor version of Kubernetes": {func(o *observe.Observation) { o.Nodes[4].Kubernetes.Kubelet = "1.34.3" }, rollingtest.Target,
			"workers-1: it runs kubelet 1.34.3, and 1.36.5 skips a minor version; upgrade to the last release of 1.35 first"},
		"a pair": {nil, cluster.Upgrade{Kubernetes: "1.37.1"}, "Talos v1.13.8 does not run Kubernetes 1.37.1"},
		"no version": {nil, cluster.Upgrade{Talos: "1.13"},
			"is a number, and not the version of a Talos release"},
		"no version of Kubernetes": {nil, cluster.Upgrade{Kubernetes: "v1.36.5"},
			`"v1.36.5" is not the version of a Kubernetes release`},
		"a feature gate that goes": {func(o *observe.Observation) {
			configure(o, "1.35.4", "machine: {kubelet: {extraConfig: {featureGates: {ServiceTrafficDistribution: true}}}}")
		}, rollingtest.Target, "Kubernetes 1.36 has no feature gate ServiceTrafficDistribution; the last version with it was 1.35"},
		"a flag that Talos 1.14 does not take": {func(o *observe.Observation) {
			configure(o, "1.35.4", "cluster: {controllerManager: {extraArgs: {node-cidr-mask-size: '23'}}}")
		}, rollingtest.Target, "kube-controller-manager ends at its start if it has both; write node-cidr-mask-size-ipv4 in its place"},
		"a flag that the next etcd does not have": {func(o *observe.Observation) {
			configure(o, "1.35.4", "cluster: {etcd: {extraArgs: {experimental-compaction-batch-limit: '10'}}}")
		}, rollingtest.Target, "etcd 3.7 has no such flag; the last version with it was 3.6"},
		"another than the one that is under way": {func(o *observe.Observation) { o.Cluster.Want.Upgrade = rollingtest.Target },
			cluster.Upgrade{Talos: "v1.13.9"}, "an upgrade to Talos v1.14.8 is under way"},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			if test.change != nil {
				test.change(o)
			}
			stack := &deployed.Stack{Clusters: []*deployed.Cluster{o.Cluster}, Marked: o.Cluster.Want.Upgrade}
			u := &Upgrade{Settings: rolling.Settings{Stack: stack, Target: test.target}}
			err := u.checkTarget()
			if err == nil {
				found := checkPath(o, u.Target)
				require.NotEmpty(t, found)
				assert.Contains(t, found[0].String(), test.want)
				return
			}
			assert.ErrorContains(t, err, test.want)
		})
	}
}

// checkStackFile returns what CheckSettings does with the text of a stack file.
func checkStackFile(t *testing.T, text string) func(context.Context, map[string]string) error {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "Pulumi.staging.yaml"), []byte(text), 0o600))
	return func(_ context.Context, changed map[string]string) error {
		settings, err := config.ReadStackFile(folder, "staging")
		require.NoError(t, err)
		maps.Copy(settings, changed)
		_, _, err = config.Load("staging", settings)
		return err
	}
}

// TestTheTargetFitsTheStackFile, which gets its versions at the end: no command would read one that is refused.
func TestTheTargetFitsTheStackFile(t *testing.T) {
	versions := "talosVersion: v1.13.8 # Talos\n  inferadb:kubernetesVersion: 1.35.4"
	for name, test := range map[string]struct {
		talos, kubernetes, more string
		target                  cluster.Upgrade
		want                    string
	}{
		"the versions of the stack file": {"v1.13.8", "1.35.4", "", cluster.Upgrade{}, ""},
		"what fits":                      {"v1.13.8", "1.35.4", "", rollingtest.Target, ""},
		"a Talos without Cilium": {"v1.12.1", "1.35.4", "", cluster.Upgrade{Talos: "v1.12.3"},
			"talosVersion: the kernel of Talos v1.12.3 rejects Cilium's programs, so that pods have no network"},
		"a Kubernetes without Cilium": {"v1.14.1", "1.36.4", "", cluster.Upgrade{Kubernetes: "1.37.0"},
			"kubernetesVersion: Cilium "},
		"a Kubernetes without cloud services": {"v1.14.1", "1.36.4", "cni: none\n  inferadb:cloudServices: true\n  inferadb:",
			cluster.Upgrade{Kubernetes: "1.37.0"},
			"cloudServices: they are tested with Kubernetes 1.36, and not with 1.37.0; choose versions that fit the stack file"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.NewReplacer(versions, test.more+"talosVersion: "+test.talos+"\n  inferadb:kubernetesVersion: "+
				test.kubernetes).Replace(observetest.StackText)
			out := &rollingtest.Hooked{}
			u := &Upgrade{Check: checkStackFile(t, text), Settings: rolling.Settings{Out: out, Target: test.target,
				Stack: &deployed.Stack{Name: "staging", Clusters: []*deployed.Cluster{{Want: daytwo.Load(t, text)}}}}}
			require.NoError(t, u.checkTarget())
			_, err := u.preflight(t.Context(), nil)
			if test.want == "" {
				rollingtest.Ends(t, 0, "", err, out)
				return
			}
			rollingtest.Ends(t, progress.Refused, "refused by path: "+test.want, err, out)
		})
	}
}

// configure gives the control planes a configuration with a version of Kubernetes and a patch.
func configure(o *observe.Observation, kubernetes, patch string) {
	in := o.Cluster.Want.ControlPlaneConfiguration()
	in.KubernetesVersion, in.Patches = kubernetes, []string{patch}
	for _, n := range o.ControlPlanes() {
		var err error
		if n.Config, err = machineconfig.Load(in); err != nil {
			panic(err)
		}
	}
}

// TestWhatAnAbandonedUpgradeGetsBack: a component that does not start gets its former version, and one that runs keeps
// the new one, because the next update would downgrade it.
func TestWhatAnAbandonedUpgradeGetsBack(t *testing.T) {
	o := observetest.Observe(t)
	configure(o, "1.35.4", "machine: {}")
	back, err := stuck(o)
	require.NoError(t, err)
	assert.Empty(t, back)

	configure(o, "1.36.5", "machine: {}")
	_, err = stuck(o)
	assert.ErrorContains(t, err, "control-plane-0 runs kube-apiserver 1.36.5 already, and the next update would downgrade it")
	for _, n := range o.ControlPlanes() {
		for component := range n.StaticPods {
			n.StaticPods[component] = observe.StaticPod{Version: "1.35.4"}
		}
	}
	back, err = stuck(o)
	require.NoError(t, err)
	assert.Len(t, back, 9, "three components of each control plane")
}

// TestVersionsThatAnUpdateWouldTakeBack are known by the note on the lock, and by the configurations of the nodes.
func TestVersionsThatAnUpdateWouldTakeBack(t *testing.T) {
	o := observetest.Observe(t)
	none := cluster.Upgrade{}
	configure(o, "1.35.4", "machine: {}")
	assert.Equal(t, none, rolling.Ahead(o, none))
	assert.Equal(t, none, rolling.Ahead(o, cluster.Upgrade{Talos: "v1.13.8", Kubernetes: "1.35.4"}), "the stack file has them")
	assert.Equal(t, rollingtest.Target, rolling.Ahead(o, rollingtest.Target))
	configure(o, "1.36.5", "machine: {}")
	o.Nodes[1].Talos = rollingtest.Target.Talos
	assert.Equal(t, rollingtest.Target, rolling.Ahead(o, none))
}

func TestGatesThatCanBeAccepted(t *testing.T) {
	stack := &deployed.Stack{Clusters: []*deployed.Cluster{observetest.Observe(t).Cluster}}
	require.NoError(t, (&Upgrade{Settings: rolling.Settings{Stack: stack, Accept: []string{"system", "drain"}}}).checkTarget())
	assert.ErrorContains(t, (&Upgrade{Settings: rolling.Settings{Stack: stack, Accept: []string{"etcd"}}}).checkTarget(),
		`no gate "etcd" that can be accepted`)
	o := observetest.Observe(t)
	o.Workloads[0].Ready = 1
	r := &rolling.Run{Settings: &rolling.Settings{}}
	assert.Len(t, r.InTheWay(o), 1)
	r.Accept = []string{"system"}
	assert.Empty(t, r.InTheWay(o))
}

// TestWhatIsInTheWay of the next node, beside what status finds: an API server that still is the one from before the
// reboot. Nobody asks after a machine that is away on purpose, or after those of scaling groups.
func TestWhatIsInTheWay(t *testing.T) {
	o := observetest.Observe(t)
	started := time.Now()
	o.Nodes[1].StaticPods[observe.Components[0]] = observe.StaticPod{Version: "1.35.4", Ready: true, Started: started}
	r := &rolling.Run{Settings: &rolling.Settings{}, Started: map[string]time.Time{o.Nodes[1].Name: started}}
	require.Len(t, r.InTheWay(o), 1)
	assert.Contains(t, r.InTheWay(o)[0].String(), "control-plane-1: its kube-apiserver has not started since the reboot")
	r.Started[o.Nodes[1].Name] = started.Add(-time.Second)
	o.GroupNodes[0].Ready = false
	observetest.Silence(o.Nodes[4])
	assert.Len(t, r.InTheWay(o), 2)
	r.Away = []string{o.Nodes[4].Name}
	assert.Empty(t, r.InTheWay(o))
}

// TestHowManyWorkersGoAtOnce: as many of a stateless pool as may be away, and of a stateful one a single one.
// The plan says which.
func TestHowManyWorkersGoAtOnce(t *testing.T) {
	o := observetest.Observe(t)
	steps := plan(o, rollingtest.Target)
	r := &run{Run: &rolling.Run{Settings: &rolling.Settings{MaxUnavailable: 5, Target: rollingtest.Target}}}
	assert.Len(t, r.nextBatch(o, steps), 1, "a control plane")
	assert.Len(t, r.nextBatch(o, steps[3:]), 2)
	assert.Contains(t, r.describe(o, steps)[0], "Talos v1.14.8, workers of a stateless pool up to 5 at a time, all others one")
	o.Cluster.Want.Pools[0].Workload = cluster.Stateful
	assert.Len(t, r.nextBatch(o, steps[3:]), 1)
	assert.Contains(t, r.describe(o, steps)[0], "Talos v1.14.8, one at a time, with a drain")
}

// TestHowManyPodsCanBeReady in a cluster that is too small for its Deployments, and on machines that a group has ended.
func TestHowManyPodsCanBeReady(t *testing.T) {
	node := func(ready bool) *observe.KubernetesNode { return &observe.KubernetesNode{Ready: ready} }
	o := &observe.Observation{Nodes: []*observe.Node{{Kubernetes: node(true)}}, GroupNodes: []*observe.KubernetesNode{node(false)}}
	expected := func() []int32 {
		return []int32{gates.Expected(o, observe.Workload{Kind: "Deployment", Desired: 2}), gates.Expected(o, observe.Workload{Kind: "DaemonSet", Desired: 2})}
	}
	assert.Equal(t, []int32{1, 1}, expected())
	o.GroupNodes[0].Ready = true
	assert.Equal(t, []int32{2, 2}, expected())
	o.GroupNodes[0].Taints = []corev1.Taint{{Key: "only", Value: "data", Effect: corev1.TaintEffectNoSchedule}}
	assert.Equal(t, []int32{1, 2}, expected())
	o.Nodes[0].Kubernetes.Cordoned = drain.ByUpgrade
	assert.Equal(t, []int32{0, 2}, expected(), "the drain leaves no node for CoreDNS")
}

// TestPodsThatOnlyAControlPlaneTakes, as those of the cloud's controllers: while the only one is drained, there is no
// node for them, whoever has cordoned it.
func TestPodsThatOnlyAControlPlaneTakes(t *testing.T) {
	const role = "node-role.kubernetes.io/control-plane"
	o := observetest.Observe(t)
	o.Nodes, o.Cluster.ControlPlanes = o.Nodes[2:], o.Cluster.ControlPlanes[2:]
	only := o.Nodes[0].Kubernetes
	only.Labels, only.Taints = map[string]string{role: ""}, []corev1.Taint{{Key: role, Effect: corev1.TaintEffectNoSchedule}}
	controller := observe.Workload{Kind: "Deployment", Desired: 1, Pods: corev1.PodSpec{NodeSelector: only.Labels,
		Tolerations: []corev1.Toleration{{Key: role, Operator: corev1.TolerationOpExists}}}}
	assert.EqualValues(t, 1, gates.Expected(o, controller))
	for _, who := range []string{drain.ByUpgrade, "a person"} {
		only.Cordoned = who
		assert.EqualValues(t, 0, gates.Expected(o, controller), who)
		assert.EqualValues(t, 1, gates.Expected(o, observe.Workload{Kind: "Deployment", Desired: 2}), "a worker takes it")
	}
	daemons := controller
	daemons.Kind, o.GroupNodes[0].Ready = "DaemonSet", false
	assert.EqualValues(t, 1, gates.Expected(o, daemons), "a machine of a group never had one")
}

// TestAVersionThatTheProgramDoesNotKnow is refused once, with what to do, and does not keep Kubernetes from an upgrade
// where the nodes run it.
func TestAVersionThatTheProgramDoesNotKnow(t *testing.T) {
	o := observetest.Observe(t)
	target := cluster.Upgrade{Talos: "v1.99.0", Kubernetes: "1.35.5"}
	found := checkPath(o, target)
	require.Len(t, found, 1)
	assert.Contains(t, found[0].String(), "take a newer version of the program")
	for _, n := range o.Nodes {
		n.Talos = target.Talos
	}
	assert.Empty(t, checkPath(o, target))
}
