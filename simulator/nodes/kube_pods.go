package nodes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"
	"github.com/siderolabs/talos/pkg/machinery/constants"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// newPod returns a pod on a node, if it has one, that another object controls.
func newPod(namespace, name, node, kind, owner string) corev1.Pod {
	controls := true
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: namespace, Name: name, UID: types.UID(name),
			OwnerReferences: []metav1.OwnerReference{{Kind: kind, Name: owner, Controller: &controls}},
		},
		Spec: corev1.PodSpec{NodeName: node},
	}
}

// setReady writes what a service or a budget looks at.
func setReady(pod *corev1.Pod, ready bool) {
	is := corev1.ConditionFalse
	if ready {
		is = corev1.ConditionTrue
	}
	pod.Status.Phase = corev1.PodRunning
	if pod.Spec.NodeName == "" {
		pod.Status.Phase = corev1.PodPending
	}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: is}}
}

func podReady(pod corev1.Pod) bool { return pod.Status.Conditions[0].Status == corev1.ConditionTrue }

// pods returns those that etcd has, which run as their nodes do, and those that follow from the nodes: static pods and
// the pods of DaemonSets.
func (a api) pods(ctx context.Context) ([]corev1.Pod, error) {
	kept, err := a.inEtcd(ctx, podKind)
	if err != nil {
		return nil, err
	}
	pods, err := typed[corev1.Pod](kept)
	if err != nil {
		return nil, err
	}
	cluster := a.node.daemon.cluster(a.node.state().Cluster)
	for i := range pods {
		m := a.machineOf(pods[i].Spec.NodeName)
		setReady(
			&pods[i],
			m != nil && m.Problem == "" && pods[i].DeletionTimestamp == nil && cluster.starts(&pods[i]) &&
				hasVolumes(&pods[i]),
		)
		cluster.setEnded(&pods[i])
	}
	nodes, err := a.nodes()
	if err != nil {
		return nil, err
	}
	sets, err := typedInStore(a, daemonSetKind, &typedDaemonSets)
	if err != nil {
		return nil, err
	}
	_, machines := a.known()
	named := byName(nodes)
	pods = slices.Grow(pods, len(machines)*len(sets))
	for _, m := range machines {
		node := named[m.NodeName]
		if node == nil {
			continue
		}
		if m.ControlPlane {
			pods = append(pods, a.mirrorPods(m)...)
		}
		for _, set := range sets {
			if hasDaemon(node, set.Spec.Template.Spec) {
				pod := newPod(set.Namespace, set.Name+"-"+m.NodeName, m.NodeName, daemonSetKind.kind, set.Name)
				setReady(&pod, m.Problem == "" && cluster.starts(&pod))
				pods = append(pods, pod)
			}
		}
	}
	return pods, nil
}

// withStatus returns every object of a kind, other than nodes and pods, with what controllers report.
func (a api) withStatus(ctx context.Context, k kind) ([]*object, error) {
	if k == addressKind {
		return a.addresses(ctx)
	}
	made, err := a.inStore(k)
	if err != nil {
		return nil, err
	}
	list, err := a.inEtcd(ctx, k)
	if list = append(made, list...); err != nil || len(list) == 0 || k != budgetKind && k.group != "apps" {
		return list, err
	}
	pods, err := a.pods(ctx)
	if err != nil {
		return nil, err
	}
	for _, o := range list {
		if k == budgetKind {
			err = setBudgetStatus(o, pods)
		} else {
			err = a.setRollout(o, pods)
		}
		if err != nil {
			return nil, err
		}
	}
	return list, nil
}

// setRollout counts the pods of a DaemonSet or a Deployment. They follow a change at once.
func (a api) setRollout(o *object, pods []corev1.Pod) error {
	ready, want := int64(0), replicasOf(o)
	for _, pod := range podsOf(o, pods) {
		if podReady(pod) {
			ready++
		}
	}
	status := map[string]any{
		"replicas": want, "updatedReplicas": want, "readyReplicas": ready, "availableReplicas": ready,
	}
	if o.GetKind() == "DaemonSet" {
		var err error
		if want, ready, err = a.scheduled(o, pods); err != nil {
			return err
		}
		status = map[string]any{
			"desiredNumberScheduled": want, "updatedNumberScheduled": want, "numberReady": ready,
			"numberAvailable": ready,
		}
	}
	o.Object["status"] = status
	return nil
}

