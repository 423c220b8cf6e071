package talos

import (
	"strings"

	"github.com/inferadb/infra/simulator/network"
)

// NodeStatus is how far a machine has come.
type NodeStatus struct {
	Cluster string `json:"cluster"`
	Node    string `json:"node"`
	// Kubernetes is the name of its node there, if it is another one.
	Kubernetes string `json:"kubernetes,omitempty"`
	Machine    string `json:"machine"`
	Provider   string `json:"provider"`
	Region     string `json:"region"`
	Address    string `json:"address"`
	Role       string `json:"role"`
	// Booted means that Talos accepted the configuration, Joined that the node does its work in the Kubernetes cluster.
	Booted bool `json:"booted"`
	Joined bool `json:"joined"`
	// Ready means that the network of its pods works too: there is a plugin, and its packets reach every other node.
	Ready bool `json:"ready"`
	// Reason is why the machine has not booted, has not joined or is not ready.
	Reason string `json:"reason,omitempty"`
	// Elsewhere are the clusters that its own is connected to, each with why the node's pods do not reach those there;
	// empty if they do.
	Elsewhere map[string]string `json:"elsewhere,omitempty"`
	// Labels are those that the machine's configuration gives the node.
	Labels map[string]string `json:"labels,omitempty"`
}

// Report returns the status of every machine, in the network's order.
func Report(clouds network.Network, memory Memory) ([]NodeStatus, error) {
	c, err := observe(clouds, memory)
	if err != nil {
		return nil, err
	}
	statuses := make([]NodeStatus, 0, len(c.nodes))
	for _, n := range c.nodes {
		s := c.status(n)
		if s.Joined {
			s.Elsewhere = reasons(c.elsewhere(n))
		}
		statuses = append(statuses, s)
	}
	return statuses, nil
}

// reasons returns errors as texts, empty for nil; nil for none at all.
func reasons(failures map[string]error) map[string]string {
	if len(failures) == 0 {
		return nil
	}
	texts := map[string]string{}
	for name, err := range failures {
		if texts[name] = ""; err != nil {
			texts[name] = err.Error()
		}
	}
	return texts
}

// status returns how far a machine has come in its own cluster.
func (c *clusters) status(n *node) NodeStatus {
	s := NodeStatus{
		Node: n.Name, Machine: n.ID, Provider: n.Provider, Region: n.Region, Address: n.PrivateIP, Booted: n.booted(),
	}
	if n.config != nil {
		s.Cluster, s.Role = c.name(n), n.config.Machine().Type().String()
	}
	problem := c.joined(n)
	if problem == nil {
		s.Joined, s.Labels = true, n.config.Machine().NodeLabels()
		if name := n.nodeName(); name != n.Name {
			s.Kubernetes = name
		}
		problem = c.podNetwork(n)
		s.Ready = problem == nil
	}
	switch {
	case problem != nil:
		s.Reason = strings.ReplaceAll(problem.Error(), "\n", " ")
	case n.config.Cluster().ExternalCloudProvider().Enabled() && !c.hasCloudController(n.clusterID()):
		s.Reason = "taint node.cloudprovider.kubernetes.io/uninitialized: pods wait for a cloud controller"
	}
	return s
}

// Reconcile lets the machines do what they do by themselves: boot, join etcd, be forgotten. It is for the clouds to
// call whenever a machine comes or goes, so that a cluster that loses its control planes all at once is lost.
func Reconcile(clouds network.Network, memory Memory) error {
	_, err := observe(clouds, memory)
	return err
}

// name returns the name of the machine's cluster; a worker's configuration need not have it.
func (c *clusters) name(n *node) string {
	for _, peer := range append([]*node{n}, c.controlPlanes(n.clusterID())...) {
		if name := peer.config.Cluster().Name(); name != "" {
			return name
		}
	}
	return n.clusterID()
}
