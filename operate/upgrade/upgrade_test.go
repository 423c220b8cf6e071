package upgrade

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/lock"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/siderolabs/talos/pkg/machinery/api/common"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// upgrade runs an upgrade to the target, and expects an end with a code and a message. It returns what was printed.
func upgrade(s *rollingtest.Simulated, code int, message string, change func(*Upgrade)) string {
	s.T.Helper()
	out := &rollingtest.Hooked{}
	u := newUpgrade(s, out)
	if change != nil {
		change(u)
	}
	return rollingtest.Ends(s.T, code, message, u.Run(s.T.Context()), out)
}

func newUpgrade(s *rollingtest.Simulated, out *rollingtest.Hooked) *Upgrade {
	return &Upgrade{Check: checkStackFile(s.T, s.File()), Settings: s.Settings(out)}

}

// isUpgraded expects the versions everywhere, nothing cordoned but by a person, and the stack file to say so.
func isUpgraded(s *rollingtest.Simulated) {
	s.T.Helper()
	o := s.Observe()
	for _, n := range o.Nodes {
		assert.Equal(s.T, rollingtest.Target.Talos, n.Talos, n.Name)
		assert.Equal(s.T, rollingtest.Target.Kubernetes, n.Kubernetes.Kubelet, n.Name)
		assert.NotEqual(s.T, drain.ByUpgrade, n.Kubernetes.Cordoned, n.Name)
	}
	assert.Empty(s.T, gates.Findings(o, func(g gates.Gate) bool { return g.Upgrade || g.Name == "versions" }))
	for _, w := range o.Workloads {
		if want := map[string]string{"coredns": "1.14.8", "kube-flannel": "1.14.8", "kube-proxy": "1.36.5"}[w.Name]; want != "" {
			assert.Equal(s.T, want, w.Version, w.Name)
		}
	}
	assert.Contains(s.T, s.File(), "inferadb:talosVersion: v1.14.8 # Talos\n  inferadb:kubernetesVersion: 1.36.5\n")
	assert.NotContains(s.T, s.File(), deployed.UpgradeKey)
}

// hold takes the lock of the cluster for somebody else, as often as the returned function is called. It tries again:
// the last holder may write at the same time, and a control plane that reboots takes its connections with it.
func hold(s *rollingtest.Simulated) func() {
	s.T.Helper()
	leases, holder := s.Kubernetes().CoordinationV1().Leases(clients.SystemNamespace), "another-host-1"
	take := func(ctx context.Context) error {
		held := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: lock.LockName}}
		_, err := leases.Create(ctx, held, metav1.CreateOptions{})
		if err == nil || apierrors.IsAlreadyExists(err) {
			held, err = leases.Get(ctx, lock.LockName, metav1.GetOptions{})
		}
		if err != nil {
			return err
		}
		held.Spec = coordinationv1.LeaseSpec{HolderIdentity: &holder, LeaseDurationSeconds: new(int32(1)),
			RenewTime: &metav1.MicroTime{Time: time.Now()}}
		_, err = leases.Update(ctx, held, metav1.UpdateOptions{})
		return err
	}
	return func() { s.Eventually(take) }
}

