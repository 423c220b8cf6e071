package simulator

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/provider"
	"github.com/inferadb/infra/simulator/store"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/types/known/structpb"
)

// send returns why a packet does not get from one machine to another, by their names.
func (h *harness) send(from, to string, port network.Port) (lost error) {
	h.Helper()
	h.within(func(st *store.Store) {
		clouds, ends := inClouds(st), map[string]network.Machine{}
		for _, machine := range clouds.Machines() {
			ends[machine.Name] = machine
		}
		lost = clouds.Deliver(ends[from], ends[to], port)
	})
	return lost
}

// provider returns the same account under another provider, to which operations take time.
func (h *harness) provider(config props) *harness {
	h.Helper()
	other := *h
	other.inputs, other.outputs = map[string]*structpb.Struct{}, map[string]*structpb.Struct{}
	clouds := provider.Clouds{Network: inClouds,
		Reconcile: func(network.Network, *store.Store) error { return nil }}
	other.server = provider.New(h.cloud, h.journal, clouds, provider.Options{Latency: 0.05})
	other.configure(config)
	return &other
}

// TestGooglePeerings: packets cross between networks that have a peering with each other, if a rule lets in addresses.
func TestGooglePeerings(t *testing.T) {
	p := newGoogle(t)
	far := p.create("Network", "far", props{"autoCreateSubnetworks": false})
	there := p.create("Subnetwork", "far", props{"network": far, "ipCidrRange": "10.1.0.0/20"})
	machine := p.machine("near", "us-east4-a", p.workers)
	p.create("Instance", "near", machine)
	p.create("Instance", "far", machine.With(props{"name": "far",
		"networkInterfaces": []any{map[string]any{"subnetwork": there}}}))
	rule := props{"network": far, "allows": []any{map[string]any{"protocol": "tcp", "ports": []any{"4240"}}},
		"sourceServiceAccounts": []any{p.workers}}
	p.create("Firewall", "accounts", rule)
	port := network.TCP(4240)

	out := props{"network": p.network, "peerNetwork": far}
	require.ErrorIs(t, p.send("near", "far", port), network.ErrNotHere)
	first := p.create("NetworkPeering", "out", out)
	require.ErrorIs(t, p.send("near", "far", port), network.ErrNotHere, "one direction connects nothing")
	back := p.create("NetworkPeering", "back", props{"network": far, "peerNetwork": p.network})
	assert.Regexp(t, "^out-[0-9a-f]+$", first[strings.Index(first, "/")+1:])
	assert.ErrorContains(t, p.send("near", "far", port), "no rule of", "a peer's accounts do not count")
	p.create("Firewall", "addresses", rule.With(props{"sourceServiceAccounts": nil, "sourceRanges": []any{"10.0.0.0/20"}}))
	assert.NoError(t, p.send("near", "far", port))
	assert.ErrorContains(t, p.send("far", "near", port), "no rule of")
	p.within(func(st *store.Store) {
		assert.Equal(t, "ACTIVE", st.Get(p.token("NetworkPeering"), "", first).State["state"])
	})
	require.NoError(t, p.remove("NetworkPeering", back))
	require.ErrorIs(t, p.send("near", "far", port), network.ErrNotHere)

	overlapping := p.create("Network", "overlapping", props{"autoCreateSubnetworks": false})
	p.create("Subnetwork", "overlapping", props{"network": overlapping, "ipCidrRange": "10.0.8.0/24"})
	p.refuses(mistake{"NetworkPeering", out.With(props{"peerNetwork": overlapping}), "overlaps with an IP range"})
	assert.ErrorContains(t, p.remove("Network", p.network), "already being used")
}

// TestGooglePeersOneAtATime: two peering operations at the same time fail, unless one provider makes both and waits.
func TestGooglePeersOneAtATime(t *testing.T) {
	for region, fails := range map[string]bool{"us-east4": false, "us-west1": true} {
		p := newGoogle(t)
		far := p.create("Network", "far", props{"autoCreateSubnetworks": false})
		config := props{"project": "inferadb-simulated", "region": "us-east4"}
		one, other := p.provider(config), p.provider(config.With(props{"region": region}))
		var done sync.WaitGroup
		var out, back error
		done.Go(func() { _, _, out = one.try("NetworkPeering", "out", props{"network": p.network, "peerNetwork": far}) })
		done.Go(func() {
			_, _, back = other.try("NetworkPeering", "back", props{"network": far, "peerNetwork": p.network})
		})
		done.Wait()
		if !fails {
			assert.NoError(t, errors.Join(out, back))
			continue
		}
		assert.True(t, out == nil || back == nil, "the first succeeds")
		assert.ErrorContains(t, errors.Join(out, back), "There is a peering operation in progress on the local or peer network")
	}
}

// TestDigitalOceanPeerings: packets cross between VPCs that are peered. Which ones cannot be, the documentation says.
func TestDigitalOceanPeerings(t *testing.T) {
	p := newDigitalOcean(t)
	vpc := func(region, cidr string) string {
		return p.create("Vpc", region+cidr[:5], props{"region": region, "ipRange": cidr})
	}
	far := vpc("sfo3", "10.30.0.0/20")
	elsewhere := p.droplet.With(props{"name": "far", "region": "sfo3", "vpcUuid": far, "tags": []any{"worker"}})
	image := p.create("CustomImage", "everywhere", props{"url": talosURL, "regions": []any{"nyc1", "sfo3"}})
	p.create("Droplet", "near", p.droplet.With(props{"name": "near", "image": image}))
	p.create("Droplet", "far", elsewhere.With(props{"image": image}))
	rule := props{"protocol": "udp", "portRange": "51871", "sourceAddresses": []any{"10.20.0.0/20"}}
	p.create("Firewall", "worker", props{"tags": []any{"worker"}, "inboundRules": []any{map[string]any(rule)}})

	require.ErrorIs(t, p.send("near", "far", network.UDP(51871)), network.ErrNotHere)
	peering := p.create("VpcPeering", "peering", props{"vpcIds": []any{p.vpc, far}})
	assert.NoError(t, p.send("near", "far", network.UDP(51871)))
	assert.ErrorContains(t, p.send("near", "far", network.UDP(8472)), "no rule of")
	assert.ErrorContains(t, p.remove("Vpc", far), "with members")
	require.NoError(t, p.remove("VpcPeering", peering))
	require.ErrorIs(t, p.send("near", "far", network.UDP(51871)), network.ErrNotHere)

	p.refuses(
		mistake{"VpcPeering", props{"vpcIds": []any{far}}, "a peering has two VPCs"},
		mistake{"VpcPeering", props{"vpcIds": []any{far, vpc("blr1", "10.31.0.0/20")}}, "not available in BLR1"},
		mistake{"VpcPeering", props{"vpcIds": []any{p.vpc, vpc("tor1", "10.10.0.0/20")}}, "reserved in the other data center"},
		mistake{"Vpc", props{"region": "sfo3", "ipRange": "10.48.0.0/20"}, "a range that DigitalOcean reserves"},
	)
}
