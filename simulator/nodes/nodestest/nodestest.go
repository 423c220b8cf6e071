// Package nodestest has clusters for tests: machines whose Talos API, etcd and Kubernetes API answer as package nodes
// makes them. Any number can run at the same time. A test works on them with the clients that the program has too, and
// gives machines faults for what no client can do.
package nodestest

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/nodes"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/config"
	"github.com/siderolabs/talos/pkg/machinery/config/configpatcher"
	"github.com/siderolabs/talos/pkg/machinery/config/generate"
	"github.com/siderolabs/talos/pkg/machinery/config/generate/secrets"
	machinetype "github.com/siderolabs/talos/pkg/machinery/config/machine"
	"github.com/stretchr/testify/require"
)

// ControlPlanes is the pool of the control planes, Workers the one of the workers that there are from the beginning.
const (
	ControlPlanes = "control-plane"
	Workers       = "workers"
)

const kubernetesPort = 6443

// Options describe a cluster. Its machines are <Name>-control-plane-0, <Name>-workers-0 and so on.
type Options struct {
	// Cloud decides how nodes are named: "aws", "gcp" or "digitalocean". Default "gcp".
	Cloud string
	// ControlPlanes and Workers are how many there are; default 3 and 1.
	ControlPlanes, Workers int
	// Talos and Kubernetes are versions; default "v1.13.8" and "1.35.4".
	Talos, Kubernetes string
	// Services means that the machines have the services of the cloud, which the outputs tell.
	Services bool
	// Groups are the scaling groups that cluster-autoscaler moves. Their id is the name of a pool.
	Groups []network.Group
	// Reboot is how long a machine is away when it reboots; default 200 ms.
	Reboot time.Duration
	// Learn is how long a new member of etcd has no vote, at least; default a second.
	Learn time.Duration
	// Config returns the machine configuration of the machines of a pool, with Secrets. The default is what Talos
	// generates, with Patches.
	Config  func(t testing.TB, pool string) string
	Patches []string
}

// Cluster is a cluster that runs until its test ends.
type Cluster struct {
	Name    string
	t       testing.TB
	options Options
	number  int64
	journal *store.Journal
	daemon  *nodes.Daemon

	mutex    sync.Mutex
	machines []network.Machine
	pools    map[string]string
	made     int
	log      []string
	// timed is the log with the time of each line.
	timed strings.Builder
}

// clusters counts the clusters of the process: each has addresses of its own.
var clusters atomic.Int64

// Start brings a cluster up with a healthy etcd, and ends it with the test.
func Start(t testing.TB, o Options) *Cluster {
	t.Helper()
	o.Cloud, o.Talos, o.Kubernetes = cmp.Or(o.Cloud, "gcp"), cmp.Or(o.Talos, "v1.13.8"), cmp.Or(o.Kubernetes, "1.35.4")
	o.ControlPlanes, o.Workers = cmp.Or(o.ControlPlanes, 3), cmp.Or(o.Workers, 1)
	o.Reboot, o.Learn = cmp.Or(o.Reboot, 200*time.Millisecond), cmp.Or(o.Learn, time.Second)
	journal, err := store.Open(t.TempDir())
	require.NoError(t, err)
	c := &Cluster{
		Name: "inferadb-staging-nyc1", t: t, options: o, number: clusters.Add(1), journal: journal,
		pools: map[string]string{},
	}
	for i := range o.ControlPlanes {
		c.make(fmt.Sprintf("%s-%s-%d", c.Name, ControlPlanes, i), ControlPlanes)
	}
	for i := range o.Workers {
		c.make(fmt.Sprintf("%s-%s-%d", c.Name, Workers, i), Workers)
	}
	t.Cleanup(c.printLog)
	c.Serve()
	t.Cleanup(func() { require.NoError(t, c.Close()) })
	require.NoError(t, journal.Do(func(st *store.Store) error {
		return talos.Bootstrap(cloud{c}, st, c.Machines()[0].ID)
	}))
	c.Healthy()
	return c
}

