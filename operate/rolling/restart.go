package rolling

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/drain"
	"github.com/inferadb/infra/operate/lock"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/siderolabs/talos/pkg/machinery/api/machine"
	"github.com/siderolabs/talos/pkg/machinery/client"
)

// Way returns the client and the context for a machine: through itself for a control plane, else through one that
// answers.
func (r *Run) Way(ctx context.Context, o *observe.Observation, m clients.Machine) (*client.Client, context.Context) {
	return r.Op.Talos.Reach(ctx, m, r.forwarder(o).Name)
}

// forwarder returns a control plane that answers, or the first.
func (r *Run) forwarder(o *observe.Observation) *observe.Node {
	if i := slices.IndexFunc(o.ControlPlanes(), func(n *observe.Node) bool { return n.TalosError == "" }); i >= 0 {
		return o.Nodes[i]
	}
	return o.Nodes[0]
}

// PrepareRestart drains a node, and lets it hand the leadership of etcd over.
func (r *Run) PrepareRestart(
	ctx context.Context,
	o *observe.Observation,
	n *observe.Node,
) (*observe.Observation, error) {
	// The node is whole, so the note is left over. With the cordon, the gates would take it for one that leaves.
	if o.Leaving[n.Name] != "" && !o.IsLeaving(n) {
		if err := lock.Note(ctx, r.Op.Kubernetes, observe.LeavingPrefix+n.Name, ""); err != nil {
			return nil, fmt.Errorf("the lock keeps an old note that it leaves: %s", clients.Reason(err))
		}
	}
	if err := r.empty(ctx, o, n); err != nil {
		return nil, err
	}
	// Other nodes may have failed during the drain.
	o, err := r.WaitForGates(ctx, 1)
	if err == nil {
		err = r.giveUpLeadership(ctx, o, n)
	}
	if err == nil {
		err = r.Lock.Check(ctx)
	}
	return o, err
}

// Restart takes one node away and brings it back: drain, hand the leadership of etcd over, reboot by the function, and
// wait until the node is what it should be.
func (r *Run) Restart(ctx context.Context, o *observe.Observation, n *observe.Node,
	reboot func(context.Context, *observe.Observation, *observe.Node) error) error {
	o, err := r.PrepareRestart(ctx, o, n)
	// Until here a person can interrupt it. A node that reboots is waited for.
	ctx = context.WithoutCancel(ctx)
	if err != nil {
		return errors.Join(err, r.Restore(ctx, n))
	}
	n = o.Node(n.Name)
	if n.ControlPlane {
		r.Started[n.Name] = n.StaticPods[observe.Components[0]].Started
	}
	if err := reboot(ctx, o, n); err != nil {
		return errors.Join(err, r.Restore(ctx, n))
	}
	if err := r.back(ctx, o, n); err != nil {
		return err
	}
	return r.Finish(ctx, n)
}

// Reboot has a node reboot. A connection that breaks is no answer: the node may have begun.
func (r *Run) Reboot(ctx context.Context, o *observe.Observation, n *observe.Node) error {
	ctx, cancel := context.WithTimeout(ctx, r.Node)
	defer cancel()
	c, ctx := r.Way(ctx, o, n.Machine)
	r.Logf("%s: rebooting", n.Name)
	if err := c.Reboot(ctx); !clients.MayHaveBegun(err) {
		return fmt.Errorf("it refused to reboot: %s", clients.Reason(err))
	}
	return nil
}

// empty cordons and drains a node, unless no other could take its pods.
func (r *Run) empty(ctx context.Context, o *observe.Observation, n *observe.Node) error {
	if n.Kubernetes == nil {
		r.Logf("%s: Kubernetes has no such node, so nothing is drained", n.Name)
		return nil
	}
	if !n.RunsPods() {
		r.Logf("%s: its kubelet would end no pod, so nothing is drained", n.Name)
		return nil
	}
	others := 0
	for _, k := range o.KubernetesNodes() {
		if k.Name != n.Kubernetes.Name && k.Ready && k.Cordoned == "" {
			others++
		}
	}
	if others == 0 {
		r.Logf("%s: no other node could take its pods, so it is not drained", n.Name)
		return nil
	}
	if n.Kubernetes.Cordoned == "" {
		if err := drain.Cordon(ctx, r.Op.Kubernetes, n.Kubernetes.Name, r.Again); err != nil {
			return fmt.Errorf("it cannot be cordoned: %s", clients.Reason(err))
		}
	}
	wait := progress.Begin(ctx, r.Out, r.Drain)
	defer wait.End()
	wait.For("%s: draining", n.Name)
	return drain.Node(ctx, r.Op.Kubernetes, n.Kubernetes.Name, r.Drain, r.Poll, func(pod string) {
		wait.For("%s: draining: %s", n.Name, pod)
	})
}

