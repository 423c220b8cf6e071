package nodes

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/google/uuid"
	"github.com/inferadb/infra/simulator/memo"
	"github.com/inferadb/infra/simulator/store"
	"github.com/inferadb/infra/simulator/talos"
	"github.com/siderolabs/talos/pkg/machinery/constants"
	clientv3 "go.etcd.io/etcd/client/v3"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// object is a Kubernetes object of any type.
type object = unstructured.Unstructured

// untyped returns an object of Kubernetes' own library as what the API keeps and sends.
func untyped(k kind, typed any) (*object, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	o := &object{Object: content}
	if err == nil {
		o.SetGroupVersionKind(k.gvk())
	}
	return o, err
}

func untypedAll[T any](k kind, typed []T, err error) ([]*object, error) {
	list := make([]*object, len(typed))
	for i := range typed {
		if err == nil {
			list[i], err = untyped(k, &typed[i])
		}
	}
	return list, err
}

// typed returns objects as a type of Kubernetes' own library.
func typed[T any](list []*object) ([]T, error) {
	all := make([]T, len(list))
	for i, o := range list {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &all[i]); err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
	}
	return all, nil
}

// known returns what the store has of the API server's cluster.
func (a api) known() (*talos.Etcd, []talos.Node) {
	return a.node.daemon.cluster(a.node.state().Cluster).known()
}

// inStore returns the objects of a kind that are in the store.
func (a api) inStore(k kind) ([]*object, error) {
	etcd, _ := a.known()
	var list []*object
	for _, made := range etcd.Objects {
		if made.Group != k.group || made.Kind != k.kind {
			continue
		}
		o, err := made.Decoded()
		if err != nil {
			return nil, err
		}
		identify(o, made)
		list = append(list, o)
	}
	return list, nil
}

// identify gives an object of the store what the API server would.
func identify(o metav1.Object, made talos.Object) {
	o.SetUID(types.UID(ofStore + made.Name))
	o.SetResourceVersion(fmt.Sprint(crc32.ChecksumIEEE(made.Content)))
}

// What the controllers read twice a second, and each request about pods, is converted once.
var (
	typedNodes       memo.Cache[corev1.Node]
	typedDaemonSets  memo.Cache[appsv1.DaemonSet]
	typedDeployments memo.Cache[appsv1.Deployment]
)

// typedInStore is inStore as a type of Kubernetes' own library. The objects belong to the caller.
func typedInStore[T any, P interface {
	*T
	metav1.Object
	DeepCopyInto(*T)
}](a api, k kind, converted *memo.Cache[T]) ([]T, error) {
	etcd, _ := a.known()
	list := []T{}
	for _, made := range etcd.Objects {
		if made.Group != k.group || made.Kind != k.kind {
			continue
		}
		shared, err := memo.Decode(converted, []byte(made.Content), func([]byte) (none T, err error) {
			o, err := made.Decoded()
			if err != nil {
				return none, err
			}
			one, err := typed[T]([]*object{o})
			if err != nil {
				return none, err
			}
			return one[0], nil
		})
		if err != nil {
			return nil, err
		}
		list = append(list, shared)
		P(&shared).DeepCopyInto(&list[len(list)-1])
		identify(P(&list[len(list)-1]), made)
	}
	return list, nil
}

// key returns the key of an object in etcd, or without a name the prefix of all of a kind.
func key(k kind, namespace, name string) string {
	return "/registry/" + k.resource + "/" + strings.TrimPrefix(namespace+"/"+name, "/")
}

func (a api) kv() (*clientv3.Client, error) {
	if m := a.node.member(); m != nil {
		return m.kv, nil
	}
	return nil, errors.New("etcd does not run")
}

