// Package schema describes what a simulated cloud consists of: its types of resources, their properties, and how they
// behave. The properties are in the cloud's schema.json, the behaviors in Go. Package provider serves any cloud.
package schema

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
)

// Provider is what one plugin serves: the types that its schema.json declares, and how they behave.
type Provider struct {
	// Name is the plugin's: "aws" is served by pulumi-resource-aws.
	Name string `json:"-"`
	// Source is the version of the provider that the schema was taken from.
	Source string `json:"source"`
	// Refusals are formats for a code, an id, and the ids of those that use it.
	Refusals  Refusals             `json:"refusals,omitzero"`
	Config    Fields               `json:"config"`
	Resources map[string]*Resource `json:"resources"`
	Functions map[string]*Function `json:"functions"`

	// CheckConfig checks what the fields cannot express.
	CheckConfig func(config store.Values) []Problem `json:"-"`
	// Check looks at every resource before it is planned, and may add inputs that come from the provider's
	// configuration, such as default tags. Values may be unknown.
	Check func(*Call) []Problem `json:"-"`
	// Connect looks at every resource that is created or changed, with those that it refers to.
	Connect func(*Call, []*store.Resource) error `json:"-"`
	// CatchUp does what the cloud does by itself between two calls, and reports whether machines have started; nil if
	// that is nothing.
	CatchUp func(*Call) (started bool) `json:"-"`
	// Defaults is the configuration of calls that no engine makes.
	Defaults store.Values `json:"-"`
}

// Resource is one type of resource.
type Resource struct {
	// Token is the type's name in Pulumi.
	Token string `json:"-"`
	// ID is the form of the ids that the cloud gives, such as "vpc-{hash}". Create may set another id.
	ID string `json:"id,omitempty"`
	// Autoname is how the resource is named when the program does not name it.
	Autoname *Autoname `json:"autoname,omitempty"`
	// Global resources exist once in an account, not in every region.
	Global bool `json:"global,omitempty"`
	// Account marks a setting of the account, which all its users share. It is not counted by --expect-empty.
	Account bool `json:"account,omitempty"`
	// Shared resources are handed out again when they are created twice, or written over, as a queue's policy is:
	// https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/internal/service/sqs/queue_policy.go
	Shared bool `json:"shared,omitempty"`
	// StateOnly resources exist only in the Pulumi state: reading one returns what the state has, deleting one does
	// nothing, and importing one fails.
	StateOnly bool `json:"stateOnly,omitempty"`
	// Machines means that machines may start or end when one is created, changed or deleted.
	Machines bool `json:"machines,omitempty"`
	// Missing is how the provider fails to read a resource that does not exist any more, with the id; empty for one
	// that it then forgets.
	Missing string `json:"missing,omitempty"`
	// Gone is how the provider fails to delete one that does not exist any more, with the id; empty if it is content.
	Gone string `json:"gone,omitempty"`
	// Version is that of the provider's schema of the type. Migration is how the provider fails on a state that has no
	// version, and that it then migrates from the first one; empty if the migration does no harm.
	Version   int    `json:"version,omitempty"`
	Migration string `json:"migration,omitempty"`
	// Refusals are the cloud's codes for the type. Unique are properties that no two resources have in common.
	Refusals Refusals `json:"refusals,omitzero"`
	Unique   []string `json:"unique,omitempty"`
	// ExactlyOne are groups of properties, one of each must be given.
	ExactlyOne [][]string `json:"exactlyOne,omitempty"`
	Fields     Fields     `json:"properties"`
	Behavior   Behavior   `json:"-"`
}

// Autoname is how a resource gets a name of its own: a prefix, the logical name, and random digits.
type Autoname struct {
	Property  string `json:"property"`
	Prefix    string `json:"prefix,omitempty"`
	MaxLength int    `json:"maxLength"`
}

