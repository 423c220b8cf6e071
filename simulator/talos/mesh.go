package talos

import (
	"cmp"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"net/url"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v4"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// link is what a cluster knows of another one: where the services of that are told.
// https://github.com/cilium/cilium/blob/v1.20.5/pkg/clustermesh/common/config.go
type link struct {
	name      string
	Endpoints []string
	Aliases   []struct{ IPs []string } `yaml:"cilium-host-aliases"`
}

// meshDeployment connects a cluster: https://docs.cilium.io/en/stable/network/clustermesh/intro/#architecture
const meshDeployment = "clustermesh-apiserver"

// links returns the clusters to which Cilium's Cluster Mesh connects one.
func (c *clusters) links(cluster string) []link {
	entries := c.values(cluster, "Secret", "cilium-kvstoremesh")
	var all []link
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		l := link{name: name}
		if yaml.Unmarshal([]byte(entries[name]), &l) == nil {
			all = append(all, l)
		}
	}
	return all
}

// values returns what a Secret or a ConfigMap of kube-system has.
func (c *clusters) values(cluster, kind, name string) map[string]string {
	values := map[string]string{}
	content := c.content(cluster, kind, name)
	if kind == "ConfigMap" {
		var o corev1.ConfigMap
		_ = json.Unmarshal(content, &o)
		return o.Data
	}
	var o corev1.Secret
	_ = json.Unmarshal(content, &o)
	for key, value := range o.Data {
		values[key] = string(value)
	}
	return values
}

// content returns an object of kube-system; nothing if the cluster has none.
func (c *clusters) content(cluster, kind, name string) json.RawMessage {
	if c.etcd[cluster] == nil {
		return nil
	}
	for _, o := range c.etcd[cluster].Objects {
		if o.Kind == kind && o.Name == name && o.Namespace == "kube-system" {
			return o.Content
		}
	}
	return nil
}

// elsewhere returns why the pods of a node do not reach those of the other clusters that its own is connected to, by
// their names; nil for one that they reach.
func (c *clusters) elsewhere(n *node) map[string]error {
	found := map[string]error{}
	for _, l := range c.links(n.clusterID()) {
		peer, err := c.learns(n, l)
		if err == nil {
			err = c.tunnels(n, peer)
		}
		found[l.name] = err
	}
	return found
}

// learned returns why a pod on a node does not learn the services of the clusters that its own is connected to, by
// their names; empty for one that it learns them of.
func (c *clusters) learned(n *node) map[string]string {
	found := map[string]string{}
	for _, l := range c.links(n.clusterID()) {
		found[l.name] = ""
		if _, err := c.learns(n, l); err != nil {
			found[l.name] = err.Error()
		}
	}
	return found
}

// learns returns the cluster of which a pod on a node learns the services, or why it does not.
func (c *clusters) learns(n *node, l link) (string, error) {
	peer, err := c.asks(n, l)
	if err != nil {
		return "", err
	}
	return peer, cmp.Or(c.trusts(n.clusterID(), peer, l.name), c.fits(n.clusterID(), peer, l.name))
}

// asks returns the cluster that a pod on a node gets an answer from about the services of another one. It tries one
// address after the other, and those are of control planes, whose NodePort leads to the pods.
func (c *clusters) asks(n *node, l link) (string, error) {
	if replicasOf(c.content(n.clusterID(), "Deployment", meshDeployment)) == 0 {
		return "", errors.New("no pod asks for its services")
	}
	err := errors.New("it has no address")
	for _, endpoint := range l.Endpoints {
		at, _ := url.Parse(endpoint)
		port, _ := strconv.Atoi(at.Port())
		for _, alias := range l.Aliases {
			for _, address := range alias.IPs {
				machines, lost := c.network.Dial(&n.Machine, address, port)
				if lost != nil {
					err = fmt.Errorf("%s to %s:%d: %w", n.Name, address, port, lost)
					continue
				}
				to := c.find(machines[0].ID)
				if err = cmp.Or(connected(n, to), c.answers(to, port)); err == nil {
					return to.clusterID(), nil
				}
			}
		}
	}
	return "", err
}

// answers returns why nobody answers at the NodePort of a machine.
func (c *clusters) answers(n *node, port int) error {
	if !n.booted() {
		return fmt.Errorf("%s does not answer", n.Name)
	}
	var service corev1.Service
	_ = json.Unmarshal(c.content(n.clusterID(), "Service", meshDeployment), &service)
	serves := slices.ContainsFunc(service.Spec.Ports,
		func(p corev1.ServicePort) bool { return int(p.NodePort) == port })
	if !serves || replicasOf(c.content(n.clusterID(), "Deployment", meshDeployment)) == 0 {
		return fmt.Errorf("nothing listens at %s:%d", n.Name, port)
	}
	return nil
}

func replicasOf(deployment json.RawMessage) int32 {
	var d appsv1.Deployment
	if deployment == nil || json.Unmarshal(deployment, &d) != nil {
		return 0
	}
	if d.Spec.Replicas == nil {
		return 1
	}
	return *d.Spec.Replicas
}

