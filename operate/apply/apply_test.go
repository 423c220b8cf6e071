package apply

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/components/state"
	"github.com/inferadb/infra/internal/machineconfig"
	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/tests/daytwo"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

const secretValue = "a value that is a secret"

// withValue is a patch of which Talos applies one part with a reboot, one without, and udev without from 1.14 on.
const withValue = "machine: {env: {PROXY: '" + secretValue + "'}, udev: {rules: [a]}, sysctls: {vm.max_map_count: '262144'}}"

// applying is an Apply of what the stack file has changed since the cluster came up.
type applying struct {
	*rollingtest.Simulated
	before   cluster.Cluster
	recorded []string
}

func (a *applying) new(out *rollingtest.Hooked) *Apply {
	return &Apply{Settings: a.Settings(out), Pending: a.pending, Record: a.record}
}

func (a *applying) record(_ context.Context, urns []string) error {
	a.recorded = append(a.recorded, urns...)
	return nil
}

func (a *applying) pending(context.Context) ([]deployed.PendingConfig, error) {
	var all []deployed.PendingConfig
	now := a.Want()
	for _, m := range a.Stack().Clusters[0].Machines() {
		was, now := daytwo.Configuration(a.T, a.before, m.Pool), daytwo.Configuration(a.T, now, m.Pool)
		if was == now {
			continue
		}
		p := deployed.PendingConfig{Node: m.Name, URN: "urn:" + m.Name, Text: now}
		var failed [2]error
		p.Was, failed[0] = machineconfig.Parse(was)
		p.Want, failed[1] = machineconfig.Parse(now)
		require.NoError(a.T, errors.Join(failed[:]...))
		all = append(all, p)
	}
	return all, nil
}

// run expects an end with a code and a message, and never a secret.
func (a *applying) run(code int, message string, change func(*Apply)) string {
	a.T.Helper()
	out := &rollingtest.Hooked{}
	command := a.new(out)
	if change != nil {
		change(command)
	}
	text := rollingtest.Ends(a.T, code, message, command.Run(a.T.Context()), out)
	assert.NotContains(a.T, text, secretValue)
	return text
}

// TestApply brings a changed pool to its running workers, through what can go wrong.
func TestApply(t *testing.T) {
	for version, reboot := range map[string]string{"v1.13.8": "machine.env, machine.udev", "v1.14.1": "machine.env"} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			s := rollingtest.Start(t, strings.NewReplacer("controlPlanes: 3", "controlPlanes: 1", "v1.13.8", version).Replace(rollingtest.WithFlannel))
			a := &applying{Simulated: s, before: s.Want()}
			a.run(0, "nothing to do", nil)
			s.Edit("tier: data}, taints: [{key: only, value: data", "tier: web}, taints: [{key: only, value: web")
			s.Edit("  inferadb:pools:", "  inferadb:patches: {workers: [\""+withValue+"\"]}\n  inferadb:pools:")
			a.withoutReboot(reboot)
			a.withReboots()
		})
	}
}

// withoutReboot changes taints and labels, and leaves what Talos cannot apply to a running node.
func (a *applying) withoutReboot(fields string) {
	wanted := "workers-0: needs a reboot for " + fields + ", which make apply REBOOT=1 does; configuration: machine."
	out := a.run(0, wanted, func(c *Apply) { c.DryRun = true })
	assert.Contains(a.T, out, "taint only=web:NoSchedule; label tier=web")
	assert.Equal(a.T, "data", a.Listed(1).Kubernetes.Labels["tier"])
	a.run(0, "2 nodes wait for a reboot: make apply STACK=staging REBOOT=1", nil)
	assert.Empty(a.T, a.recorded)
	assert.Empty(a.T, gates.Findings(a.Observe(), func(g gates.Gate) bool { return g.Name == "taints" || g.Name == "labels" }))
}

// withReboots is interrupted, and later has a node that does not come back.
func (a *applying) withReboots() {
	ctx, cancel := context.WithCancel(a.T.Context())
	out := &rollingtest.Hooked{Hook: func(line string) {
		if strings.Contains(line, "rebooting") {
			cancel()
		}
	}}
	command := a.new(out)
	command.Reboot = true
	rollingtest.Ends(a.T, progress.Interrupted, "interrupted before "+observetest.ClusterName+"-workers-1; continue with: make apply STACK=staging REBOOT=1",
		command.Run(ctx), out)
	assert.Empty(a.T, a.recorded, "not before all of them run their configuration")
	a.Fault("workers-1", "no-return")
	a.run(progress.Stopped, observetest.ClusterName+"-workers-1: it did not come back in 2s", func(c *Apply) {
		c.Reboot = true
		c.Out.(*rollingtest.Hooked).Hook = func(line string) {
			if strings.Contains(line, "workers-1: rebooting") { // What comes before gets its time.
				c.Node = 2 * time.Second
			}
			a.AwaitShutdowns()
		}
	})
	a.Fault("workers-1", "none")
	a.Eventually(func(ctx context.Context) error { _, err := a.Talos("workers-1").Version(ctx); return err })
	a.run(0, observetest.ClusterName+"-workers-1: finish what was interrupted", func(c *Apply) { c.Reboot = true })
	assert.Len(a.T, a.recorded, 2)
	for _, worker := range []string{"workers-0", "workers-1"} {
		live, err := clients.ConfigOf(a.T.Context(), a.Talos(worker))
		require.NoError(a.T, err)
		assert.Equal(a.T, secretValue, live.Machine().Env()["PROXY"])
	}
}

