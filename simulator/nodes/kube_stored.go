package nodes

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/inferadb/infra/simulator/memo"
	"github.com/siderolabs/talos/pkg/machinery/constants"
	"golang.org/x/crypto/nacl/secretbox"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/apimachinery/pkg/types"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/kubernetes/scheme"
)

// sealed begins a Secret in etcd: Talos has kube-apiserver encrypt them with the key of the machine configuration.
// https://github.com/siderolabs/talos/blob/v1.14.1/internal/app/machined/pkg/controllers/k8s/templates.go
const sealed = "k8s:enc:secretbox:v1:key2:"

// seal returns what etcd keeps of an object of a kind.
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/staging/src/k8s.io/apiserver/pkg/storage/value/encrypt/secretbox/secretbox.go
func (a api) seal(k kind, value []byte) ([]byte, error) {
	if k.kind != "Secret" {
		return value, nil
	}
	key, err := a.secretsKey()
	if err != nil {
		return nil, err
	}
	var nonce [24]byte
	if _, err := io.ReadFull(rand.Reader, nonce[:]); err != nil {
		return nil, err
	}
	return secretbox.Seal(append([]byte(sealed), nonce[:]...), value, &nonce, key), nil
}

// decodedValues has what etcd keeps, which the controllers read twice a second.
var decodedValues memo.Cache[*object]

// unstored reads what etcd keeps of an object. The object is shared: who wants to edit it copies it first.
func (a api) unstored(value []byte) (*object, error) {
	box, is := bytes.CutPrefix(value, []byte(sealed))
	if !is {
		return memo.Decode(&decodedValues, value, decoded)
	}
	key, err := a.secretsKey()
	if err != nil {
		return nil, err
	}
	value, ok := secretbox.Open(nil, box[24:], (*[24]byte)(box[:24]), key)
	if !ok {
		return nil, errors.New("output array was not large enough for encryption")
	}
	return memo.Decode(&decodedValues, value, decoded)
}

func (a api) secretsKey() (*[32]byte, error) {
	key, err := base64.StdEncoding.DecodeString(a.node.state().Config.Cluster().SecretboxEncryptionSecret())
	if err != nil || len(key) != 32 {
		return nil, errors.New("the machine configuration has no key for Secrets")
	}
	return (*[32]byte)(key), nil
}

// ofStore begins the uid of an object that the store of the simulator has, and not etcd.
const ofStore = "store-"

// copyStore writes what this API makes from the store into etcd, where the original keeps all objects, before somebody
// copies it. Each says that Talos has written it, as most of them do.
func (a api) copyStore(ctx context.Context) error {
	kv, err := a.kv()
	if err != nil {
		return err
	}
	for _, k := range kinds {
		list, err := a.all(ctx, k, "")
		if err != nil {
			return err
		}
		for _, o := range append(list, a.ofEveryCluster(k, list)...) {
			// Static pods and those of DaemonSets have no version.
			made := k == nodeKind || k == podKind && o.GetResourceVersion() == ""
			if !made && !strings.HasPrefix(string(o.GetUID()), ofStore) {
				continue
			}
			o.SetUID(types.UID(ofStore + o.GetName()))
			if len(o.GetManagedFields()) == 0 {
				o.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: constants.KubernetesFieldManagerName,
					Operation: metav1.ManagedFieldsOperationApply}})
			}
			value, err := stored(o)
			if err == nil {
				value, err = a.seal(k, value)
			}
			if err == nil {
				_, err = kv.Put(ctx, key(k, o.GetNamespace(), o.GetName()), string(value))
			}
			if err != nil {
				return fmt.Errorf("%s %s: %w", k.kind, o.GetName(), err)
			}
		}
	}
	return nil
}

// asProtobuf is how etcd has the types that are built into Kubernetes, and how its client library sends them.
// https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding
var asProtobuf = protobuf.NewSerializer(scheme.Scheme, scheme.Scheme)

// decoded reads an object in either form.
func decoded(value []byte) (*object, error) {
	o := &object{Object: map[string]any{}}
	if !bytes.HasPrefix(value, []byte("k8s\x00")) {
		return o, kjson.Unmarshal(value, &o.Object)
	}
	typed, _, err := asProtobuf.Decode(value, nil, nil)
	if err == nil {
		o.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	}
	return o, err
}

func stored(o *object) ([]byte, error) {
	typed, err := scheme.Scheme.New(o.GroupVersionKind())
	if runtime.IsNotRegisteredError(err) {
		return o.MarshalJSON()
	}
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed)
	}
	var value bytes.Buffer
	if err == nil {
		typed.GetObjectKind().SetGroupVersionKind(o.GroupVersionKind())
		err = asProtobuf.Encode(typed, &value)
	}
	return value.Bytes(), err
}

// ofEveryCluster returns what Kubernetes itself keeps in each cluster, and nothing asks this API for: a few of the
// objects that the API server begins with, and the leases by which the kubelets say every ten seconds that they run.
// https://github.com/kubernetes/kubernetes/tree/v1.36.3/pkg/controlplane/controller
// https://github.com/kubernetes/kubernetes/blob/v1.36.3/pkg/kubelet/kubelet.go#L1023
func (a api) ofEveryCluster(k kind, known []*object) []*object {
	var all []*object
	add := func(namespace, name string, typed runtime.Object) {
		o, err := untyped(k, typed)
		if err != nil {
			return
		}
		o.SetNamespace(namespace)
		o.SetName(name)
		o.SetUID(ofStore)
		o.SetCreationTimestamp(metav1.Now())
		for _, other := range known {
			if other.GetName() == name && other.GetNamespace() == namespace {
				return
			}
		}
		all = append(all, o)
	}
	switch k.kind {
	case "Namespace":
		for _, name := range []string{"default", "kube-node-lease", "kube-public", "kube-system"} {
			add("", name, &corev1.Namespace{})
		}
	case "Service":
		add("default", "kubernetes", &corev1.Service{})
	case "ServiceAccount":
		add("default", "default", &corev1.ServiceAccount{})
	case "ClusterRole":
		add("", "cluster-admin", &rbacv1.ClusterRole{})
	case "Lease":
		now := metav1.NewMicroTime(time.Now())
		nodes, _ := a.nodes()
		for _, n := range nodes {
			add("kube-node-lease", n.Name, &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{RenewTime: &now}})
		}
	}
	return all
}