// scheduled returns on how many nodes a DaemonSet is to run, and on how many of these it is ready.
func (a api) scheduled(set *object, pods []corev1.Pod) (want, ready int64, err error) {
	sets, err := typed[appsv1.DaemonSet]([]*object{set})
	if err != nil {
		return 0, 0, err
	}
	readyOn := map[string]bool{}
	for _, pod := range podsOf(set, pods) {
		readyOn[pod.Spec.NodeName] = readyOn[pod.Spec.NodeName] || podReady(pod)
	}
	nodes, err := a.nodes()
	for i := range nodes {
		if !wantsDaemon(&nodes[i], sets[0].Spec.Template.Spec) {
			continue
		}
		want++
		if readyOn[nodes[i].Name] {
			ready++
		}
	}
	return want, ready, err
}

func replicasOf(o *object) int64 {
	if replicas, set, _ := unstructured.NestedInt64(o.Object, "spec", "replicas"); set {
		return replicas
	}
	return 1
}

// podsOf returns the pods that a workload controls.
func podsOf(o *object, pods []corev1.Pod) []corev1.Pod {
	return controlledBy(o.GetKind(), o.GetNamespace(), o.GetName(), pods)
}

func controlledBy(kind, namespace, name string, pods []corev1.Pod) []corev1.Pod {
	var own []corev1.Pod
	for i := range pods {
		owner := metav1.GetControllerOfNoCopy(&pods[i])
		if owner != nil && owner.Kind == kind && owner.Name == name && pods[i].Namespace == namespace {
			own = append(own, pods[i])
		}
	}
	return own
}

// setBudgetStatus computes what the disruption controller would.
func setBudgetStatus(o *object, pods []corev1.Pod) error {
	budgets, err := typed[policyv1.PodDisruptionBudget]([]*object{o})
	if err != nil {
		return err
	}
	spec := budgets[0].Spec
	selector, err := metav1.LabelSelectorAsSelector(spec.Selector)
	if err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	expected, healthy, desired := 0, 0, 0
	for _, pod := range pods {
		if pod.Namespace == o.GetNamespace() && selector.Matches(labels.Set(pod.Labels)) {
			expected++
			if podReady(pod) {
				healthy++
			}
		}
	}
	switch {
	case spec.MaxUnavailable != nil:
		desired, err = intstr.GetScaledValueFromIntOrPercent(spec.MaxUnavailable, expected, true)
		desired = max(0, expected-desired)
	case spec.MinAvailable != nil:
		desired, err = intstr.GetScaledValueFromIntOrPercent(spec.MinAvailable, expected, true)
	}
	o.Object["status"] = map[string]any{
		"expectedPods": int64(expected), "currentHealthy": int64(healthy), "desiredHealthy": int64(desired),
		"disruptionsAllowed": int64(max(0, healthy-desired)),
	}
	return err
}

// evict ends a pod if the budgets that select it allow that.
// https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/
func (a api) evict(ctx context.Context, p path) error {
	c := a.node.daemon.cluster(a.node.state().Cluster)
	c.evicting.Lock()
	defer c.evicting.Unlock()
	list, err := a.all(ctx, budgetKind, p.namespace)
	if err != nil {
		return err
	}
	budgets, err := typed[policyv1.PodDisruptionBudget](list)
	if err != nil {
		return err
	}
	return a.endPod(ctx, p, budgets)
}

// grace is how long a pod takes to end.
const grace = 100 * time.Millisecond

// endPod lets a pod end in a while. Static pods and those of DaemonSets would be back at once, and stay. Of the budget
// that refuses it, only the cause has the name.
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/pkg/registry/core/pod/storage/eviction.go
func (a api) endPod(ctx context.Context, p path, budgets []policyv1.PodDisruptionBudget) error {
	pods, err := a.pods(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Namespace == p.namespace && pod.Name == p.name })
	if i < 0 {
		return apierrors.NewNotFound(p.of(), p.name)
	}
	pod := pods[i]
	for _, b := range budgets {
		selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector)
		if err != nil || !selector.Matches(labels.Set(pod.Labels)) || !podReady(pod) ||
			b.Status.DisruptionsAllowed > 0 {
			continue
		}
		refused := apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
		refused.ErrStatus.Details.Causes = []metav1.StatusCause{{
			Type:    policyv1.DisruptionBudgetCause,
			Message: fmt.Sprintf("The disruption budget %s does not allow it", b.Name),
		}}
		return refused
	}
	if pod.ResourceVersion == "" || pod.DeletionTimestamp != nil {
		return nil
	}
	ending, err := untyped(podKind, &pod)
	if err != nil {
		return err
	}
	// The type of Kubernetes' library would cut it to seconds.
	ends := time.Now().Add(grace).UTC().Format(time.RFC3339Nano)
	if err := unstructured.SetNestedField(ending.Object, ends, "metadata", "deletionTimestamp"); err != nil {
		return err
	}
	time.AfterFunc(grace, a.node.daemon.cluster(a.node.state().Cluster).wake)
	_, err = a.put(ctx, podKind, ending, pod.ResourceVersion)
	return err
}