// TestUpgrade meets what can be in the way of an upgrade, one after the other, and goes on each time.
func TestUpgrade(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.WithFlannel)
	worker := s.Listed(3)
	free := s.Guard(worker.Kubernetes.Name)
	isRefused(s, worker.Name)

	ctx, cancel := context.WithCancel(t.Context())
	out := &rollingtest.Hooked{Hook: func(line string) {
		if strings.Contains(line, "rebooting") {
			cancel()
		}
	}}
	patient := newUpgrade(s, out)
	patient.Accept = []string{"drain"}
	said := rollingtest.Ends(t, progress.Interrupted, "; continue with: make upgrade STACK=staging", patient.Run(ctx), out)
	assert.Contains(t, said, "is back with Talos v1.14.8", "a node that was begun is finished")
	assert.Regexp(t, `step 1 of \d+: `+observetest.ClusterName+`-control-plane-\d: Talos\n`, said)
	assert.Contains(t, s.File(), "inferadb:upgrade: {talos: v1.14.8, kubernetes: 1.36.5}", "no update runs")
	assert.Equal(t, "", s.Listed(0).Kubernetes.Cordoned)

	said = upgrade(s, progress.Stopped, worker.Name+": Talos: the drain did not end in 3s: default/ledger-0: Cannot evict pod as it would "+
		"violate the pod's disruption budget. The disruption budget ledger", func(u *Upgrade) {
		u.Accept = []string{"drain"}
		u.Out.(*rollingtest.Hooked).Hook = func(line string) {
			if strings.Contains(line, worker.Name+": installing") { // The control planes before it get their time.
				u.Drain = 3 * time.Second
			}
		}
	})
	assert.Contains(t, said, worker.Name+": Talos v1.14.8 is installed; from now on any reboot starts it")
	assert.Equal(t, "", s.Listed(3).Kubernetes.Cordoned, "it is as it was")
	free()

	s.Fault("workers-0", "old-version")
	said = upgrade(s, progress.Stopped, worker.Name+": Talos: it came back with Talos v1.13.8: the new version did not start", func(u *Upgrade) {
		u.MaxUnavailable = 2
	})
	assert.Contains(t, said, "continue with: make upgrade STACK=staging ARGS='--max-unavailable=2'")
	assert.Equal(t, "v1.14.8", s.Observe().Nodes[4].Talos, "the other worker went at the same time")
	assert.Equal(t, drain.ByUpgrade, s.Listed(3).Kubernetes.Cordoned)
	require.NoError(t, newUpgrade(s, &rollingtest.Hooked{}).Abandon(t.Context()))
	assert.Equal(t, "", s.Listed(3).Kubernetes.Cordoned, "no other command would do it")
	assert.Equal(t, s.Began, s.File())
	upgrade(s, 0, worker.Name+": waiting for an earlier installation to end", func(u *Upgrade) {
		u.Out.(*rollingtest.Hooked).Hook = func(line string) {
			if strings.Contains(line, worker.Name+": installing") {
				installs(s, "workers-0", s.Installer(rollingtest.Target.Talos))
			}
		}
	})
	isUpgraded(s)
	upgrade(s, 0, "all nodes run these versions", nil)
}

// installs has a node install an image, and loses the connection. The installer goes on.
func installs(s *rollingtest.Simulated, suffix, image string) {
	ctx, cancel := context.WithCancel(s.T.Context())
	defer cancel()
	stream, err := s.Talos(suffix).LifecycleClient.Upgrade(ctx, &machine.LifecycleServiceUpgradeRequest{
		Containerd: rolling.Instance(common.ContainerdNamespace_NS_SYSTEM),
		Source:     &machine.InstallArtifactsSource{ImageName: image},
	})
	require.NoError(s.T, err)
	_, err = stream.Recv()
	require.NoError(s.T, err)
}

// isRefused expects that an upgrade changes nothing: it asks the gates first, then for the lock and for the images.
func isRefused(s *rollingtest.Simulated, worker string) {
	s.T.Helper()
	s.Fault("control-plane-1", "deprecated-api=1.36")
	out := upgrade(s, progress.Refused, "refused by drain: PodDisruptionBudget default/ledger allows no eviction of pods on "+worker, nil)
	assert.Contains(s.T, out, "refused by removed: a client has asked for flowcontrol.apiserver.k8s.io/v1beta3 flowschemas, which Kubernetes 1.36 removes")
	s.Fault("control-plane-1", "none")
	accepted := func(u *Upgrade) { u.Accept = []string{"drain"} }

	ctx, stop := context.WithCancel(s.T.Context())
	renew := hold(s)
	renew()
	var alive sync.WaitGroup
	alive.Go(func() {
		for progress.Pause(ctx, 20*time.Millisecond) == nil {
			renew()
		}
	})
	defer alive.Wait()
	defer stop()
	upgrade(s, progress.Locked, "another-host-1 works on this cluster now", func(u *Upgrade) {
		accepted(u)
		u.Renew = 2 * time.Second // On a busy computer, a renewal takes longer than the usual 200 ms of a lock.
	})
	stop()
	alive.Wait()
	s.Fault("workers-1", "no-image")
	out = upgrade(s, progress.Refused, "workers-1: the image registry.k8s.io/kube-proxy:v1.36.5 cannot be fetched", accepted)
	assert.Regexp(s.T, `another-host-1 has the lock .* was killed, and this goes on \(since [\d:]+, until [\d:]+ at most\)`, out)
	s.Fault("workers-1", "no-image=registry.k8s.io/pause")
	upgrade(s, progress.Refused, "workers-1: the image registry.k8s.io/pause:3.10.2 cannot be fetched", accepted)
	s.Fault("workers-1", "none")
	s.Fault("control-plane-2", "no-image=registry.k8s.io/etcd")
	upgrade(s, progress.Refused, "control-plane-2: the image registry.k8s.io/etcd:3.7.1 cannot be fetched", accepted)
	s.Fault("control-plane-2", "none")
	assert.Equal(s.T, s.Began, s.File())
	for _, n := range s.Observe().Nodes {
		assert.Equal(s.T, "v1.13.8", n.Talos)
	}
}

