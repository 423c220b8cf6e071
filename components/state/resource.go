package state

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/inferadb/infra/regions"
	"github.com/pulumi/pulumi/sdk/v3/go/common/apitype"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
)

// The types of resources that tell what runs on a cluster's machines.
const (
	SecretsType   = "talos:machine/secrets:Secrets"
	ApplyType     = "talos:machine/configurationApply:ConfigurationApply"
	BootstrapType = "talos:machine/bootstrap:Bootstrap"
)

// Resource is one resource of a state.
type Resource struct {
	apitype.ResourceV3
	// newer are fields that a newer CLI writes than this program knows. An import needs them again.
	newer map[string]json.RawMessage
}

// UnmarshalJSON implements json.Unmarshaler.
func (r *Resource) UnmarshalJSON(text []byte) error {
	// Mostly there are no newer fields, and to look for them would take as long again.
	known := json.NewDecoder(bytes.NewReader(text))
	known.DisallowUnknownFields()
	if known.Decode(&r.ResourceV3) == nil {
		return nil
	}
	if err := json.Unmarshal(text, &r.ResourceV3); err != nil {
		return err
	}
	if err := json.Unmarshal(text, &r.newer); err != nil {
		return err
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[apitype.ResourceV3]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		delete(r.newer, name)
	}
	return nil
}

// MarshalJSON implements json.Marshaler.
func (r Resource) MarshalJSON() ([]byte, error) {
	text, err := json.Marshal(r.ResourceV3)
	if err != nil || len(r.newer) == 0 {
		return text, err
	}
	var known map[string]any
	if err := json.Unmarshal(text, &known); err != nil {
		return nil, err
	}
	return json.Marshal(with(r.newer, known))
}

// Name returns the resource's name, the last part of its URN.
func (r Resource) Name() string {
	if !r.URN.IsValid() {
		return "" // Pulumi's own function panics.
	}
	return r.URN.Name()
}

// Output returns an output, or what is in it at a path of keys, in clear if the state was exported so; nil if there is
// none.
func (r Resource) Output(path ...string) any { return at(r.Outputs, path) }

// Input is like Output for the inputs.
func (r Resource) Input(path ...string) any { return at(r.Inputs, path) }

// Text returns an output that is a string; empty if there is none.
func (r Resource) Text(path ...string) string {
	text, _ := r.Output(path...).(string)
	return text
}

// Texts returns an output that is a list of strings.
func (r Resource) Texts(path ...string) []string {
	var texts []string
	list, _ := r.Output(path...).([]any)
	for _, item := range list {
		if text, ok := item.(string); ok {
			texts = append(texts, text)
		}
	}
	return texts
}

func at(value any, path []string) any {
	for _, key := range path {
		properties, _ := open(value).(map[string]any)
		value = properties[key]
	}
	return InClear(value)
}

// InClear returns a value without the marks of the secrets in it. One that is encrypted becomes nil.
func InClear(value any) any {
	switch value := open(value).(type) {
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = InClear(item)
		}
		return items
	case map[string]any:
		properties := map[string]any{}
		for key, item := range value {
			properties[key] = InClear(item)
		}
		return properties
	default:
		return value
	}
}

// open returns what a secret holds; nil if it is encrypted. What is no secret stays as it is.
// https://github.com/pulumi/pulumi/blob/v3.258.0/sdk/go/common/apitype/core.go (SecretV1)
func open(value any) any {
	secret, _ := value.(map[string]any)
	if secret[resource.SigKey] != resource.SecretSig {
		return value
	}
	var content any
	text, _ := secret["plaintext"].(string)
	if json.Unmarshal([]byte(text), &content) != nil {
		return nil
	}
	return open(content)
}

// Resources are those of a state or a part of it. Their methods pass over what only waits for its deletion.
type Resources []Resource

// OfType returns the resources of a type, such as SecretsType.
func (all Resources) OfType(token string) Resources {
	var found Resources
	for _, r := range all {
		if string(r.Type) == token && !r.Delete {
			found = append(found, r)
		}
	}
	return found
}

// Find returns the resource of a type and a name; false if there is none.
func (all Resources) Find(token, name string) (Resource, bool) {
	i := slices.IndexFunc(all, func(r Resource) bool {
		return string(r.Type) == token && r.Name() == name && !r.Delete
	})
	if i < 0 {
		return Resource{}, false
	}
	return all[i], true
}

// Outputs returns the outputs of the stack in JSON, in clear if the state was exported so.
func (all Resources) Outputs() []byte {
	// A stack that never came up has no resource of its own.
	root := append(all.OfType(string(resource.RootStackType)), Resource{})[0]
	text, err := json.Marshal(root.Output())
	if err != nil {
		panic(err) // They were read from JSON.
	}
	return text
}

// Machine returns the machine of a named node, which is named like it; false if there is none. After a refresh there is
// none if the cloud does not have it any more.
func (all Resources) Machine(node string) (Resource, bool) {
	for _, token := range regions.MachineResources() {
		if machine, ok := all.Find(token, node); ok {
			return machine, true
		}
	}
	return Resource{}, false
}
