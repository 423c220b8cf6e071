package simulator

// The harness works with a simulated cloud by the provider's own protocol, as the engine does.

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/provider"
	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource/plugin"
	pulumirpc "github.com/pulumi/pulumi/sdk/v3/proto/go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/types/known/structpb"
)

// props are the inputs of a resource, as a program would write them.
type props map[string]any

// With returns a copy with other properties. The value nil takes a property away.
func (p props) With(changes props) props {
	merged := maps.Clone(p)
	for name, value := range changes {
		if merged[name] = value; value == nil {
			delete(merged, name)
		}
	}
	return merged
}

// harness is an account in which a program works.
type harness struct {
	*testing.T
	cloud   *schema.Provider
	journal *store.Journal
	// server takes the requests that the harness has no method for.
	server *provider.Server
	// inputs are those of the resources made so far, by id.
	inputs map[string]*structpb.Struct
	// outputs are what the provider computed of them.
	outputs map[string]*structpb.Struct
}

// newHarness returns an empty account of a cloud, under a configuration of the provider.
func newHarness(t *testing.T, cloud *schema.Provider, config props) *harness {
	t.Helper()
	journal, err := store.Open(t.TempDir())
	require.NoError(t, err)
	clouds := provider.Clouds{Network: inClouds,
		Reconcile: func(network.Network, *store.Store) error { return nil }}
	h := &harness{
		T: t, cloud: cloud, journal: journal,
		inputs: map[string]*structpb.Struct{}, outputs: map[string]*structpb.Struct{},
		server: provider.New(cloud, journal, clouds, provider.Options{}),
	}
	h.configure(config)
	return h
}

// configure gives the provider another configuration.
func (h *harness) configure(config props) {
	h.Helper()
	_, err := h.server.Configure(h.Context(), &pulumirpc.ConfigureRequest{Args: h.marshal(config)})
	require.NoError(h, err)
}

func (h *harness) marshal(p props) *structpb.Struct {
	h.Helper()
	options := plugin.MarshalOptions{KeepSecrets: true, KeepUnknowns: true}
	wire, err := plugin.MarshalProperties(resource.NewPropertyMapFromMap(p), options)
	require.NoError(h, err)
	return wire
}

// token returns the type whose name ends so.
func (h *harness) token(kind string) string {
	h.Helper()
	for token := range h.cloud.Resources {
		if strings.HasSuffix(token, ":"+kind) {
			return token
		}
	}
	h.Fatalf("there is no type %s", kind)
	return ""
}

func (h *harness) urn(kind string) string { return "urn:pulumi:test::test::" + h.token(kind) + "::" }

// check completes the inputs of a resource, or returns why the provider refuses them.
func (h *harness) check(kind, name string, olds *structpb.Struct, p props) (string, *structpb.Struct, error) {
	h.Helper()
	urn := h.urn(kind) + "" + name
	checked, err := h.server.Check(h.Context(), &pulumirpc.CheckRequest{
		Urn: urn, Olds: olds, News: h.marshal(p), RandomSeed: []byte(urn),
	})
	require.NoError(h, err)
	for _, failure := range checked.Failures {
		return urn, nil, errors.New(failure.Property + ": " + failure.Reason)
	}
	return urn, checked.Inputs, nil
}

// try checks and creates a resource. Whatever it computes must be in the schema.
func (h *harness) try(kind, name string, p props) (id string, outputs map[string]any, err error) {
	h.Helper()
	urn, inputs, err := h.check(kind, name, nil, p)
	if err != nil {
		return "", nil, err
	}
	created, err := h.server.Create(h.Context(), &pulumirpc.CreateRequest{Urn: urn, Properties: inputs})
	if err != nil {
		return "", nil, err
	}
	outputs = created.Properties.AsMap()
	for property := range outputs {
		require.Contains(h, h.cloud.Resources[h.token(kind)].Fields, property,
			"%s computes what its schema does not declare", kind)
	}
	h.inputs[created.Id], h.outputs[created.Id] = inputs, created.Properties
	return created.Id, outputs, nil
}

