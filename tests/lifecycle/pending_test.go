package lifecycle

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/inferadb/infra/config"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// machineTypes are the types of named nodes.
var machineTypes = map[string]string{"aws": instance, "gcp": gceInstance, "digitalocean": droplet}

// TestAMachineIsMadeOnce cuts an up off in both ways while the cloud makes the control plane. A plugin that crashes
// leaves nothing in the state: the next up finds the machine by its name. An up that is killed leaves a pending
// creation, which `make up` stops at: docs/recover.md#what-a-killed-up-leaves.
func TestAMachineIsMadeOnce(t *testing.T) {
	t.Parallel()
	for _, cloud := range clouds {
		t.Run(cloud, func(t *testing.T) {
			t.Parallel()
			s := newStack(t, "dev", cloud)
			token := machineTypes[cloud]
			if cloud == "digitalocean" {
				// Nothing else of the type is made at the same time.
				s.set("pools", `[{"name":"workers","size":"small","count":0}]`)
			}

			s.failingUp(token + "#1:crash")
			require.Empty(t, s.pending(), "the state knows nothing")
			_, err := s.try(nil, "infra", "pending")
			require.NoError(t, err)
			_, err = s.try(nil, "pulumi", "up", "--yes", "--skip-preview", "--non-interactive", "--color", "never")
			lost := s.lost(token)
			require.ErrorContains(t, err, "regions[0]: "+lost.Name+" runs as ")
			require.ErrorContains(t, err, "docs/recover.md#resources-that-the-state-does-not-know")
			_, err = s.try(nil, "simulator", "delete", token, lost.ID)
			require.NoError(t, err)

			s.killedUp(token, token+"#2:hang")
			_, err = s.try(nil, "pulumi", "up", "--yes", "--skip-preview", "--non-interactive", "--color", "never")
			require.Error(t, err, "an up by hand, which Pulumi only warns of, makes no second machine")
			lost = s.lost(token)
			out, err := s.try(nil, "infra", "pending")
			require.ErrorContains(t, err, "1 creations of dev are pending")
			key := token + "::" + lost.Name
			assert.Contains(t, out, "resolve "+key+"="+lost.ID+"\n", "nobody has to look for it")
			_, err = s.try(nil, "infra", "pending", "resolve", key+"="+lost.ID)
			require.NoError(t, err)
			_, err = s.try(nil, "infra", "pending")
			require.NoError(t, err)

			s.up()
			assert.Equal(t, lost.ID, s.idOf(s.urnOf(token, lost.Name)), "the machine that was made is kept")
			s.nodes()
			s.destroy()
		})
	}
}

// leftToAPerson are the types that no function of a provider finds: the report has a command for each.
var leftToAPerson = map[string][]string{
	"aws": {"aws:ec2/route:Route", "aws:ec2/routeTableAssociation:RouteTableAssociation", "aws:kms/key:Key",
		"aws:cloudwatch/eventTarget:EventTarget"},
	"gcp":          {"gcp:compute/instanceGroupMembership:InstanceGroupMembership", "gcp:monitoring/alertPolicy:AlertPolicy"},
	"digitalocean": {"digitalocean:index/customImage:CustomImage", "digitalocean:index/firewall:Firewall"},
}

// TestEveryCreationIsFound takes all resources of a running stack out of its state, as if each had been cut off while
// the cloud made it. The report finds the id of every one.
func TestEveryCreationIsFound(t *testing.T) {
	t.Parallel()
	for _, cloud := range clouds {
		t.Run(cloud, func(t *testing.T) {
			t.Parallel()
			s := running(t, "staging", cloud)
			made := s.forgetsAll()
			out, err := s.try(nil, "infra", "pending")
			require.Error(t, err)
			left := map[string]bool{}
			for key, id := range made {
				_, said, found := strings.Cut(out, "\n"+key+"\n  ")
				require.True(t, found, key)
				said, _, _ = strings.Cut(said, "\n")
				switch answer, is := strings.CutPrefix(said, "the cloud has it: "); {
				case is:
					assert.Equal(t, id, answer, key)
				case !strings.HasPrefix(said, "nothing to look for: "):
					left[key[:strings.Index(key, "::")]] = true
				}
			}
			assert.ElementsMatch(t, leftToAPerson[cloud], slices.Collect(maps.Keys(left)))
		})
	}
}

// forgetsAll makes every resource of the state a pending creation, and returns their ids by what the report calls them.
func (s *stack) forgetsAll() map[string]string {
	s.t.Helper()
	path := s.path("state", ".pulumi", "stacks", config.Namespace, s.name+".json")
	text, err := os.ReadFile(path)
	require.NoError(s.t, err)
	var file map[string]any
	require.NoError(s.t, json.Unmarshal(text, &file))
	latest := file["checkpoint"].(map[string]any)["latest"].(map[string]any)
	made, kept, pending := map[string]string{}, []any{}, []any{}
	for _, item := range latest["resources"].([]any) {
		r := item.(map[string]any)
		id, _ := r["id"].(string)
		if token := r["type"].(string); id == "" || strings.HasPrefix(token, "pulumi:") {
			kept = append(kept, r)
		} else {
			urn := r["urn"].(string)
			made[token+urn[strings.LastIndex(urn, "::"):]] = id
			delete(r, "id")
			delete(r, "outputs")
			pending = append(pending, map[string]any{"type": "creating", "resource": r})
		}
	}
	latest["resources"], latest["pending_operations"] = kept, pending
	text, err = json.Marshal(file)
	require.NoError(s.t, err)
	require.NoError(s.t, os.WriteFile(path, text, 0o600))
	return made
}

