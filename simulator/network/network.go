// Package network is what the Talos part knows of the clouds: the machines, and whether a packet reaches them.
package network

import (
	"errors"
	"fmt"
	"strconv"
)

// ErrNotHere means that an address or a name leads to nothing in a cloud.
var ErrNotHere = errors.New("does not lead to anything")

// Machine is a virtual machine.
type Machine struct {
	ID, Name, Provider, Region, Zone, NetworkID, PrivateIP, PublicIP, Architecture, ImageID string
	// ProviderID is how the controllers of the cloud name the machine:
	// https://github.com/siderolabs/talos/tree/v1.14.1/internal/app/machined/pkg/runtime/v1alpha1/platform
	ProviderID string
	// Gateway is the router of the private network, where the machine needs a route of its own to reach connected
	// networks by it; empty where the cloud's own routes do.
	Gateway string
	// MetadataHops is how many hops the answers of the metadata service go; 0 if any number.
	MetadataHops int
	// UserData is what the machine reads from its metadata service: decoded from the API's base64, perhaps gzip.
	UserData []byte
	// DiskFault is why the machine would not start again after it stops; empty if it would.
	DiskFault string
}

// Port is where a packet goes to. Of ICMP the number is the type.
type Port struct {
	Protocol string
	Number   int
}

// TCP returns a port of TCP.
func TCP(number int) Port { return Port{"tcp", number} }

// UDP returns a port of UDP.
func UDP(number int) Port { return Port{"udp", number} }

// ICMP returns a type of ICMP.
func ICMP(kind int) Port { return Port{"icmp", kind} }

func (p Port) String() string {
	switch p.Protocol {
	case "tcp":
		return strconv.Itoa(p.Number)
	case "icmp":
		return fmt.Sprintf("ICMP type %d", p.Number)
	default:
		return fmt.Sprintf("%d/%s", p.Number, p.Protocol)
	}
}

// Service is what a machine needs of the internet.
type Service string

// Images are in registries all over the internet, behind HTTPS. Names and Time are what the cloud's own servers may
// answer, or servers on the internet.
const (
	Images Service = "images"
	Names  Service = "names"
	Time   Service = "time"
)

// Finding is something that does not work, and why.
type Finding struct{ Subject, Reason string }

func (f Finding) String() string { return f.Subject + ": " + f.Reason }

// Network is the clouds as Talos sees them. All calls happen under the store's lock.
type Network interface {
	// Machines lists the machines of every cloud, in a stable order.
	Machines() []Machine
	// Dial follows TCP from a machine to host:port. A nil from is the operator, who has a route into every private
	// network but is subject to every firewall, with the address OperatorIP. host is an address or a name.
	//
	// It returns the machines that may answer (a load balancer's targets, or the one machine that has the address), or
	// an error that names where the packet is lost.
	Dial(from *Machine, host string, port int) ([]Machine, error)
	// Deliver returns why a packet of any protocol does not get from a machine to the private address of another one
	// of its network; nil if it does.
	Deliver(from, to Machine, port Port) error
	// ReachService returns why a machine does not reach a service; nil if it does.
	ReachService(from Machine, service Service) error
	// Call returns why the cloud refuses a call that a machine makes with its own identity; nil if it answers.
	Call(from Machine, action, resource string) error
}

// Notes are what was found out about a network. Each package has keys of a type of its own, as in a context.
type Notes = map[any]any

// Noted returns what is noted under a key, and finds it out if nothing is.
func Noted[T any](notes Notes, key any, find func() T) T {
	value, known := notes[key].(T)
	if !known {
		value = find()
		notes[key] = value
	}
	return value
}

// Steady is a network that knows when its machines, or the ways of packets between them, change.
type Steady interface {
	// Notes are emptied at each such change.
	Notes() Notes
}
