package nodes

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/config/types/v1alpha1"
	"github.com/siderolabs/talos/pkg/machinery/constants"
	corev1 "k8s.io/api/core/v1"
)

// machineOf returns the machine of a node; nil if it is gone.
func (a api) machineOf(node string) *talos.Node {
	_, machines := a.known()
	if i := slices.IndexFunc(machines, func(m talos.Node) bool { return m.NodeName == node }); i >= 0 {
		return &machines[i]
	}
	return nil
}

// nodes returns the cluster's nodes. Those of deleted machines stay until they are deleted.
func (a api) nodes() ([]corev1.Node, error) {
	all, err := typedInStore(a, nodeKind, &typedNodes)
	_, machines := a.known()
	of := make(map[string]*talos.Node, len(machines))
	// Of two machines with one name the first counts, as in machineOf.
	for i := len(machines) - 1; i >= 0; i-- {
		of[machines[i].NodeName] = &machines[i]
	}
	for i := range all {
		complete(&all[i], of[all[i].Name])
	}
	return all, err
}

func byName(nodes []corev1.Node) map[string]*corev1.Node {
	named := make(map[string]*corev1.Node, len(nodes))
	for i := range nodes {
		named[nodes[i].Name] = &nodes[i]
	}
	return named
}

// complete adds to a node what the kubelet, Talos and controllers keep up to date.
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/pkg/kubelet/nodestatus/setters.go
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/pkg/controller/nodelifecycle/node_lifecycle_controller.go
func complete(n *corev1.Node, m *talos.Node) {
	ready, tainted := corev1.NodeCondition{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady",
		Message: "kubelet is posting ready status"}, ""
	switch {
	case m == nil || !m.Up:
		ready.Status, ready.Reason = corev1.ConditionUnknown, "NodeStatusUnknown"
		ready.Message, tainted = "Kubelet stopped posting node status.", corev1.TaintNodeUnreachable
	case m.Problem != "":
		ready.Status, ready.Reason, ready.Message = corev1.ConditionFalse, "KubeletNotReady", m.Problem
		tainted = corev1.TaintNodeNotReady
	}
	n.Status.Conditions = []corev1.NodeCondition{ready}
	taint := func(key string) {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
	if n.Spec.Unschedulable {
		taint(corev1.TaintNodeUnschedulable)
	}
	if tainted != "" {
		taint(tainted)
	}
	if m == nil {
		return
	}
	n.Labels = merged(ownLabels(m), n.Labels)
	// https://github.com/kubernetes/cloud-provider/blob/v0.36.0/controllers/node/node_controller.go
	if m.Initialized && n.Spec.ProviderID == "" {
		n.Spec.ProviderID = m.ProviderID
	}
	if m.Schematic != "" {
		n.Annotations = merged(n.Annotations, nil)
		n.Annotations[constants.K8sExtensionPrefix+"schematic"] = m.Schematic
	}
	n.Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: m.PrivateIP}}
	n.Status.NodeInfo = corev1.NodeSystemInfo{BootID: m.BootID, OSImage: "Talos (" + m.Talos + ")"}
	if version, err := v1alpha1.KubernetesVersionFromImageRef(m.Config.Machine().Kubelet().Image()); err == nil {
		n.Status.NodeInfo.KubeletVersion = "v" + version.String()
	}
}

// ownLabels returns what kubelet, Talos and the cloud's controller give the node by themselves.
// https://github.com/kubernetes/cloud-provider/blob/v0.36.0/controllers/node/node_controller.go (getNodeModifiersFromCloudProvider)
func ownLabels(m *talos.Node) map[string]string {
	own := map[string]string{
		corev1.LabelHostname: m.NodeName, corev1.LabelOSStable: "linux", corev1.LabelArchStable: m.Architecture,
	}
	if m.Initialized && m.Zone != "" {
		own[corev1.LabelTopologyRegion], own[corev1.LabelTopologyZone] = m.Region, m.Zone
	}
	if m.ControlPlane {
		own[constants.LabelNodeRoleControlPlane] = ""
	}
	return merged(own, m.Config.Machine().NodeLabels())
}

func merged(base, more map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, base)
	maps.Copy(all, more)
	return all
}

// saveNode keeps what clients have changed of a node, and what its kubelet has reported, which stays when the machine
// is gone. The rest follows from its machine.
func (a api) saveNode(n corev1.Node) error {
	n.Status = corev1.NodeStatus{Addresses: n.Status.Addresses, NodeInfo: n.Status.NodeInfo}
	n.UID, n.ResourceVersion = "", ""
	byItself := []string{corev1.TaintNodeUnschedulable, corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable}
	n.Spec.Taints = slices.DeleteFunc(n.Spec.Taints,
		func(t corev1.Taint) bool { return slices.Contains(byItself, t.Key) })
	if m := a.machineOf(n.Name); m != nil {
		own := ownLabels(m)
		maps.DeleteFunc(n.Labels, func(key, value string) bool { label, is := own[key]; return is && label == value })
	}
	content, err := json.Marshal(n)
	if err != nil {
		return err
	}
	return a.changeStore(func(e *talos.Etcd) {
		e.SetObject(talos.Object{Kind: nodeKind.kind, Name: n.Name, Content: content})
	})
}

// updateNode replaces a node by what a client has sent.
func (a api) updateNode(before, after *object) error {
	nodes, err := typed[corev1.Node]([]*object{before, after})
	if err != nil {
		return err
	}
	if cordoned := nodes[1].Spec.Unschedulable; cordoned != nodes[0].Spec.Unschedulable {
		a.node.daemon.logf("%s: %s", nodes[1].Name, map[bool]string{true: "cordoned", false: "uncordoned"}[cordoned])
	}
	return a.saveNode(nodes[1])
}

// cordon lets Talos cordon a node, unless another has, or take it back.
func (a api) cordon(name string, unschedulable bool) error {
	nodes, err := a.nodes()
	i := slices.IndexFunc(nodes, func(n corev1.Node) bool { return n.Name == name })
	if err != nil || i < 0 || nodes[i].Spec.Unschedulable == unschedulable {
		return err
	}
	n := nodes[i]
	n.Spec.Unschedulable, n.Annotations = unschedulable, merged(n.Annotations, map[string]string{
		constants.AnnotationCordonedKey: constants.AnnotationCordonedValue,
	})
	if !unschedulable {
		delete(n.Annotations, constants.AnnotationCordonedKey)
	}
	return a.saveNode(n)
}
