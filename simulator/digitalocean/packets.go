package digitalocean

import (
	"fmt"
	"slices"
	"strings"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/schema"
	"github.com/inferadb/infra/simulator/store"
)

// cloudNetwork follows packets through DigitalOcean.
type cloudNetwork struct {
	store *store.Store
	// operator is the operator's address; empty if the operator is inside every network.
	operator string
}

// Network returns what Talos sees of DigitalOcean.
func Network(st *store.Store) network.Network {
	return cloudNetwork{store: st, operator: network.OperatorIP()}
}

// Machines lists the droplets, on or off.
func (n cloudNetwork) Machines() []network.Machine {
	var machines []network.Machine
	for _, r := range n.store.List(dropletType, "") {
		machines = append(machines, n.machine(r))
	}
	return machines
}

// machine returns the machine of a droplet. The gateway of its VPC has the first address, as in the documentation's
// examples: https://docs.digitalocean.com/products/networking/vpc/how-to/update-peering-routes/
func (n cloudNetwork) machine(r *store.Resource) network.Machine {
	gateway := ""
	if vpc := n.store.Get(vpcType, "", r.State.String("vpcUuid")); vpc != nil {
		gateway = rangeOf(vpc).Addr().Next().String()
	}
	return network.Machine{
		ID: r.ID, Name: r.State.String("name"), Provider: "digitalocean",
		Region: r.State.String("region"), NetworkID: r.State.String("vpcUuid"),
		PrivateIP: r.State.String("ipv4AddressPrivate"), PublicIP: r.State.String("ipv4Address"), Architecture: "amd64",
		ImageID: r.State.String("image"), UserData: []byte(r.State.String(userDataKey)),
		ProviderID: "digitalocean://" + r.ID,
		Gateway:    gateway,
	}
}

// Call refuses everything: droplets have no identity.
func (n cloudNetwork) Call(from network.Machine, action, _ string) error {
	return fmt.Errorf("%s: 401 Unable to authenticate you (%s)", action, from.Name)
}

// end is one end of a packet: a droplet or a load balancer, or an address outside.
type end struct {
	*store.Resource
	address, name string
}

func (e end) droplet() bool { return e.Resource != nil && e.Type == dropletType }

// inside reports whether a packet's end is in a VPC. The operator has a route into every VPC.
func (e end) inside(vpc string) bool { return e.Resource == nil || e.State.String("vpcUuid") == vpc }

func (n cloudNetwork) sender(from *network.Machine) end {
	if from == nil {
		return end{address: n.operator, name: "the operator"}
	}
	return end{n.store.Get(dropletType, "", from.ID), from.PrivateIP, from.Name}
}

// leadsInto reports whether an end is in a VPC, or in one that is peered with it.
func (n cloudNetwork) leadsInto(from end, vpc string) bool {
	return from.inside(vpc) || peered(n.store, from.State.String("vpcUuid"), vpc)
}

// Deliver follows a packet of any protocol to a private address. Whether the droplets have routes into the other's VPC
// is up to their own configuration.
func (n cloudNetwork) Deliver(from, to network.Machine, port network.Port) error {
	sender := n.sender(&from)
	if !n.leadsInto(sender, to.NetworkID) {
		return fmt.Errorf("%s: %w (from %s)", to.PrivateIP, network.ErrNotHere, sender.name)
	}
	return n.passes(sender, n.sender(&to), port)
}

// ReachService follows a packet to the internet. A droplet leaves by its own public address; one that has none needs a
// gateway, which the simulated VPCs do not have. The resolvers are those that a droplet's metadata names:
// https://docs.digitalocean.com/support/what-are-digitaloceans-dns-resolvers/
func (n cloudNetwork) ReachService(from network.Machine, service network.Service) error {
	if from.PublicIP == "" {
		return fmt.Errorf("%s: has no public address, and its VPC has no gateway", from.Name)
	}
	// An address for every server on the internet, of the range for documentation.
	server, port := end{address: "203.0.113.80", name: "the internet"}, network.TCP(443)
	switch service {
	case network.Names:
		server.address, port = "67.207.67.2", network.UDP(53)
	case network.Time:
		port = network.UDP(123)
	}
	return n.askFirewall("outboundRules", "destination", n.sender(&from), server, port)
}

// Dial follows a packet to host:port. DigitalOcean has no names of its own inside a VPC.
func (n cloudNetwork) Dial(from *network.Machine, host string, port int) ([]network.Machine, error) {
	sender := n.sender(from)
	for _, r := range n.store.List(loadBalancerType, "") {
		if r.State.String("ip") == host && sender.inside(r.State.String("vpcUuid")) {
			return n.dialLoadBalancer(sender, end{r, host, "the load balancer " + r.State.String("name")}, port)
		}
	}
	for _, r := range n.store.List(dropletType, "") {
		private := r.State.String("ipv4AddressPrivate") == host && n.leadsInto(sender, r.State.String("vpcUuid"))
		if !private && r.State.String("ipv4Address") != host {
			continue
		}
		target := end{r, host, r.State.String("name")}
		if err := n.passes(sender, target, network.TCP(port)); err != nil {
			return nil, err
		}
		if private {
			return []network.Machine{n.machine(r)}, n.answers(target, sender)
		}
		return []network.Machine{n.machine(r)}, nil
	}
	return nil, fmt.Errorf("%s: %w (from %s)", host, network.ErrNotHere, sender.name)
}

// addressed returns the operator with an address in the target's network, unless the operator has one.
func (n cloudNetwork) addressed(from, to end) end {
	if vpc := n.vpcOf(to); from.address == "" && vpc != nil {
		from.address = rangeOf(vpc).Addr().Next().String()
	}
	return from
}

