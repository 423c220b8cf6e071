package aws

import (
	"encoding/base64"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
)

// cloudNetwork follows packets through AWS.
type cloudNetwork struct {
	store *store.Store
	// operator is the operator's address; empty if the operator is inside every network.
	operator string
}

// Network returns what Talos sees of AWS.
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

// machine and end are noted: among hundreds of machines, each is an end of thousands of packets. They are only read.
func (n cloudNetwork) machine(r *store.Resource) network.Machine {
	type key struct{ *store.Resource }
	return network.Noted(n.store.Notes(), key{r}, func() network.Machine { return n.describe(r) })
}

func (n cloudNetwork) describe(r *store.Resource) network.Machine {
	place := interfaceOf(n.store, r)
	// A machine whose user data is damaged still runs: Talos reports what is wrong with it.
	userData, _ := base64.StdEncoding.DecodeString(r.State.String(userDataKey))
	return network.Machine{
		ID: r.ID, Name: r.Name, Provider: "aws", Region: r.Region, NetworkID: place.vpc,
		Zone:      r.State.String("availabilityZone"),
		PrivateIP: place.privateIP, PublicIP: place.publicIP, ImageID: r.State.String("ami"), UserData: userData,
		Architecture: strings.Replace(architectureOf(r.State.String("instanceType")), "x86_64", "amd64", 1),
		DiskFault:    diskFault(n.store, r),
		MetadataHops: r.State.Object("metadataOptions").Int("httpPutResponseHopLimit"),
		ProviderID:   "aws:///" + r.State.String("availabilityZone") + "/" + r.ID,
	}
}

// end is one end of a packet: a machine or a load balancer in its network, or an address outside. The operator has no
// network.
type end struct {
	nic
	region, name string
}

func (n cloudNetwork) end(r *store.Resource) end {
	type key struct{ *store.Resource }
	return network.Noted(n.store.Notes(), key{r}, func() end { return end{interfaceOf(n.store, r), r.Region, r.ID} })
}

func (e end) operator() bool { return e.vpc == "" }

func (n cloudNetwork) sender(from *network.Machine) end {
	if from == nil {
		return end{nic: nic{privateIP: n.operator, publicIP: n.operator}, name: "the operator"}
	}
	return n.end(n.store.Get(instanceType, from.Region, from.ID))
}

// Deliver follows a packet of any protocol to a private address.
func (n cloudNetwork) Deliver(from, to network.Machine, port network.Port) error {
	sender, target := n.sender(&from), n.sender(&to)
	if err := n.crosses(sender, target); err != nil {
		return err
	}
	return n.passes(sender, target, port)
}

// Dial follows a packet to host:port.
func (n cloudNetwork) Dial(from *network.Machine, host string, port int) ([]network.Machine, error) {
	sender := n.sender(from)
	if _, err := netip.ParseAddr(host); err == nil {
		return n.dialAddress(sender, host, port)
	}
	if loadBalancer := n.resolve(sender, host); loadBalancer != nil {
		return n.dialLoadBalancer(sender, loadBalancer, port)
	}
	return nil, fmt.Errorf("%s: %w (from %s)", host, network.ErrNotHere, sender.name)
}

// resolve follows a name to a load balancer. A private zone answers only machines of its networks, and only networks
// that have both DNS attributes on:
// https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/hosted-zone-private-considerations.html
func (n cloudNetwork) resolve(from end, name string) *store.Resource {
	if loadBalancer := loadBalancerNamed(n.store, name); loadBalancer != nil {
		return loadBalancer
	}
	vpc := n.store.Get(vpcType, from.region, from.vpc)
	for _, record := range n.store.List(recordType, "") {
		zone := n.store.Get(zoneType, "", record.State.String("zoneId"))
		if record.State.String("fqdn") != name || zone == nil || vpc == nil || !vpc.State.Bool("enableDnsSupport") ||
			!vpc.State.Bool("enableDnsHostnames") {
			continue
		}
		for _, served := range zone.State.Objects("vpcs") {
			for _, alias := range record.State.Objects("aliases") {
				if served.String("vpcId") == vpc.ID {
					return loadBalancerNamed(n.store, alias.String("name"))
				}
			}
		}
	}
	return nil
}

