// Package nodes makes the machines of a store answer: their Talos APIs, real etcd members, and a small Kubernetes API,
// each over mutual TLS with the cluster's own authorities. A proxy leads to their addresses, which exist nowhere else.
package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
)

// Options are the store that is served, and how it is served.
type Options struct {
	Journal *store.Journal
	// Network is what Talos sees of the clouds.
	Network func(*store.Store) network.Network
	// Proxy is the address that the proxy listens on. Without one the caller serves the daemon, which is a handler, and
	// calls UseProxy before.
	Proxy string
	// Patience is how long the proxy waits for a machine that is away; without it, until the client gives up.
	Patience time.Duration
	// Reboot is how long a machine is away when it reboots.
	Reboot time.Duration
	// Retry is how long a node waits before it asks etcd again to promote its member, or to let it go. In Talos these
	// are 15 and 10 seconds.
	Retry time.Duration
	// Log takes a line for each thing that happens.
	Log io.Writer
	// SkipReconfigCheck lets etcd change its membership at any time. By default etcd requires that all members have
	// been connected for five seconds and that a majority has started, for which tests have no time.
	SkipReconfigCheck bool
}

// Daemon serves the nodes of a store until it is closed.
type Daemon struct {
	options Options
	proxy   *http.Server
	address string
	// started has when a pod last started on a machine.
	started sync.Map
	// turn counts what the proxy has led to a node.
	turn atomic.Int64
	// responder returns the address of the server that stands for those in pods.
	responder func() string

	ctx     context.Context
	cancel  context.CancelFunc
	working sync.WaitGroup
	// refreshing lets one refresh happen at a time.
	refreshing sync.Mutex
	// asked counts the calls of Refresh, and followed is how many had come when the last look began that was followed.
	asked    atomic.Int64
	followed int64

	mutex    sync.Mutex
	nodes    map[string]*node
	clusters map[string]*cluster
}

// poll is how often the daemon looks for changes of the store by others.
const poll = 150 * time.Millisecond

// Start serves a store.
func Start(options Options) (*Daemon, error) {
	ctx, cancel := context.WithCancel(context.Background())
	d := &Daemon{
		options: options, ctx: ctx, cancel: cancel, nodes: map[string]*node{}, clusters: map[string]*cluster{},
		proxy: &http.Server{ReadHeaderTimeout: 10 * time.Second},
	}
	d.proxy.Handler, d.responder = d, sync.OnceValue(d.startResponder)
	if options.Proxy != "" {
		listener, err := net.Listen("tcp", options.Proxy)
		if err != nil {
			cancel()
			return nil, err
		}
		d.address = listener.Addr().String()
		d.spawn(func() { _ = d.proxy.Serve(listener) })
		if err := UseProxy(d.address); err != nil {
			return nil, errors.Join(err, d.Close())
		}
	}
	if err := d.Refresh(); err != nil {
		return nil, errors.Join(err, d.Close())
	}
	d.finishReboots()
	d.spawn(d.watch)
	return d, nil
}

// UseProxy lets etcd's members find each other through the proxy at an address. They read it from the variable
// HTTPS_PROXY of the process, once: a process has one proxy, and this comes before the first request.
func UseProxy(address string) error {
	for _, name := range []string{"NO_PROXY", "no_proxy"} {
		if err := os.Unsetenv(name); err != nil {
			return err
		}
	}
	return os.Setenv("HTTPS_PROXY", fmt.Sprintf("http://%s:%s@%s", peerUser, peerPassword, address))
}

// Proxy returns the URL for HTTPS_PROXY.
func (d *Daemon) Proxy() string { return "http://" + d.address }

// Close stops everything that the daemon has started. What the nodes have on their disks stays in the store.
func (d *Daemon) Close() error {
	d.cancel()
	err := d.proxy.Close()
	d.refreshing.Lock()
	var stopping sync.WaitGroup
	d.mutex.Lock()
	for id, n := range d.nodes {
		stopping.Go(func() { n.stop(true) })
		delete(d.nodes, id)
	}
	d.mutex.Unlock()
	stopping.Wait()
	d.refreshing.Unlock()
	d.working.Wait()
	return err
}

func (d *Daemon) spawn(work func()) {
	d.working.Go(work)
}

func (d *Daemon) logf(format string, arguments ...any) {
	if d.options.Log != nil {
		fmt.Fprintf(d.options.Log, format+"\n", arguments...)
	}
}

// watch reads the store again after each change.
func (d *Daemon) watch() {
	seen := ""
	for d.sleep(poll) {
		info, err := os.Stat(filepath.Join(d.options.Journal.Directory(), store.JournalFile))
		if err != nil {
			continue
		}
		if now := fmt.Sprint(info.Size(), info.ModTime()); now != seen {
			seen = now
			if err := d.Refresh(); err != nil {
				d.logf("store: %v", err)
			}
		}
	}
}

// sleep reports whether the daemon still runs after a wait.
func (d *Daemon) sleep(pause time.Duration) bool {
	select {
	case <-d.ctx.Done():
		return false
	case <-time.After(pause):
		return true
	}
}

// within runs an operation on the store.
func (d *Daemon) within(operation func(*store.Store, network.Network) error) error {
	return d.options.Journal.Do(func(st *store.Store) error { return operation(st, d.options.Network(st)) })
}

// ask is within for a question, whose error is an answer: after an operation that fails, the journal is read anew.
func (d *Daemon) ask(question func(*store.Store, network.Network) error) (answer error) {
	err := d.within(func(st *store.Store, clouds network.Network) error {
		answer = question(st, clouds)
		return nil
	})
	return cmp.Or(err, answer)
}