// TestApplyRestartsEtcd with the arguments that it was given since it started: by the next update, or by one of an
// earlier version of the program, which recorded them as done.
func TestApplyRestartsEtcd(t *testing.T) {
	for _, version := range []string{"v1.13.8", "v1.14.1"} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			s := rollingtest.Start(t, strings.NewReplacer("count: 2", "count: 1", "v1.13.8", version).Replace(rollingtest.WithFlannel))
			a := &applying{Simulated: s, before: s.Want()}
			s.Edit("  inferadb:pools:", "  inferadb:patches: {controlPlanes: [\""+moreRoom+"\"]}\n  inferadb:pools:")
			_, err := s.Talos("control-plane-0").ApplyConfiguration(t.Context(), &machine.ApplyConfigurationRequest{
				Data: []byte(daytwo.Configuration(t, s.Want(), cluster.ControlPlanePool)),
				Mode: machine.ApplyConfigurationRequest_NO_REBOOT,
			})
			require.NoError(t, err)
			waits := func() []gates.Finding {
				return gates.Findings(s.Observe(), func(g gates.Gate) bool { return g.Name == "reboots" })
			}
			require.Len(t, waits(), 1)
			assert.Contains(t, waits()[0].String(), "control-plane-0: its etcd runs without arguments that its configuration has; "+
				"run: make apply STACK=staging REBOOT=1")
			assert.EqualValues(t, observe.EtcdQuota, s.Observe().Nodes[0].Etcd.Quota)
			notRecorded := func(c *Apply) {
				c.Pending = func(ctx context.Context) ([]deployed.PendingConfig, error) {
					all, err := a.pending(ctx)
					return all[1:], err
				}
			}
			out := a.run(0, "control-plane-0: needs a reboot for cluster.etcd.extraArgs, which make apply REBOOT=1 does", notRecorded)
			assert.Contains(t, out, "control-plane-2: needs a reboot for cluster.etcd.extraArgs, which make apply REBOOT=1 does")
			a.run(0, "", func(c *Apply) { notRecorded(c); c.Reboot = true })
			assert.Len(t, a.recorded, 2)
			assert.Empty(t, waits())
			for _, n := range s.Observe().ControlPlanes() {
				assert.EqualValues(t, 3<<30, n.Etcd.Quota, n.Name)
			}
		})
	}
}

// moreRoom gives etcd 3 GiB.
const moreRoom = "cluster: {etcd: {extraArgs: {quota-backend-bytes: '3221225472'}}}"

// TestTaintsOfOthersStay: only what the stack had given and wants no more is taken away.
func TestTaintsOfOthersStay(t *testing.T) {
	o := observetest.Observe(t)
	taint := func(key, value string) corev1.Taint {
		return corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffectNoSchedule}
	}
	n := o.Nodes[3]
	person, controller, wanted := taint("person", ""), taint("node.cilium.io/agent-not-ready", ""), taint("only", "data")
	n.Kubernetes.Taints = []corev1.Taint{person, controller, taint("only", "before"), taint("old", "x")}
	delete(n.Kubernetes.Labels, "tier")
	before := o.Cluster.Want
	before.Pools = []cluster.Pool{before.Pools[0]}
	before.Pools[0].Taints = []cluster.Taint{{Key: "old", Value: "x", Effect: "NoSchedule"}}
	was, err := machineconfig.Parse(daytwo.Configuration(t, before, "workers"))
	require.NoError(t, err)
	change, labels := taintsAndLabels(o, n, &deployed.PendingConfig{Was: was})
	assert.Equal(t, []corev1.Taint{person, controller, wanted}, change.after)
	assert.Equal(t, []string{"taint only=data:NoSchedule", "take away the taint old=x:NoSchedule"}, change.lines())
	assert.Equal(t, map[string]string{"tier": "data"}, labels)
	stay := strangeTaints(o, []*nodeWork{{name: n.Name, taints: change}})
	require.Len(t, stay, 1)
	assert.Contains(t, stay[0], "workers-0: the taint person:NoSchedule is not the stack's, and stays; to take it away: "+
		"kubectl taint node ip-10-0-1-10 person:NoSchedule-")
}