// inEtcd returns the objects of a kind that are in etcd.
func (a api) inEtcd(ctx context.Context, k kind) ([]*object, error) {
	kv, err := a.kv()
	if err != nil {
		return nil, err
	}
	found, err := kv.Get(ctx, key(k, "", ""), clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	var list []*object
	for _, pair := range found.Kvs {
		o, err := a.unstored(pair.Value)
		if err != nil {
			return nil, err
		}
		if strings.HasPrefix(string(o.GetUID()), ofStore) {
			continue
		}
		o = o.DeepCopy()
		o.SetResourceVersion(fmt.Sprint(pair.ModRevision))
		list = append(list, o)
	}
	return list, nil
}

// choice reports whether an object is wanted. node is the one that its spec names.
type choice func(o metav1.Object, node string) bool

// all returns every object of a kind, in a namespace or in all.
func (a api) all(ctx context.Context, k kind, namespace string) ([]*object, error) {
	return a.chosen(ctx, k, namespace, func(metav1.Object, string) bool { return true })
}

// chosen returns those of all that are wanted. Of nodes and pods, which are many, it converts no others.
func (a api) chosen(ctx context.Context, k kind, namespace string, wanted choice) ([]*object, error) {
	other := func(o metav1.Object, node string) bool {
		return namespace != "" && o.GetNamespace() != namespace || !wanted(o, node)
	}
	switch k {
	case nodeKind:
		nodes, err := a.nodes()
		return untypedAll(k, slices.DeleteFunc(nodes, func(n corev1.Node) bool { return other(&n, "") }), err)
	case podKind:
		pods, err := a.pods(ctx)
		pods = slices.DeleteFunc(pods, func(p corev1.Pod) bool { return other(&p, p.Spec.NodeName) })
		return untypedAll(k, pods, err)
	}
	list, err := a.withStatus(ctx, k)
	return slices.DeleteFunc(list, func(o *object) bool {
		node, _, _ := unstructured.NestedString(o.Object, "spec", "nodeName")
		return other(o, node)
	}), err
}

func (a api) get(ctx context.Context, p path) (*object, error) {
	hasName := func(o metav1.Object, _ string) bool { return o.GetName() == p.name }
	named, err := a.chosen(ctx, p.kind, p.namespace, hasName)
	if err != nil {
		return nil, err
	}
	if len(named) == 0 {
		return nil, apierrors.NewNotFound(p.of(), p.name)
	}
	return named[0], nil
}

// receive reads the object in a request.
func receive(r *http.Request) (*object, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	if len(body) == 0 {
		return &object{Object: map[string]any{}}, nil
	}
	o, err := decoded(body)
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	return o, nil
}

func (a api) write(ctx context.Context, p path, r *http.Request) (any, error) {
	sent, err := receive(r)
	if err != nil {
		return nil, err
	}
	manager := r.URL.Query().Get("fieldManager")
	switch mediaType := r.Header.Get("Content-Type"); {
	case p.subresource == "eviction" && p.kind == podKind:
		return success, a.evict(ctx, p)
	case p.subresource != "":
		return nil, apierrors.NewNotFound(p.of(), p.name+"/"+p.subresource)
	case r.Method == http.MethodPost && p.kind != nodeKind:
		return a.create(ctx, p, sent, r.URL.Query().Has("dryRun"))
	case r.Method == http.MethodDelete:
		return success, a.delete(ctx, p)
	case r.Method == http.MethodPut:
		return a.update(ctx, p, sent, manager)
	case mediaType == string(types.ApplyPatchType):
		return a.apply(ctx, p, sent, manager, r.URL.Query())
	case mediaType == string(types.MergePatchType):
		return a.patch(ctx, p, sent, manager)
	}
	return nil, apierrors.NewMethodNotSupported(p.of(), r.Method+" "+r.Header.Get("Content-Type"))
}

// create keeps a new object, unless it is a dry run. An object that gives only the beginning of its name gets the rest.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go#L485
func (a api) create(ctx context.Context, p path, o *object, dryRun bool) (*object, error) {
	o.SetGroupVersionKind(p.gvk())
	o.SetNamespace(p.namespace)
	o.SetUID(types.UID(uuid.NewString()))
	o.SetCreationTimestamp(metav1.Now())
	if o.GetName() == "" && o.GetGenerateName() != "" {
		o.SetName(o.GetGenerateName() + uuid.NewString()[:5])
	}
	p.name = o.GetName()
	switch _, err := a.get(ctx, p); {
	case err == nil:
		return nil, apierrors.NewAlreadyExists(p.of(), p.name)
	case !apierrors.IsNotFound(err):
		return nil, err
	case dryRun:
		return o, nil
	}
	if p.kind == serviceKind {
		a.mutate(o)
		if err := a.giveAddress(ctx, o); err != nil {
			return nil, err
		}
	}
	return a.put(ctx, p.kind, o, "0")
}

var success = metav1.Status{TypeMeta: metav1.TypeMeta{Kind: "Status", APIVersion: "v1"}, Status: metav1.StatusSuccess}

// patch merges a change into an object. If another client changes the object meanwhile, it is merged anew, unless it
// has a version.
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go#L609
func (a api) patch(ctx context.Context, p path, change *object, manager string) (any, error) {
	for {
		before, err := a.get(ctx, p)
		if err != nil {
			return nil, err
		}
		after, err := merge(before, change)
		if err != nil {
			return nil, err
		}
		done, err := a.update(ctx, p, after, manager)
		if !apierrors.IsConflict(err) || change.GetResourceVersion() != "" {
			return done, err
		}
	}
}

func merge(before, change *object) (*object, error) {
	live, _ := before.MarshalJSON()
	patch, _ := json.Marshal(change.Object)
	merged, err := jsonpatch.MergePatch(live, patch)
	after := &object{}
	if err == nil {
		err = after.UnmarshalJSON(merged)
	}
	return after, err
}

// put writes an object into etcd if its revision there is still the expected one; 0 is none.
func (a api) put(ctx context.Context, k kind, o *object, expected string) (*object, error) {
	if err := checkLease(k, o); err != nil {
		return nil, err
	}
	kv, err := a.kv()
	if err != nil {
		return nil, err
	}
	var revision int64
	if _, err := fmt.Sscan(expected, &revision); err != nil {
		return nil, apierrors.NewBadRequest("resourceVersion: " + err.Error())
	}
	o.SetResourceVersion("")
	value, err := o.MarshalJSON()
	if err != nil {
		return nil, err
	}
	if value, err = a.seal(k, value); err != nil {
		return nil, err
	}
	at := key(k, o.GetNamespace(), o.GetName())
	unchanged := clientv3.Compare(clientv3.ModRevision(at), "=", revision)
	done, err := kv.Txn(ctx).If(unchanged).Then(clientv3.OpPut(at, string(value))).Commit()
	switch {
	case err != nil:
		return nil, err
	case !done.Succeeded && revision == 0:
		return nil, apierrors.NewAlreadyExists(k.of(), o.GetName())
	case !done.Succeeded:
		return nil, apierrors.NewConflict(k.of(), o.GetName(), errModified)
	}
	o.SetResourceVersion(fmt.Sprint(done.Header.Revision))
	return o, nil
}

var errModified = errors.New("the object has been modified; please apply your changes to the latest version and " +
	"try again")

// checkLease refuses a lease of no time.
// https://github.com/kubernetes/kubernetes/blob/v1.36.5/pkg/apis/coordination/validation/validation.go
func checkLease(k kind, o *object) error {
	seconds, set, _ := unstructured.NestedInt64(o.Object, "spec", "leaseDurationSeconds")
	if k.resource != "leases" || !set || seconds > 0 {
		return nil
	}
	wrong := field.Invalid(field.NewPath("spec", "leaseDurationSeconds"), seconds, "must be greater than 0")
	return apierrors.NewInvalid(k.gvk().GroupKind(), o.GetName(), field.ErrorList{wrong})
}

// update replaces an object. With a version it must be the present one.
func (a api) update(ctx context.Context, p path, o *object, manager string) (any, error) {
	before, err := a.get(ctx, p)
	if err != nil {
		return nil, err
	}
	if claimed := o.GetResourceVersion(); claimed != "" && claimed != before.GetResourceVersion() {
		return nil, apierrors.NewConflict(p.of(), p.name, errModified)
	}
	o.SetGroupVersionKind(p.gvk())
	o.SetUID(before.GetUID())
	o.SetCreationTimestamp(before.GetCreationTimestamp())
	if err := checkFixed(p.kind, before, o); err != nil {
		return nil, err
	}
	switch {
	case p.kind == nodeKind:
		if err := a.updateNode(before, o); err != nil {
			return nil, err
		}
		return a.get(ctx, p)
	case strings.HasPrefix(string(before.GetUID()), ofStore):
		return a.replace(ctx, p, before, o, manager)
	}
	return a.put(ctx, p.kind, o, before.GetResourceVersion())
}

func (a api) delete(ctx context.Context, p path) error {
	found, err := a.get(ctx, p)
	switch {
	case err != nil:
		return err
	case p.kind == podKind:
		return a.endPod(ctx, p, nil)
	case strings.HasPrefix(string(found.GetUID()), ofStore):
		return a.changeStore(func(e *talos.Etcd) {
			e.Objects = slices.DeleteFunc(e.Objects,
				talos.Object{Kind: p.kind.kind, Namespace: p.namespace, Name: p.name}.Is)
		})
	}
	kv, err := a.kv()
	if err == nil {
		_, err = kv.Delete(ctx, key(p.kind, p.namespace, p.name))
	}
	return err
}

// changeStore edits what the store has of the cluster.
func (a api) changeStore(edit func(*talos.Etcd)) error {
	cluster := a.node.state().Cluster
	return a.node.daemon.change(func(st *store.Store) error { return talos.ChangeEtcd(st, cluster, edit) })
}

// apply does a server-side apply: https://kubernetes.io/docs/reference/using-api/server-side-apply/. The library is
// that of the API server; it knows no schemas here, so that a list belongs to one manager as a whole.
func (a api) apply(ctx context.Context, p path, wanted *object, manager string, query url.Values) (*object, error) {
	live := &object{Object: map[string]any{}}
	live.SetGroupVersionKind(p.gvk())
	found, err := a.get(ctx, p)
	if err == nil {
		live, err = p.owned(found)
	}
	if err != nil && !apierrors.IsNotFound(err) {
		return nil, err
	}
	result, err := p.fieldManager().Apply(live, wanted, manager, query.Get("force") == "true")
	if err == nil && found != nil {
		err = checkFixed(p.kind, found, result.(*object))
	}
	if err != nil {
		return nil, err
	}
	if query.Has("dryRun") {
		return result.(*object), nil
	}
	return a.keep(ctx, p, result.(*object))
}

// replace replaces an object of the store. Its sender becomes the owner of the fields that it changes.
func (a api) replace(ctx context.Context, p path, before, after *object, manager string) (*object, error) {
	live, err := p.owned(before)
	if err != nil {
		return nil, err
	}
	result, err := p.fieldManager().Update(live, after, cmp.Or(manager, "unknown"))
	if err != nil {
		return nil, err
	}
	return a.keep(ctx, p, result.(*object))
}

func (k kind) fieldManager() *managedfields.FieldManager {
	return managedfieldstest.NewFakeFieldManager(managedfields.NewDeducedTypeConverter(), k.gvk())
}

// owned returns a live object, of which every field has an owner: Talos, unless another client has written it since.
func (k kind) owned(live *object) (*object, error) {
	delete(live.Object, "status")
	if len(live.GetManagedFields()) > 0 {
		return live, nil
	}
	nothing := &object{Object: map[string]any{}}
	nothing.SetGroupVersionKind(k.gvk())
	applied, err := k.fieldManager().Apply(nothing, live, constants.KubernetesFieldManagerName, false)
	if err != nil {
		return nil, err
	}
	return applied.(*object), nil
}

// keep writes an object into the store, without what follows from it.
func (a api) keep(ctx context.Context, p path, o *object) (*object, error) {
	o.SetUID("")
	o.SetResourceVersion("")
	o.SetNamespace(p.namespace)
	delete(o.Object, "status")
	content, err := o.MarshalJSON()
	if err != nil {
		return nil, err
	}
	kept := talos.Object{Kind: p.kind.kind, Group: p.group, Namespace: p.namespace, Name: p.name, Content: content}
	if err := a.changeStore(func(e *talos.Etcd) { e.SetObject(kept) }); err != nil {
		return nil, err
	}
	return a.get(ctx, p)
}
