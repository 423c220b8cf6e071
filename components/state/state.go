// Package state reads what Pulumi knows of a stack: its resources, its clusters, and what was being done when a command
// was cut off. A state that was changed can be imported again.
package state

import (
	"encoding/json"
	"errors"

	"github.com/pulumi/pulumi/sdk/v3/go/common/apitype"
)

// State is a stack's state.
type State struct {
	Resources
	// Pending are the operations that had begun when the last command was cut off.
	Pending []Operation

	// export is what it was read from. An import needs the fields around both as they were.
	export []byte
}

// Operation is something that was being done with a resource.
type Operation struct {
	Resource Resource              `json:"resource"`
	Type     apitype.OperationType `json:"type"`
}

// Creating returns what was being created when the last command was cut off. The cloud may have it, and the state does
// not know its id.
func (s *State) Creating() []Resource {
	var found []Resource
	for _, o := range s.Pending {
		if o.Type == apitype.OperationTypeCreating {
			found = append(found, o.Resource)
		}
	}
	return found
}

// Parse reads what `pulumi stack export` prints. Its error quotes nothing of the state, which may hold secrets.
func Parse(export []byte) (*State, error) {
	// A state has megabytes, and nearly every command reads it: what only an import needs is left to MarshalJSON.
	var read struct {
		Deployment *struct {
			Resources Resources   `json:"resources"`
			Pending   []Operation `json:"pending_operations"`
		} `json:"deployment"`
	}
	if json.Unmarshal(export, &read) != nil || read.Deployment == nil {
		return nil, errors.New("pulumi stack export printed no state that this program knows; is .bin/pulumi " +
			"another version? run: make tools")
	}
	return &State{Resources: read.Deployment.Resources, Pending: read.Deployment.Pending, export: export}, nil
}

// MarshalJSON returns the state as `pulumi stack import` takes it.
func (s *State) MarshalJSON() ([]byte, error) {
	var export, deployment map[string]json.RawMessage
	if s.export != nil {
		if err := json.Unmarshal(s.export, &export); err != nil {
			return nil, err
		}
		if err := json.Unmarshal(export["deployment"], &deployment); err != nil {
			return nil, err
		}
	}
	return json.Marshal(with(export, map[string]any{
		"deployment": with(deployment, map[string]any{"resources": s.Resources, "pending_operations": s.Pending}),
	}))
}

// with returns a JSON object's fields with others in their place.
func with(fields map[string]json.RawMessage, others map[string]any) map[string]any {
	all := map[string]any{}
	for key, value := range fields {
		all[key] = value
	}
	for key, value := range others {
		all[key] = value
	}
	return all
}