// byAddress returns the machines by their addresses, private and public.
func (n cloudNetwork) byAddress() map[string][]*store.Resource {
	type key struct{}
	return network.Noted(n.store.Notes(), key{}, func() map[string][]*store.Resource {
		machines := map[string][]*store.Resource{}
		for _, r := range n.store.List(instanceType, "") {
			own := n.end(r)
			for _, address := range []string{own.privateIP, own.publicIP} {
				machines[address] = append(machines[address], r)
			}
		}
		return machines
	})
}

// dialAddress follows a packet to a machine's own address, private or public.
func (n cloudNetwork) dialAddress(from end, address string, port int) ([]network.Machine, error) {
	targets := slices.DeleteFunc(slices.Clone(n.byAddress()[address]), func(r *store.Resource) bool {
		to := n.end(r)
		return to.publicIP != address && (to.privateIP != address || n.crosses(from, to) != nil)
	})
	return network.Reached(targets, fmt.Errorf("%s: %w (from %s)", address, network.ErrNotHere, from.name),
		func(r *store.Resource) (network.Machine, error) {
			to := n.end(r)
			if to.privateIP == address {
				return n.machine(r), n.passes(from, to, network.TCP(port))
			}
			return n.machine(r), n.crossesInternet(from, to, port)
		})
}

// inside returns the operator with an address of the network that a packet goes to, unless the operator has one.
func (n cloudNetwork) inside(from, to end) end {
	if vpc := n.store.Get(vpcType, to.region, to.vpc); from.operator() && from.privateIP == "" && vpc != nil {
		from.privateIP = rangesOf(vpc)[0].Addr().Next().String()
	}
	return from
}

// passes asks the firewalls at both ends of a packet. They do not see what a machine sends to itself, and do not know
// the security groups of another region.
// https://docs.aws.amazon.com/vpc/latest/peering/vpc-peering-security-groups.html
func (n cloudNetwork) passes(from, to end, port network.Port) error {
	if from.name == to.name {
		return nil
	}
	from = n.inside(from, to)
	if err := n.askFirewall(egressType, from, to, port); err != nil {
		return err
	}
	return n.askFirewall(ingressType, to, from, port)
}

// crossesInternet follows a packet to a public address: the firewall sees where it comes from, not from which machine.
func (n cloudNetwork) crossesInternet(from, to end, port int) error {
	if err := n.entersInternet(to, to.subnet); err != nil {
		return err
	}
	outside := end{nic: nic{privateIP: n.inside(from, to).privateIP}, name: from.name}
	if !from.operator() {
		address, err := n.egressAddress(from)
		if err != nil {
			return err
		}
		outside.privateIP = address
		public := end{nic: nic{privateIP: to.publicIP}}
		if err := n.askFirewall(egressType, from, public, network.TCP(port)); err != nil {
			return err
		}
	}
	return n.askFirewall(ingressType, to, outside, network.TCP(port))
}

// internet is an address for every server on the internet. It is of the range for documentation.
var internet = end{nic: nic{privateIP: "203.0.113.80"}, name: "the internet"}

// ReachService follows a packet to the internet. Names are answered by the network's own resolver, which no firewall
// can block; time comes from the internet, because Talos asks AWS for no server.
// https://docs.aws.amazon.com/vpc/latest/userguide/vpc-security-groups.html
// https://docs.aws.amazon.com/vpc/latest/userguide/AmazonDNS-concepts.html
func (n cloudNetwork) ReachService(from network.Machine, service network.Service) error {
	sender, port := n.sender(&from), network.TCP(443)
	switch service {
	case network.Names:
		if vpc := n.store.Get(vpcType, sender.region, sender.vpc); vpc == nil || !vpc.State.Bool("enableDnsSupport") {
			return fmt.Errorf("%s: the network %s has no resolver without enableDnsSupport", sender.name, sender.vpc)
		}
		return nil
	case network.Time:
		port = network.UDP(123)
	}
	if _, err := n.egressAddress(sender); err != nil {
		return err
	}
	return n.askFirewall(egressType, sender, internet, port)
}