// TestPendingConfigs reads what the CLI writes of a state and of a plan.
func TestPendingConfigs(t *testing.T) {
	want := observetest.Observe(t).Cluster.Want
	before := daytwo.Configuration(t, want, "workers")
	want.Patches.Workers = []string{withValue}
	encode := func(value any) []byte {
		text, err := json.Marshal(value)
		require.NoError(t, err)
		return text
	}
	secret := func(text string) map[string]any {
		return map[string]any{resource.SigKey: resource.SecretSig, "plaintext": string(encode(text))}
	}
	urn := "urn:pulumi:staging::inferadb::inferadb:index:TalosCluster$" + state.ApplyType + "::" + observetest.ClusterName + "-workers-"
	var resources []any
	for _, number := range []string{"0", "1"} {
		resources = append(resources, map[string]any{"urn": urn + number, "type": state.ApplyType,
			"inputs": map[string]any{deployed.ConfigurationInput: secret(before)}})
	}
	had, err := state.Parse(encode(map[string]any{"deployment": map[string]any{"resources": resources}}))
	require.NoError(t, err)
	plan := func(value any) []byte {
		return encode(map[string]any{"resourcePlans": map[string]any{urn + "0": map[string]any{
			"goal": map[string]any{"inputDiff": map[string]any{"updates": map[string]any{deployed.ConfigurationInput: value}}}}}})
	}
	all, err := deployed.ParsePending(had.Resources, plan(secret(daytwo.Configuration(t, want, "workers"))))
	require.NoError(t, err)
	require.Len(t, all, 1)
	assert.Equal(t, observetest.ClusterName+"-workers-0", all[0].Node)
	assert.Equal(t, []string{"machine.env"}, machineconfig.RebootFields("v1.14.1", all[0].Was, all[0].Want))
	_, err = deployed.ParsePending(had.Resources, plan("04da6b54-80e4-46f7-96ec-b56ff0331ba9"))
	assert.ErrorContains(t, err, "workers-0: its configuration depends on something else that the next update changes")
	_, err = deployed.ParsePending(had.Resources, []byte("{"))
	assert.ErrorContains(t, err, "make tools")
}

// TestWhatApplyRefuses before it touches a node.
func TestWhatApplyRefuses(t *testing.T) {
	o := observetest.Observe(t)
	stack := &deployed.Stack{Name: "staging", Clusters: []*deployed.Cluster{o.Cluster}}
	_, err := stack.Select("inferadb-staging-lon1")
	assert.ErrorContains(t, err, `has no cluster "inferadb-staging-lon1"; it has: `+observetest.ClusterName)
	a := &Apply{Settings: rolling.Settings{Stack: stack}}
	stack.Marked = rollingtest.Target
	assert.ErrorContains(t, a.check(), "an upgrade is under way")
	o.Nodes[3].Kubernetes.Kubelet = "1.35.3"
	found := a.problems(&rolling.Run{Settings: &a.Settings}, o, []*nodeWork{{pending: &deployed.PendingConfig{}}})
	require.Len(t, found, 1, "the configuration would upgrade it by the way")
	assert.Contains(t, found[0].String(), "workers-0: it runs kubelet 1.35.3, behind the stack file's 1.35.4")
}

// TestApplyGivesAFullEtcdMoreRoom: the gate that keeps an upgrade away from it would keep it full.
func TestApplyGivesAFullEtcdMoreRoom(t *testing.T) {
	o := observetest.Observe(t)
	o.Nodes[0].Etcd.Size = 1700 << 20
	r := &rolling.Run{Settings: &rolling.Settings{}}
	work := &nodeWork{name: o.Nodes[0].Name, reboot: []string{"cluster.etcd.extraArgs"}, quota: observe.EtcdQuota}
	a := &Apply{Reboot: true}
	require.Len(t, a.problems(r, o, []*nodeWork{work}), 1)
	work.quota = 3 << 30
	assert.Empty(t, a.problems(r, o, []*nodeWork{work}))
}

// TestApplyLeavesOutWhatIsSilent: the update that records the others would stop at it.
func TestApplyLeavesOutWhatIsSilent(t *testing.T) {
	a := &applying{Simulated: &rollingtest.Simulated{T: t}}
	command := &Apply{Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}, Out: &rollingtest.Hooked{}}, Record: a.record}
	err := command.record(t.Context(), nil, []*nodeWork{{name: "a", pending: &deployed.PendingConfig{URN: "urn:a"}},
		{name: "b", silent: true, pending: &deployed.PendingConfig{URN: "urn:b"}}})
	assert.EqualError(t, err, "b: no answer, and no configuration was given; run: make repair STACK=staging")
	assert.Equal(t, []string{"urn:a"}, a.recorded)
}

// TestStartupTaints has a pool with a taint that Cilium takes away, as Cilium's documentation advises.
func TestStartupTaints(t *testing.T) {
	o := observetest.Observe(t)
	pool := &o.Cluster.Want.Pools[0]
	for _, key := range []string{"node.cilium.io/agent-not-ready", "ebs.csi.aws.com/agent-not-ready"} {
		taint := pool.Taints[0]
		taint.Key = key
		pool.Taints = append(pool.Taints, taint)
	}
	assert.Empty(t, gates.Findings(o, func(gates.Gate) bool { return true }))
	change, _ := taintsAndLabels(o, o.Nodes[3], nil)
	assert.True(t, change.empty(), "apply would evict every pod")
}
