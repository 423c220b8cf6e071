package simulator

import (
	"testing"

	"github.com/inferadb/infra/simulator/gcp"
	"github.com/inferadb/infra/simulator/store"
	"github.com/stretchr/testify/assert"
)

// TestMachinesCallTheirCloud with what their role allows.
func TestMachinesCallTheirCloud(t *testing.T) {
	t.Run("aws", func(t *testing.T) {
		p := newAWS(t)
		p.create("Instance", "node", p.machine(p.private, p.controlPlanes))
		queue := p.create("Queue", "interruption", props{"name": "interruption"})
		call := func(action, resource string) (err error) {
			p.within(func(st *store.Store) {
				clouds := inClouds(st)
				err = clouds.Call(clouds.Machines()[0], action, resource)
			})
			return err
		}
		assert.ErrorContains(t, call("autoscaling:DescribeAutoScalingGroups", ""), "AccessDenied")
		assert.ErrorContains(t, call("sqs:ReceiveMessage", queue), "AccessDenied")
		assert.ErrorContains(t, call("sqs:ReceiveMessage", queue+"-gone"), "NonExistentQueue")
		role := p.outputs[p.profile].Fields["role"].GetStringValue()
		p.create("RolePolicy", "controllers", props{"role": role, "policy": `{"Version":"2012-10-17","Statement":[
			{"Effect":"Allow","Action":["autoscaling:Describe*","sqs:ReceiveMessage"],"Resource":["*"]}]}`})
		assert.NoError(t, call("autoscaling:DescribeAutoScalingGroups", ""))
		assert.NoError(t, call("sqs:ReceiveMessage", queue))
	})
	t.Run("gcp", func(t *testing.T) {
		p := newGoogle(t)
		p.create("Instance", "node", p.machine("node", "us-east4-a", p.controlPlanes))
		call := func() (err error) {
			p.within(func(st *store.Store) {
				clouds := inClouds(st)
				err = clouds.Call(clouds.Machines()[0], "compute.zones.list", "")
			})
			return err
		}
		assert.ErrorContains(t, call(), "Required 'compute.zones.list' permission")
		role := p.create("IAMCustomRole", "controllers", props{"roleId": "controllers", "title": "Controllers",
			"permissions": []any{"compute.zones.list"}})
		p.create("projects/iAMMember:IAMMember", "controllers", props{"project": gcp.Project, "role": role, "member": "serviceAccount:" + p.controlPlanes})
		assert.NoError(t, call())
	})
}
