package repair

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/rolling"
	"github.com/inferadb/infra/operate/snapshot"
	"github.com/inferadb/infra/simulator/nodes/nodestest"
	"github.com/inferadb/infra/tests/observetest"
	"github.com/inferadb/infra/tests/rollingtest"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gocloud.dev/blob/memblob"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func isFull(o *observe.Observation) { o.Alarms = []observe.Alarm{{Member: 0xa0, Kind: gates.NoSpace}} }

// outside has a control plane that is no member, and whose service etcd is in a state.
func outside(service string, ended bool) func(*observe.Observation) {
	return func(o *observe.Observation) {
		o.Members = o.Members[:2]
		o.Nodes[2].Etcd, o.Nodes[2].EtcdError = observe.EtcdStatus{}, "etcd is not running"
		o.Nodes[2].EtcdService, o.Nodes[2].EtcdEnded = service, ended
	}
}

func isRemoved(o *observe.Observation) { outside("Waiting", true)(o) }

func isCordoned(by string) func(*observe.Observation) {
	return func(o *observe.Observation) { o.Nodes[3].Kubernetes.Cordoned = by }
}

// repairable are damages with what repair makes of each: it does it itself, leaves it to the person, or refuses.
var repairable = map[string]struct {
	damage                func(*observe.Observation)
	does, advises, refuse string
}{
	"nothing": {damage: func(*observe.Observation) {}},
	"the quorum is lost": {damage: func(o *observe.Observation) { observetest.Lose(o, o.Nodes[1:3]...) },
		refuse: "etcd has lost its quorum, and no member can be removed without one"},
	"etcd is slow": {damage: func(o *observe.Observation) { o.Members, o.Alarms = nil, nil },
		refuse: "etcd follows a leader, but is too slow to list its members, and no member can be removed without the list"},
	"no answer": {damage: func(o *observe.Observation) { observetest.Lose(o, o.Nodes...) }, refuse: "no control plane's Talos API answers"},
	"no space":  {damage: isFull, does: "etcd has the alarm NOSPACE and refuses writes: defragment one member after"},
	"little space": {damage: func(o *observe.Observation) { o.Nodes[0].Etcd.Size = 1700 << 20 },
		does: "the database of @control-plane-0 has 1.7 GiB of 2.0 GiB: defragment one member after the other, the leader last"},
	"no space, and another alarm": {damage: func(o *observe.Observation) {
		isFull(o)
		o.Alarms = append(o.Alarms, observe.Alarm{Member: 0xa1, Kind: gates.Corrupt})
	}, refuse: "etcd has the alarm CORRUPT on member a1"},
	"no space, and a member is down": {damage: func(o *observe.Observation) { isFull(o); observetest.Silence(o.Nodes[2]) },
		refuse: "repair this first: @control-plane-2: its Talos API does not answer"},
	"no space, and a member is behind": {damage: func(o *observe.Observation) { isFull(o); o.Nodes[1].Etcd.AppliedIndex -= 5000 },
		refuse: "repair this first: @control-plane-1: its etcd is 5000 entries behind"},
	"cordoned by Talos":      {damage: isCordoned(drain.ByTalos)},
	"cordoned by a person":   {damage: isCordoned("a person")},
	"cordoned by an upgrade": {damage: isCordoned(drain.ByUpgrade), advises: "continue it: make upgrade STACK=staging"},
	"a worker is down": {damage: func(o *observe.Observation) { observetest.Silence(o.Nodes[3]) },
		advises: "make up STACK=staging ARGS=\"--exclude '**ConfigurationApply::@workers-0'\""},
	"a control plane is down": {damage: func(o *observe.Observation) { observetest.Silence(o.Nodes[2]) },
		advises: "@control-plane-2 does not answer (connection refused), and etcd bears no further loss"},
	"a member was removed": {damage: isRemoved, advises: "its member was removed. It joins again with an empty disk: talosctl " +
		"-n 10.0.0.12 reset --graceful=false --reboot --system-labels-to-wipe EPHEMERAL"},
	"a member was removed from Talos 1.14": {damage: func(o *observe.Observation) { isRemoved(o); o.Nodes[2].Talos = "v1.14.1" },
		advises: "--system-labels-to-wipe EPHEMERAL --system-labels-to-wipe ETCD"},
	"a member that only failed": {damage: func(o *observe.Observation) { members := o.Members; isRemoved(o); o.Members = members },
		advises: "the others count it as a member; look at: talosctl -n 10.0.0.12 service etcd"},
	"a removed member tries again": {damage: func(o *observe.Observation) {
		isRemoved(o)
		o.Nodes[2].EtcdError, o.Nodes[2].EtcdService = "", "Running"
	}, advises: "its member was removed. It joins again with an empty disk"},
	"two were started": {damage: func(o *observe.Observation) { o.Members = o.Members[:2] },
		advises: "@control-plane-2 has an etcd of its own beside that of @control-plane-0, @control-plane-1: two were started. " +
			"Look which of them has your objects, and let the control planes of the other join it with an empty disk"},
	"a member learns": {damage: func(o *observe.Observation) { o.Members[2].Learner, o.Nodes[2].Etcd.Learner = true, true },
		advises: "@control-plane-2 is a learner of etcd; wait until it votes. After ten minutes, and after a reboot, Talos " +
			"does not ask for its vote any more; then it joins again with an empty disk: talosctl -n 10.0.0.12 reset"},
	"a member joins": {damage: outside("Preparing", false),
		advises: "@control-plane-2 joins etcd (the service is Preparing); wait until it has"},
	"a machine boots": {damage: outside("Waiting", false), advises: "joins etcd (the service is Waiting); wait until it has"},
	"a machine has waited for too long": {damage: outside("Failed", false),
		advises: "@control-plane-2 has given up joining etcd (the service is Failed); it tries again after: talosctl -n 10.0.0.12 reboot"},
}

