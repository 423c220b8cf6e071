package pending

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/inferadb/infra/cmd/infra/internal/cli"
	"github.com/inferadb/infra/cmd/infra/internal/providers"
	"github.com/inferadb/infra/components/state"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/progress"
	"github.com/pulumi/pulumi/sdk/v3/go/common/resource"
	"github.com/spf13/cobra"
)

// question is a function of a provider that finds a resource, with its arguments, and where in the answer the ids are.
type question struct {
	function  string
	arguments map[string]any
	ids       string
}

// findLimit is how long the clouds may take to say what they have.
const findLimit = 2 * time.Minute

// ErrNotAsked is the reason why a creation is left to the person.
var ErrNotAsked = errors.New("the provider has no way to find it")

// finder returns the id of what was being created when a command was cut off, or none.
type finder func(Creation) (string, error)

// ShowPending asks the clouds for what is pending, and reports it.
func ShowPending(c *cobra.Command, s *state.State) error {
	if len(Creations(s)) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.Context(), findLimit)
	defer cancel()
	wait := progress.Begin(c.Context(), cli.Output(c), findLimit)
	defer wait.End()
	plugins := map[resource.URN]*providers.Provider{}
	defer func() {
		for _, p := range plugins {
			_ = p.Close()
		}
	}()
	return ReportPending(c.OutOrStdout(), s, func(pending Creation) (string, error) {
		if !pending.canBeFound() {
			return "", ErrNotAsked
		}
		urn := pending.Provider.URN
		p, started := plugins[urn]
		if !started {
			wait.For("asking %s for what was being created", pending.Provider.Name())
			var err error
			if p, err = providers.Open(ctx, deployed.Folder(), pending.Provider); err != nil {
				return "", err
			}
			plugins[urn] = p
		}
		return pending.find(ctx, p, s)
	})
}

// canBeFound reports whether the provider can say by itself what the cloud has. What replaces another resource is left
// to the person: both may have the same name. So is an id that does not follow from the inputs alone.
func (c Creation) canBeFound() bool {
	l := Lookups[string(c.Type)]
	hasID := l.id != "" && !strings.Contains(l.id, cli.FoundName)
	return !c.Replaces && c.Provider.URN != "" && (l.ask.function != "" || hasID)
}

// find asks a provider. What the state has already is another resource of the same name.
func (c Creation) find(ctx context.Context, p *providers.Provider, s *state.State) (string, error) {
	l := Lookups[string(c.Type)]
	if l.ask.function == "" {
		id := c.fill(l.id)
		there, err := p.Has(ctx, c.Resource, id, c.plain())
		if err != nil || there {
			return id, err
		}
		return None, nil
	}
	found, err := p.Find(ctx, l.ask.function, c.fillAll(l.ask.arguments), l.ask.ids)
	found = slices.DeleteFunc(found, func(id string) bool {
		return slices.ContainsFunc(s.Resources, func(r state.Resource) bool { return string(r.ID) == id })
	})
	switch {
	case err != nil:
		return "", err
	case len(found) == 0:
		return None, nil
	case len(found) > 1:
		return "", fmt.Errorf("there are %d: %s", len(found), strings.Join(found, ", "))
	}
	return found[0], nil
}

// plain returns the properties that are texts and no secrets, by which a provider finds the resource.
func (c Creation) plain() map[string]any {
	properties := c.MadeOutputs()
	maps.DeleteFunc(properties, func(_ string, value any) bool { _, is := value.(string); return !is })
	return properties
}

// fillAll replaces the names in braces in all texts. A text that is only such a name becomes the input itself.
func (c Creation) fillAll(values map[string]any) map[string]any {
	filled := map[string]any{}
	for key, value := range values {
		filled[key] = c.fillOne(value)
	}
	return filled
}

func (c Creation) fillOne(value any) any {
	switch value := value.(type) {
	case string:
		if name := strings.Trim(value, "{}"); name != value {
			if input := c.Input(strings.Split(name, ".")...); input != nil {
				return input
			}
		}
		return c.fill(value)
	case map[string]any:
		return c.fillAll(value)
	case []any:
		var all []any
		for _, one := range value {
			all = append(all, c.fillOne(one))
		}
		return all
	}
	return value
}