// Behavior is what a cloud does with a type of resource beyond its schema. Every part may be nil.
type Behavior struct {
	// Check looks for what the provider refuses before it asks the cloud. Values may be unknown.
	Check func(*Call) []Problem
	// Diff names further properties whose change replaces the resource. Values may be unknown.
	Diff func(c *Call, changed []string) (replace []string)
	// Create, Update and Delete are the cloud's side of it: they refuse, compute State and change other resources. The
	// resource itself is put into the store, and removed from it, by the caller.
	Create, Update, Delete func(*Call) error
	// Import finds a resource by what people name it by when it is imported, if that is not its id.
	Import func(st *store.Store, id string) *store.Resource
}

// Function is a data source.
type Function struct {
	Fields Fields `json:"properties"`
	Invoke Invoke `json:"-"`
}

// Where returns the region in which a resource of the type is kept, of those that an account has in a region or once.
func (r *Resource) Where(region string) string {
	if r.Global {
		return ""
	}
	return region
}

// CallFor returns an operation on a resource as it is.
func (p *Provider) CallFor(st *store.Store, r *store.Resource) *Call {
	return &Call{
		Provider: p, Type: p.Resources[r.Type], Config: p.Defaults.Clone(),
		Store: st, Region: r.Region, Token: r.Type, Name: r.Name, ID: r.ID, URN: r.ID,
		Inputs: r.Inputs.Clone(), Old: r.Inputs.Clone(), State: r.State.Clone(),
	}
}

// Invoke answers a call of a function.
type Invoke func(*Call) (store.Values, error)

// Load reads a provider's schema and gives its types their behaviors, by their tokens. It panics on a schema that is
// not valid, on a behavior without a type and on a function that nothing answers: all are part of the binary.
func Load(name string, text []byte, behaviors map[string]Behavior, functions map[string]Invoke) *Provider {
	p := &Provider{Name: name}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(p); err != nil {
		panic(fmt.Sprintf("simulator/%s/schema.json: %s", name, err))
	}
	for token := range behaviors {
		if p.Resources[token] == nil {
			panic(fmt.Sprintf("simulator/%s: %s has a behavior and is not in the schema", name, token))
		}
	}
	for token, resource := range p.Resources {
		resource.Token, resource.Behavior = token, behaviors[token]
	}
	for token, function := range p.Functions {
		if function.Invoke = functions[token]; function.Invoke == nil {
			panic(fmt.Sprintf("simulator/%s: the schema declares %s, which nothing answers", name, token))
		}
	}
	return p
}

// Call is one request. Values are plain: secrets are unwrapped, and marked again by the fields and by where they came
// from.
type Call struct {
	Context  context.Context
	Provider *Provider
	// Store and Network are nil in Check and Diff, and in previews.
	Store   *store.Store
	Network network.Network
	// Config is the configuration of the provider instance, Region its region.
	Config store.Values
	Region string
	// Machine is set by a creation that connects to a machine: its cloud, and when that began to create it.
	Machine struct {
		Provider string
		Started  time.Time
	}
	// Type is the resource's row of the table, nil for a function.
	Type  *Resource
	Token string
	// Name is the logical name, URN the whole one.
	Name, URN string
	// ID is given, except to Create, which may set it.
	ID string
	// Takes is how long the cloud works on the operation; 0 where no time passes.
	Takes time.Duration
	// Timeout is the custom timeout of the operation; 0 for the provider's own.
	Timeout time.Duration
	// Inputs are the checked inputs; Old are those of the last operation. On Delete, Inputs and State are what the
	// cloud has, and Old is the state as the engine knows it, which may be older.
	Inputs, Old store.Values
	// Changed are the properties that an Update changes, as Diff finds them: an input that was left out before is no
	// change if the state has its value.
	Changed []string
	// Stays is set by a creation of what the account keeps when the program is gone.
	Stays bool
	// State is the resource's outputs. On Create it starts as the inputs and defaults, on Update as the previous state
	// under the new inputs; the behavior completes it.
	State store.Values
}

// Problem is an input that is refused.
type Problem struct {
	Property string
	Reason   string
}

func (p Problem) Error() string { return p.Property + ": " + p.Reason }

// Refuse returns the one problem of a property.
func Refuse(property, format string, arguments ...any) []Problem {
	return []Problem{{Property: property, Reason: fmt.Sprintf(format, arguments...)}}
}
