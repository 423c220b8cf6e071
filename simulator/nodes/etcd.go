package nodes

import (
	"context"
	"crypto/tls"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/inferadb/infra/simulator/releases"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/api/common"
	"github.com/siderolabs/talos/pkg/machinery/constants"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"google.golang.org/grpc"
)

// member is a real etcd, in this process, with its data in the store's directory.
type member struct {
	etcd *embed.Etcd
	// kv is the API server's client.
	kv *clientv3.Client
	// client and peer are the loopback addresses on which it listens.
	client, peer string
	// arguments are those that it was started with.
	arguments string
}

// etcdClient returns a client as Talos makes one for each call: of the node's own member, or of those of all control
// planes. It answers as etcd does at its port, and knows when to try again.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/pkg/etcd/etcd.go#L45
func (n *node) etcdClient(all bool) (*clientv3.Client, error) {
	secured, err := n.etcdTLS()
	if err != nil {
		return nil, err
	}
	endpoints := []string{net.JoinHostPort("localhost", strconv.Itoa(etcdClientPort))}
	if all {
		endpoints = nil
		_, nodes := n.daemon.cluster(n.state().Cluster).known()
		for _, peer := range nodes {
			if peer.ControlPlane {
				endpoints = append(endpoints, net.JoinHostPort(peer.PrivateIP, strconv.Itoa(etcdClientPort)))
			}
		}
	}
	return clientv3.New(clientv3.Config{
		Endpoints: endpoints, DialTimeout: 5 * time.Second, Logger: zap.NewNop(), TLS: secured,
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(n.dialEtcd)},
	})
}

// etcdTLS returns how the node's clients meet etcd. Their certificate is a file in Talos, which changes with the
// authority. To resume sessions, and to exchange keys in the cheapest way, changes no answer of etcd.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/pkg/etcd/etcd.go#L45
func (n *node) etcdTLS() (*tls.Config, error) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	if authority := n.current.Config.Cluster().Etcd().CA(); n.toEtcd == nil || authority != n.etcdAuthority {
		identity, err := issue(authority, nil, "talos", nil)
		if err != nil {
			return nil, err
		}
		n.etcdAuthority, n.toEtcd = authority, &tls.Config{
			RootCAs: identity.clients, Certificates: []tls.Certificate{identity.certificate},
			ClientSessionCache: tls.NewLRUClientSessionCache(0), CurvePreferences: []tls.CurveID{tls.CurveP256},
		}
	}
	return n.toEtcd.Clone(), nil
}

// dialEtcd leads to where a member listens here.
func (n *node) dialEtcd(ctx context.Context, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	for _, peer := range n.daemon.runningNodes(n.state().Cluster) {
		if m := peer.member(); m != nil && (host == peer.state().PrivateIP || host == "localhost" && peer == n) {
			return new(net.Dialer).DialContext(ctx, "tcp", m.client)
		}
	}
	return nil, fmt.Errorf("dial tcp %s: connect: connection refused", address)
}

// fatal logs why etcd ends the process, and nothing else. A member that was removed panics when it is asked for its
// status. On a machine its process ends then; here the others go on, and the call gets no answer until the member
// stops.
// https://github.com/etcd-io/etcd/blob/v3.6.14/server/etcdserver/api/membership/cluster.go#L889
var fatal = zap.New(zapcore.NewCore(zapcore.NewConsoleEncoder(zap.NewProductionEncoderConfig()),
	zapcore.Lock(os.Stderr), zapcore.FatalLevel), zap.WithPanicHook(zapcore.WriteThenGoexit))

func init() {
	// A member keeps two segments of its log on disk; etcd's default is 64 MB each.
	wal.SegmentSizeBytes = 4 << 20
}

// disk returns the directory of a machine.
func (d *Daemon) disk(machine string) string {
	return filepath.Join(d.options.Journal.Directory(), "nodes", machine)
}

func (n *node) etcdData() string  { return filepath.Join(n.daemon.disk(n.state().ID), "etcd") }
func (n *node) recovered() string { return filepath.Join(n.daemon.disk(n.state().ID), "recover.db") }

func (n *node) hasEtcdData() bool {
	_, err := os.Stat(filepath.Join(n.etcdData(), "member"))
	return err == nil
}

// wipeEtcd empties the node's etcd.
func (n *node) wipeEtcd() error { return os.RemoveAll(n.etcdData()) }

// peerURL returns the address by which etcd's members know each other.
func peerURL(address string) string { return fmt.Sprintf("https://%s:%d", address, etcdPeerPort) }

// fetchEtcd returns why the node cannot have the image of its etcd; nil if it has it. Talos fetches it before each
// start of the service that finds none, and tries again.
// https://github.com/siderolabs/talos/blob/v1.14.1/internal/app/machined/pkg/system/services/etcd.go#L113
func (n *node) fetchEtcd() error {
	state := n.state()
	image := releases.Etcd(state.Talos)
	if own := state.Config.RawV1Alpha1().ClusterConfig.EtcdConfig; own != nil && own.ContainerImage != "" {
		image = own.ContainerImage
	}
	where, err := instance(common.ContainerDriver_CRI, common.ContainerdNamespace_NS_SYSTEM)
	if err != nil || image == "" || slices.Contains(state.Images, where+image) {
		return err
	}
	return n.available(image)
}