// anyAPI returns an API whose etcd has a leader, and its member; nil if there is none.
func (c *cluster) anyAPI() (api, *member) {
	for _, n := range c.daemon.runningNodes(c.id) {
		if m := n.member(); m.votes() {
			return api{node: n}, m
		}
	}
	return api{}, nil
}

// control does the work of controllers and the scheduler: it creates the pods of Deployments, lets pods end, which
// their controllers make again, and gives pods without a node one.
func (c *cluster) control() error {
	a, m := c.anyAPI()
	if m == nil {
		return nil
	}
	ctx, cancel := short(c.daemon.ctx)
	defer cancel()
	pods, err := a.pods(ctx)
	if err != nil {
		return err
	}
	nodes, err := a.nodes()
	err = errors.Join(err, c.uncordon(a, nodes), a.scale(ctx, pods), a.fillSets(ctx, pods), a.runJobs(ctx, pods),
		c.balance(ctx, a), c.runPrograms(ctx, a, pods))
	if err != nil {
		return err
	}
	named := byName(nodes)
	for i := range pods {
		pod := &pods[i]
		// https://github.com/kubernetes/kubernetes/blob/v1.36.5/pkg/controller/podgc/gc_controller.go
		node := named[pod.Spec.NodeName]
		orphaned := pod.Spec.NodeName != "" && (node == nil || outOfService(*node))
		ended := orphaned || pod.DeletionTimestamp != nil && time.Now().After(pod.DeletionTimestamp.Time)
		if ended && metav1.GetControllerOf(pod) == nil {
			kv, err := a.kv()
			if err == nil {
				_, err = kv.Delete(ctx, key(podKind, pod.Namespace, pod.Name))
			}
			if err != nil {
				return err
			}
			continue
		}
		if ended {
			pod.UID, pod.DeletionTimestamp, pod.Spec.NodeName = types.UID(uuid.NewString()), nil, ""
			pod.CreationTimestamp = metav1.Now()
			delete(pod.Annotations, mountedOn)
		}
		if pod.Spec.NodeName != "" {
			continue
		}
		if pod.Spec.NodeName = place(pod, pods, nodes); pod.Spec.NodeName == "" && !ended {
			continue
		}
		placed, err := untyped(podKind, pod)
		if err == nil {
			_, err = a.put(ctx, podKind, placed, pod.ResourceVersion)
		}
		if err != nil {
			return err
		}
	}
	return errors.Join(a.grow(pods, nodes), a.storage(ctx, pods))
}

// outOfService reports whether a node is not ready, and a person has said that its machine is off: its pods are deleted
// without an answer of its kubelet.
// https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
func outOfService(n corev1.Node) bool {
	said := func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeOutOfService }
	return n.Status.Conditions[0].Status != corev1.ConditionTrue && slices.ContainsFunc(n.Spec.Taints, said)
}

// scale creates the pods that Deployments lack.
func (a api) scale(ctx context.Context, pods []corev1.Pod) error {
	deployments, err := typedInStore(a, deploymentKind, &typedDeployments)
	if err != nil {
		return err
	}
	for _, d := range deployments {
		template, want := d.Spec.Template, 1
		if d.Spec.Replicas != nil {
			want = int(*d.Spec.Replicas)
		}
		for have := len(controlledBy(d.Kind, d.Namespace, d.Name, pods)); have < want; have++ {
			pod := newPod(d.Namespace, d.Name+"-"+uuid.NewString()[:5], "", d.Kind, d.Name)
			pod.Labels, pod.Spec, pod.CreationTimestamp = template.Labels, template.Spec, metav1.Now()
			made, err := untyped(podKind, &pod)
			if err == nil {
				_, err = a.put(ctx, podKind, made, "0")
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// uncordon lets nodes take pods again that Talos has cordoned before they went.
// https://github.com/siderolabs/talos/blob/v1.13.9/internal/app/machined/pkg/controllers/k8s/node_apply.go#L469
func (c *cluster) uncordon(a api, nodes []corev1.Node) error {
	for _, o := range nodes {
		if o.Annotations[constants.AnnotationCordonedKey] == "" {
			continue
		}
		for _, n := range c.daemon.runningNodes(c.id) {
			if n.state().NodeName == o.Name && !n.busy.Load() {
				return a.cordon(o.Name, false)
			}
		}
	}
	return nil
}
