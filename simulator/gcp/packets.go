package gcp

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
)

// cloudNetwork follows packets through Google Cloud.
type cloudNetwork struct {
	store *store.Store
	// operator is the operator's address; empty if the operator is inside every network.
	operator string
}

// Network returns what Talos sees of Google Cloud.
func Network(st *store.Store) network.Network {
	return cloudNetwork{store: st, operator: network.OperatorIP()}
}

// Machines lists the machines, running or stopped.
func (n cloudNetwork) Machines() []network.Machine {
	var machines []network.Machine
	for _, r := range n.store.List(instanceType, "") {
		machines = append(machines, n.machine(r))
	}
	return machines
}

// machine returns the machine of a resource. Its id is the number, which changes when the machine is replaced; the path
// does not.
func (n cloudNetwork) machine(r *store.Resource) network.Machine {
	place, architecture := interfaceOf(r), "amd64"
	image := r.State.Object("bootDisk").Object("initializeParams").String("image")
	if found, err := findImage(n.store, image); err == nil {
		architecture = found.architecture
	}
	return network.Machine{
		ID: r.State.String("instanceId"), Name: r.Name, Provider: "gcp", Region: r.Region,
		NetworkID: place.network, PrivateIP: place.privateIP, PublicIP: place.publicIP, Architecture: architecture,
		ImageID: image, UserData: []byte(r.State.Object("metadata").String("user-data")),
		DiskFault:  diskFault(n.store, r),
		Zone:       r.State.String("zone"),
		ProviderID: "gce://" + r.State.String("project") + "/" + r.State.String("zone") + "/" + r.Name,
	}
}

// Find returns the machine's resource.
func Find(st *store.Store, machine network.Machine) *store.Resource {
	return st.Find(instanceType, machine.Region, func(r *store.Resource) bool {
		return r.State.String("instanceId") == machine.ID
	})
}

// end is one end of a packet: a machine, the operator, or a range of Google's own.
type end struct {
	machine       *store.Resource
	place         nic
	address, what string
}

func endOf(r *store.Resource) end {
	place := interfaceOf(r)
	return end{machine: r, place: place, address: place.privateIP, what: r.State.String("name")}
}

func (n cloudNetwork) sender(from *network.Machine) end {
	if from == nil {
		return end{address: n.operator, what: "the operator"}
	}
	return endOf(Find(n.store, *from))
}

// leadsInto reports whether an end has a route into a network: it is in it, or in one that is peered with it. The
// operator has a route into every network.
func (n cloudNetwork) leadsInto(from end, network string) bool {
	return from.machine == nil || from.place.network == path(network) ||
		peered(n.store, from.place.network, network)
}

// Deliver follows a packet of any protocol to a private address.
func (n cloudNetwork) Deliver(from, to network.Machine, port network.Port) error {
	sender, target := n.sender(&from), n.sender(&to)
	if !n.leadsInto(sender, target.place.network) {
		return fmt.Errorf("%s: %w (from %s)", to.PrivateIP, network.ErrNotHere, sender.what)
	}
	return n.passes(sender, target, port)
}

// Dial follows a packet to host:port.
func (n cloudNetwork) Dial(from *network.Machine, host string, port int) ([]network.Machine, error) {
	sender := n.sender(from)
	for _, rule := range n.store.List(ruleType, "") {
		if rule.State.String("ipAddress") == host && n.leadsInto(sender, rule.State.String("network")) {
			return n.dialLoadBalancer(sender, rule, port)
		}
	}
	targets := slices.DeleteFunc(n.store.List(instanceType, ""), func(r *store.Resource) bool {
		place := interfaceOf(r)
		return place.publicIP != host && (place.privateIP != host || !n.leadsInto(sender, place.network))
	})
	return network.Reached(targets, fmt.Errorf("%s: %w (from %s)", host, network.ErrNotHere, sender.what),
		func(r *store.Resource) (network.Machine, error) {
			target, source := endOf(r), sender
			if target.place.publicIP == host && sender.machine != nil {
				// The firewall sees where a packet comes from, not from which machine.
				address, err := n.egressAddress(sender)
				if err != nil {
					return network.Machine{}, err
				}
				source = end{what: sender.what, address: address}
			}
			return n.machine(r), n.passes(source, target, network.TCP(port))
		})
}

// ReachService follows a packet to the internet. Names and time are answered by the metadata server, which no firewall
// can block: https://cloud.google.com/firewall/docs/firewalls#alwaysallowed
func (n cloudNetwork) ReachService(from network.Machine, service network.Service) error {
	if service != network.Images {
		return nil
	}
	sender := n.sender(&from)
	if _, err := n.egressAddress(sender); err != nil {
		return err
	}
	// An address for every server on the internet, of the range for documentation.
	return n.leaves(sender, "203.0.113.80", network.TCP(443))
}