// change edits the store and lets the nodes follow it before it returns.
func (d *Daemon) change(edit func(*store.Store) error) error {
	if err := d.options.Journal.Do(edit); err != nil {
		return err
	}
	return d.Refresh()
}

// changeDisk edits what a machine remembers.
func (d *Daemon) changeDisk(machine string, edit func(*talos.Disk)) error {
	return d.change(func(st *store.Store) error { return talos.ChangeDisk(st, machine, edit) })
}

// look returns the nodes, and of each cluster its etcd and why pods do not get ready.
func (d *Daemon) look() (nodes []talos.Node, etcds map[string]*talos.Etcd, faults map[string]map[string]string,
	err error) {
	faults = map[string]map[string]string{}
	err = d.within(func(st *store.Store, clouds network.Network) (err error) {
		nodes, etcds, err = talos.Look(clouds, st)
		for _, n := range nodes {
			if etcd := etcds[n.Cluster]; n.ControlPlane && etcd != nil && faults[n.Cluster] == nil {
				faults[n.Cluster] = talos.Failing(clouds, n.Machine, etcd)
			}
		}
		return err
	})
	return nodes, etcds, faults, err
}

// Refresh starts and stops nodes as in the store, and lets them follow it. One look serves all who have waited for it.
func (d *Daemon) Refresh() error {
	turn := d.asked.Add(1)
	d.refreshing.Lock()
	defer d.refreshing.Unlock()
	if d.ctx.Err() != nil || turn <= d.followed {
		return d.ctx.Err()
	}
	asked := d.asked.Load()
	if err := d.refresh(); err != nil {
		return err
	}
	d.followed = asked
	return nil
}

func (d *Daemon) refresh() error {
	nodes, etcds, faults, err := d.look()
	if err != nil {
		return err
	}
	states := make(map[string]*talos.Node, len(nodes))
	for i := range nodes {
		states[nodes[i].ID] = &nodes[i]
	}
	var stopping sync.WaitGroup
	for id, n := range d.running() {
		state := states[id]
		if state != nil && state.Up && state.Boots == n.state().Boots {
			continue
		}
		d.mutex.Lock()
		delete(d.nodes, id)
		d.mutex.Unlock()
		d.logf("%s: down", n.name)
		// Only a machine that reboots stops its services one by one.
		reboots := state != nil && (state.Rebooting || state.Up)
		stopping.Go(func() { n.stop(!reboots) })
	}
	stopping.Wait()
	for _, state := range nodes {
		if state.Up {
			d.follow(state, nodes)
		}
	}
	d.mutex.Lock()
	defer d.mutex.Unlock()
	for id := range etcds {
		if d.clusters[id] == nil {
			c := &cluster{daemon: d, id: id, kick: make(chan struct{}, 1), logs: map[string]string{},
				failed: map[string]bool{}, written: map[string]string{}, sent: map[[2]string]uint64{}}
			d.clusters[id] = c
			d.spawn(c.run)
		}
	}
	for id, c := range d.clusters {
		c.set(cmp.Or(etcds[id], &talos.Etcd{}), nodes, faults[id])
	}
	return nil
}

// follow starts a node, or updates it.
func (d *Daemon) follow(state talos.Node, all []talos.Node) {
	n := d.node(state.ID)
	if n == nil {
		var err error
		if n, err = d.startNode(state, all); err != nil {
			d.logf("%s: %v", state.Name, err)
			return
		}
		d.logf("%s: up, Talos %s, boot %s", state.Name, state.Talos, state.BootID)
		d.mutex.Lock()
		d.nodes[state.ID] = n
		d.mutex.Unlock()
	}
	n.update(state)
}

// finishReboots boots the machines whose reboot an earlier daemon has begun.
func (d *Daemon) finishReboots() {
	nodes, _, _, _ := d.look()
	for _, state := range nodes {
		if state.Rebooting {
			d.spawn(func() { d.finishReboot(state.ID) })
		}
	}
}

func (d *Daemon) finishReboot(machine string) {
	if !d.sleep(d.options.Reboot) {
		return
	}
	if err := d.changeDisk(machine, (*talos.Disk).Boot); err != nil {
		d.logf("%s: %v", machine, err)
	}
}

// reboot takes a machine away for a while.
func (d *Daemon) reboot(machine string) error {
	if err := d.changeDisk(machine, func(disk *talos.Disk) { disk.Rebooting = true }); err != nil {
		return err
	}
	d.finishReboot(machine)
	return nil
}

// Leaving returns the machines that have taken a call which ends in a reboot, and still answer.
func (d *Daemon) Leaving() []string {
	var names []string
	for _, n := range d.running() {
		if n.busy.Load() {
			names = append(names, n.name)
		}
	}
	return names
}

func (d *Daemon) cluster(id string) *cluster {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	return d.clusters[id]
}

// node returns the running node of a machine, or nil.
func (d *Daemon) node(machine string) *node {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	return d.nodes[machine]
}

// running returns the running nodes by their machines.
func (d *Daemon) running() map[string]*node {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	return maps.Clone(d.nodes)
}

// runningNodes returns the running nodes of a cluster.
func (d *Daemon) runningNodes(cluster string) []*node {
	d.mutex.Lock()
	all := slices.AppendSeq(make([]*node, 0, len(d.nodes)), maps.Values(d.nodes))
	d.mutex.Unlock()
	return slices.DeleteFunc(all, func(n *node) bool {
		n.mutex.Lock()
		defer n.mutex.Unlock()
		return n.current.Cluster != cluster
	})
}