func TestWhatCanBeRepaired(t *testing.T) {
	for name, test := range repairable {
		t.Run(name, func(t *testing.T) {
			o := observetest.Observe(t)
			test.damage(o)
			stack := &deployed.Stack{Name: "staging", Marked: o.Cluster.Want.Upgrade}
			found := (&run{&rolling.Run{Settings: &rolling.Settings{Stack: stack}}}).find(t.Context(), o)
			var does []string
			for _, one := range found.all {
				does = append(does, one.title)
			}
			for _, is := range []struct {
				want string
				got  []string
			}{{test.does, does}, {test.advises, found.advice}, {test.refuse, found.refused}} {
				if is.want == "" {
					assert.Empty(t, is.got)
					continue
				}
				require.Len(t, is.got, 1)
				assert.Contains(t, is.got[0], strings.ReplaceAll(is.want, "@", observetest.ClusterName+"-"))
				if !strings.Contains(is.want, "empty disk") && !strings.Contains(is.want, "wipe") {
					assert.NotContains(t, is.got[0], "wipe")
				}
			}
		})
	}
}

// TestADatabaseStaysFull of objects that exist: nobody waits for it to shrink by itself.
func TestADatabaseStaysFull(t *testing.T) {
	o := observetest.Observe(t)
	require.NoError(t, checkSpace(o))
	o.Nodes[1].Etcd.Size = 1700 << 20
	assert.ErrorContains(t, checkSpace(o), "control-plane-1 has 1.7 GiB of 2.0 GiB after that: delete objects")
}

// runRepair expects an end with a code and a message. typed is what a person types for a member.
func runRepair(s *rollingtest.Simulated, code int, message, typed string, change func(*Repair)) {
	s.T.Helper()
	out := &rollingtest.Hooked{}
	r := &Repair{
		Settings: s.Settings(out),
		ConfirmText: func(text string) error {
			if text != typed {
				return errors.New("nothing was done")
			}
			return nil
		},
	}
	if change != nil {
		change(r)
	}
	rollingtest.Ends(s.T, code, message, r.Run(s.T.Context()), out)
}