// egressAddress returns the public address from which a machine's packets reach the internet, or why they do not.
// https://cloud.google.com/nat/docs/overview and https://cloud.google.com/vpc/docs/routes#default-route
func (n cloudNetwork) egressAddress(from end) (string, error) {
	vpc := n.store.Get(networkType, "", from.place.network)
	if vpc == nil || vpc.State.Bool("deleteDefaultRoutesOnCreate") {
		return "", fmt.Errorf("%s: the network %s has no default route to the internet", from.what, from.place.network)
	}
	if from.place.publicIP != "" {
		return from.place.publicIP, nil
	}
	for _, nat := range n.store.List(natType, from.machine.Region) {
		router := n.store.Find(routerType, nat.Region, func(r *store.Resource) bool {
			return r.State["name"] == nat.State["router"] && same(r.State.String("network"), vpc.ID)
		})
		listed := nat.State.Objects("subnetworks")
		if router != nil && (len(listed) == 0 || slices.ContainsFunc(listed, func(s store.Values) bool {
			return same(s.String("name"), from.place.subnetwork)
		})) {
			return "203.0.113.1", nil
		}
	}
	return "", fmt.Errorf("%s: has no public address, and no NAT gateway serves its subnetwork", from.what)
}

// dialLoadBalancer follows a packet through a load balancer to the machines that may answer.
func (n cloudNetwork) dialLoadBalancer(from end, rule *store.Resource, port int) ([]network.Machine, error) {
	name, state := "the load balancer "+rule.State.String("name"), rule.State
	proxy := n.store.Get(proxyType, rule.Region, path(state.String("target")))
	switch {
	case state.String("loadBalancingScheme") != "INTERNAL_MANAGED":
		return nil, fmt.Errorf("%s passes packets through with its own address, which no interface of Talos has", name)
	case from.machine != nil && from.machine.Region != rule.Region && !state.Bool("allowGlobalAccess"):
		return nil, fmt.Errorf("%s cannot reach %s from another region", from.what, name)
	case !portIn(state.String("portRange"), port):
		return nil, fmt.Errorf("%s has no rule for port %d", name, port)
	case proxy == nil:
		return nil, fmt.Errorf("%s has no target proxy", name)
	}
	backend := n.store.Get(backendType, rule.Region, path(proxy.State.String("backendService")))
	if backend == nil {
		return nil, fmt.Errorf("%s has no backend service", name)
	}
	var machines []*store.Resource
	for _, part := range backend.State.Objects("backends") {
		group := n.store.Get(groupType, rule.Region, path(part.String("group")))
		if group == nil || !slices.ContainsFunc(group.State.Objects("namedPorts"), func(named store.Values) bool {
			return named["name"] == backend.State["portName"] && named.Int("port") == port
		}) {
			return nil, fmt.Errorf("%s has no group %s with the port %s of %d", name, path(part.String("group")),
				backend.State.String("portName"), port)
		}
		for _, member := range having(n.store, membershipType, rule.Region, "instanceGroup", group.ID) {
			machine := n.store.Get(instanceType, rule.Region, path(member.State.String("instance")))
			if machine != nil {
				machines = append(machines, machine)
			}
		}
	}
	return network.Reached(machines, fmt.Errorf("%s has no backend for port %d", name, port),
		func(r *store.Resource) (network.Machine, error) {
			return n.machine(r), n.forward(name, rule, backend, r, port)
		})
}

// healthCheckers are addresses of the ranges that Google's health checks come from:
// https://cloud.google.com/load-balancing/docs/health-check-concepts#ip-ranges
var healthCheckers = []string{"130.211.0.1", "35.191.0.1"}

// forward follows a packet from the proxies to a machine, and the health checks, without which nothing is forwarded.
func (n cloudNetwork) forward(name string, rule, backend, machine *store.Resource, port int) error {
	proxies := proxySubnetwork(n.store, rule.Region, rule.State.String("network"))
	check := n.store.Get(regionCheckType, rule.Region, path(backend.State.String("healthChecks")))
	if proxies == nil || check == nil {
		return fmt.Errorf("%s has no health check, or no subnetwork for its proxies", name)
	}
	// https://cloud.google.com/load-balancing/docs/health-check-concepts#criteria-protocol-http
	if !check.State.Has("tcpHealthCheck") {
		return network.CheckHealth("HTTPS", false)
	}
	address := netip.MustParsePrefix(proxies.State.String("ipCidrRange")).Addr().Next().Next().String()
	source := end{what: "the proxies of " + name, address: address}
	if err := n.passes(source, endOf(machine), network.TCP(port)); err != nil {
		return err
	}
	source.what = "the health checks of " + name
	probed := network.TCP(check.State.Object("tcpHealthCheck").Int("port"))
	for _, source.address = range healthCheckers {
		if err := n.passes(source, endOf(machine), probed); err != nil {
			return err
		}
	}
	return nil
}

