package talos

import (
	"github.com/inferadb/infra/simulator/network"
	"github.com/siderolabs/talos/pkg/machinery/config"
)

// paths are the packets that are known to arrive. A look follows several between every two nodes, and the daemon looks
// after each change. Whether one arrives depends only on the clouds and on the configurations at its ends, so it is
// followed again only when one of these has changed. A packet that is lost is followed each time, for the reason.
type paths struct {
	// configs are those with which the machines, in the network's order, have sent and received the packets.
	configs []config.Provider
	// arrived has for each kind of packet a row for each sender, with a column for each receiver.
	arrived map[packet][]bool
	// answering are the machines that a node finds when it dials the Kubernetes API.
	answering map[call][]network.Machine
}

// packet is sent to an address if it is dialed, and else to a machine.
type packet struct {
	port   network.Port
	dialed bool
}

type call struct{ machine, host string }

// notesOf returns what earlier looks have noted; nothing of a network that may change at any time.
func notesOf(clouds network.Network) network.Notes {
	if steady, is := clouds.(network.Steady); is {
		return steady.Notes()
	}
	return network.Notes{}
}

// machinesOf returns the machines by their ids, as ends of packets: the faults of their disks may be out of date.
func machinesOf(clouds network.Network) map[string]network.Machine {
	type key struct{}
	return network.Noted(notesOf(clouds), key{}, func() map[string]network.Machine {
		machines := map[string]network.Machine{}
		for _, m := range clouds.Machines() {
			machines[m.ID] = m
		}
		return machines
	})
}

// knownPaths returns what is left of the paths of earlier looks.
func knownPaths(clouds network.Network, nodes []*node) *paths {
	type key struct{}
	count := len(nodes)
	p := network.Noted(notesOf(clouds), key{}, func() *paths {
		return &paths{make([]config.Provider, count), map[packet][]bool{}, map[call][]network.Machine{}}
	})
	for _, n := range nodes {
		if p.configs[n.index] == n.config {
			continue
		}
		p.configs[n.index] = n.config
		for _, arrived := range p.arrived {
			for other := range count {
				arrived[n.index*count+other], arrived[other*count+n.index] = false, false
			}
		}
	}
	return p
}

// route returns why a packet does not get from a booted node to another; nil if it does.
type route func(from, to *node) error

// once lets a route follow only those packets that are not known to arrive.
func (p *paths) once(kind packet, follow route) route {
	count := len(p.configs)
	if p.arrived[kind] == nil {
		p.arrived[kind] = make([]bool, count*count)
	}
	arrived := p.arrived[kind]
	return func(from, to *node) (err error) {
		if i := from.index*count + to.index; !arrived[i] {
			err = follow(from, to)
			arrived[i] = err == nil
		}
		return err
	}
}

// reaching is reach for a port that all nodes use.
func (c *clusters) reaching(port int) route {
	return c.paths.once(packet{network.TCP(port), true}, func(from, to *node) error { return c.reach(from, to, port) })
}

// delivering is deliver for ports that all nodes use.
func (c *clusters) delivering(ports []network.Port) []route {
	var routes []route
	for _, port := range ports {
		deliver := func(from, to *node) error { return c.deliver(from, to, port) }
		routes = append(routes, c.paths.once(packet{port: port}, deliver))
	}
	return routes
}

// dialKubernetes returns the machines that may answer a node, or the operator, at the port of the Kubernetes API. Only
// their ids and names are up to date.
func (c *clusters) dialKubernetes(from *node, host string) ([]network.Machine, error) {
	if from == nil {
		return c.network.Dial(nil, host, kubernetesPort)
	}
	if machines := c.paths.answering[call{from.ID, host}]; machines != nil {
		return machines, nil
	}
	machines, err := c.network.Dial(&from.Machine, host, kubernetesPort)
	if err == nil {
		c.paths.answering[call{from.ID, host}] = machines
	}
	return machines, err
}