// egressAddress returns the public address from which a machine's packets reach the internet, or why they do not.
// https://docs.aws.amazon.com/vpc/latest/userguide/nat-gateway-troubleshooting.html
func (n cloudNetwork) egressAddress(from end) (string, error) {
	id := n.defaultRoute(from.region, from.subnet).String("natGatewayId")
	if id == "" {
		if from.publicIP == "" {
			return "", fmt.Errorf("%s: has no public address, and its subnet %s leads to no NAT gateway", from.name,
				from.subnet)
		}
		return from.publicIP, n.entersInternet(from, from.subnet)
	}
	nat := n.store.Get(natType, from.region, id)
	if nat == nil {
		return "", fmt.Errorf("%s: the subnet %s leads to the NAT gateway %s, which does not exist: the route is a "+
			"blackhole", from.name, from.subnet, id)
	}
	address := n.store.Get(addressType, from.region, nat.State.String("allocationId"))
	if address == nil {
		return "", fmt.Errorf("%s: the NAT gateway %s has no public address", from.name, id)
	}
	return address.State.String("publicIp"), n.entersInternet(from, nat.State.String("subnetId"))
}

// entersInternet returns why a subnet leads to no internet gateway that is attached to its network; nil if it does.
func (n cloudNetwork) entersInternet(in end, subnet string) error {
	gateway := n.store.Get(gatewayType, in.region, n.defaultRoute(in.region, subnet).String("gatewayId"))
	if gateway == nil || gateway.State.String("vpcId") != in.vpc {
		return fmt.Errorf("%s: the subnet %s leads to no internet gateway that is attached to %s", in.name, subnet,
			in.vpc)
	}
	return nil
}

// defaultRoute returns the route of a subnet to the internet.
func (n cloudNetwork) defaultRoute(region, subnet string) store.Values {
	return n.route(region, subnet, internet.privateIP)
}

// route returns the route of a subnet's table to an address: of several the most specific.
// https://docs.aws.amazon.com/vpc/latest/userguide/route-tables-priority.html
func (n cloudNetwork) route(region, subnet, address string) (found store.Values) {
	longest := -1
	for _, association := range n.store.List(associationType, region) {
		for _, route := range n.store.List(routeType, region) {
			prefix, _ := netip.ParsePrefix(route.State.String("destinationCidrBlock"))
			if association.State.String("subnetId") == subnet &&
				association.State.String("routeTableId") == route.State.String("routeTableId") &&
				network.Contains(prefix.String(), address) && prefix.Bits() > longest {
				found, longest = route.State, prefix.Bits()
			}
		}
	}
	return found
}

// dialLoadBalancer follows a packet through a load balancer to the machines that may answer.
func (n cloudNetwork) dialLoadBalancer(from end, r *store.Resource, port int) ([]network.Machine, error) {
	name := r.State.String("name")
	loadBalancer := end{nic{vpc: r.State.String("vpcId"), groups: r.State.Strings("securityGroups")}, r.Region,
		"the load balancer " + name}
	if !from.operator() && from.vpc != loadBalancer.vpc {
		return nil, fmt.Errorf("%s cannot reach %s: it is internal to %s", from.name, loadBalancer.name,
			loadBalancer.vpc)
	}
	for _, address := range r.State.Strings(addressesKey) {
		loadBalancer.privateIP = address
		if err := n.passes(from, loadBalancer, network.TCP(port)); err != nil {
			return nil, err
		}
	}
	listener := n.store.Find(listenerType, r.Region, func(l *store.Resource) bool {
		return l.State.String("loadBalancerArn") == r.ID && l.State.Int("port") == port
	})
	if listener == nil {
		return nil, fmt.Errorf("%s has no listener on port %d", loadBalancer.name, port)
	}
	attachments := slices.DeleteFunc(n.store.List(attachmentType, r.Region), func(attachment *store.Resource) bool {
		group := attachment.State.String("targetGroupArn")
		return !slices.Contains(forwardsTo(listener), group) || n.store.Get(targetGroupType, r.Region, group) == nil
	})
	return network.Reached(attachments, fmt.Errorf("%s has no target for port %d", loadBalancer.name, port),
		func(attachment *store.Resource) (network.Machine, error) {
			machine := n.store.Get(instanceType, r.Region, attachment.State.String("targetId"))
			if machine == nil {
				return network.Machine{}, fmt.Errorf("%s sends to %s, which does not run any more", loadBalancer.name,
					attachment.State.String("targetId"))
			}
			if attachment.State.Int("port") != port {
				return network.Machine{}, fmt.Errorf("%s sends port %d to port %d of %s, where something else answers",
					loadBalancer.name, port, attachment.State.Int("port"), machine.ID)
			}
			return n.machine(machine), n.forward(from, loadBalancer, r, attachment, n.end(machine))
		})
}

