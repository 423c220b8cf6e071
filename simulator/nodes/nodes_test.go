package nodes_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/cosi-project/runtime/pkg/safe"
	"github.com/inferadb/infra/simulator/nodes/nodestest"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/api/common"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/siderolabs/talos/pkg/machinery/client"
	"github.com/siderolabs/talos/pkg/machinery/config/types/v1alpha1"
	"github.com/siderolabs/talos/pkg/machinery/resources/config"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/codes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// What package operate relies on is tested in tests/nodes, with the same statements as for a real cluster. Here is the
// rest: what no client can bring about there, and what the simulator has for tests.

// install runs an installer with the service of Talos 1.13.
func (h *harness) install(name, version string) error { return h.installFor(h.on(name), version) }

func (h *harness) installFor(ctx context.Context, version string) error {
	c, image := h.Talos("control-plane-0"), h.Installer(version)
	//nolint:staticcheck // the way of Talos 1.12, which 1.13 still has
	if err := c.ImagePull(ctx, common.ContainerdNamespace_NS_SYSTEM, image); err != nil {
		return err
	}
	stream, err := c.LifecycleClient.Upgrade(ctx, &machine.LifecycleServiceUpgradeRequest{
		Containerd: &common.ContainerdInstance{
			Driver: common.ContainerDriver_CRI, Namespace: common.ContainerdNamespace_NS_SYSTEM,
		},
		Source: &machine.InstallArtifactsSource{ImageName: image},
	})
	for err == nil {
		_, err = stream.Recv()
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// upgrade is the way before 1.13, which still works.
func (h *harness) upgrade(name string) error {
	//nolint:staticcheck // the way before 1.13
	_, err := h.Talos(name).Upgrade(h.on(name), h.Installer("v1.13.1"), false, false)
	return err
}

func TestFaultsOfUpgrades(t *testing.T) {
	h := newCluster(t)
	assert.Equal(t, codes.NotFound, client.StatusCode(h.install("workers-0", "v1.99.0")))
	h.Fault("workers-0", talos.FaultNoImage)
	require.ErrorContains(t, h.install("workers-0", "v1.13.1"), "429")
	h.Fault("workers-0", "none")

	require.EventuallyWithT(t, func(t *assert.CollectT) {
		cut, cancel := context.WithTimeout(h.on("workers-0"), 100*time.Millisecond)
		defer cancel()
		require.Error(t, h.installFor(cut, "v1.13.1"))
		// On a busy machine the installer may end before this call begins.
		assert.ErrorContains(t, h.install("workers-0", "v1.13.1"), "already in progress", "the installer goes on")
	}, 20*time.Second, time.Millisecond)
	h.eventually(func() error { return h.install("workers-0", "v1.13.1") })
	h.assertVersion("workers-0", "v1.13.0")
	h.reboots("workers-0", func() error { return h.Talos("workers-0").Reboot(t.Context()) })
	h.assertVersion("workers-0", "v1.13.1")

	h.Fault("control-plane-2", talos.FaultOldVersion)
	h.reboots("control-plane-2", func() error { return h.upgrade("control-plane-2") })
	h.assertVersion("control-plane-2", "v1.13.0")
	h.Healthy()
	h.Fault("control-plane-2", talos.FaultNoReturn)
	require.NoError(t, h.upgrade("control-plane-2"))
	h.eventually(func() error {
		if reason := h.Report("control-plane-2").Reason; reason != "it does not answer" {
			return errors.New(reason)
		}
		return nil
	})
	require.ErrorContains(t, h.upgrade("control-plane-1"), "2 of 3 etcd members are healthy", "another control plane must not go now")
	h.Fault("control-plane-2", "none")
	h.Healthy()
	h.assertVersion("control-plane-2", "v1.13.1")
}

// TestAMachineThatRebootsIsSilent: neither a connection that there was nor a new one breaks, directly and through
// another node. What was half read ends as if it were whole.
func TestAMachineThatRebootsIsSilent(t *testing.T) {
	h := newCluster(t)
	own, other := h.Talos("workers-0"), h.Talos("control-plane-0")
	_, err := own.Version(t.Context())
	require.NoError(t, err)
	h.Fault("workers-0", talos.FaultUnreachable)
	for name, c := range map[string]*client.Client{"known": own, "new": h.Talos("workers-0"), "forwarded": other} {
		ctx, cancel := context.WithTimeout(h.on("workers-0"), 300*time.Millisecond)
		_, err := c.Version(ctx)
		assert.Equal(t, codes.DeadlineExceeded, client.StatusCode(err), "%s: %v", name, err)
		reader, err := c.Read(ctx, "/proc/sys/kernel/random/boot_id")
		if err == nil {
			var text []byte
			text, err = io.ReadAll(reader)
			assert.Empty(t, text)
		}
		assert.True(t, err == nil || errors.Is(err, context.DeadlineExceeded) ||
			client.StatusCode(err) == codes.DeadlineExceeded, "%s: %v", name, err)
		cancel()
	}
	h.Fault("workers-0", "none")
	h.eventually(func() error { _, err := own.Version(h.on("workers-0")); return err })
}

// TestAResetThatFails has drained the node and taken its member off etcd by then. The node joins again as a new one.
func TestAResetThatFails(t *testing.T) {
	h := newCluster(t)
	h.createPod("web-0", h.Machine("control-plane-2").Name)
	c := h.Talos("control-plane-0")
	before, err := h.members(c, "control-plane-0")
	require.NoError(t, err)
	h.Fault("control-plane-2", talos.FaultResetFails)
	h.reboots("control-plane-2", func() error {
		return c.ResetGeneric(h.on("control-plane-2"), &machine.ResetRequest{Graceful: true})
	})
	h.Healthy()
	after, err := h.members(c, "control-plane-0")
	require.NoError(t, err)
	assert.NotEqual(t, fmt.Sprint(ids(before)), fmt.Sprint(ids(after)))
	pod, err := h.Kubernetes().CoreV1().Pods("default").Get(t.Context(), "web-0", metav1.GetOptions{})
	require.NoError(t, err)
	assert.NotEqual(t, h.Machine("control-plane-2").Name, pod.Spec.NodeName, "it was drained")
	h.eventually(func() error {
		node, err := h.Kubernetes().CoreV1().Nodes().Get(t.Context(), h.Machine("control-plane-2").Name, metav1.GetOptions{})
		if err == nil && node.Spec.Unschedulable {
			err = errors.New("what Talos has cordoned takes no pods")
		}
		return err
	})
}

func ids(members []*machine.EtcdMember) map[uint64]bool {
	all := map[uint64]bool{}
	for _, m := range members {
		all[m.GetId()] = true
	}
	return all
}

// TestMembers loses some of etcd's, and the daemon.
func TestMembers(t *testing.T) {
	h := newCluster(t)
	c := h.Talos("control-plane-0")
	remove := func(through string, id uint64) {
		h.RemoveMember(through, id)
		if through == "control-plane-2" {
			// If another member was asked, this one hears of it a moment later.
			h.eventually(func() error {
				if _, err := c.EtcdStatus(h.on(through)); err == nil {
					return errors.New("a member that has removed itself still has a status")
				}
				return nil
			})
		}
		h.Healthy("control-plane-0", "control-plane-1")
	}
	own, err := c.EtcdStatus(h.on("control-plane-2"))
	require.NoError(t, err)
	remove("control-plane-2", own.GetMessages()[0].GetMemberStatus().GetMemberId())
	h.eventually(func() error {
		if reason := h.Report("control-plane-2").Reason; !strings.Contains(reason, "permanently removed") {
			return errors.New(reason)
		}
		return nil
	})

	require.NoError(t, h.save("kept"))
	gone := h.Machine("control-plane-2")
	h.RemoveMachine(gone.Name)
	h.AddMachine(gone.Name+"-b", nodestest.ControlPlanes)
	h.Healthy()
	h.RemoveMachine("control-plane-2-b")
	members, err := h.members(c, "control-plane-0")
	require.NoError(t, err)
	require.Len(t, members, 3, "nobody told etcd")
	for _, m := range members {
		if m.GetHostname() == gone.Name+"-b" {
			remove("control-plane-1", m.GetId())
		}
	}
	require.NoError(t, h.Close())
	h.Serve()
	h.Healthy()
	require.NoError(t, h.saved("kept"))
}

// TestTheDatabaseCanBeCopied from a node, and nothing else.
func TestTheDatabaseCanBeCopied(t *testing.T) {
	h := newCluster(t)
	c := h.Talos("control-plane-0")
	packed, err := c.Copy(t.Context(), "/var/lib/etcd/member/snap/db")
	require.NoError(t, err)
	unzipped, err := gzip.NewReader(packed)
	require.NoError(t, err)
	archive := tar.NewReader(unzipped)
	_, err = archive.Next()
	require.NoError(t, err)
	database, err := io.ReadAll(archive)
	require.NoError(t, err)
	assert.Zero(t, len(database)%512, "whole pages, without a checksum")
	for _, path := range []string{"/etc/passwd", "/var/lib/etcd/../../../etc/passwd", "/var/lib"} {
		packed, err := c.Copy(t.Context(), path)
		if err == nil {
			_, err = io.ReadAll(packed)
		}
		assert.Equal(t, codes.Unimplemented, client.StatusCode(err), path)
	}
	_, err = c.EtcdRecover(t.Context(), bytes.NewReader(database))
	require.NoError(t, err, "nobody looks at it")
	err = c.Bootstrap(t.Context(), &machine.BootstrapRequest{RecoverEtcd: true})
	assert.Equal(t, codes.AlreadyExists, client.StatusCode(err))
}

// TestFlagsThatBelongToTalos keep the API server as it is, until the next boot lets none start.
func TestFlagsThatBelongToTalos(t *testing.T) {
	for version, runs := range map[string]bool{"v1.13.9": true, "v1.14.1": false} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			h := &harness{nodestest.Start(t, nodestest.Options{Talos: version}), t}
			c := h.Talos("control-plane-2")
			live, err := safe.StateGetByID[*config.MachineConfig](t.Context(), c.COSI, config.ActiveID)
			require.NoError(t, err)
			changed, err := live.Provider().PatchV1Alpha1(func(document *v1alpha1.Config) error {
				document.ClusterConfig.APIServerConfig.ExtraArgsConfig = v1alpha1.Args{
					"tls-min-version": v1alpha1.NewArgValue("VersionTLS13", nil),
				}
				return nil
			})
			require.NoError(t, err)
			text, err := changed.Bytes()
			require.NoError(t, err)
			_, err = c.ApplyConfiguration(t.Context(), &machine.ApplyConfigurationRequest{
				Data: text, Mode: machine.ApplyConfigurationRequest_NO_REBOOT,
			})
			require.NoError(t, err)
			h.reboots("control-plane-2", func() error { return c.Reboot(t.Context()) })
			h.Healthy()
			pods, err := h.Kubernetes().CoreV1().Pods("kube-system").List(t.Context(),
				metav1.ListOptions{LabelSelector: "component=kube-apiserver"})
			require.NoError(t, err)
			assert.Equal(t, runs, len(pods.Items) == 3)
		})
	}
}