// trusts returns why two clusters refuse each other's certificate: etcd has to know who asks, and is known by its name.
// https://docs.cilium.io/en/stable/network/clustermesh/setup/#shared-certificate-authority
func (c *clusters) trusts(cluster, peer, name string) error {
	own, its := c.values(cluster, "Secret", meshDeployment+"-remote-cert"),
		c.values(peer, "Secret", meshDeployment+"-server-cert")
	if _, err := verify(its["tls.crt"], own["ca.crt"], name+".mesh.cilium.io", x509.ExtKeyUsageServerAuth); err != nil {
		return fmt.Errorf("its certificate is refused: %w", err)
	}
	client, err := verify(own["tls.crt"], its["ca.crt"], "", x509.ExtKeyUsageClientAuth)
	if err != nil {
		return fmt.Errorf("it refuses the certificate: %w", err)
	}
	var known struct{ Users []struct{ Name, Role string } }
	_ = yaml.Unmarshal([]byte(c.values(peer, "ConfigMap", "clustermesh-remote-users")["users.yaml"]), &known)
	for _, user := range known.Users {
		if user.Name == client && user.Role == "remote" {
			return nil
		}
	}
	return fmt.Errorf("it does not know the user %s", client)
}

// verify returns the common name of a certificate that an authority has issued.
func verify(certificate, authority, host string, usage x509.ExtKeyUsage) (string, error) {
	block, _ := pem.Decode([]byte(certificate))
	if block == nil {
		return "", errors.New("there is none")
	}
	parsed, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return "", err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(authority))
	_, err = parsed.Verify(x509.VerifyOptions{Roots: roots, DNSName: host, KeyUsages: []x509.ExtKeyUsage{usage}})
	return parsed.Subject.CommonName, err
}

// fits returns why Cilium does not connect two clusters that reach each other, or would mix them up.
// https://github.com/cilium/cilium/blob/v1.20.5/Documentation/network/clustermesh/setup.rst
func (c *clusters) fits(cluster, peer, name string) error {
	own, its := c.values(cluster, "ConfigMap", "cilium-config"), c.values(peer, "ConfigMap", "cilium-config")
	switch {
	case its["cluster-name"] != name:
		return fmt.Errorf("it calls itself %s", its["cluster-name"])
	case own["cluster-id"] == "0" || own["cluster-id"] == its["cluster-id"]:
		return fmt.Errorf("both have the cluster-id %s", its["cluster-id"])
	}
	for _, setting := range []string{"max-connected-clusters", "enable-wireguard", "routing-mode", "tunnel-protocol"} {
		if own[setting] != its[setting] {
			return fmt.Errorf("%s is %q here and %q there", setting, own[setting], its[setting])
		}
	}
	for _, mine := range c.podRanges(cluster) {
		for _, theirs := range c.podRanges(peer) {
			if mine.Overlaps(theirs) {
				return fmt.Errorf("both have pods in %s", theirs)
			}
		}
	}
	return nil
}

func (c *clusters) podRanges(cluster string) []netip.Prefix {
	var ranges []netip.Prefix
	for _, n := range c.controlPlanes(cluster) {
		for _, text := range n.config.Cluster().Network().PodCIDRs() {
			if prefix, err := netip.ParsePrefix(text); err == nil && !slices.Contains(ranges, prefix) {
				ranges = append(ranges, prefix)
			}
		}
	}
	return ranges
}

// tunnels returns why packets do not pass between a node and those of another cluster. With WireGuard the tunnel's own
// port is inside of its packets, and nobody from outside needs it:
// https://github.com/cilium/cilium/blob/v1.20.5/bpf/lib/wireguard.h
func (c *clusters) tunnels(n *node, cluster string) error {
	o := c.overlayOf(n.clusterID())
	routes, size := c.delivering(slices.Concat(o.carries[max(0, len(o.carries)-1):], o.watches)), c.packetOf(n)
	for _, peer := range c.booted[cluster] {
		for _, deliver := range routes {
			if err := cmp.Or(deliver(n, peer), deliver(peer, n)); err != nil {
				return err
			}
		}
		if size > between(n, peer) {
			return fmt.Errorf("%s to %s: a packet of %d bytes is lost, since %d pass", n.Name, peer.Name, size,
				between(n, peer))
		}
	}
	return nil
}

// The packets of machines on AWS, and what passes to another region:
// https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/network_mtu.html
const jumbo, betweenRegions = 9001, 8500

// packetOf returns the size of the packets that Cilium sends from a node: its setting, or that of the machine.
func (c *clusters) packetOf(n *node) int {
	size, err := strconv.Atoi(c.values(n.clusterID(), "ConfigMap", "cilium-config")["mtu"])
	if err != nil || size == 0 {
		return jumbo
	}
	return size
}

// between returns the size of the packets that pass. Other clouds have the same everywhere.
func between(from, to *node) int {
	if from.Provider == "aws" && from.Region != to.Region {
		return betweenRegions
	}
	return jumbo
}
