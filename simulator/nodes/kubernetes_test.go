package nodes_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/inferadb/infra/simulator/talos"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

const worker = "inferadb-staging-nyc1-workers-0"

// save writes a config map, and saved reads it: whatever etcd keeps.
func (h *harness) save(name string) error {
	_, err := h.Kubernetes().CoreV1().ConfigMaps("default").Create(h.t.Context(),
		&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
	return err
}

func (h *harness) saved(name string) error {
	_, err := h.Kubernetes().CoreV1().ConfigMaps("default").Get(h.t.Context(), name, metav1.GetOptions{})
	return err
}

func TestKubernetesAPI(t *testing.T) {
	h := newCluster(t)
	k := h.Kubernetes()
	version, err := k.Discovery().ServerVersion()
	require.NoError(t, err)
	assert.Equal(t, "v1.35.0", version.GitVersion)
	h.eventually(func() error {
		nodes, err := k.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
		if err == nil && len(nodes.Items) != 4 {
			err = fmt.Errorf("%d nodes", len(nodes.Items))
		}
		return err
	})
	t.Run("node", func(t *testing.T) { h.changesNode(k) })
	t.Run("objects", func(t *testing.T) { h.keepsObjects(k) })
	t.Run("eviction", func(t *testing.T) { h.evicts(k) })
	t.Run("no certificate", func(t *testing.T) {
		config := h.Kubeconfig()
		config.AuthInfos[h.Name].ClientCertificateData, config.AuthInfos[h.Name].ClientKeyData = nil, nil
		client, err := clientcmd.NewDefaultClientConfig(*config, nil).ClientConfig()
		require.NoError(t, err)
		_, err = kubernetes.NewForConfigOrDie(client).ServerVersion()
		assert.True(t, apierrors.IsUnauthorized(err), "%v", err)
	})
	t.Run("balancer", func(t *testing.T) {
		h.Fault("control-plane-0", talos.FaultUnreachable)
		h.Fault("control-plane-1", talos.FaultAPIDown)
		h.eventually(func() error {
			ready := map[string]bool{}
			nodes, err := k.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
			for _, n := range nodes.Items {
				ready[n.Name] = n.Status.Conditions[0].Status == corev1.ConditionTrue
			}
			if err == nil && (ready[h.Machine("control-plane-0").Name] || !ready[h.Machine("control-plane-2").Name]) {
				err = fmt.Errorf("ready: %v", ready)
			}
			return err
		})
		pods, err := k.CoreV1().Pods("kube-system").List(t.Context(), metav1.ListOptions{LabelSelector: "component=kube-apiserver"})
		require.NoError(t, err)
		for _, pod := range pods.Items {
			want := corev1.ConditionFalse
			if pod.Spec.NodeName == h.Machine("control-plane-2").Name {
				want = corev1.ConditionTrue
			}
			assert.Equal(t, want, pod.Status.Conditions[0].Status, pod.Name)
		}
	})
}

func (h *harness) changesNode(k *kubernetes.Clientset) {
	t := h.t
	_, err := k.CoreV1().Nodes().Patch(t.Context(), worker, types.MergePatchType,
		[]byte(`{"spec":{"unschedulable":true},"metadata":{"annotations":{"who":"me"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	node, err := k.CoreV1().Nodes().Get(t.Context(), worker, metav1.GetOptions{})
	require.NoError(t, err)
	assert.True(t, node.Spec.Unschedulable)
	assert.Equal(t, "me", node.Annotations["who"])
	assert.Equal(t, "v1.35.0", node.Status.NodeInfo.KubeletVersion)
	stale := node.DeepCopy()
	node.Spec.Unschedulable = false
	node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: "a", Value: "b", Effect: corev1.TaintEffectNoSchedule})
	_, err = k.CoreV1().Nodes().Update(t.Context(), node, metav1.UpdateOptions{})
	require.NoError(t, err)
	_, err = k.CoreV1().Nodes().Update(t.Context(), stale, metav1.UpdateOptions{})
	assert.True(t, apierrors.IsConflict(err), "%v", err)
	node, err = k.CoreV1().Nodes().Get(t.Context(), worker, metav1.GetOptions{})
	require.NoError(t, err)
	assert.False(t, node.Spec.Unschedulable)
	assert.Contains(t, node.Spec.Taints, corev1.Taint{Key: "a", Value: "b", Effect: corev1.TaintEffectNoSchedule})
}

func (h *harness) keepsObjects(k *kubernetes.Clientset) {
	t := h.t
	maps := k.CoreV1().ConfigMaps("default")
	made, err := maps.Create(t.Context(), &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: "probe"}, Data: map[string]string{"n": "1"},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	made.Data["n"] = "2"
	_, err = maps.Update(t.Context(), made, metav1.UpdateOptions{})
	require.NoError(t, err)
	_, err = maps.Update(t.Context(), made, metav1.UpdateOptions{})
	assert.True(t, apierrors.IsConflict(err), "%v", err)
	_, err = maps.Create(t.Context(), made, metav1.CreateOptions{})
	assert.True(t, apierrors.IsAlreadyExists(err), "%v", err)
	require.NoError(t, maps.Delete(t.Context(), "probe", metav1.DeleteOptions{}))
	_, err = maps.Get(t.Context(), "probe", metav1.GetOptions{})
	assert.True(t, apierrors.IsNotFound(err), "%v", err)
}

// createPod creates a pod on a node, which its owner would make again elsewhere.
func (h *harness) createPod(name, node string) {
	h.t.Helper()
	isController := true
	_, err := h.Kubernetes().CoreV1().Pods("default").Create(h.t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Name: name, Labels: map[string]string{"app": "ledger"},
			OwnerReferences: []metav1.OwnerReference{{
				APIVersion: "apps/v1", Kind: "StatefulSet", Name: "ledger", UID: "1", Controller: &isController,
			}},
		},
		Spec: corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Name: "ledger", Image: "ledger:v1"}},
			Tolerations: []corev1.Toleration{{Operator: corev1.TolerationOpExists, Key: "node-role.kubernetes.io/control-plane"}}},
	}, metav1.CreateOptions{})
	require.NoError(h.t, err)
}

// evicts ends pods one at a time, as their budget wants it; what their owner makes again runs elsewhere.
func (h *harness) evicts(k *kubernetes.Clientset) {
	t := h.t
	pods := k.CoreV1().Pods("default")
	h.createPod("ledger-0", worker)
	h.createPod("ledger-1", worker)
	one := intstr.FromInt32(1)
	_, err := k.PolicyV1().PodDisruptionBudgets("default").Create(t.Context(), &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Name: "ledger"},
		Spec: policyv1.PodDisruptionBudgetSpec{MaxUnavailable: &one,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "ledger"}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	nodes, err := k.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	cordon := func(which func(name string) bool) {
		for _, n := range nodes.Items {
			_, err := k.CoreV1().Nodes().Patch(t.Context(), n.Name, types.MergePatchType,
				fmt.Appendf(nil, `{"spec":{"unschedulable":%t}}`, which(n.Name)), metav1.PatchOptions{})
			require.NoError(t, err)
		}
	}
	// The first pod finds no other node, so the budget stays used up however late the second is asked for.
	cordon(func(string) bool { return true })
	evict := func(name string) error {
		return pods.EvictV1(t.Context(), &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: "default"}})
	}
	require.NoError(t, evict("ledger-0"))
	assert.True(t, apierrors.IsTooManyRequests(evict("ledger-1")))
	cordon(func(name string) bool { return name == worker })
	h.eventually(func() error { return evict("ledger-1") })
	h.eventually(func() error {
		left, err := pods.List(t.Context(), metav1.ListOptions{FieldSelector: "spec.nodeName=" + worker})
		if err == nil && len(left.Items) > 0 {
			err = errors.New("pods are left")
		}
		return err
	})
	elsewhere, err := pods.List(t.Context(), metav1.ListOptions{LabelSelector: "app=ledger"})
	require.NoError(t, err)
	assert.Len(t, elsewhere.Items, 2)
}

// TestServerSideApply: what the control planes have created is changed by its owner, by nobody without force, and for
// all API servers.
func TestServerSideApply(t *testing.T) {
	h := newCluster(t)
	k := h.Kubernetes()
	const name = "settings"
	apply := func(manager, value string, options metav1.PatchOptions) (*corev1.ConfigMap, error) {
		options.FieldManager = manager
		return k.CoreV1().ConfigMaps("kube-system").Patch(t.Context(), name, types.ApplyPatchType,
			[]byte(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"kube-system"},"data":{`+value+`}}`), options)
	}
	made, err := apply("talos", `"a":"1","b":"1"`, metav1.PatchOptions{})
	require.NoError(t, err)
	assert.Equal(t, map[string]string{"a": "1", "b": "1"}, made.Data)

	changed, err := apply("talos", `"a":"2"`, metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
	require.NoError(t, err)
	assert.Equal(t, map[string]string{"a": "2"}, changed.Data, "an owner takes away what it sends no longer")
	read, err := k.CoreV1().ConfigMaps("kube-system").Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	assert.Equal(t, made.Data, read.Data, "a dry run changes nothing")

	_, err = apply("flux", `"a":"3"`, metav1.PatchOptions{})
	require.True(t, apierrors.IsConflict(err), "%v", err)
	assert.ErrorContains(t, err, `conflict with "talos"`)
	yes := true
	_, err = apply("flux", `"a":"3"`, metav1.PatchOptions{Force: &yes})
	require.NoError(t, err)
	_, err = apply("talos", `"a":"4","b":"1"`, metav1.PatchOptions{})
	assert.ErrorContains(t, err, `conflict with "flux"`)

	_, err = k.CoreV1().ConfigMaps("kube-system").Patch(t.Context(), name, types.MergePatchType, []byte(`{"data":{"b":"5"}}`),
		metav1.PatchOptions{FieldManager: "kubectl-edit"})
	require.NoError(t, err)
	_, err = apply("talos", `"b":"1"`, metav1.PatchOptions{})
	assert.ErrorContains(t, err, `conflict with "kubectl-edit"`)
	require.NoError(t, k.CoreV1().ConfigMaps("kube-system").Delete(t.Context(), name, metav1.DeleteOptions{}))
	_, err = k.CoreV1().ConfigMaps("kube-system").Get(t.Context(), name, metav1.GetOptions{})
	assert.True(t, apierrors.IsNotFound(err), "%v", err)
}

// TestWhatCannotChange is refused by each kind of update, also if it is a dry run. A dry run under another name shows
// what a new object would be.
func TestWhatCannotChange(t *testing.T) {
	h := newCluster(t)
	classes, bindings := h.Kubernetes().StorageV1().StorageClasses(), h.Kubernetes().RbacV1().ClusterRoleBindings()
	apply := func(key string, dryRun ...string) error {
		_, err := classes.Patch(t.Context(), "encrypted", types.ApplyPatchType, []byte(`{"apiVersion":"storage.k8s.io/v1",`+
			`"kind":"StorageClass","metadata":{"name":"encrypted"},"provisioner":"ebs.csi.aws.com","parameters":{"kmsKeyId":"`+key+`"}}`),
			metav1.PatchOptions{FieldManager: "talos", DryRun: dryRun})
		return err
	}
	require.NoError(t, apply("a"))
	require.NoError(t, apply("a"))
	for _, dryRun := range [][]string{nil, {metav1.DryRunAll}} {
		err := apply("b", dryRun...)
		require.True(t, apierrors.IsInvalid(err), "%v", err)
		assert.ErrorContains(t, err, "parameters: Invalid value")
		assert.ErrorContains(t, err, "field is immutable")
	}
	_, err := classes.Patch(t.Context(), "encrypted", types.MergePatchType, []byte(`{"reclaimPolicy":"Retain"}`), metav1.PatchOptions{})
	assert.ErrorContains(t, err, "reclaimPolicy: Invalid value")
	_, err = classes.Patch(t.Context(), "encrypted", types.MergePatchType, []byte(`{"reclaimPolicy":"Delete"}`), metav1.PatchOptions{})
	assert.NoError(t, err, "that is the default")

	made, err := classes.Get(t.Context(), "encrypted", metav1.GetOptions{})
	require.NoError(t, err)
	_, err = classes.Create(t.Context(), made, metav1.CreateOptions{})
	assert.True(t, apierrors.IsAlreadyExists(err), "%v", err)
	made.Name, made.GenerateName, made.ResourceVersion = "", "encrypted-", ""
	other, err := classes.Create(t.Context(), made, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	require.NoError(t, err)
	assert.Contains(t, other.Name, "encrypted-")
	_, err = classes.Get(t.Context(), other.Name, metav1.GetOptions{})
	assert.True(t, apierrors.IsNotFound(err), "%v", err)

	binding, err := bindings.Create(t.Context(), &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: "a"},
		RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: "view"}}, metav1.CreateOptions{})
	require.NoError(t, err)
	binding.RoleRef.Name = "edit"
	_, err = bindings.Update(t.Context(), binding, metav1.UpdateOptions{})
	assert.ErrorContains(t, err, "cannot change roleRef")
}

