package restore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/operate/snapshot"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// restore runs a restore, and returns its error. The hook sees each line.
func restore(s *rollingtest.Simulated, snapshot string, hook func(line string, interrupt func())) error {
	s.T.Helper()
	ctx, cancel := context.WithCancel(s.T.Context())
	defer cancel()
	op, err := observe.Open(ctx, s.Stack().Clusters[0])
	require.NoError(s.T, err)
	defer op.Close()
	out := &rollingtest.Hooked{}
	if hook != nil {
		out.Hook = func(line string) { hook(line, cancel) }
	}
	defer func() { s.T.Log(out.String()) }()
	return (&Restore{
		Settings: s.Settings(out), Operator: op, Snapshot: snapshot, Databases: filepath.Join(s.Folder, "databases"),
	}).Run(ctx)
}

// write writes an object into Kubernetes, wrote reports whether it is there.
func write(s *rollingtest.Simulated, name string) {
	s.T.Helper()
	_, err := s.Kubernetes().CoreV1().ConfigMaps("default").Create(s.T.Context(), &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
	require.NoError(s.T, err)
}

func wrote(s *rollingtest.Simulated, name string) bool {
	s.T.Helper()
	_, err := s.Kubernetes().CoreV1().ConfigMaps("default").Get(s.T.Context(), name, metav1.GetOptions{})
	require.True(s.T, err == nil || apierrors.IsNotFound(err), "%v", err)
	return err == nil
}

// loseQuorum takes the data of etcd from control planes, all at the same time.
func loseQuorum(s *rollingtest.Simulated, suffixes ...string) {
	s.T.Helper()
	for _, suffix := range suffixes {
		s.Fault(suffix, "etcd-down")
	}
	for _, suffix := range suffixes {
		require.NoError(s.T, s.Talos(suffix).ResetGeneric(s.T.Context(), &machine.ResetRequest{Reboot: true,
			SystemPartitionsToWipe: observe.EtcdPartitions("v1.13.8")}))
	}
	for _, suffix := range suffixes {
		s.Fault(suffix, "none")
	}
	s.ControlPlanes(func(o *observe.Observation) error {
		for _, suffix := range suffixes {
			if n := o.Node(observetest.ClusterName + "-" + suffix); !n.WaitsForEtcd() {
				return errors.New(gates.WhyNoEtcd(n))
			}
		}
		// The third follows its lost leader until an election is due.
		if found := fmt.Sprint(gates.EtcdFindings(o)); !strings.Contains(found, "etcd has lost its quorum") {
			return fmt.Errorf("no finding says that etcd has lost its quorum: %s", found)
		}
		return nil
	})
}

// TestRestore starts etcd from a snapshot after two of three control planes have lost their data. It is interrupted at
// every step, and goes on.
func TestRestore(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.WithFlannel)
	write(s, "before")
	s.AddToken("leaked", "talos")
	s.AddToken("person", "kubectl-create")
	op, err := observe.Open(t.Context(), s.Stack().Clusters[0])
	require.NoError(t, err)
	taken, err := snapshot.Save(t.Context(), op, s.Folder)
	require.NoError(t, errors.Join(err, op.Close()))
	write(s, "after")
	require.ErrorContains(t, restore(s, taken, nil), "etcd lives: "+observetest.ClusterName)
	isNotWiped(s)
	loseQuorum(s, "control-plane-0", "control-plane-2")
	for _, step := range []string{"control-plane-1: wiping", "waiting: ", "taking the snapshot", "starting etcd"} {
		reached := false
		require.Error(t, restore(s, taken, func(line string, interrupt func()) {
			if strings.Contains(line, step) {
				reached = true
				interrupt()
			}
		}))
		require.True(t, reached, step)
		s.AwaitShutdowns()
		s.ControlPlanes(func(o *observe.Observation) error {
			if found := gates.CheckReach(o); len(found) > 0 {
				return errors.New(found[0].Problem)
			}
			return nil
		})
	}
	// A whole file that is no database: the bootstrap is accepted, and the service fails.
	other := filepath.Join(s.Folder, "other")
	require.NoError(t, os.WriteFile(other, observetest.Streamed("other"), 0o600))
	require.ErrorContains(t, restore(s, other, nil), "control-plane-0: its etcd has failed: Failed to run pre stage")
	require.NoError(t, restore(s, taken, nil))
	assert.True(t, wrote(s, "before"))
	assert.False(t, wrote(s, "after"))
	assert.False(t, s.HasToken("leaked"), "no machine has it any more")
	assert.True(t, s.HasToken("person"))
	s.Settled()
	saved, err := filepath.Glob(filepath.Join(s.Folder, "databases", observetest.ClusterName+"-control-plane-1-*.etcd-db"))
	require.NoError(t, err)
	assert.NotEmpty(t, saved, "what the third still had")
}