// TestALoadBalancerIsAdopted kills an up while DigitalOcean makes the load balancer, which takes minutes there.
func TestALoadBalancerIsAdopted(t *testing.T) {
	t.Parallel()
	s := newStack(t, "dev", "digitalocean")
	s.killedUp(doLoadBalancer, doLoadBalancer+"#1:hang")
	ids := s.unknown(doLoadBalancer)
	require.Len(t, ids, 1)
	_, err := s.try(nil, "infra", "pending", "resolve", doLoadBalancer+"::inferadb-dev-nyc1-api="+ids[0])
	require.NoError(t, err)
	s.up()
	assert.Equal(t, ids[0], s.idOf(s.urnOf(doLoadBalancer, "inferadb-dev-nyc1-api")))
	s.nodes()
	s.settled()
}

// TestWhatIsGoneIsForgotten deletes a machine in the cloud, and kills a destroy after the cloud has deleted another.
// Some providers fail to delete what is gone: the first error names the refresh that helps, and the second does not
// occur.
func TestWhatIsGoneIsForgotten(t *testing.T) {
	t.Parallel()
	for _, cloud := range []string{"gcp", "digitalocean"} {
		t.Run(cloud, func(t *testing.T) {
			t.Parallel()
			s, token := running(t, "dev", cloud, "pools", doPool), machineTypes[cloud]
			destroy := []string{"destroy", "--stack", "dev", "--", "--yes", "--skip-preview", "--non-interactive", "--color", "never"}
			_, err := s.try(nil, "simulator", "terminate", "inferadb-dev-nyc1-fixed-1")
			require.NoError(t, err)
			_, err = s.try(nil, "infra", destroy...)
			require.ErrorContains(t, err, "run infra refresh --stack dev, and then the same command again")
			s.pulumi("refresh", "--yes", "--skip-preview")
			s.up()

			killed := s.command(context.Background(), []string{"SIMULATOR_FAULT=" + token + "@delete#1:hang"},
				"pulumi", destroy[0], "--yes", "--skip-preview", "--non-interactive", "--color", "never")
			ended := s.startUntilItHangs(killed, token)
			kill(t, killed)
			require.Error(t, <-ended)
			s.pulumi("cancel", "--yes")
			_, err = s.try(nil, "infra", destroy...)
			require.NoError(t, err)
			_, err = s.try(nil, "simulator", "resources", "--expect-empty")
			assert.NoError(t, err)
		})
	}
}

// lost is the control plane that the clouds have and the state has not.
func (s *stack) lost(token string) thing {
	s.t.Helper()
	unknown := s.unknown(token)
	var found []thing
	for _, r := range s.existing() {
		if r.Type == token && slices.Contains(unknown, r.ID) && r.Name == "inferadb-dev-nyc1-control-plane-0" {
			found = append(found, r)
		}
	}
	require.Len(s.t, found, 1)
	return found[0]
}

// startUntilItHangs starts a command, and waits until nothing but a resource of the type is pending. The channel gets
// how the command ends.
func (s *stack) startUntilItHangs(command *exec.Cmd, token string) (ended chan error) {
	s.t.Helper()
	require.NoError(s.t, command.Start())
	ended = make(chan error, 1)
	go func() { ended <- command.Wait() }()
	require.Eventually(s.t, func() bool {
		pending := s.pending()
		return len(pending) == 1 && typeOf(pending[0]) == token
	}, patience, 3*time.Second)
	return ended
}

// killedUp kills an up while a creation hangs and nothing else is left to do, and removes the lock.
func (s *stack) killedUp(token, fault string) {
	s.t.Helper()
	up := s.command(context.Background(), []string{"SIMULATOR_FAULT=" + fault},
		"pulumi", "up", "--yes", "--skip-preview", "--non-interactive", "--color", "never")
	require.NoError(s.t, up.Start())
	ended := make(chan error, 1)
	go func() { ended <- up.Wait() }()
	before := -1
	require.Eventually(s.t, func() bool {
		pending, count := s.pending(), s.count()
		quiet := count == before
		before = count
		return quiet && slices.ContainsFunc(pending, func(urn string) bool {
			return typeOf(urn) == token
		}) && len(pending) == 1
	}, patience, 3*time.Second, fmt.Sprintf("only %s is being made", token))
	kill(s.t, up)
	require.Error(s.t, <-ended)
	s.pulumi("cancel", "--yes")
}

// count is how many resources the clouds have.
func (s *stack) count() int {
	s.t.Helper()
	return len(s.existing())
}

// TestAnUnknownRuleIsImported has a plugin crash while the cloud makes a firewall rule. Every later up fails, until the
// rule is imported as docs/recover.md#resources-that-the-state-does-not-know says.
func TestAnUnknownRuleIsImported(t *testing.T) {
	t.Parallel()
	s := newStack(t, "dev", "aws")
	const rule = "aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule"
	s.failingUp(rule + "#1:crash")
	text := s.failingUp("none#1")
	require.Contains(t, text, "InvalidPermission.Duplicate")
	ids := s.unknown(rule)
	require.Len(t, ids, 1)
	var name string
	for _, r := range s.existing() {
		if r.ID == ids[0] {
			name = r.Name
		}
	}
	cluster := "inferadb-dev-nyc1"
	s.pulumi("import", rule, name, ids[0], "--parent", "cluster="+s.urnOf("inferadb:index:TalosCluster", cluster),
		"--provider", "aws="+s.urnOf("pulumi:providers:aws", cluster+"-aws"), "--protect=false", "--generate-code=false", "--yes", "--skip-preview")
	s.up()
	assert.Equal(t, ids[0], s.idOf(s.urnOf(rule, name)))
	s.settled()
	s.destroy()
}
