package talos

import (
	"testing"

	"github.com/siderolabs/talos/pkg/machinery/config/machine"
	"github.com/stretchr/testify/assert"
)

// TestMachinesNeedRoutesOfTheirOwn: where the cloud hands out none, a machine with a route to a connected network gets
// an answer only from one that has the route back.
func TestMachinesNeedRoutesOfTheirOwn(t *testing.T) {
	for patch, want := range map[string]string{
		"machine: {network: {interfaces: [{interface: eth1, routes: [{network: 10.0.0.0/24, gateway: 10.8.0.1}]}]}}": "",
		"machine: {network: {interfaces: [{interface: eth0, routes: [{network: 10.0.0.0/24, gateway: 10.8.0.1}]}]}}": "far has no " +
			"route to 10.0.0.1 by 10.8.0.1, the gateway of its private network",
		"machine: {network: {interfaces: [{interface: eth1, routes: [{network: 10.0.0.0/24, gateway: 10.9.0.1}]}]}}": "far has no route",
		"machine: {network: {interfaces: [{interface: eth1, routes: [{network: 10.2.0.0/24, gateway: 10.8.0.1}]}]}}": "far has no route",
	} {
		h := newHarness(t)
		h.machines = nil
		h.start("near", h.document(machine.TypeWorker,
			"machine: {network: {interfaces: [{interface: eth1, routes: [{network: 10.0.0.0/24, gateway: 10.9.0.1}]}]}}"))
		h.start("far", documentOf(t, strangers(), machine.TypeWorker, patch))
		h.machines[0].NetworkID, h.machines[0].Gateway = "near", "10.9.0.1"
		h.machines[1].NetworkID, h.machines[1].Gateway = "far", "10.8.0.1"
		var nodes []*node
		for _, m := range h.machines {
			config, err := load(string(m.UserData))
			assert.NoError(t, err)
			nodes = append(nodes, &node{Machine: m, config: config})
		}
		if err := connected(nodes[0], nodes[1]); want == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, want)
		}
	}
}