// TestRestoreFromTheSurvivor has lost two of three control planes and has no snapshot. What the third still has is
// everything. An interrupted restore says how it goes on, although the third is wiped by then.
func TestRestoreFromTheSurvivor(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, rollingtest.WithFlannel)
	write(s, "written")
	require.ErrorContains(t, restore(s, "", nil), "etcd lives: "+observetest.ClusterName)
	loseQuorum(s, "control-plane-0", "control-plane-2")
	require.Error(t, restore(s, "", func(line string, interrupt func()) {
		if strings.Contains(line, "taking the snapshot") {
			interrupt()
		}
	}))
	s.ControlPlanes(func(o *observe.Observation) error {
		if n := o.Nodes[1]; !n.WaitsForEtcd() {
			return errors.New(gates.WhyNoEtcd(n))
		}
		return nil
	})
	err := restore(s, "", nil)
	require.ErrorContains(t, err, "no control plane has a database of etcd")
	_, rest, found := strings.Cut(err.Error(), "to start from it: make etcd-restore STACK=staging CLUSTER="+observetest.ClusterName+" SNAPSHOT=")
	require.True(t, found, err)
	saved, _, _ := strings.Cut(rest, ";")
	cut := filepath.Join(s.Folder, "cut")
	text, err := os.ReadFile(saved)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(cut, text[:len(text)/2/4096*4096], 0o600))
	require.ErrorContains(t, restore(s, cut, nil), "it was cut off")
	require.NoError(t, restore(s, saved, nil))
	assert.True(t, wrote(s, "written"))
	s.Settled()
}

// TestWhatIsRestoredWhere has answers of control planes at which a restore does not begin.
func TestWhatIsRestoredWhere(t *testing.T) {
	r := &Restore{Settings: rolling.Settings{Stack: &deployed.Stack{Name: "staging"}}}
	for name, test := range map[string]struct {
		change func(*observe.Observation)
		want   string
	}{
		"healthy":          {func(*observe.Observation) {}, "etcd lives: " + observetest.ClusterName + "-control-plane-0 follows the leader a0"},
		"a majority lives": {func(o *observe.Observation) { observetest.Silence(o.Nodes[0]) }, "etcd lives: " + observetest.ClusterName + "-control-plane-1 follows"},
		"one is silent":    {func(o *observe.Observation) { observetest.Lose(o, o.Nodes[2]) }, "control-plane-2: its Talos API at 10.0.0.12 does not answer"},
		"all answer":       {func(o *observe.Observation) { observetest.Lose(o) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			test.change(o)
			if err := r.check(o.ControlPlanes()); test.want != "" {
				assert.ErrorContains(t, err, test.want)
			} else {
				assert.NoError(t, err)
			}
		})
	}
}

func TestSnapshotsThatAreNotRestored(t *testing.T) {
	folder := t.TempDir()
	torn := filepath.Join(folder, "torn")
	require.NoError(t, os.WriteFile(torn, observetest.Streamed("database")[:512], 0o600))
	for path, want := range map[string]string{
		torn:                          "it is no database of etcd",
		filepath.Join(folder, "none"): "the snapshot cannot be read",
		"backups/inferadb-staging-sfo1-20260101T000000Z.etcd-snapshot":           "a snapshot of inferadb-staging-sfo1, not of " + observetest.ClusterName,
		"backups/inferadb-staging-sfo1-control-plane-0-20260101T000000Z.etcd-db": "which is no machine of " + observetest.ClusterName,
	} {
		_, _, err := openSnapshot(path, observetest.ClusterName)
		assert.ErrorContains(t, err, want)
	}
}

// isNotWiped expects of a control plane that its database is copied first, which may be newer than the snapshot.
func isNotWiped(s *rollingtest.Simulated) {
	s.T.Helper()
	op, err := observe.Open(s.T.Context(), s.Stack().Clusters[0])
	require.NoError(s.T, err)
	defer op.Close()
	r := &Restore{Settings: s.Settings(&rollingtest.Hooked{}), Operator: op,
		Databases: filepath.Join(s.Folder, "Pulumi.staging.yaml")}
	m := op.Cluster.ControlPlanes[0]
	require.ErrorContains(s.T, r.keepDatabase(s.T.Context(), m), "cannot be copied into "+r.Databases)
	r.WithoutDatabases = true
	require.NoError(s.T, r.keepDatabase(s.T.Context(), m))
}