func (n cloudNetwork) vpcOf(e end) *store.Resource {
	if e.Resource == nil {
		return nil
	}
	return n.store.Get(vpcType, "", e.State.String("vpcUuid"))
}

// dialLoadBalancer follows a packet through a load balancer to the droplets that may answer. The load balancer is a
// proxy: behind it the packet comes from the load balancer.
func (n cloudNetwork) dialLoadBalancer(from, to end, port int) ([]network.Machine, error) {
	if err := n.askFirewall("outboundRules", "destination", from, to, network.TCP(port)); err != nil {
		return nil, err
	}
	allowed := slices.ContainsFunc(to.State.Object("firewall").Strings("allows"), func(rule string) bool {
		return network.Contains(strings.TrimPrefix(rule, "cidr:"), n.addressed(from, to).address)
	})
	if !allowed {
		return nil, fmt.Errorf("%s (%s) is not admitted by %s", from.name, from.address, to.name)
	}
	if err := n.answers(to, from); err != nil {
		return nil, err
	}
	rules := to.State.Objects("forwardingRules")
	i := slices.IndexFunc(rules, func(rule store.Values) bool { return rule.Int("entryPort") == port })
	if i < 0 {
		return nil, fmt.Errorf("%s has no forwarding rule for port %d", to.name, port)
	}
	if to.State.Bool("enableProxyProtocol") || rules[i].Int("targetPort") != port {
		return nil, fmt.Errorf("%s sends port %d to port %d, where something else answers, or the PROXY protocol",
			to.name, port, rules[i].Int("targetPort"))
	}
	targets := slices.DeleteFunc(n.store.List(dropletType, ""), func(r *store.Resource) bool {
		return !to.inside(r.State.String("vpcUuid")) || !hasTag(r, to.State.String("dropletTag"))
	})
	return network.Reached(targets, fmt.Errorf("%s has no target: no droplet of its VPC has the tag %q", to.name,
		to.State.String("dropletTag")), func(r *store.Resource) (network.Machine, error) {
		return n.machine(r), n.forward(to, end{r, r.State.String("ipv4AddressPrivate"), r.State.String("name")}, port)
	})
}

// forward follows a packet from a load balancer to a droplet, and its health check.
// https://docs.digitalocean.com/products/networking/load-balancers/how-to/manage/#health-checks
func (n cloudNetwork) forward(from, to end, port int) error {
	health := from.State.Object("healthcheck")
	for _, port := range []int{port, health.Int("port")} {
		if err := n.askFirewall("inboundRules", "source", to, from, network.TCP(port)); err != nil {
			return err
		}
	}
	return network.CheckHealth(strings.ToUpper(health.String("protocol")), false)
}

// answers returns why an operator hears nothing from a private address: an internal load balancer answers only its VPC,
// and a droplet sends everything else by its public interface, unless it is given a route.
// https://docs.digitalocean.com/products/networking/vpc/how-to/update-peering-routes
func (n cloudNetwork) answers(member, from end) error {
	vpc, from := n.vpcOf(member), n.addressed(from, member)
	if from.droplet() || vpc == nil || network.Contains(vpc.State.String("ipRange"), from.address) {
		return nil
	}
	return fmt.Errorf("%s (%s) is outside of the VPC %s, and gets no answer from it", from.name, from.address,
		vpc.State.String("name"))
}

// passes asks the firewalls of both droplets.
func (n cloudNetwork) passes(from, to end, port network.Port) error {
	if from.name == to.name {
		return nil
	}
	if err := n.askFirewall("outboundRules", "destination", from, to, port); err != nil {
		return err
	}
	return n.askFirewall("inboundRules", "source", to, n.addressed(from, to), port)
}

// askFirewall asks the firewalls that cover a droplet whether they let a packet through to or from a peer. A droplet
// that none covers is open: https://docs.digitalocean.com/products/networking/firewalls/
func (n cloudNetwork) askFirewall(property, side string, covered, peer end, port network.Port) error {
	if !covered.droplet() {
		return nil
	}
	var names []string
	for _, firewall := range n.store.List(firewallType, "") {
		if !slices.ContainsFunc(firewall.State.Strings("tags"), func(tag string) bool {
			return hasTag(covered.Resource, tag)
		}) {
			continue
		}
		names = append(names, firewall.State.String("name"))
		if slices.ContainsFunc(firewall.State.Objects(property), func(rule store.Values) bool {
			return ruleAllows(rule, side, peer, port)
		}) {
			return nil
		}
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("firewall: no rule of %s at %s lets %s through, %s %s (%s)", strings.Join(names, ", "),
		covered.name, port, side, peer.name, peer.address)
}

func ruleAllows(rule store.Values, side string, peer end, port network.Port) bool {
	low, high := ports(rule.String("portRange"))
	within := port.Protocol == "icmp" || low <= port.Number && port.Number <= high
	if rule.String("protocol") != port.Protocol || !within {
		return false
	}
	return slices.ContainsFunc(rule.Strings(side+"Addresses"), func(cidr string) bool {
		return network.Contains(cidr, peer.address)
	}) || slices.ContainsFunc(rule.Strings(side+"Tags"), func(tag string) bool {
		return peer.droplet() && hasTag(peer.Resource, tag)
	}) || slices.ContainsFunc(rule.Strings(side+"LoadBalancerUids"), func(id string) bool {
		return peer.Resource != nil && schema.Leads(id, peer.Resource)
	})
}

// hasTag reports whether a droplet has a tag. DigitalOcean ignores the case of tags.
func hasTag(droplet *store.Resource, tag string) bool {
	return slices.ContainsFunc(droplet.State.Strings("tags"), func(own string) bool {
		return strings.EqualFold(own, tag)
	})
}
