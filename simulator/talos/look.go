package talos

import (
	"crypto/sha256"
	"fmt"

	"github.com/inferadb/infra/simulator/network"
	"github.com/siderolabs/talos/pkg/machinery/config"
	resources "github.com/siderolabs/talos/pkg/machinery/resources/network"
)

// Node is a machine that has a configuration, as its APIs show it.
type Node struct {
	network.Machine
	Disk
	// Config is the configuration that runs, Persistent the one of the next boot.
	Config, Persistent config.Provider
	// Cluster is the id of the node's cluster.
	Cluster      string
	ControlPlane bool
	// Host is the name that the machine gives itself, NodeName that of its node in Kubernetes.
	Host     resources.HostnameStatusSpec
	NodeName string
	// Up reports whether the machine runs and answers.
	Up bool
	// BootID is the kernel's id of the present boot.
	BootID string
	// Initialized reports whether a cloud controller has found the machine of its node.
	Initialized bool
	// Problem is why the node is not ready in Kubernetes; empty if it is.
	Problem string
	// Learned are the clusters that its own is connected to, each with why a pod here does not learn its services;
	// empty if it does.
	Learned map[string]string
}

// Look observes the machines and the bootstrapped clusters, by their ids, for a program that serves the nodes' APIs.
// The machines do what they do by themselves first: boot, join etcd, register their nodes, be forgotten.
func Look(clouds network.Network, memory Memory) ([]Node, map[string]*Etcd, error) {
	c, err := observe(clouds, memory)
	if err != nil {
		return nil, nil, err
	}
	var nodes []Node
	for _, n := range c.nodes {
		if n.config == nil {
			continue
		}
		seen := Node{
			Machine: n.Machine, Disk: *n.disk, Config: n.config, Persistent: n.config, Cluster: n.clusterID(),
			ControlPlane: n.config.Machine().Type().IsControlPlane(), Host: n.host(), NodeName: n.nodeName(),
			Up: n.booted(), BootID: bootID(n.ID, n.disk.Boots),
		}
		status := c.status(n)
		if status.Joined {
			seen.Learned = c.learned(n)
		}
		seen.Initialized = n.config.Cluster().ExternalCloudProvider().Enabled() && c.hasCloudController(seen.Cluster)
		if !status.Ready {
			seen.Problem = status.Reason
		}
		if status.Joined {
			if err := c.register(n); err != nil {
				return nil, nil, err
			}
		}
		if staged, err := load(n.disk.Staged); err == nil {
			seen.Persistent = staged
		}
		nodes = append(nodes, seen)
	}
	return nodes, c.etcd, c.forgetNodes()
}

// bootID returns what the kernel would draw at a boot: another one each time.
func bootID(machine string, boots int) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "boot %s %d", machine, boots))
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}
