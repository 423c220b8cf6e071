package simulator

import (
	"testing"

	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// farNetwork makes a network in us-west-1 with a machine, and returns it with the machine's group and route table.
func (p onAWS) farNetwork() (vpc, group, table string) {
	p.Helper()
	vpc = p.create("Vpc", "far", props{"cidrBlock": "10.9.0.0/16"})
	subnet := p.create("Subnet", "far", props{"vpcId": vpc, "cidrBlock": "10.9.0.0/20", "availabilityZone": "us-west-1a"})
	group = p.create("SecurityGroup", "far", props{"vpcId": vpc})
	p.create("SecurityGroupEgressRule", "far", props{"securityGroupId": group, "ipProtocol": "-1", "cidrIpv4": "0.0.0.0/0"})
	p.create("Instance", "far", p.machine(subnet, group))
	table = p.create("RouteTable", "far", props{"vpcId": vpc})
	p.create("RouteTableAssociation", "far", props{"routeTableId": table, "subnetId": subnet})
	return vpc, group, table
}

// TestAWSPeerings: packets cross between networks of two regions once the connection is accepted, both ends have a route
// and both firewalls know the other end by its addresses.
func TestAWSPeerings(t *testing.T) {
	p := newAWS(t)
	send := func(from, to string, port network.Port) (lost error) {
		p.within(func(st *store.Store) {
			cloud, ends := inClouds(st), map[string]network.Machine{}
			for _, machine := range cloud.Machines() {
				ends[machine.Name] = machine
			}
			lost = cloud.Deliver(ends[from], ends[to], port)
		})
		return lost
	}
	p.create("Instance", "near", p.machine(p.private, p.workers))
	p.configure(props{"region": "us-west-1"})
	far, group, table := p.farNetwork()
	overlapping := p.create("Vpc", "overlapping", props{"cidrBlock": "10.0.0.0/16"})

	p.configure(props{"region": "us-east-1"})
	request := props{"vpcId": p.vpc, "peerVpcId": far, "peerRegion": "us-west-1"}
	p.refuses(
		mistake{"VpcPeeringConnection", request.With(props{"peerRegion": nil}), "unexpected state 'failed'"},
		mistake{"VpcPeeringConnection", request.With(props{"peerVpcId": overlapping}), "overlapping CIDR range"},
	)
	connection := p.create("VpcPeeringConnection", "out", request)
	accept := props{"vpcPeeringConnectionId": connection, "autoAccept": true}
	p.refuses(mistake{"VpcPeeringConnectionAccepter", accept, "couldn't find resource"})
	port := network.UDP(51871)
	require.ErrorIs(t, send("near", "far", port), network.ErrNotHere)
	out := props{"destinationCidrBlock": "10.9.0.0/16", "vpcPeeringConnectionId": connection}
	p.within(func(st *store.Store) {
		for _, r := range st.List(p.token("RouteTable"), "us-east-1") {
			if r.Name == "private" {
				out["routeTableId"] = r.ID
			}
		}
	})
	p.create("Route", "out", out)
	assert.ErrorContains(t, send("near", "far", port), "is not active")

	p.configure(props{"region": "us-west-1"})
	p.create("VpcPeeringConnectionAccepter", "in", accept)
	assert.ErrorIs(t, send("near", "far", port), network.ErrNotHere, "the answer finds no way back")
	p.create("Route", "back", props{"routeTableId": table, "destinationCidrBlock": "10.0.0.0/16",
		"vpcPeeringConnectionId": connection})
	assert.ErrorContains(t, send("near", "far", port), "no rule of")
	p.create("SecurityGroupIngressRule", "near", props{"securityGroupId": group, "ipProtocol": "udp", "fromPort": 51871,
		"toPort": 51871, "cidrIpv4": "10.0.0.0/16"})
	assert.NoError(t, send("near", "far", port))
	assert.ErrorContains(t, send("far", "near", port), "no rule of")
	p.within(func(st *store.Store) {
		assert.Equal(t, "active", st.Get(p.token("VpcPeeringConnection"), "", connection).State["acceptStatus"])
	})
	p.configure(props{"region": "us-east-1"})
	assert.ErrorContains(t, p.remove("Vpc", p.vpc), "DependencyViolation")
}