// create creates a resource that has to succeed, and returns its id.
func (h *harness) create(kind, name string, p props) string {
	h.Helper()
	id, _, err := h.try(kind, name, p)
	require.NoError(h, err)
	return id
}

// diff returns what a change of inputs would do.
func (h *harness) diff(kind, id string, p props) *pulumirpc.DiffResponse {
	h.Helper()
	urn, inputs, err := h.check(kind, "changed", h.inputs[id], p)
	require.NoError(h, err)
	response, err := h.server.Diff(h.Context(), &pulumirpc.DiffRequest{
		Id: id, Urn: urn, OldInputs: h.inputs[id], Olds: h.outputs[id], News: inputs,
	})
	require.NoError(h, err)
	return response
}

// updated changes a resource in place.
func (h *harness) updated(kind, id string, p props) error {
	h.Helper()
	_, err := h.update(kind, id, p)
	return err
}

// mustUpdate changes a resource in place, which has to succeed, and returns its outputs.
func (h *harness) mustUpdate(kind, id string, p props) map[string]any {
	h.Helper()
	outputs, err := h.update(kind, id, p)
	require.NoError(h, err)
	return outputs
}

func (h *harness) update(kind, id string, p props) (outputs map[string]any, err error) {
	h.Helper()
	urn, inputs, err := h.check(kind, "changed", h.inputs[id], p)
	if err != nil {
		return nil, err
	}
	updated, err := h.server.Update(h.Context(), &pulumirpc.UpdateRequest{
		Id: id, Urn: urn, OldInputs: h.inputs[id], Olds: h.outputs[id], News: inputs,
	})
	if err != nil {
		return nil, err
	}
	h.inputs[id], h.outputs[id] = inputs, updated.Properties
	return updated.Properties.AsMap(), nil
}

// remove removes a resource.
func (h *harness) remove(kind, id string) error {
	h.Helper()
	urn := h.urn(kind) + "gone"
	_, err := h.server.Delete(h.Context(), &pulumirpc.DeleteRequest{Id: id, Urn: urn, Properties: h.inputs[id]})
	return err
}

// lookUp asks a data source, by the end of its name.
func (h *harness) lookUp(function string, p props) map[string]any {
	h.Helper()
	for token := range h.cloud.Functions {
		if strings.HasSuffix(token, ":"+function) {
			answer, err := h.server.Invoke(h.Context(), &pulumirpc.InvokeRequest{Tok: token, Args: h.marshal(p)})
			require.NoError(h, err)
			require.Empty(h, answer.Failures)
			return answer.Return.AsMap()
		}
	}
	h.Fatalf("there is no function %s", function)
	return nil
}

// within looks at the store.
func (h *harness) within(look func(*store.Store)) {
	h.Helper()
	require.NoError(h, h.journal.Do(func(st *store.Store) error { look(st); return nil }))
}

// mistake is something that a cloud or its provider refuses, and what it says.
type mistake struct {
	kind   string
	inputs props
	want   string
}

// refuses makes mistakes, one after the other.
func (h *harness) refuses(mistakes ...mistake) {
	h.Helper()
	for _, m := range mistakes {
		_, _, err := h.try(m.kind, "mistake", m.inputs)
		assert.ErrorContains(h, err, m.want, "%s %v", m.kind, m.inputs)
	}
}

// census counts the machines that a group has started, by a property.
func (h *harness) census(kind, property string) map[string]int {
	counts := map[string]int{}
	h.within(func(st *store.Store) {
		for _, r := range st.List(h.token(kind), "") {
			if len(r.Inputs) == 0 {
				counts[r.State.String(property)]++
			}
		}
	})
	return counts
}

func total(counts map[string]int) int {
	sum := 0
	for _, count := range counts {
		sum += count
	}
	return sum
}

// first returns a machine that a group has started.
func (h *harness) first(st *store.Store, kind string) *store.Resource {
	list := st.List(h.token(kind), "")
	return list[slices.IndexFunc(list, func(r *store.Resource) bool { return len(r.Inputs) == 0 })]
}

// inClouds is the network that the plugins have.
func inClouds(st *store.Store) network.Network { return networks(st, "") }
