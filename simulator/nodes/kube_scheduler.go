package nodes

import (
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/klog/v2"
)

// accepts reports whether a node is one for a pod, by the filters that the scheduler and the DaemonSet controller have
// in common: the selector, the required affinity, and the taints. A cordon is a taint as well. The library is theirs.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
func accepts(n *corev1.Node, pod corev1.PodSpec) bool {
	// An affinity that cannot be read is one that does not match.
	fits, _ := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: pod}).Match(n)
	_, keptOut := scheduling.FindMatchingUntoleratedTaint(klog.Background(), n.Spec.Taints, pod.Tolerations,
		func(t *corev1.Taint) bool { return t.Effect != corev1.TaintEffectPreferNoSchedule }, false)
	return fits && !keptOut
}

// place returns the node that the scheduler chooses for a pod: of those that accept it, and have no other that it
// avoids, the one with the fewest pods; empty if there is none. Only hosts are avoided here, as Cilium's operator does.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
func place(pod *corev1.Pod, pods []corev1.Pod, nodes []corev1.Node) string {
	best, least := "", math.MaxInt
	on := map[string][]*corev1.Pod{}
	for i := range pods {
		on[pods[i].Spec.NodeName] = append(on[pods[i].Spec.NodeName], &pods[i])
	}
	avoided := func(other *corev1.Pod) bool { return avoids(pod, other) }
	for i := range nodes {
		beside := on[nodes[i].Name]
		if len(beside) < least && accepts(&nodes[i], pod.Spec) && !slices.ContainsFunc(beside, avoided) {
			best, least = nodes[i].Name, len(beside)
		}
	}
	return best
}

// avoids reports whether a pod must not run on the same host as another.
func avoids(pod, other *corev1.Pod) bool {
	if pod.Spec.Affinity == nil || pod.Spec.Affinity.PodAntiAffinity == nil || pod.Namespace != other.Namespace {
		return false
	}
	required := pod.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	return slices.ContainsFunc(required, func(term corev1.PodAffinityTerm) bool {
		selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
		return err == nil && term.TopologyKey == corev1.LabelHostname && selector.Matches(labels.Set(other.Labels))
	})
}

// tolerates is a toleration of a taint; without an effect, of all its effects.
func tolerates(taint string, effect corev1.TaintEffect) corev1.Toleration {
	return corev1.Toleration{Key: taint, Operator: corev1.TolerationOpExists, Effect: effect}
}

// daemonTolerations are those that the DaemonSet controller adds, of taints that there are here.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/controller/daemon/util/daemonset_util.go
var daemonTolerations = []corev1.Toleration{
	tolerates(corev1.TaintNodeNotReady, corev1.TaintEffectNoExecute),
	tolerates(corev1.TaintNodeUnreachable, corev1.TaintEffectNoExecute),
	tolerates(corev1.TaintNodeUnschedulable, corev1.TaintEffectNoSchedule),
}

// wantsDaemon reports whether a DaemonSet is to have a pod on the node, and hasDaemon whether it has one: those that
// run stay while their node is not ready.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/controller/daemon/daemon_controller.go#L1378
func wantsDaemon(n *corev1.Node, pod corev1.PodSpec) bool {
	pod.Tolerations = slices.Concat(pod.Tolerations, daemonTolerations)
	return accepts(n, pod)
}

func hasDaemon(n *corev1.Node, pod corev1.PodSpec) bool {
	pod.Tolerations = slices.Concat(pod.Tolerations, []corev1.Toleration{
		tolerates(corev1.TaintNodeNotReady, ""), tolerates(corev1.TaintNodeUnreachable, ""),
	})
	return wantsDaemon(n, pod)
}