// TestPodsNeedWhatTheyName: without its settings a program does not start.
func TestPodsNeedWhatTheyName(t *testing.T) {
	h := newCluster(t)
	k := h.Kubernetes()
	ready := func() int32 {
		found, err := k.AppsV1().Deployments("kube-system").Get(t.Context(), "controller", metav1.GetOptions{})
		require.NoError(t, err)
		return found.Status.ReadyReplicas
	}
	options := metav1.PatchOptions{FieldManager: "talos"}
	_, err := k.AppsV1().Deployments("kube-system").Patch(t.Context(), "controller", types.ApplyPatchType, []byte(
		`{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"controller","namespace":"kube-system"},"spec":{"replicas":1,
		"template":{"spec":{"containers":[{"name":"a","image":"a:v1","envFrom":[{"configMapRef":{"name":"settings"}}]}]}}}}`), options)
	require.NoError(t, err)
	h.eventually(func() error {
		pods, err := k.CoreV1().Pods("kube-system").List(t.Context(), metav1.ListOptions{})
		if err == nil && !slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
			return strings.HasPrefix(pod.Name, "controller-") && pod.Spec.NodeName != ""
		}) {
			err = errors.New("it has no pod")
		}
		return err
	})
	assert.Zero(t, ready())
	_, err = k.CoreV1().ConfigMaps("kube-system").Patch(t.Context(), "settings", types.ApplyPatchType,
		[]byte(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"settings","namespace":"kube-system"}}`), options)
	require.NoError(t, err)
	assert.Equal(t, int32(1), ready())
}