// startEtcd starts etcd with the options that Talos gives it, but for the addresses on which it listens, and without
// waiting for the disk: what a process has written outlives it.
// https://github.com/siderolabs/talos/blob/v1.13.0/internal/app/machined/pkg/system/services/etcd.go
func (n *node) startEtcd(name, cluster string, isNew bool) error {
	config, flags := embed.NewConfig(), flag.NewFlagSet("etcd", flag.ContinueOnError)
	config.AddFlags(flags)
	if err := n.etcdFiles(config); err != nil {
		return err
	}
	state := n.state()
	loopback := []url.URL{{Scheme: "https", Host: "127.0.0.1:0"}}
	config.Name, config.Dir = state.Host.Hostname, n.etcdData()
	config.ListenPeerUrls, config.ListenClientUrls = loopback, loopback
	config.AdvertisePeerUrls = []url.URL{{Scheme: "https", Host: fmt.Sprintf("%s:%d", state.PrivateIP, etcdPeerPort)}}
	config.AdvertiseClientUrls = []url.URL{{Scheme: "https",
		Host: fmt.Sprintf("%s:%d", state.PrivateIP, etcdClientPort)}}
	config.InitialCluster, config.InitialClusterToken = cluster, name
	config.ClusterState = embed.ClusterStateFlagExisting
	if isNew {
		config.ClusterState = embed.ClusterStateFlagNew
	}
	config.StrictReconfigCheck = !n.daemon.options.SkipReconfigCheck
	config.UnsafeNoFsync = true
	config.EnableGRPCGateway = false
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(fatal)
	arguments := "/usr/local/bin/etcd --cert-file=" + constants.EtcdCert
	for name, values := range state.Config.Cluster().Etcd().ExtraArgs() {
		if err := flags.Set(name, strings.Join(values, ",")); err != nil {
			return fmt.Errorf("etcd: --%s: %w", name, err)
		}
		arguments += " --" + name + "=" + strings.Join(values, " --"+name+"=")
	}
	kv, err := n.etcdClient(false)
	if err != nil {
		return fmt.Errorf("etcd: %w", err)
	}
	started, err := embed.StartEtcd(config)
	if err != nil {
		return errors.Join(fmt.Errorf("etcd: %w", err), kv.Close())
	}
	m := &member{
		etcd: started, kv: kv, client: started.Clients[0].Addr().String(), peer: started.Peers[0].Addr().String(),
		arguments: arguments,
	}
	// A node that was stopped in the meantime has found no etcd to stop.
	n.mutex.Lock()
	stopped := n.ctx.Err()
	if stopped == nil {
		n.etcd = m
	}
	n.mutex.Unlock()
	if stopped != nil {
		m.stop()
		return stopped
	}
	n.daemon.spawn(func() { n.watchEtcd(m) })
	return nil
}

// votes reports whether there is a member that has a leader and is no learner. Etcd's own IsLearner panics in a member
// that knows that it was removed.
// https://github.com/etcd-io/etcd/blob/v3.6.14/server/etcdserver/api/membership/cluster.go
func (m *member) votes() bool {
	if m == nil {
		return false
	}
	server := m.etcd.Server
	return server.Lead() != 0 && slices.ContainsFunc(server.Cluster().Members(), func(peer *membership.Member) bool {
		return peer.ID == server.MemberID() && !peer.IsLearner
	})
}

// etcdFiles writes the certificates, which etcd reads from files.
func (n *node) etcdFiles(config *embed.Config) error {
	state := n.state()
	authority := state.Config.Cluster().Etcd().CA()
	identity, err := issue(authority, nil, state.Host.Hostname, n.hosts(nil))
	if err != nil {
		return fmt.Errorf("etcd: %w", err)
	}
	folder := n.daemon.disk(n.state().ID)
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	files := transport.TLSInfo{
		CertFile: filepath.Join(folder, "etcd.crt"), KeyFile: filepath.Join(folder, "etcd.key"),
		TrustedCAFile: filepath.Join(folder, "etcd-ca.crt"), ClientCertAuth: true,
	}
	config.ClientTLSInfo, config.PeerTLSInfo = files, files
	return errors.Join(
		os.WriteFile(files.CertFile, identity.pair.Crt, 0o600),
		os.WriteFile(files.KeyFile, identity.pair.Key, 0o600),
		os.WriteFile(files.TrustedCAFile, authority.Crt, 0o600))
}

// watchEtcd notices that etcd has ended by itself, as a member does that was removed.
func (n *node) watchEtcd(m *member) {
	select {
	case <-n.ctx.Done():
		return
	case <-m.etcd.Server.StopNotify():
	case <-m.etcd.Err():
	}
	n.stopping.Lock()
	defer n.stopping.Unlock()
	n.mutex.Lock()
	ended := n.etcd == m
	if ended {
		n.etcd = nil
	}
	n.mutex.Unlock()
	if ended {
		n.daemon.logf("%s: etcd has ended", n.name)
		m.stop()
	}
}

// stopEtcd ends etcd, or waits until it has ended by itself: what still runs must not lose its files. A leader moves
// its leadership on, unless it crashes.
func (n *node) stopEtcd(crash bool) {
	n.stopping.Lock()
	defer n.stopping.Unlock()
	n.mutex.Lock()
	m := n.etcd
	n.etcd = nil
	n.mutex.Unlock()
	if m == nil {
		return
	}
	if crash {
		m.etcd.Server.HardStop()
	}
	m.stop()
}

func (m *member) stop() {
	m.kv.Close()
	// Close waits for servers that start when the member has found a leader, or has ended.
	select {
	case <-m.etcd.Server.ReadyNotify():
	default:
		m.etcd.Server.HardStop()
	}
	m.etcd.Close()
}

// short returns a context with the limit of an operation that must not delay the others.
func short(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, 5*time.Second)
}

// runsEtcd reports whether the store lets a node's member run.
func runsEtcd(state talos.Node, known *talos.Etcd) bool {
	return state.Up && !state.Faults.Has(talos.FaultEtcdDown) && known.Name != "" && state.Etcd == known.Name &&
		slices.ContainsFunc(known.Members, func(m talos.Member) bool { return m.Machine == state.ID })
}
