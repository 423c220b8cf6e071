package talos

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/inferadb/infra/simulator/memo"
)

// Memory is where the machines' disks are kept between two operations: the store, beside the clouds' resources.
type Memory interface {
	Talos(key string) json.RawMessage
	TalosKeys() []string
	SetTalos(key string, value json.RawMessage)
}

// Disk is what a machine remembers, and what is wrong with it.
type Disk struct {
	// Config is the running configuration. Talos reads user data at the first boot only; from then on this counts.
	// Staged is one that waits for the next boot.
	Config string `json:"config"`
	Staged string `json:"staged,omitempty"`
	// Started is when the cloud began to make the machine.
	Started time.Time `json:"started,omitzero"`
	// Talos is the version that runs, Schematic that of its image; empty for an image that is not the Image Factory's.
	Talos     string `json:"talos,omitempty"`
	Schematic string `json:"schematic,omitempty"`
	// Installed is an image that runs from the next boot on.
	Installed string `json:"installed,omitempty"`
	// Pulled means that the machine once had its time and its images from the internet.
	Pulled bool `json:"pulled,omitempty"`
	// Certified means that the machine has the certificates that it got for its tokens. It shows the tokens no more.
	Certified bool `json:"certified,omitempty"`
	// Images are the references that the machine was told to pull.
	Images []string `json:"images,omitempty"`
	// Etcd names the etcd cluster whose data the machine has; empty without data.
	Etcd string `json:"etcd,omitempty"`
	// Left means that the machine left etcd on request. It joins again at its next boot.
	Left bool `json:"left,omitempty"`
	// Wiped means that the whole system disk was wiped: there is nothing left to boot.
	Wiped bool `json:"wiped,omitempty"`
	// Off means that the machine was shut down from within, Rebooting that it is between two boots.
	Off       bool `json:"off,omitempty"`
	Rebooting bool `json:"rebooting,omitempty"`
	// Boots counts the boots after the first one.
	Boots  int    `json:"boots,omitempty"`
	Faults Faults `json:"faults,omitempty"`
}

// down reports whether the machine does not answer.
func (d *Disk) down() bool { return d.Off || d.Rebooting || d.Faults.Has(FaultUnreachable) }

// Boot starts the machine again: what has waited for that takes effect.
func (d *Disk) Boot() {
	d.Boots++
	d.Left, d.Rebooting = false, false
	if d.Staged != "" {
		d.Config, d.Staged = d.Staged, ""
	}
	if d.Installed != "" && !d.Faults.take(FaultOldVersion) {
		d.Talos, d.Schematic = versionOf(d.Installed), schematicOf(d.Installed)
	}
	d.Installed = ""
	d.Faults.take(FaultUnreachable)
	if d.Faults.take(FaultNoReturn) {
		d.Faults[FaultUnreachable] = ""
	}
}

// Reset wipes partitions, or the whole disk without any. A machine that does not stay on is off after its reboot.
func (d *Disk) Reset(labels []string, staysOn bool) {
	if len(labels) == 0 || slices.Contains(labels, "EPHEMERAL") {
		d.Etcd, d.Images = "", nil
	}
	if len(labels) == 0 {
		d.Wiped, d.Config = true, ""
	}
	d.Off = !staysOn
}

// Etcd is the etcd of a cluster.
type Etcd struct {
	// Name is another one after each bootstrap: data of an earlier etcd is of no use in a later one.
	Name string `json:"name"`
	// Members is the member list. A deleted machine stays on it until its member is removed.
	Members []Member `json:"members"`
	// Serial counts the bootstraps and the members that there ever were.
	Serial int `json:"serial"`
	// Objects are what the control planes have created in Kubernetes, in order, and the nodes.
	Objects []Object `json:"objects,omitempty"`
	// Created are the digests of the manifests that have been created.
	Created []string `json:"created,omitempty"`
}

// Member is an entry of etcd's member list.
type Member struct {
	// ID is what talosctl shows: 16 hexadecimal digits.
	ID      string `json:"id"`
	Machine string `json:"machine"`
	Name    string `json:"name"`
	Address string `json:"address"`
	// Real means that a running etcd has the member, under this id.
	Real bool `json:"real,omitempty"`
}

const (
	disks = "disk/"
	etcds = "etcd/"
)

// ChangeDisk edits what a machine remembers.
func ChangeDisk(memory Memory, machine string, edit func(*Disk)) error {
	return change(memory, disks, machine, recallDisk, edit)
}

// ChangeEtcd edits what is kept of a cluster's etcd.
func ChangeEtcd(memory Memory, cluster string, edit func(*Etcd)) error {
	return change(memory, etcds, cluster, recallEtcd, edit)
}

func change[T any](memory Memory, prefix, id string, read func(Memory, string) (*T, error), edit func(*T)) error {
	value, err := read(memory, id)
	if err != nil {
		return err
	}
	if value == nil {
		return fmt.Errorf("store: there is no %s%s", prefix, id)
	}
	edit(value)
	return keep(memory, prefix, id, value)
}

// The clouds look at all machines whenever one comes or goes. A control plane's disk holds Cilium's manifests, and so
// does etcd.
var (
	recalledDisks memo.Cache[Disk]
	recalledEtcds memo.Cache[Etcd]
)

// recallDisk reads the disk of a machine: nil if it has none. It belongs to the caller.
func recallDisk(m Memory, machine string) (*Disk, error) {
	disk, err := recall(m, &recalledDisks, disks+machine)
	if disk != nil {
		disk.Images, disk.Faults = slices.Clone(disk.Images), maps.Clone(disk.Faults)
	}
	return disk, err
}

// recallEtcd reads the etcd of a cluster: nil if it has none. It belongs to the caller, but for the content of its
// objects, which is replaced and never edited.
func recallEtcd(m Memory, cluster string) (*Etcd, error) {
	e, err := recall(m, &recalledEtcds, etcds+cluster)
	if e != nil {
		e.Members, e.Objects, e.Created = slices.Clone(e.Members), slices.Clone(e.Objects), slices.Clone(e.Created)
	}
	return e, err
}

// recall returns a shallow copy of what is kept under a key: nil if nothing is.
func recall[T any](m Memory, recalled *memo.Cache[T], key string) (*T, error) {
	text := m.Talos(key)
	if text == nil {
		return nil, nil
	}
	value, err := memo.Decode(recalled, []byte(text), func(text []byte) (value T, err error) {
		err = json.Unmarshal(text, &value)
		return value, err
	})
	if err != nil {
		return nil, fmt.Errorf("store: %s: %w", key, err)
	}
	return &value, nil
}

// keep writes value under prefix+id.
func keep(m Memory, prefix, id string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("store: %s%s: %w", prefix, id, err)
	}
	m.SetTalos(prefix+id, text)
	return nil
}

// kept lists the ids under a prefix.
func kept(m Memory, prefix string) []string {
	var ids []string
	for _, key := range m.TalosKeys() {
		if id, ok := strings.CutPrefix(key, prefix); ok {
			ids = append(ids, id)
		}
	}
	return ids
}