// TestUpgradeOfTalos112 has the older call, by which the node drains itself, installs and reboots. A single control
// plane takes the API with it.
func TestUpgradeOfTalos112(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, strings.Replace(rollingtest.Smaller, "v1.13.8", "v1.12.9", 1))
	out := upgrade(s, 0, "", func(u *Upgrade) { u.Target.Talos, u.Target.Kubernetes = "v1.13.10", "" })
	assert.NotContains(t, out, "is installed")
	for _, n := range s.Observe().Nodes {
		assert.Equal(t, "v1.13.10", n.Talos)
		assert.Equal(t, "1.35.4", n.Kubernetes.Kubelet)
	}
	assert.Contains(t, s.File(), "talosVersion: v1.13.10")
}

// TestUpgradeOfTheOnlyControlPlane, which runs the controllers of the cloud: no other node takes their pods meanwhile.
func TestUpgradeOfTheOnlyControlPlane(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, strings.NewReplacer("controlPlanes: 3", "controlPlanes: 1", "v1.13.8", "v1.14.1", "1.35.4", "1.36.5",
		", taints: [{key: only, value: data, effect: NoSchedule}]", "").Replace(observetest.StackText))
	controllers := slices.DeleteFunc(s.Observe().Workloads, func(w observe.Workload) bool { return w.Name != "ebs-csi-controller" })
	require.Len(t, controllers, 1)
	upgrade(s, 0, "control-plane-0: is back with Talos v1.14.8", nil)
	s.Settled()
}

// TestAnotherCheckoutKnowsOfAnUpgrade that was interrupted: before Kubernetes changes, while it does, and when the
// stack file with the new versions is still to come. It can finish the upgrade.
func TestAnotherCheckoutKnowsOfAnUpgrade(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.Smaller)
	checkout := func() *rollingtest.Simulated {
		other := &rollingtest.Simulated{Cluster: s.Cluster, T: t, Folder: t.TempDir()}
		require.NoError(t, os.WriteFile(filepath.Join(other.Folder, "Pulumi.staging.yaml"), []byte(s.Began), 0o600))
		return other
	}
	isRefused := func(other *rollingtest.Simulated) {
		rollingtest.Ends(t, progress.Refused, "an update would take its API servers back; if the upgrade is through, take the stack file that it "+
			"has changed; else finish it: make upgrade STACK=staging TALOS=v1.14.8 KUBERNETES=1.36.5",
			rolling.CheckVersions(t.Context(), other.Stack()), &rollingtest.Hooked{})
	}
	other := checkout()
	require.NoError(t, rolling.CheckVersions(t.Context(), other.Stack()))
	for _, at := range []string{"control-plane-0: Talos", "control-plane-0: kube-controller-manager"} {
		ctx, cancel := context.WithCancel(t.Context())
		out := &rollingtest.Hooked{Hook: func(line string) {
			if strings.Contains(line, "  step ") && strings.Contains(line, at) {
				cancel()
			}
		}}
		rollingtest.Ends(t, progress.Interrupted, "continue with: make upgrade STACK=staging", newUpgrade(s, out).Run(ctx), out)
		isRefused(other)
	}
	upgrade(other, 0, "kube-scheduler", nil)
	require.NoError(t, rolling.CheckVersions(t.Context(), other.Stack()))
	isRefused(checkout())
}

// what is that of a line of progress, without the time, the node and the image.
var what = regexp.MustCompile(`^[0-9:]{8}  (?:inferadb\S+: )?(fetching|\S+(?: \S+)?)`)

// TestAKilledUpgradeGoesOn kills an upgrade at each kind of line that it prints, as often as it gets further than
// before. Flannel and kube-proxy are Talos' own, which comes last.
func TestAKilledUpgradeGoesOn(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.WithFlannel)
	seen := map[string]bool{}
	for ended := false; !ended; {
		done := make(chan struct{})
		var err error
		out := &rollingtest.Hooked{}
		out.Hook = func(line string) {
			if match := what.FindStringSubmatch(line); match != nil && !seen[match[1]] {
				seen[match[1]] = true
				close(done)
				select {} // Nothing that was deferred runs either.
			}
		}
		u := newUpgrade(s, out)
		go func() {
			err = u.Run(t.Context())
			ended = true
			close(done)
		}()
		<-done
		require.NoError(t, err, out.String())
		s.AwaitShutdowns()
		hold(s)()
	}
	assert.Greater(t, len(seen), 12)
	isUpgraded(s)
}