// Serve starts the daemon of the cluster again, after Close.
func (c *Cluster) Serve() {
	c.t.Helper()
	var err error
	c.daemon, err = nodes.Start(nodes.Options{
		Journal: c.journal, Network: func(*store.Store) network.Network { return cloud{c} },
		Reboot: c.options.Reboot, Retry: c.options.Learn, Log: c, SkipReconfigCheck: true,
	})
	require.NoError(c.t, err)
	served.Store(c.prefix(), c.daemon)
}

// Close stops the daemon: nothing answers any more, and the disks stay.
func (c *Cluster) Close() error {
	served.Delete(c.prefix())
	return c.daemon.Close()
}

// Write takes a line of the daemon.
func (c *Cluster) Write(line []byte) (int, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.log = append(c.log, strings.TrimSpace(string(line)))
	fmt.Fprintf(&c.timed, "%s %s", time.Now().Format("15:04:05.000"), line)
	return len(line), nil
}

// printLog comes last, so that hundreds of lines do not hide why a test has failed.
func (c *Cluster) printLog() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.t.Logf("what the nodes did:\n%s", &c.timed)
}

// Log returns what has happened, in order: "<machine>: down", "<machine>: up, …", "<node>: cordoned", and each request
// that may change something, such as "<machine>: Reboot" and "POST /api/v1/namespaces/db/pods/ledger-0/eviction".
func (c *Cluster) Log() []string {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return slices.Clone(c.log)
}

// prefix is how the addresses of a cluster begin, each cluster's in its own way.
func (c *Cluster) prefix() string   { return fmt.Sprintf("10.%d", c.number%250) }
func (c *Cluster) balancer() string { return c.prefix() + ".255.1" }
func (c *Cluster) endpoint() string { return "api." + c.Name + ".internal" }

// Secrets are the same for all clusters of a process, because they take a while to make. The RSA key of service
// accounts has 2,048 bits, since 4,096 take a second or more. The secrets of Talos 1.6 differ only in having none.
var Secrets = sync.OnceValue(func() *secrets.Bundle {
	made, err := secrets.NewBundle(secrets.NewClock(), config.TalosVersion1_6)
	if err != nil {
		panic(err)
	}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		panic(err)
	}
	block := &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}
	made.Certs.K8sServiceAccount.Key = pem.EncodeToMemory(block)
	return made
})

// make adds a machine that has never booted.
func (c *Cluster) make(name, pool string) network.Machine {
	c.t.Helper()
	configure := c.options.Config
	if configure == nil {
		configure = c.generate
	}
	document := configure(c.t, pool)
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.made++
	m := network.Machine{
		// Another machine of the name has a disk of its own.
		ID: fmt.Sprintf(
			"%s.%d",
			name,
			c.made,
		), Name: name, Provider: c.options.Cloud, Region: "us-east-1", Zone: "us-east-1a", UserData: []byte(document),
		PrivateIP: fmt.Sprintf("%s.0.%d", c.prefix(), c.made), Architecture: "amd64", ProviderID: "simulated://" + name,
	}
	c.machines, c.pools[name] = append(c.machines, m), pool
	return m
}

func (c *Cluster) generate(t testing.TB, pool string) string {
	t.Helper()
	contract, err := config.ParseContractFromVersion(c.options.Talos)
	require.NoError(t, err)
	input, err := generate.NewInput(c.Name, "https://"+c.endpoint()+":6443", c.options.Kubernetes,
		generate.WithVersionContract(contract), generate.WithSecretsBundle(Secrets()),
		generate.WithInstallImage(c.Installer(c.options.Talos)))
	require.NoError(t, err)
	kind := machinetype.TypeWorker
	if pool == ControlPlanes {
		kind = machinetype.TypeControlPlane
	}
	document, err := input.Config(kind)
	require.NoError(t, err)
	patches, err := configpatcher.LoadPatches(c.options.Patches)
	require.NoError(t, err)
	patched, err := configpatcher.Apply(configpatcher.WithConfig(document), patches)
	require.NoError(t, err)
	text, err := patched.Bytes()
	require.NoError(t, err)
	return string(text)
}

