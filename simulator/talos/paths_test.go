package talos

import (
	"fmt"
	"testing"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/siderolabs/talos/pkg/machinery/config/machine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// counting is a steady network that counts the packets that it is asked about.
type counting struct {
	*harness
	notes   network.Notes
	packets int
}

func (c *counting) Notes() network.Notes { return c.notes }

func (c *counting) Dial(from *network.Machine, host string, port int) ([]network.Machine, error) {
	c.packets++
	return c.harness.Dial(from, host, port)
}

func (c *counting) Deliver(from, to network.Machine, port network.Port) error {
	c.packets++
	return c.harness.Deliver(from, to, port)
}

// lookAfter changes a disk, and returns how many packets the next look follows, and the problems that it finds.
func (c *counting) lookAfter(name string, edit func(*Disk)) (packets int, problems map[string]string) {
	c.packets, problems = 0, map[string]string{}
	require.NoError(c.t, c.journal.Do(func(st *store.Store) error {
		require.NoError(c.t, ChangeDisk(st, name, edit))
		nodes, _, err := Look(c, st)
		for _, n := range nodes {
			if n.Problem != "" {
				problems[n.Name] = n.Problem
			}
		}
		return err
	}))
	return c.packets, problems
}

// TestALookFollowsOnlyWhatHasChanged keeps the daemon able to serve hundreds of nodes, and as strict as without notes.
func TestALookFollowsOnlyWhatHasChanged(t *testing.T) {
	const count = 40
	// The members of etcd dial each other at each look, however many workers there are.
	const ofEtcd = 3 * 2 * 3
	h := newHarness(t)
	worker := h.document(machine.TypeWorker)
	for i := len(h.machines); i < count; i++ {
		h.start(fmt.Sprint("more-", i), worker)
	}
	h.bootstrap()
	c := &counting{harness: h, notes: network.Notes{}}
	packets, problems := c.lookAfter("worker-1", func(*Disk) {})
	assert.Empty(t, problems)
	assert.GreaterOrEqual(t, packets, 2*count*(count-1), "the kubelet's port and the overlay, between every two")

	packets, problems = c.lookAfter("worker-1", func(d *Disk) { d.Rebooting = true })
	assert.Equal(t, map[string]string{"worker-1": "it is rebooting"}, problems)
	assert.Equal(t, ofEtcd, packets)
	packets, problems = c.lookAfter("worker-1", (*Disk).Boot)
	assert.Empty(t, problems)
	assert.Equal(t, ofEtcd, packets)

	closed := worker + "\n---\napiVersion: v1alpha1\nkind: NetworkDefaultActionConfig\ningress: block\n"
	_, problems = c.lookAfter("worker-1", func(d *Disk) { d.Config = closed })
	assert.Len(t, problems, count)
	assert.Contains(t, problems["worker-2"], "the firewall of worker-1 drops")
	packets, problems = c.lookAfter("worker-1", func(d *Disk) { d.Config = worker })
	assert.Empty(t, problems)
	assert.LessOrEqual(t, packets, 5*count, "only those from and to the node")

	h.blocked["worker-2>worker-1:10250"] = true
	clear(c.notes)
	_, problems = c.lookAfter("worker-1", func(*Disk) {})
	assert.Equal(t, map[string]string{"worker-1": "worker-2 to worker-1:10250: the firewall drops it"}, problems)
}
