package talos

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/inferadb/infra/simulator/memo"
	"github.com/inferadb/infra/simulator/network"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// Object is a Kubernetes object in the store: a node, or what control planes have created. The simulator runs no pods.
type Object struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	// Group of the API; empty for Kubernetes' core.
	Group string `json:"group,omitempty"`
	// Content is the object as the API server keeps it.
	Content json.RawMessage `json:"content,omitempty"`
}

// createObjects lets a control plane create what its configuration asks for and the API server does not have yet. It
// never changes or deletes an object.
// https://github.com/siderolabs/talos/blob/v1.12.1/internal/app/machined/pkg/controllers/k8s/manifest_apply.go
func (c *clusters) createObjects(n *node) error {
	if !n.controlPlane() || !c.member(n) || c.quorum(n.clusterID()) != nil {
		return nil
	}
	cluster := c.etcd[n.clusterID()]
	// The manifests of a network plugin take a while to read.
	texts, own := sha256.New(), n.config.Cluster()
	fmt.Fprintln(texts, n.disk.Talos, own.Network().CNI().Name(), own.Proxy().Enabled(), own.CoreDNS().Enabled())
	for _, inline := range own.InlineManifests() {
		fmt.Fprintln(texts, inline.Contents())
	}
	digest := hex.EncodeToString(texts.Sum(nil)[:8])
	// What was created is not created again, but another token has a Secret of its own.
	token := "token " + own.Token().ID()
	if slices.Contains(cluster.Created, digest) && slices.Contains(cluster.Created, token) {
		return nil
	}
	wanted, err := objectsOf(n)
	if err != nil {
		return nil // Talos logs a text that it cannot read, tries again and creates nothing of it.
	}
	for _, o := range wanted {
		if !slices.ContainsFunc(cluster.Objects, o.Is) {
			cluster.Objects = append(cluster.Objects, o)
		}
	}
	cluster.Created = append(cluster.Created, digest, token)
	return c.saveEtcd(n.clusterID())
}

// Is reports whether two objects are the same one, whatever their content.
func (o Object) Is(other Object) bool {
	return o.Kind == other.Kind && o.Namespace == other.Namespace && o.Name == other.Name
}

// decodedObjects spares the daemon most of its work: its controllers read all objects twice a second.
var decodedObjects memo.Cache[*unstructured.Unstructured]

// Decoded returns the content of an object, which belongs to the caller.
func (o Object) Decoded() (*unstructured.Unstructured, error) {
	decode := func(text []byte) (*unstructured.Unstructured, error) {
		content := &unstructured.Unstructured{}
		return content, content.UnmarshalJSON(text)
	}
	shared, err := memo.Decode(&decodedObjects, []byte(o.Content), decode)
	if err != nil {
		return nil, err
	}
	return shared.DeepCopy(), nil
}

// SetObject keeps an object as a client has left it.
func (e *Etcd) SetObject(changed Object) {
	if i := slices.IndexFunc(e.Objects, changed.Is); i >= 0 {
		e.Objects[i] = changed
		return
	}
	e.Objects = append(e.Objects, changed)
}

func hasObject(objects []Object, kind, name string) bool {
	return slices.ContainsFunc(objects, func(o Object) bool { return o.Kind == kind && o.Name == name })
}

// objectsOf returns what a control plane creates: what Talos renders, and the inline manifests.
func objectsOf(n *node) ([]Object, error) {
	var list []Object
	rendered := Rendered(n.config, n.disk.Talos)
	for _, name := range slices.Sorted(maps.Keys(rendered)) {
		for _, content := range rendered[name] {
			list = append(list, objectOf(content))
		}
	}
	for _, inline := range n.config.Cluster().InlineManifests() {
		decoder := yaml.NewYAMLToJSONDecoder(strings.NewReader(inline.Contents()))
		for {
			var content map[string]any
			err := decoder.Decode(&content)
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				return nil, err
			}
			if content["kind"] != nil {
				list = append(list, objectOf(content))
			}
		}
	}
	return list, nil
}

func objectOf(content map[string]any) Object {
	o := unstructured.Unstructured{Object: content}
	text, _ := json.Marshal(content)
	return Object{Kind: o.GetKind(), Namespace: o.GetNamespace(), Name: o.GetName(), Group: o.GroupVersionKind().Group,
		Content: text}
}

// cloudControllers are the workloads that initialize nodes: they write the id of the machine on the node, and take its
// taint away. The simulator has them do so at once.
// https://github.com/kubernetes/cloud-provider/blob/v0.36.0/controllers/node/node_controller.go
var cloudControllers = []string{
	"aws-cloud-controller-manager", "digitalocean-cloud-controller-manager", "gcp-cloud-controller-manager",
}

func (c *clusters) hasCloudController(cluster string) bool {
	known := c.etcd[cluster]
	return known != nil && HasCloudController(known.Objects)
}

// HasCloudController reports whether one of them is among the objects of a cluster.
func HasCloudController(objects []Object) bool {
	return slices.ContainsFunc(cloudControllers, func(name string) bool {
		return hasObject(objects, "DaemonSet", name) || hasObject(objects, "Deployment", name)
	})
}

// Objects returns what the control planes of each cluster have created, by the cluster's name.
func Objects(clouds network.Network, memory Memory) (map[string][]Object, error) {
	c, err := observe(clouds, memory)
	if err != nil {
		return nil, err
	}
	objects := map[string][]Object{}
	for _, n := range c.nodes {
		if n.controlPlane() && c.etcd[n.clusterID()] != nil {
			objects[c.name(n)] = slices.DeleteFunc(slices.Clone(c.etcd[n.clusterID()].Objects),
				func(o Object) bool { return o.Kind == "Node" })
		}
	}
	return objects, nil
}