// Restore uncordons a node that a command has cordoned.
func (r *Run) Restore(ctx context.Context, n *observe.Node) error {
	// Cordoned is from before: a node that a person cordoned stays so.
	if k := n.Kubernetes; k == nil || k.Cordoned != "" && k.Cordoned != drain.ByUpgrade {
		return nil
	}
	if err := drain.Uncordon(ctx, r.Op.Kubernetes, n.Kubernetes.Name); err != nil {
		return fmt.Errorf("it stays cordoned: %s; run: kubectl uncordon %s, and kubectl annotate node %s %s-",
			clients.Reason(err), n.Kubernetes.Name,
			n.Kubernetes.Name, drain.CordonedByUs)
	}
	return nil
}

// giveUpLeadership has the leader of etcd hand over, so that its reboot costs no election.
func (r *Run) giveUpLeadership(ctx context.Context, o *observe.Observation, n *observe.Node) error {
	if leader := o.Leader(); leader == nil || leader.Name != n.Name || len(o.ControlPlanes()) == 1 {
		return nil
	}
	c, limited := r.Way(ctx, o, n.Machine)
	limited, cancel := context.WithTimeout(limited, r.Op.Limit)
	defer cancel()
	if _, err := c.EtcdForfeitLeadership(limited, &machine.EtcdForfeitLeadershipRequest{}); err != nil {
		return fmt.Errorf("it leads etcd and did not hand over: %s", clients.Reason(err))
	}
	after, err := r.WaitForGates(ctx, 1)
	if err != nil {
		return err
	}
	if leader := after.Leader(); leader == nil || leader.Name == n.Name {
		return errors.New("it still leads etcd after it was asked to hand over")
	}
	return nil
}

// back waits until a node has booted again with the version. A node whose new system did not start has booted its old
// one: that is no success.
// https://docs.siderolabs.com/talos/v1.13/configure-your-talos-cluster/lifecycle-management/upgrading-talos
func (r *Run) back(ctx context.Context, o *observe.Observation, n *observe.Node) error {
	wait := progress.Begin(ctx, r.Out, r.Node)
	defer wait.End()
	wait.For("%s: waiting until it has booted", n.Name)
	for {
		version, boot, err := r.identity(ctx, o, n)
		switch {
		case err != nil, boot == n.BootID:
		case observe.Compare(version, r.Target.Talos) == 0:
			r.Logf("%s: is back with Talos %s", n.Name, version)
			return nil
		default:
			return fmt.Errorf("it came back with Talos %s: the new version did not start, and it fell back; look at: "+
				"talosctl -n %s dmesg", version, n.Address)
		}
		if wait.Late() {
			if err != nil {
				return fmt.Errorf(
					"it did not come back in %s: %s; look at the machine's console",
					r.Node,
					clients.Reason(err),
				)
			}
			return fmt.Errorf("it did not reboot in %s; look at: talosctl -n %s dmesg", r.Node, n.Address)
		}
		if err := progress.Pause(ctx, r.Poll); err != nil {
			return err
		}
	}
}

// identity asks a node for its version and its boot. The connection is a new one: a node that boots by kexec does not
// end those that it had, and a question on one of them would hang.
func (r *Run) identity(ctx context.Context, o *observe.Observation, n *observe.Node) (version, boot string, err error) {
	ctx, cancel := context.WithTimeout(ctx, r.Op.Limit)
	defer cancel()
	through := n.Machine
	if !n.ControlPlane {
		through = r.forwarder(o).Machine
	}
	c, err := r.Op.Talos.Connect(ctx, through)
	if err != nil {
		return "", "", err
	}
	defer c.Close()
	if !n.ControlPlane {
		ctx = client.WithNode(ctx, n.Address)
	}
	return clients.BootOf(ctx, c)
}

// Finish waits until the cluster bears the next node's absence, and lets pods onto this one again.
func (r *Run) Finish(ctx context.Context, n *observe.Node) error {
	if _, err := r.WaitForGates(ctx, 2); err != nil {
		return err
	}
	return r.Restore(ctx, n)
}
