package talos

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/inferadb/infra/simulator/network"
)

// findings are what does not work.
type findings []network.Finding

// note reports whether there is an error, and adds it.
func (f *findings) note(subject, what string, err error) bool {
	if err != nil {
		reason := what + strings.ReplaceAll(err.Error(), "\n", " ")
		*f = append(*f, network.Finding{Subject: subject, Reason: reason})
	}
	return err != nil
}

// Start boots every machine for the first time, applies to each the configuration that it had, and bootstraps each
// cluster on its first control plane, as an operator would. It returns what does not work then: of each machine, of the
// ways between them, and of the operator's.
func Start(clouds network.Network, memory Memory) ([]network.Finding, error) {
	applied, found := map[string]string{}, findings{}
	for _, id := range kept(memory, disks) {
		saved, err := recallDisk(memory, id)
		if err != nil {
			return nil, err
		}
		applied[id] = saved.Config
	}
	for _, key := range memory.TalosKeys() {
		memory.SetTalos(key, nil)
	}
	c, err := observe(clouds, memory)
	if err != nil {
		return nil, err
	}
	for _, n := range c.nodes {
		if applied[n.ID] == "" || !n.booted() || found.note(n.Name, "refuses its configuration: ", c.operated(n)) {
			continue
		}
		n.disk.Config = applied[n.ID]
		if err := c.saveDisk(n); err != nil {
			return nil, err
		}
	}
	if c, err = observe(clouds, memory); err != nil {
		return nil, err
	}
	byName := func(a, b *node) int { return strings.Compare(a.Name, b.Name) }
	slices.SortFunc(c.nodes, byName)
	for _, planes := range c.planes {
		slices.SortFunc(planes, byName)
	}
	tried := map[string]bool{}
	for _, n := range c.nodes {
		if n.controlPlane() && !tried[n.clusterID()] {
			tried[n.clusterID()] = true
			if !found.note("the operator", "", c.operated(n)) {
				found.note("bootstrap of "+c.name(n), "", c.bootstrap(n))
			}
		}
	}
	// The other control planes join one after the other, and the first creates the manifests.
	if c, err = observe(clouds, memory); err != nil {
		return nil, err
	}
	c.reaches(&found)
	c.runsPods(&found)
	return found, nil
}

// reaches notes what nodes, their pods and the operator do not reach.
func (c *clusters) reaches(found *findings) {
	for _, n := range c.nodes {
		if found.note(n.Name, "does not join: ", c.joined(n)) {
			continue
		}
		found.note(n.Name, "", c.podNetwork(n))
		found.note(n.Name, "", c.watched(n))
		for name, err := range c.elsewhere(n) {
			found.note(n.Name, "its pods do not reach "+name+": ", err)
		}
		found.note(n.Name, "KubePrism: ", c.kubePrism(n))
		if n.controlPlane() {
			found.note(n.Name, "", c.behindEndpoint(n))
			found.note(n.Name, "the operator: ", c.operated(n))
			found.note(n.Name, "the operator: ", c.operatorsKubernetes(n))
		}
	}
}

// runsPods notes which pods of the clusters do not get ready.
func (c *clusters) runsPods(found *findings) {
	for id, etcd := range c.etcd {
		controlPlanes := c.controlPlanes(id)
		if len(controlPlanes) == 0 {
			continue
		}
		failing := Failing(c.network, controlPlanes[0].Machine, etcd)
		for _, workload := range slices.Sorted(maps.Keys(failing)) {
			found.note(workload, "", errors.New(failing[workload]))
		}
	}
}

// operated returns why the operator does not reach a machine's Talos API; nil if it is reached: that of a control plane
// at its own addresses, that of a worker through a control plane.
func (c *clusters) operated(n *node) error {
	err := errors.New("no control plane runs")
	if n.controlPlane() {
		for _, address := range []string{n.PublicIP, n.PrivateIP} {
			if address == "" {
				continue
			}
			if _, err = c.network.Dial(nil, address, talosPort); err == nil {
				return nil
			}
			err = fmt.Errorf("%s:%d: %w", address, talosPort, err)
		}
		return err
	}
	for _, peer := range c.controlPlanes(n.clusterID()) {
		if err = c.operated(peer); err == nil {
			err = c.reach(peer, n, talosPort)
		}
		if err == nil {
			return nil
		}
	}
	return err
}

// watched returns why the network plugin's agents do not hear of each other; nil if they do.
func (c *clusters) watched(n *node) error {
	o := c.overlayOf(n.clusterID())
	for _, peer := range c.peers(n) {
		for _, port := range o.watches {
			if err := c.deliver(peer, n, port); err != nil {
				return fmt.Errorf("%s looks after itself: %w", o.plugin, err)
			}
		}
	}
	return nil
}

// kubePrism returns which control plane a node cannot reach without the load balancer; nil if it reaches all.
// https://docs.siderolabs.com/kubernetes-guides/advanced-guides/kubeprism
func (c *clusters) kubePrism(n *node) error {
	for _, peer := range c.peers(n) {
		if peer.controlPlane() {
			if err := c.reach(n, peer, kubernetesPort); err != nil {
				return err
			}
		}
	}
	return nil
}

// behindEndpoint returns why a control plane gets no requests by the endpoint of its cluster; nil if it does.
func (c *clusters) behindEndpoint(n *node) error {
	host := n.config.Cluster().Endpoint().Hostname()
	isBehind := func(client *node) bool {
		machines, err := c.network.Dial(&client.Machine, host, kubernetesPort)
		return err == nil && slices.ContainsFunc(machines, func(m network.Machine) bool { return m.ID == n.ID })
	}
	switch {
	case !slices.ContainsFunc(append(c.peers(n), n), isBehind):
		return fmt.Errorf("is not behind the cluster's endpoint %s:%d", host, kubernetesPort)
	case !isBehind(n):
		return fmt.Errorf("the reply to its own request to %s:%d does not reach it", host, kubernetesPort)
	}
	return nil
}

// operatorsKubernetes returns why the operator reaches the Kubernetes API under none of the names that its certificate
// holds for; nil if it does.
func (c *clusters) operatorsKubernetes(n *node) error {
	var reasons []string
	for _, name := range append([]string{n.config.Cluster().Endpoint().Hostname()}, n.config.Cluster().CertSANs()...) {
		_, err := c.kubernetes(nil, name, func(*node) error { return nil })
		if err == nil {
			return nil
		}
		reasons = append(reasons, err.Error())
	}
	return fmt.Errorf("no route to the Kubernetes API: %s", strings.Join(reasons, "; "))
}