// leaves asks the firewall of the sender's network. It allows all egress unless a rule denies it:
// https://cloud.google.com/firewall/docs/firewalls#default_firewall_rules
func (n cloudNetwork) leaves(from end, address string, port network.Port) error {
	decides := n.deciding(from.place.network, "EGRESS", from.machine, port, func(rule store.Values) bool {
		return among(rule.Strings("destinationRanges"), address)
	})
	if decides != nil && decides.State.Has("denies") {
		return fmt.Errorf("%s: firewall: %s denies %s to %s", from.what, decides.State.String("name"), port, address)
	}
	return nil
}

// passes asks the firewalls at both ends. They do not apply to a machine that dials itself.
func (n cloudNetwork) passes(from, target end, port network.Port) error {
	if from.machine != nil {
		if from.machine.ID == target.machine.ID {
			return nil
		}
		if err := n.leaves(from, target.address, port); err != nil {
			return err
		}
	}
	subnetwork := n.store.Get(subnetworkType, target.machine.Region, target.place.subnetwork)
	if from.address == "" && subnetwork != nil {
		// The operator is inside every network.
		from.address = subnetwork.State.String("gatewayAddress")
	}
	// A rule knows the accounts and tags of its own network only:
	// https://docs.cloud.google.com/vpc/docs/vpc-peering
	known := from.machine != nil && from.place.network == target.place.network
	decides := n.deciding(target.place.network, "INGRESS", target.machine, port, func(rule store.Values) bool {
		return rule.Has("sourceRanges") && among(rule.Strings("sourceRanges"), from.address) ||
			known && (actsAs(from.machine.State, rule, "sourceServiceAccounts") ||
				overlap(rule.Strings("sourceTags"), from.machine.State.Strings("tags")))
	})
	if decides == nil || decides.State.Has("denies") {
		return fmt.Errorf("%s to %s: firewall: no rule of %s lets %s from %s", from.what, target.what,
			target.place.network, port, from.address)
	}
	return nil
}

// deciding returns the rule that applies to a packet: the lowest number, and among equals a denial. It is nil if no
// rule of the network matches the packet.
// https://cloud.google.com/firewall/docs/firewalls#priority_order_for_firewall_rules
func (n cloudNetwork) deciding(
	network, direction string, guarded *store.Resource, port network.Port, peer func(rule store.Values) bool,
) *store.Resource {
	rules := slices.DeleteFunc(having(n.store, firewallType, "", "network", network), func(r *store.Resource) bool {
		rule := r.State
		everybody := !rule.Has("targetServiceAccounts") && !rule.Has("targetTags")
		guards := everybody || actsAs(guarded.State, rule, "targetServiceAccounts") ||
			overlap(rule.Strings("targetTags"), guarded.State.Strings("tags"))
		return rule.Bool("disabled") || rule.String("direction") != direction || !guards || !peer(rule) ||
			!namesPort(rule, port)
	})
	if len(rules) == 0 {
		return nil
	}
	return slices.MinFunc(rules, func(a, b *store.Resource) int {
		return cmp.Or(a.State.Int("priority")-b.State.Int("priority"),
			len(a.State.Objects("allows"))-len(b.State.Objects("allows")))
	})
}

// namesPort reports whether a rule is about a port.
func namesPort(rule store.Values, port network.Port) bool {
	return slices.ContainsFunc(append(rule.Objects("allows"), rule.Objects("denies")...), func(t store.Values) bool {
		ports := t.Strings("ports")
		return t.String("protocol") == "all" || t.String("protocol") == port.Protocol && (len(ports) == 0 ||
			slices.ContainsFunc(ports, func(text string) bool { return portIn(text, port.Number) }))
	})
}

// actsAs reports whether a machine has one of the service accounts that a rule names. Google does not say that a rule
// matches accounts of another project than its own, so it does not here.
func actsAs(machine, rule store.Values, property string) bool {
	email := machine.Object("serviceAccount").String("email")
	return slices.Contains(rule.Strings(property), email) &&
		strings.HasSuffix(email, "@"+rule.String("project")+".iam.gserviceaccount.com")
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(item string) bool { return slices.Contains(b, item) })
}

// among reports whether an address is in one of the ranges; no range means all.
func among(ranges []string, address string) bool {
	return len(ranges) == 0 || slices.ContainsFunc(ranges, func(text string) bool {
		return network.Contains(text, address)
	})
}

// portIn reports whether a port is the one, or among those, that a text such as 2379-2380 names.
func portIn(text string, port int) bool {
	first, last, isRange := strings.Cut(text, "-")
	if !isRange {
		last = first
	}
	low, err := strconv.Atoi(first)
	high, problem := strconv.Atoi(last)
	return err == nil && problem == nil && low <= port && port <= high
}
