package talos

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
)

// joined returns why a machine is no working node of its cluster; nil if it is.
func (c *clusters) joined(n *node) error {
	if !n.booted() {
		return n.reason
	}
	if n.DiskFault != "" {
		return errors.New(n.DiskFault)
	}
	if n.stuck != nil {
		return n.stuck
	}
	if err := n.addressed(); err != nil {
		return err
	}
	if err := c.quorum(n.clusterID()); err != nil {
		return err
	}
	if n.controlPlane() {
		if err := c.joinsEtcd(n); err != nil {
			return err
		}
	} else if err := c.trustd(n); err != nil {
		return err
	}
	api, err := c.kubernetes(n, n.config.Cluster().Endpoint().Hostname(), n.trustsCluster)
	if err != nil {
		return err
	}
	if err := skew(n, api); err != nil {
		return err
	}
	return c.reachable(n)
}

// trustsCluster returns why the node and a control plane do not take each other for their own.
func (n *node) trustsCluster(api *node) error {
	own, its := n.config.Cluster(), api.config.Cluster()
	if own.ID() != its.ID() || !n.disk.Certified && !n.sharesTokens(api) ||
		!bytes.Equal(own.IssuingCA().Crt, its.IssuingCA().Crt) {
		return fmt.Errorf("%s is of another cluster", api.Name)
	}
	return nil
}

// sharesTokens reports whether the node could join a control plane's cluster.
func (n *node) sharesTokens(api *node) bool {
	own, its := n.config.Cluster(), api.config.Cluster()
	return own.Secret() == its.Secret() && own.Token() == its.Token() &&
		n.config.Machine().Security().Token() == api.config.Machine().Security().Token()
}

// certify notes that a machine has joined, after which it renews its certificates. For that of its Talos API a worker
// would show its token once in half a day, which nothing here takes.
// https://github.com/siderolabs/talos/blob/v1.14.1/internal/app/machined/pkg/controllers/secrets/api.go
// https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/#certificate-rotation
func (c *clusters) certify(n *node) error {
	if !n.booted() || n.disk.Certified || c.etcd[n.clusterID()] == nil ||
		!slices.ContainsFunc(c.controlPlanes(n.clusterID()), n.sharesTokens) || c.joined(n) != nil {
		return nil
	}
	n.disk.Certified = true
	return c.saveDisk(n)
}

// skew returns an error for a kubelet that is newer than the API server, or more than three minor versions older.
// https://kubernetes.io/releases/version-skew-policy/#kubelet
func skew(n, api *node) error {
	kubelet, err := n.kubelet()
	if err != nil {
		return err
	}
	server, err := api.apiServer()
	if err != nil {
		return err
	}
	if behind := minor(server) - minor(kubelet); behind < 0 || behind > 3 {
		return fmt.Errorf("kubelet %s does not work with the API server %s of %s", kubelet, server, api.Name)
	}
	return nil
}

func minor(version fmt.Stringer) int {
	var major, minor int
	if _, err := fmt.Sscanf(version.String(), "%d.%d", &major, &minor); err != nil {
		return -1
	}
	return minor
}

// reachable returns which peer cannot reach the node: kubelets are read by the API server and, for metrics, by any
// node; the Talos API of every node is reached through the control planes.
func (c *clusters) reachable(n *node) error {
	kubelet, apid, planes := c.reaching(kubeletPort), c.reaching(talosPort), c.planes[n.clusterID()]
	for _, peer := range c.peers(n) {
		err := kubelet(peer, n)
		if err == nil && slices.Contains(planes, peer) {
			err = apid(peer, n)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
