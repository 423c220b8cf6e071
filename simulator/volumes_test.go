package simulator

import (
	"testing"

	"github.com/inferadb/infra/simulator/aws"
	"github.com/inferadb/infra/simulator/gcp"
	"github.com/inferadb/infra/simulator/network"
	"github.com/inferadb/infra/simulator/store"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// driver runs an operation of the driver of volumes on the only machine of a cloud.
func (h *harness) driver(do func(s network.Storage, on network.Machine)) {
	h.Helper()
	require.NoError(h, h.journal.Do(func(st *store.Store) error {
		clouds := inClouds(st)
		do(clouds.(network.Storage), clouds.Machines()[0])
		return nil
	}))
}

// TestVolumesOfAWS: a volume gets the key that its class names, and is attached while the driver's role may use that.
func TestVolumesOfAWS(t *testing.T) {
	p := newAWS(t)
	role := p.create("Role", "control-plane", props{"assumeRolePolicy": anyTrust})
	p.profile = p.create("InstanceProfile", "control-plane", props{"role": role})
	p.create("Instance", "control-plane", p.machine(p.private, p.controlPlanes))
	key := p.create("Key", "disks", props{})
	arn := "arn:aws:kms:us-east-1:" + aws.Account + ":key/" + key
	p.create("Alias", "disks", props{"name": "alias/disks", "targetKeyId": key})
	volume := func(class string) (id string, err error) {
		p.driver(func(s network.Storage, on network.Machine) {
			id, err = s.CreateVolume(on, on, "pvc-1", map[string]string{"kmsKeyId": class})
		})
		return id, err
	}
	_, err := volume("alias/disks")
	require.ErrorContains(t, err, "may not use the KMS key "+arn)
	policy := p.create("RolePolicy", "driver", props{"role": role, "policy": `{"Version":"2012-10-17","Statement":[{"Effect":"Allow",` +
		`"Action":["kms:CreateGrant"],"Resource":["` + arn + `"]}]}`})
	id, err := volume("alias/disks")
	require.NoError(t, err)
	attach := func() (err error) {
		p.driver(func(s network.Storage, on network.Machine) { err = s.AttachVolume(on, id) })
		return err
	}
	require.NoError(t, attach())
	p.within(func(st *store.Store) {
		assert.Equal(t, map[string]string{id: arn}, aws.Disks(st, "us-east-1", false))
	})
	require.NoError(t, p.remove("RolePolicy", policy))
	assert.ErrorContains(t, attach(), "may not use")
	require.NoError(t, p.remove("Key", key))
	assert.ErrorContains(t, attach(), "is pending deletion")
}

// TestVolumesOfGoogleCloud: Compute Engine uses the key by its own right, which no update takes back.
func TestVolumesOfGoogleCloud(t *testing.T) {
	p := newGoogle(t)
	p.create("Instance", "control-plane", p.machine("control-plane", "us-east4-a", p.workers))
	ring := p.create("KeyRing", "ring", props{"location": "us-east4", "name": "ring"})
	key := p.create("CryptoKey", "disks", props{"keyRing": ring, "name": "disks"})
	var id string
	try := func() (err error) {
		p.driver(func(s network.Storage, on network.Machine) {
			if id == "" {
				id, err = s.CreateVolume(on, on, "pvc-1", map[string]string{"disk-encryption-kms-key": key})
			}
			if err == nil {
				err = s.AttachVolume(on, id)
			}
		})
		return err
	}
	require.ErrorContains(t, try(), "Cloud KMS error when using key "+key)
	p.create("CryptoKeyIAMMember", "disks", props{"cryptoKeyId": key, "role": "roles/cloudkms.cryptoKeyEncrypterDecrypter",
		"member": "serviceAccount:service-" + gcp.ProjectNumber + "@compute-system.iam.gserviceaccount.com"})
	require.NoError(t, try())
	p.within(func(st *store.Store) { assert.Equal(t, key, gcp.Disks(st)["pvc-1"]) })
	require.NoError(t, p.remove("CryptoKey", key))
	assert.ErrorContains(t, try(), "Cloud KMS error when using key "+key)
}