// forward follows a packet from a load balancer to a target, and its health check. With the client's address preserved,
// the target's firewall sees the client, and a machine that is sent to itself drops the packet:
// https://docs.aws.amazon.com/elasticloadbalancing/latest/network/load-balancer-troubleshooting.html#loopback-timeout
func (n cloudNetwork) forward(from, loadBalancer end, r, attachment *store.Resource, to end) error {
	group := n.store.Get(targetGroupType, r.Region, attachment.State.String("targetGroupArn")).State
	if group.String("preserveClientIp") == "true" {
		if from.name == to.name {
			return fmt.Errorf("%s sends %s to itself, and preserveClientIp makes it drop that packet",
				loadBalancer.name, from.name)
		}
		port := network.TCP(attachment.State.Int("port"))
		if err := n.askFirewall(ingressType, to, n.inside(from, to), port); err != nil {
			return err
		}
	}
	served := slices.ContainsFunc(r.State.Strings("subnets"), func(id string) bool {
		ours, theirs := n.store.Get(subnetType, r.Region, id), n.store.Get(subnetType, r.Region, to.subnet)
		return ours != nil && theirs != nil && ours.State["availabilityZone"] == theirs.State["availabilityZone"]
	})
	if !served {
		// https://docs.aws.amazon.com/elasticloadbalancing/latest/network/network-load-balancers.html#availability-zones
		return fmt.Errorf("%s to %s: the load balancer has no subnet in its zone", loadBalancer.name, to.name)
	}
	health := group.Object("healthCheck")
	ports := []int{attachment.State.Int("port")}
	if port, err := strconv.Atoi(health.String("port")); err == nil {
		ports = append(ports, port)
	}
	for _, port := range ports {
		if err := n.passes(loadBalancer, to, network.TCP(port)); err != nil {
			return err
		}
	}
	// https://docs.aws.amazon.com/elasticloadbalancing/latest/network/target-group-health-checks.html
	return network.CheckHealth(health.String("protocol"), strings.Contains(health.String("matcher"), "401"))
}

// askFirewall asks the security groups at one end of a packet whether they let it through to or from the other end. The
// operator and the internet have none.
func (n cloudNetwork) askFirewall(direction string, guarded, peer end, port network.Port) error {
	if len(guarded.groups) == 0 {
		return nil
	}
	known := guarded.region == peer.region
	if slices.ContainsFunc(n.store.List(direction, guarded.region), func(r *store.Resource) bool {
		rule := r.State
		protocol := rule.String("ipProtocol")
		// The first number of a rule for ICMP is the type, -1 for all.
		concerns := protocol == "-1" || protocol == port.Protocol && (rule.Int("fromPort") == -1 ||
			rule.Int("fromPort") <= port.Number && (port.Number <= rule.Int("toPort") || protocol == "icmp"))
		return concerns && slices.Contains(guarded.groups, rule.String("securityGroupId")) &&
			(network.Contains(rule.String("cidrIpv4"), peer.privateIP) ||
				known && slices.ContainsFunc(peer.groups, func(id string) bool {
					return id == rule.String("referencedSecurityGroupId")
				}))
	}) {
		return nil
	}
	way := map[string]string{ingressType: "from", egressType: "to"}[direction]
	return fmt.Errorf("%s: firewall: no rule of %s lets %s %s %s (%s)", guarded.name,
		strings.Join(guarded.groups, ", "), port, way, peer.privateIP, peer.name)
}
