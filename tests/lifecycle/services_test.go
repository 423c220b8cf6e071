package lifecycle

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestLongServicesForARunningCluster installs the controllers of the cloud in a cluster that came up without them. No node
// is lost, and the named ones keep their names. One that is added or replaced later needs no repair.
func TestLongServicesForARunningCluster(t *testing.T) {
	takesLong(t)
	for _, cloud := range clouds {
		t.Run(cloud, func(t *testing.T) {
			t.Parallel()
			s := newStack(t, "dev", cloud)
			pools := `[{"name":"data","size":"small","count":1,"workload":"stateful"},{"name":"web","size":"small","min":1,"max":3}]`
			if cloud == "digitalocean" {
				pools = strings.Replace(pools, `"min":1,"max":3`, `"count":1`, 1)
			}
			s.set("cloudServices", "false")
			s.set("pools", pools)
			s.up()
			o := newAnsweringOperator(s, cloud)
			before := o.named()

			s.set("cloudServices", "true")
			if cloud == "digitalocean" {
				s.pulumi("config", "set", "--secret", "inferadb:cloudToken", "dop_v1_"+strings.Repeat("0", 64))
			}
			assert.Contains(t, o.fails("make preview STACK=dev"), "run: make repair STACK=dev, which writes the ids")
			out := o.run("the ids", "make repair STACK=dev ARGS=--yes")
			assert.Contains(t, out, "inferadb-dev-nyc1-data-0 has no provider id")
			s.up()
			o.isHealthySoon(1)
			assert.Equal(t, before, o.named())
			s.settled()

			s.set("pools", strings.Replace(pools, `"count":1`, `"count":2`, 1))
			s.up()
			o.isHealthySoon(1)
			added := o.named()
			assert.Len(t, added, len(before)+1)
			assert.Subset(t, added, before)
			o.run("a new machine", "make replace-machines STACK=dev MACHINE=inferadb-dev-nyc1-data-0")
			o.isHealthySoon(1)
			s.settled()

			s.set("pools", `[{"name":"data","size":"small","count":2,"workload":"stateful"}]`)
			if cloud == "digitalocean" { // Its web is a named node.
				s.set("acknowledge", `["pool-drained:inferadb-dev-nyc1-web"]`)
			}
			s.up()
			o.isHealthySoon(1) // The controllers that served the last scaling group are still there.
			s.destroy()
		})
	}
}
