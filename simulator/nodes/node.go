package nodes

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/crypto/x509"
	"google.golang.org/grpc"
)

// node is a machine that runs, from one boot to the next.
type node struct {
	daemon   *Daemon
	id, name string
	// ctx ends with the node.
	ctx    context.Context
	cancel context.CancelFunc

	apid *grpc.Server
	// kubernetes serves the Kubernetes API on a control plane.
	kubernetes *http.Server
	// talosAddress and kubernetesAddress are where they listen.
	talosAddress, kubernetesAddress string

	// bootstraps means that a client has let the node start a new etcd, failure why its service etcd has failed.
	bootstraps atomic.Bool
	// busy is set while a sequence runs that ends in a reboot, installing while an installer runs.
	busy, installing atomic.Bool
	failure          atomic.Pointer[error]

	// stopping serializes stopEtcd and the end of watchEtcd.
	stopping sync.Mutex

	mutex   sync.Mutex
	current talos.Node
	etcd    *member
	pods    []staticPod
	// promotes is when etcd's member is promoted that the node has joined with; zero after a reboot.
	promotes time.Time
	// toEtcd has the certificate of the node's clients of etcd, which etcdAuthority has issued.
	toEtcd        *tls.Config
	etcdAuthority *x509.PEMEncodedCertificateAndKey
}

// startNode boots a machine: its servers listen when it returns, but for etcd, which its cluster starts.
func (d *Daemon) startNode(state talos.Node, all []talos.Node) (*node, error) {
	n := &node{daemon: d, id: state.ID, name: state.Name, current: state}
	n.ctx, n.cancel = context.WithCancel(d.ctx)
	if err := errors.Join(n.startTalos(all), n.startKubernetes()); err != nil {
		n.stop(true)
		return nil, err
	}
	return n, nil
}

// startTalos serves the Talos API. A worker's certificate is issued by a control plane.
// https://github.com/siderolabs/talos/blob/v1.13.0/internal/app/machined/pkg/controllers/secrets/api.go
func (n *node) startTalos(all []talos.Node) error {
	authority := n.current.Config.Machine().Security().IssuingCA()
	for _, peer := range all {
		if peer.Up && peer.ControlPlane && peer.Cluster == n.current.Cluster && len(authority.Key) == 0 {
			authority = peer.Config.Machine().Security().IssuingCA()
		}
	}
	accepted := acceptedBy(n.current.Config.Machine().Security().AcceptedCAs())
	names := func() []string { return n.hosts(n.state().Config.Machine().Security().CertSANs()) }
	config, err := follow(names, func(hosts []string) (*tls.Config, error) {
		identity, err := issue(authority, accepted, n.state().Host.Hostname, hosts)
		return identity.config(tls.RequireAndVerifyClientCert, "h2"), err
	})
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	n.talosAddress, n.apid = listener.Addr().String(), n.newApid(config)
	n.daemon.spawn(func() { _ = n.apid.Serve(listener) })
	return nil
}

func acceptedBy(authorities []*x509.PEMEncodedCertificate) [][]byte {
	var list [][]byte
	for _, ca := range authorities {
		list = append(list, ca.Crt)
	}
	return list
}

// hosts returns the names and addresses in the node's certificates.
func (n *node) hosts(configured []string) []string {
	state := n.state()
	hosts := append(state.Host.DNSNames(), state.PrivateIP, state.PublicIP)
	if endpoint := state.Config.Cluster().Endpoint(); endpoint != nil {
		hosts = append(hosts, endpoint.Hostname())
	}
	return append(hosts, configured...)
}

// startKubernetes serves the Kubernetes API on a control plane. It answers as far as etcd does.
func (n *node) startKubernetes() error {
	if !n.current.ControlPlane {
		return nil
	}
	cluster := n.current.Config.Cluster()
	names := func() []string { return n.hosts(n.state().Config.Cluster().CertSANs()) }
	config, err := follow(names, func(hosts []string) (*tls.Config, error) {
		identity, err := issue(cluster.IssuingCA(), acceptedBy(cluster.AcceptedCAs()), "kube-apiserver", hosts)
		return identity.config(tls.VerifyClientCertIfGiven, "h2", "http/1.1"), err
	})
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	n.kubernetesAddress = listener.Addr().String()
	n.kubernetes = &http.Server{
		Handler: api{n}, ReadHeaderTimeout: 10 * time.Second, TLSConfig: config,
		// What Go's server logs is about connections of clients.
		ErrorLog: log.New(io.Discard, "", 0),
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, connectionKey{}, c)
		},
	}
	n.daemon.spawn(func() { _ = n.kubernetes.ServeTLS(listener, "", "") })
	return nil
}

// state returns the node as the store had it at the last look.
func (n *node) state() talos.Node {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return n.current
}

// isCalled reports whether a name or an address is the node's.
func (n *node) isCalled(name string) bool {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	own := &n.current
	return name == own.PrivateIP || name == own.PublicIP ||
		strings.HasPrefix(name, own.Host.Hostname) && slices.Contains(own.Host.DNSNames(), name)
}

// update lets the node follow what has changed in the store.
func (n *node) update(state talos.Node) {
	n.mutex.Lock()
	n.current = state
	n.mutex.Unlock()
	if state.ControlPlane {
		n.runStaticPods()
	}
}

// serves reports whether the node's API server runs.
func (n *node) serves() bool {
	return n.etcd != nil && !n.current.Faults.Has(talos.FaultAPIDown) &&
		slices.ContainsFunc(n.pods, func(p staticPod) bool { return p.name == apiServer && !p.ends })
}

// listens returns the loopback address of a port, or "" where nothing listens.
func (n *node) listens(port int) string {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	switch {
	case port == talosPort:
		return n.talosAddress
	case port == kubernetesPort && n.kubernetes != nil && n.serves():
		return n.kubernetesAddress
	case port == etcdClientPort && n.etcd != nil:
		return n.etcd.client
	case port == etcdPeerPort && n.etcd != nil:
		return n.etcd.peer
	}
	return ""
}

// member returns the node's etcd, or nil while it does not run.
func (n *node) member() *member {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return n.etcd
}

// stop ends everything that the node runs, etcd last: its leadership moves on while the others still hear of it, unless
// the node crashes.
func (n *node) stop(crash bool) {
	n.cancel()
	if n.kubernetes != nil {
		n.kubernetes.Close()
	}
	if n.apid != nil {
		n.apid.Stop()
	}
	n.stopEtcd(crash)
}
