package nodestest

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/inferadb/infra/simulator/network"
	"github.com/siderolabs/crypto/x509"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/siderolabs/talos/pkg/machinery/client"
	clientconfig "github.com/siderolabs/talos/pkg/machinery/client/config"
	"github.com/siderolabs/talos/pkg/machinery/role"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// year is how long an administrator's credentials are good.
const year = 365 * 24 * time.Hour

// Talosconfig returns an administrator's access to the Talos API, through every control plane.
func (c *Cluster) Talosconfig() *clientconfig.Config {
	c.t.Helper()
	pair, err := Secrets().GenerateTalosAPIClientCertificateWithTTL(role.MakeSet(role.Admin), year)
	require.NoError(c.t, err)
	encode := base64.StdEncoding.EncodeToString
	access := &clientconfig.Context{
		CA: encode(Secrets().Certs.OS.Crt), Crt: encode(pair.Crt), Key: encode(pair.Key),
	}
	for _, m := range c.controlPlanes() {
		access.Endpoints = append(access.Endpoints, m.PrivateIP)
	}
	for _, m := range c.Machines() {
		access.Nodes = append(access.Nodes, m.PrivateIP)
	}
	return &clientconfig.Config{Context: c.Name, Contexts: map[string]*clientconfig.Context{c.Name: access}}
}

// Talos returns an administrator's client that asks a machine itself, by the end of its name.
func (c *Cluster) Talos(suffix string) *client.Client {
	c.t.Helper()
	file := c.Talosconfig()
	file.Contexts[c.Name].Endpoints, file.Contexts[c.Name].Nodes = []string{c.Machine(suffix).PrivateIP}, nil
	talos, err := client.New(c.t.Context(), client.WithConfig(file))
	require.NoError(c.t, err)
	c.t.Cleanup(func() { talos.Close() })
	return talos
}

// Kubeconfig returns an administrator's access to the Kubernetes API, through the load balancer.
func (c *Cluster) Kubeconfig() *api.Config {
	c.t.Helper()
	authority, err := x509.NewCertificateAuthorityFromCertificateAndKey(Secrets().Certs.K8s)
	require.NoError(c.t, err)
	pair, err := x509.NewKeyPair(authority, x509.CommonName("admin"), x509.Organization("system:masters"),
		x509.NotBefore(time.Now().Add(-time.Minute)), x509.NotAfter(time.Now().Add(year)))
	require.NoError(c.t, err)
	user := x509.NewCertificateAndKeyFromKeyPair(pair)
	file := api.NewConfig()
	// A machine's certificate holds for the endpoint in its configuration, and the address is this cluster's alone.
	file.Clusters[c.Name] = &api.Cluster{
		Server: c.server(), TLSServerName: c.endpoint(), CertificateAuthorityData: Secrets().Certs.K8s.Crt,
	}
	file.AuthInfos[c.Name] = &api.AuthInfo{ClientCertificateData: user.Crt, ClientKeyData: user.Key}
	file.Contexts[c.Name] = &api.Context{Cluster: c.Name, AuthInfo: c.Name}
	file.CurrentContext = c.Name
	return file
}

func (c *Cluster) server() string { return fmt.Sprintf("https://%s:%d", c.balancer(), kubernetesPort) }

// Kubernetes returns an administrator's client.
func (c *Cluster) Kubernetes() *kubernetes.Clientset {
	c.t.Helper()
	config, err := clientcmd.NewDefaultClientConfig(*c.Kubeconfig(), nil).ClientConfig()
	require.NoError(c.t, err)
	config.Timeout, config.QPS = 10*time.Second, -1
	set, err := kubernetes.NewForConfig(config)
	require.NoError(c.t, err)
	return set
}

// Outputs returns the outputs of a stack with this cluster alone, as `pulumi stack output --json --show-secrets` prints
// them.
func (c *Cluster) Outputs(region string) []byte {
	c.t.Helper()
	talosconfig, err := c.Talosconfig().Bytes()
	require.NoError(c.t, err)
	kubeconfig, err := clientcmd.Write(*c.Kubeconfig())
	require.NoError(c.t, err)
	controlPlanes := []map[string]string{}
	pools := map[string]map[string][]map[string]string{}
	for _, m := range c.Machines() {
		summary := map[string]string{"name": m.Name, "privateIp": m.PrivateIP, "publicIp": m.PublicIP}
		switch pool := c.pool(m.Name); pool {
		case ControlPlanes:
			controlPlanes = append(controlPlanes, summary)
		case Workers:
			pools[pool] = map[string][]map[string]string{"nodes": append(pools[pool]["nodes"], summary)}
		default: // The machines of a scaling group are not in the state.
			pools[pool] = map[string][]map[string]string{"nodes": {}}
		}
	}
	text, err := json.Marshal(map[string]any{
		"kubeconfig": string(kubeconfig), "talosconfig": string(talosconfig),
		"kubeconfigs": map[string]string{region: string(kubeconfig)},
		"clusters": map[string]any{region: map[string]any{
			"name": c.Name, "region": region, "provider": c.options.Cloud, "primary": true,
			"cloudServices": c.options.Services,
			"endpoint":      "https://" + c.endpoint() + ":6443", "server": c.server(), "loadBalancer": c.balancer(),
			"controlPlanes": controlPlanes, "pools": pools,
		}},
	})
	require.NoError(c.t, err)
	return bytes.TrimSpace(text)
}

// RemoveMember has a control plane remove a member of etcd. Talos asks any member for it, and one that removes itself
// may stop before it answers. So the caller looks whether it is gone.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/pkg/etcd/etcd.go#L156
func (c *Cluster) RemoveMember(through string, id uint64) {
	c.t.Helper()
	err := c.Talos(through).EtcdRemoveMemberByID(c.t.Context(), &machine.EtcdRemoveMemberByIDRequest{MemberId: id})
	if err != nil {
		require.ErrorContains(c.t, err, "etcdserver: server stopped")
	}
}

// Healthy waits until the etcd of all control planes, or of the named ones, is one cluster of just these, in which all
// vote and follow a leader.
func (c *Cluster) Healthy(suffixes ...string) {
	c.t.Helper()
	want := c.controlPlanes()
	if len(suffixes) > 0 {
		want = nil
		for _, suffix := range suffixes {
			want = append(want, c.Machine(suffix))
		}
	}
	clients := map[string]*client.Client{}
	for _, m := range want {
		clients[m.Name] = c.Talos(m.Name)
	}
	c.Eventually(func(ctx context.Context) error {
		for _, m := range want {
			if err := healthy(ctx, clients[m.Name], want); err != nil {
				return fmt.Errorf("%s: %w", m.Name, err)
			}
		}
		return nil
	})
}

func healthy(ctx context.Context, talos *client.Client, want []network.Machine) error {
	list, err := talos.EtcdMemberList(ctx, &machine.EtcdMemberListRequest{QueryLocal: true})
	if err != nil {
		return err
	}
	members := list.GetMessages()[0].GetMembers()
	if len(members) != len(want) {
		return fmt.Errorf("etcd has %d members", len(members))
	}
	for _, m := range members {
		if m.GetIsLearner() || m.GetHostname() == "" {
			return fmt.Errorf("the member %x does not vote", m.GetId())
		}
	}
	state, err := talos.EtcdStatus(ctx)
	if err == nil && state.GetMessages()[0].GetMemberStatus().GetLeader() == 0 {
		err = errors.New("no leader")
	}
	return err
}
