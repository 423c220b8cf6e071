package nodes

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
)

// The ports of a node.
const (
	etcdClientPort = 2379
	etcdPeerPort   = 2380
	kubernetesPort = 6443
	kubeletPort    = 10250
	talosPort      = 50000
)

// peerUser is whom etcd's members call themselves when they ask the proxy for each other.
const peerUser = "etcd"

// peerPassword is what they show to it.
var peerPassword = rand.Text()

// ServeHTTP answers CONNECT as a proxy does: it leads to the node that has the address, if the clouds' firewalls let
// the operator through.
func (d *Daemon) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodConnect {
		http.Error(w, "this proxy answers CONNECT only", http.StatusMethodNotAllowed)
		return
	}
	way, err := d.route(r)
	var there net.Conn
	if err == nil {
		there, err = net.DialTimeout("tcp", way.address, 5*time.Second)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	here, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		there.Close()
		return
	}
	_, _ = io.WriteString(here, "HTTP/1.1 200 Connection established\r\n\r\n")
	d.spawn(func() { d.pipe(way, here, there) })
}

// way is where a connection leads.
type way struct {
	address string
	// to is the node whose machine the client has dialed; nil behind a load balancer, which closes what leads nowhere.
	to *node
}

// mouth is where a machine speaks to a client, until it goes: the last words of its servers are lost.
type mouth struct {
	io.Writer
	of *node
}

func (m mouth) Write(words []byte) (int, error) {
	if m.of.gone() {
		return len(words), nil
	}
	return m.Writer.Write(words)
}

func (n *node) gone() bool { return n != nil && n.ctx.Err() != nil }

// pipe copies in both directions until either end is closed, or the daemon ends.
func (d *Daemon) pipe(way way, here, there net.Conn) {
	defer here.Close()
	heard, said := make(chan struct{}), make(chan struct{})
	go func() { _, _ = io.Copy(mouth{here, way.to}, there); close(heard) }()
	go func() { _, _ = io.Copy(there, here); close(said) }()
	select {
	case <-said:
	case <-d.ctx.Done():
	case <-heard:
	}
	there.Close()
	// Either copy may be the first to notice that the machine has gone.
	if way.to.gone() {
		d.halfOpen(way.to.id, said)
	}
}

// halfOpen keeps a connection whose machine has gone without a word, as kexec does. The client learns of it when it
// sends something and the machine runs again.
// https://github.com/siderolabs/terraform-provider-talos/pull/367
func (d *Daemon) halfOpen(machine string, said <-chan struct{}) {
	ctx, cancel := d.patiently(d.ctx)
	defer cancel()
	select {
	case <-said:
	case <-ctx.Done():
	}
	d.await(ctx, machine)
}

// patiently limits how long the proxy waits for a machine.
func (d *Daemon) patiently(ctx context.Context) (context.Context, context.CancelFunc) {
	if d.options.Patience > 0 {
		return context.WithTimeout(ctx, d.options.Patience)
	}
	return context.WithCancel(ctx)
}

// await waits until a machine runs, and returns nil if it does not in time, or the daemon ends.
func (d *Daemon) await(ctx context.Context, machine string) *node {
	for {
		if n := d.node(machine); n != nil {
			return n
		}
		if !d.sleep(poll) || ctx.Err() != nil {
			return nil
		}
	}
}

// route finds who answers at host:port.
func (d *Daemon) route(r *http.Request) (way, error) {
	host, text, err := net.SplitHostPort(r.Host)
	if err != nil {
		return way{}, err
	}
	port, err := strconv.Atoi(text)
	if err != nil {
		return way{}, err
	}
	if port == etcdPeerPort && r.Header.Get("Proxy-Authorization") == "Basic "+
		base64.StdEncoding.EncodeToString([]byte(peerUser+":"+peerPassword)) {
		return d.routePeer(host)
	}
	if way, found := d.routeService(r.Context(), host, text); found {
		return way, nil
	}
	var machines []network.Machine
	err = d.ask(func(_ *store.Store, clouds network.Network) (err error) {
		machines, err = clouds.Dial(nil, host, port)
		return err
	})
	if err != nil {
		return way{}, fmt.Errorf("%s: %w", r.Host, err)
	}
	if one := machines[0]; one.PrivateIP == host || one.PublicIP == host {
		return d.dial(r.Context(), one.ID, r.Host, port)
	}
	return d.balance(machines, r.Host, port)
}

// dial leads to a machine. While it is away it does not even refuse, and the client waits.
func (d *Daemon) dial(ctx context.Context, machine, host string, port int) (way, error) {
	ctx, cancel := d.patiently(ctx)
	defer cancel()
	n := d.await(ctx, machine)
	switch {
	case n == nil:
		return way{}, fmt.Errorf("%s does not answer", host)
	case n.listens(port) == "":
		return way{}, fmt.Errorf("%s: connection refused", host)
	}
	return way{address: n.listens(port), to: n}, nil
}

// balance picks a machine as a load balancer does, in turn: one whose API server has an etcd, if there is any.
func (d *Daemon) balance(machines []network.Machine, host string, port int) (way, error) {
	for _, healthy := range []bool{true, false} {
		var listening []string
		for _, m := range machines {
			if n := d.node(m.ID); n != nil && n.listens(port) != "" && (!healthy || n.member().votes()) {
				listening = append(listening, n.listens(port))
			}
		}
		if len(listening) > 0 {
			return way{address: listening[int(d.turn.Add(1))%len(listening)]}, nil
		}
	}
	return way{}, fmt.Errorf("%s: connection refused", host)
}

// routePeer leads to the member of etcd at an address.
func (d *Daemon) routePeer(address string) (way, error) {
	for _, n := range d.running() {
		if target := n.listens(etcdPeerPort); target != "" && n.state().PrivateIP == address {
			return way{address: target}, nil
		}
	}
	return way{}, fmt.Errorf("%s:%d: connection refused", address, etcdPeerPort)
}
