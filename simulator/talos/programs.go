package talos

import (
	"slices"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/programs"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Failing returns why pods of a cluster do not get ready, by the id of their workload. Those that call a cloud do it
// from a control plane.
func Failing(clouds network.Network, controlPlane network.Machine, etcd *Etcd) map[string]string {
	faults := map[string]string{}
	for _, o := range etcd.Objects {
		if o.Group != "apps" {
			continue
		}
		workload, err := o.Decoded()
		if err != nil {
			continue
		}
		if err := programs.Fault(workload, surroundings{clouds, controlPlane, etcd.Objects}); err != nil {
			faults[o.ID()] = err.Error()
		}
	}
	return faults
}

// ID identifies an object in its cluster.
func (o Object) ID() string { return o.Kind + " " + o.Namespace + "/" + o.Name }

// surroundings are what the pods of a cluster find.
type surroundings struct {
	clouds  network.Network
	machine network.Machine
	objects []Object
}

// Data returns what the data of an object says.
func (s surroundings) Data(kind, namespace, name string) (map[string]string, bool) {
	i := slices.IndexFunc(s.objects, Object{Kind: kind, Namespace: namespace, Name: name}.Is)
	if i < 0 {
		return nil, false
	}
	content, err := s.objects[i].Decoded()
	if err != nil {
		return nil, false
	}
	data := map[string]string{}
	// What a Secret is given as stringData has the API server put into its data.
	for _, field := range []string{"data", "stringData"} {
		found, _, _ := unstructured.NestedStringMap(content.Object, field)
		for key, value := range found {
			data[key] = value
		}
	}
	return data, true
}

// Call asks the cloud of the machine.
func (s surroundings) Call(action, resource string) error {
	return s.clouds.Call(s.machine, action, resource)
}