// Installer returns the image that brings a version of Talos: that of the Image Factory without any extension.
func (c *Cluster) Installer(version string) string {
	platform := c.options.Cloud
	if platform == "digitalocean" {
		platform = "digital-ocean"
	}
	return fmt.Sprintf("factory.talos.dev/%s-installer/"+
		"376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba:%s", platform, version)
}

// AddMachine makes a machine, as a cloud does in an update. It boots and joins by itself.
func (c *Cluster) AddMachine(name, pool string) network.Machine {
	c.t.Helper()
	m := c.make(name, pool)
	c.changed()
	return m
}

// RemoveMachine deletes the machine whose name ends so, as a cloud does: nobody tells etcd or Kubernetes.
func (c *Cluster) RemoveMachine(suffix string) {
	c.t.Helper()
	name := c.Machine(suffix).Name
	c.mutex.Lock()
	c.machines = slices.DeleteFunc(c.machines, func(m network.Machine) bool { return m.Name == name })
	c.mutex.Unlock()
	c.changed()
}

// changed lets the daemon look at the machines, and waits until it has.
func (c *Cluster) changed() {
	c.t.Helper()
	require.NoError(c.t, c.daemon.Refresh())
}

// Machines lists the machines.
func (c *Cluster) Machines() []network.Machine {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return slices.Clone(c.machines)
}

// Machine returns the machine whose name ends so.
func (c *Cluster) Machine(suffix string) network.Machine {
	c.t.Helper()
	all := c.Machines()
	i := slices.IndexFunc(all, func(m network.Machine) bool { return strings.HasSuffix(m.Name, suffix) })
	require.GreaterOrEqual(c.t, i, 0, "there is no machine %s", suffix)
	return all[i]
}

func (c *Cluster) pool(name string) string {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.pools[name]
}

// controlPlanes returns the machines that etcd runs on.
func (c *Cluster) controlPlanes() []network.Machine {
	return slices.DeleteFunc(c.Machines(), func(m network.Machine) bool { return c.pool(m.Name) != ControlPlanes })
}

// Fault gives the machine whose name ends so a fault, as `simulator fault` does, and waits until the daemon knows it.
// The word none takes all faults away.
func (c *Cluster) Fault(suffix, fault string) {
	c.t.Helper()
	name := c.Machine(suffix).Name
	require.NoError(c.t, c.journal.Do(func(st *store.Store) error { return talos.SetFault(cloud{c}, st, name, fault) }))
	c.changed()
}

// Report is what `simulator nodes` says of a machine.
func (c *Cluster) Report(suffix string) talos.NodeStatus {
	c.t.Helper()
	var found talos.NodeStatus
	require.NoError(c.t, c.journal.Do(func(st *store.Store) error {
		list, err := talos.Report(cloud{c}, st)
		for _, status := range list {
			if strings.HasSuffix(status.Node, suffix) {
				found = status
			}
		}
		return err
	}))
	return found
}

// AwaitShutdowns waits until the machines that were told to reboot have gone down. Until then they look healthy, and
// would go in the middle of what a test does next.
func (c *Cluster) AwaitShutdowns() {
	c.t.Helper()
	c.Eventually(func(context.Context) error {
		if leaving := c.daemon.Leaving(); len(leaving) > 0 {
			return fmt.Errorf("%s did not go down", strings.Join(leaving, ", "))
		}
		return nil
	})
}

// Eventually waits until a question is answered without an error.
func (c *Cluster) Eventually(question func(context.Context) error) {
	c.t.Helper()
	limit := time.Now().Add(2 * time.Minute)
	for {
		ctx, cancel := context.WithTimeout(c.t.Context(), 15*time.Second)
		err := question(ctx)
		cancel()
		if err == nil {
			return
		}
		require.True(c.t, time.Now().Before(limit), "%v", err)
		time.Sleep(20 * time.Millisecond)
	}
}
