package talos

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/siderolabs/talos/pkg/machinery/constants"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// forgetNodes deletes the nodes of machines that are gone from clusters with a cloud controller:
// https://github.com/kubernetes/cloud-provider/blob/v0.36.0/controllers/nodelifecycle/node_lifecycle_controller.go
func (c *clusters) forgetNodes() error {
	for id, cluster := range c.etcd {
		there := map[string]bool{}
		for _, n := range c.nodes {
			if n.config != nil && n.clusterID() == id {
				there[n.nodeName()] = true
			}
		}
		gone := func(o Object) bool { return o.Kind == "Node" && !there[o.Name] }
		if !c.hasCloudController(id) || !slices.ContainsFunc(cluster.Objects, gone) {
			continue
		}
		cluster.Objects = slices.DeleteFunc(cluster.Objects, gone)
		if err := c.saveEtcd(id); err != nil {
			return err
		}
	}
	return nil
}

// register lets a node's kubelet create its object, if the API server does not have it.
func (c *clusters) register(n *node) error {
	cluster := c.etcd[n.clusterID()]
	if hasObject(cluster.Objects, "Node", n.nodeName()) {
		return nil
	}
	object := corev1.Node{
		TypeMeta:   metav1.TypeMeta{Kind: "Node", APIVersion: "v1"},
		ObjectMeta: metav1.ObjectMeta{Name: n.nodeName()}, Spec: corev1.NodeSpec{Taints: registeredTaints(n)},
	}
	content, err := json.Marshal(object)
	if err != nil {
		return err
	}
	cluster.Objects = append(cluster.Objects, Object{Kind: object.Kind, Name: object.Name, Content: content})
	return c.saveEtcd(n.clusterID())
}

// registeredTaints returns those with which the kubelet registers its node. Later it may not change its own taints.
// https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction
// https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/
func registeredTaints(n *node) []corev1.Taint {
	var taints []corev1.Taint
	given, _ := json.Marshal(n.config.Machine().Kubelet().ExtraConfig()["registerWithTaints"])
	_ = json.Unmarshal(given, &taints)
	if n.controlPlane() && !n.config.Cluster().ScheduleOnControlPlanes() {
		taints = append(taints, corev1.Taint{Key: constants.LabelNodeRoleControlPlane,
			Effect: corev1.TaintEffectNoSchedule})
	}
	own := n.config.Machine().NodeTaints()
	for _, key := range slices.Sorted(maps.Keys(own)) {
		value, effect, found := strings.Cut(own[key], ":")
		if !found {
			value, effect = "", value
		}
		taints = append(taints, corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffect(effect)})
	}
	return taints
}