// TestRepair loses a control plane, removes the member of another, and fills the database.
func TestRepair(t *testing.T) {
	t.Parallel()
	s := rollingtest.Start(t, strings.Replace(rollingtest.WithFlannel, "  inferadb:pools:",
		"  inferadb:patches: {controlPlanes: [\"cluster: {etcd: {extraArgs: {quota-backend-bytes: '3221225472'}}}\"]}\n  inferadb:pools:", 1))
	assert.EqualValues(t, 3<<30, s.Observe().Nodes[0].Etcd.Quota)
	runRepair(s, 0, observetest.ClusterName+": 0 to repair", "", nil)
	runRepair(s, progress.Refused, ": it is alive, and not removed", "", func(r *Repair) {
		r.Stack.State = append(rollingtest.MachineOf(observetest.ClusterName+"-control-plane-0"), rollingtest.MachineOf(observetest.ClusterName+"-control-plane-1")...)
	})

	o := s.Observe()
	lost := o.Members[slices.IndexFunc(o.Members, func(m observe.Member) bool { return m.Machine == o.Nodes[2].Name })]
	id := fmt.Sprintf("%x", lost.ID)
	s.RemoveMachine("control-plane-2")
	s.ControlPlanes(func(o *observe.Observation) error {
		if len(o.Following()) < 2 {
			return errors.New("the others have no leader yet")
		}
		return nil
	})
	title := fmt.Sprintf("etcd has the member %s (%s at %s), which is not a machine of the stack", lost.Name, id, lost.Addresses[0])
	runRepair(s, 0, title, "", func(r *Repair) { r.DryRun = true })
	runRepair(s, progress.Stopped, "nothing was done", "yes", nil)
	assert.Len(t, s.Observe().Members, 3)
	runRepair(s, 0, "the member "+id+" is removed", id, nil)
	assert.Len(t, s.Observe().Members, 2)
	s.AddMachine(observetest.ClusterName+"-control-plane-2", nodestest.ControlPlanes)
	require.NoError(t, s.Kubernetes().CoreV1().Nodes().Delete(t.Context(), lost.Name, metav1.DeleteOptions{}))
	s.Settled()
	expectRemoved(s, "control-plane-2")

	s.Fault("control-plane-1", "nospace")
	s.Eventually(func(context.Context) error {
		if len(s.Observe().Alarms) == 0 {
			return errors.New("no alarm")
		}
		return nil
	})
	isSavedWithoutSpace(s)
	runRepair(s, 0, "etcd takes writes again", "", nil)
	s.Settled()
}

// expectRemoved removes the member of a control plane that runs, and does what repair says.
func expectRemoved(s *rollingtest.Simulated, suffix string) {
	s.T.Helper()
	n := s.Observe().Node(observetest.ClusterName + "-" + suffix)
	s.RemoveMember("control-plane-0", n.Etcd.ID)
	s.ControlPlanes(func(o *observe.Observation) error {
		if n := o.Node(n.Name); !n.EtcdEnded || len(o.Members) != 2 {
			return errors.New(gates.WhyNoEtcd(n))
		}
		return nil
	})
	runRepair(s, progress.Stopped, "its member was removed. It joins again with an empty disk: "+n.WipeEtcd(), "", nil)
	require.NoError(s.T, s.Talos(suffix).ResetGeneric(s.T.Context(), &machine.ResetRequest{Reboot: true,
		SystemPartitionsToWipe: observe.EtcdPartitions(n.Talos)}))
	s.Settled()
}

// isSavedWithoutSpace expects whole snapshots although every member repeats the alarm.
func isSavedWithoutSpace(s *rollingtest.Simulated) {
	s.T.Helper()
	op, err := observe.Open(s.T.Context(), s.Stack().Clusters[0])
	require.NoError(s.T, err)
	defer op.Close()
	bucket := memblob.OpenBucket(nil)
	defer bucket.Close()
	name, err := snapshot.SaveToBucket(s.T.Context(), op, bucket)
	require.NoError(s.T, err)
	exists, err := bucket.Exists(s.T.Context(), name)
	require.NoError(s.T, err)
	assert.True(s.T, exists)
	path, err := snapshot.Save(s.T.Context(), op, filepath.Join(s.Folder, "backups"))
	require.NoError(s.T, err)
	info, err := os.Stat(path)
	require.NoError(s.T, err)
	assert.Equal(s.T, os.FileMode(0o600), info.Mode().Perm())
}
