package talos

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/inferadb/infra/simulator/memo"
	"github.com/inferadb/infra/simulator/network"
)

// overlay is the network between the pods of a cluster: packets of pods inside of packets of nodes.
type overlay struct {
	plugin string
	// carries are the ports without which no packet of a pod arrives, watches those by which the plugin looks after
	// itself.
	carries, watches []network.Port
}

// The ports of Cilium and of the flannel that Talos renders.
// https://docs.cilium.io/en/stable/operations/system_requirements/#firewall-rules
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/flannel.go
const (
	ciliumVXLAN, ciliumWireGuard, ciliumHealth, ciliumHubble = 8472, 51871, 4240, 4244
	flannelVXLAN                                             = 4789
	echoRequest                                              = 8
)

// overlayOf reads how a cluster's network plugin is configured from what the control planes have created.
func (c *clusters) overlayOf(cluster string) overlay {
	var o overlay
	for _, object := range c.etcd[cluster].Objects {
		switch {
		case object.Kind == "DaemonSet" && object.Name == "kube-flannel":
			o.plugin, o.carries = object.Name, []network.Port{network.UDP(flannelVXLAN)}
		case object.Kind == "DaemonSet" && object.Name == "cilium":
			o.plugin = object.Name
		case object.Kind == "ConfigMap" && object.Name == "cilium-config":
			if settings, err := memo.Decode(&ciliumSettings, []byte(object.Content), dataOf); err == nil {
				o.readCilium(settings)
			}
		}
	}
	return o
}

// ciliumSettings are some hundred, and are asked for each node at each look. They are only read.
var ciliumSettings memo.Cache[map[string]string]

func dataOf(configMap []byte) (map[string]string, error) {
	var content struct{ Data map[string]string }
	err := json.Unmarshal(configMap, &content)
	return content.Data, err
}

func (o *overlay) readCilium(settings map[string]string) {
	if settings["routing-mode"] == "tunnel" {
		o.carries = append(o.carries, network.UDP(ciliumVXLAN))
	}
	if settings["enable-wireguard"] == "true" {
		o.carries = append(o.carries, network.UDP(ciliumWireGuard))
	}
	if settings["enable-health-checking"] == "true" {
		o.watches = append(o.watches, network.TCP(ciliumHealth), network.ICMP(echoRequest))
	}
	if settings["enable-hubble"] == "true" {
		o.watches = append(o.watches, network.TCP(ciliumHubble))
	}
}

// podNetwork returns why the pods of a node have no network, or none to those of another node; nil if they have.
func (c *clusters) podNetwork(n *node) error {
	o := c.overlayOf(n.clusterID())
	if o.plugin == "" {
		return errors.New("container runtime network not ready: cni plugin not initialized")
	}
	routes := c.delivering(o.carries)
	for _, peer := range c.peers(n) {
		for _, deliver := range routes {
			if err := cmp.Or(deliver(n, peer), deliver(peer, n)); err != nil {
				return fmt.Errorf("pods are unreachable: kube-system/%s: %w", o.plugin, err)
			}
		}
	}
	return nil
}

// peers returns the other booted nodes of a node's cluster.
func (c *clusters) peers(n *node) []*node {
	return slices.DeleteFunc(slices.Clone(c.booted[n.clusterID()]), func(peer *node) bool { return peer == n })
}

// deliver returns why a packet of any protocol does not get from one node to another.
func (c *clusters) deliver(from, to *node, port network.Port) error {
	return cmp.Or(c.send(from, to, port), to.letsIn(from.PrivateIP, port))
}

// send is deliver without the firewall of the node itself.
func (c *clusters) send(from, to *node, port network.Port) error {
	if err := cmp.Or(c.network.Deliver(from.Machine, to.Machine, port), connected(from, to)); err != nil {
		return fmt.Errorf("%s to %s:%s: %w", from.Name, to.Name, port, err)
	}
	return nil
}
