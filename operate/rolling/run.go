package rolling

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/inferadb/infra/cluster"
	"github.com/inferadb/infra/operate/clients"
	"github.com/inferadb/infra/operate/deployed"
	"github.com/inferadb/infra/operate/gates"
	"github.com/inferadb/infra/operate/lock"
	"github.com/inferadb/infra/operate/observe"
	"github.com/inferadb/infra/operate/progress"
	"github.com/inferadb/infra/operate/saved"
	"github.com/inferadb/infra/operate/snapshot"
	"github.com/inferadb/infra/operate/stackfile"
)

// Settings are what the commands share that change running clusters.
type Settings struct {
	Stack *deployed.Stack
	// Target are the versions; an empty one is that of the mark, or of the stack file.
	Target cluster.Upgrade
	// DryRun prints the plan and asks the gates, and writes nothing anywhere.
	DryRun bool
	// Accept names gates that may be violated.
	Accept []string
	// MaxUnavailable is how many workers of a pool may be away at once. Control planes and the workers of a stateful
	// pool go one by one.
	MaxUnavailable int
	// Drain, Node, Leave and Gate are how long a drain, a node's reboot, its leaving for good and a gate may take.
	Drain, Node, Leave, Gate time.Duration
	// Poll is how long to wait between two looks, Settle between the two that must both find nothing.
	Poll, Settle time.Duration
	// Renew is how often the lock is renewed. A lock that was not renewed for four intervals is taken over.
	Renew time.Duration
	// Snapshots is the folder for a snapshot of each etcd before the first change.
	Snapshots string
	// Out is where plan and progress go, Confirm asks whether to go on.
	Out     io.Writer
	Confirm func() error

	// Again is the command that goes on after an interruption. The lock and the nodes have it, for whoever finds them.
	Again string
}

// Run is the work of a command on one cluster.
type Run struct {
	*Settings
	Op   *observe.Operator
	Lock *lock.Lock
	// Away are other machines that are being worked on at the same time: no gate asks for them.
	Away []string
	// Looks are shared with the runs that work on those; nil if there are none.
	Looks *Looks
	// MoreRoom means that the reboots give etcd a larger quota: no gate asks how full its database is.
	MoreRoom bool
	// Started are when a control plane's components had started before its reboot.
	Started map[string]time.Time
}

// Open connects to the clusters: the secondaries first, the primary last.
func (s *Settings) Open(ctx context.Context) ([]*Run, error) {
	clusters := slices.Clone(s.Stack.Clusters)
	slices.SortStableFunc(
		clusters,
		func(a, b *deployed.Cluster) int { return observe.TrueFirst(b.Want.Primary, a.Want.Primary) },
	)
	var runs []*Run
	for _, c := range clusters {
		op, err := observe.Open(context.WithoutCancel(ctx), c)
		if err != nil {
			return nil, err
		}
		runs = append(runs, &Run{Settings: s, Op: op, Started: map[string]time.Time{}})
	}
	return runs, nil
}

// CheckAccept refuses gates that cannot be accepted.
func (s *Settings) CheckAccept() error {
	for _, name := range s.Accept {
		if !slices.ContainsFunc(gates.Gates, func(g gates.Gate) bool { return g.Name == name && g.Acceptable }) {
			return progress.Refuse("--accept: there is no gate %q that can be accepted; they are snapshots, "+
				"nodes, system, databases, drain, manifests and removed", name)
		}
	}
	return nil
}

// Blocking returns the findings of gates that are not accepted.
func (s *Settings) Blocking(found []gates.Finding) []gates.Finding {
	return slices.DeleteFunc(found, func(f gates.Finding) bool { return slices.Contains(s.Accept, f.Gate) })
}

// Look asks all nodes and the API.
func (r *Run) Look(ctx context.Context) *observe.Observation {
	wait := progress.Begin(ctx, r.Out, 2*r.Op.Limit)
	defer wait.End()
	wait.Title("looking at " + r.Op.Cluster.Name)
	return r.Op.Observe(ctx)
}

// Refuse prints what is in the way, and returns an error if anything is. A look that a person interrupted shows
// nothing.
func (s *Settings) Refuse(ctx context.Context, problems []gates.Finding, what string) error {
	if ctx.Err() != nil {
		return progress.Interrupt("interrupted; nothing was changed")
	}
	for _, f := range problems {
		fmt.Fprintf(s.Out, "  refused by %s: %s\n", f.Gate, f)
	}
	if len(problems) == 0 {
		return nil
	}
	return progress.Refuse("%d gates refuse the %s; nothing was changed", len(problems), what)
}

// LockAll takes the lock of each cluster.
func (s *Settings) LockAll(ctx context.Context, runs []*Run) error {
	seen := make([]lock.Sighting, len(runs))
	for i, r := range runs {
		seen[i] = lock.Look(ctx, r.Op.Kubernetes)
	}
	for i, r := range runs {
		var err error
		if r.Lock, err = seen[i].Acquire(ctx, s.Out, s.Renew, s.Again); err != nil {
			var locked *progress.ExitError
			if errors.As(err, &locked) {
				return err
			}
			return progress.Refuse("the lock cannot be taken: %s; nothing was changed", clients.Reason(err))
		}
	}
	return nil
}

// SaveAll writes a snapshot of each cluster's etcd, and refuses to go on if one does not restore.
func (s *Settings) SaveAll(ctx context.Context, runs []*Run) error {
	for _, r := range runs {
		wait := progress.Begin(ctx, s.Out, snapshot.Limit)
		wait.For("saving etcd of %s, and restoring it as a test", r.Op.Cluster.Name)
		keys := saved.KeysOf(r.Op.Cluster.Name, s.Stack.State)
		done, err := saved.Folder(s.Snapshots).Save(ctx, r.Op, keys, 0)
		wait.End()
		switch {
		case err == nil:
			s.Logf("etcd of %s is saved in %s, which %s", r.Op.Cluster.Name, done.Path, done.Proof)
		case done.Path == "":
			return progress.Refuse("%w; nothing was changed", err)
		case !slices.Contains(s.Accept, "snapshots"):
			return progress.Refuse("%w\nNothing was changed. To go on without: ARGS=--accept=snapshots", err)
		default:
			s.Logf("etcd of %s: %s; accepted", r.Op.Cluster.Name, err)
		}
	}
	return nil
}

// CloseRuns gives the locks back and ends the connections.
func CloseRuns(ctx context.Context, runs []*Run) {
	for _, r := range runs {
		if r.Lock != nil {
			r.Lock.Release(ctx)
		}
		_ = r.Op.Close()
	}
}

// Logf writes a line with the time.
func (s *Settings) Logf(format string, arguments ...any) {
	fmt.Fprintf(s.Out, time.Now().Format(time.TimeOnly)+"  "+format+"\n", arguments...)
}

// WaitForGates waits until the gates of an upgrade find nothing.
func (r *Run) WaitForGates(ctx context.Context, passes int) (*observe.Observation, error) {
	return r.WaitUntilNone(ctx, passes, r.Afresh(ctx, r.InTheWay))
}

// WaitUntilNone looks at a cluster until there are no findings, as many times in a row as given by passes, and returns
// the last look. The error names what was found at the end of the limit.
func (r *Run) WaitUntilNone(ctx context.Context, passes int, find func(*observe.Observation) []gates.Finding) (
	*observe.Observation, error) {
	wait, passed := progress.Begin(ctx, r.Out, r.Gate), 0
	defer wait.End()
	for {
		o := r.Looks.next(ctx, r.Op.Observe)
		if ctx.Err() != nil {
			return o, errors.New("interrupted while waiting for the gates")
		}
		found, next := find(o), r.Poll
		if len(found) == 0 {
			if passed++; passed >= passes {
				return o, nil
			}
			next = r.Settle
		} else {
			passed = 0
			if wait.Late() {
				return o, fmt.Errorf("gate %s did not pass in %s: %s", found[0].Gate, r.Gate, found[0])
			}
			wait.For("waiting for %s: %s", found[0].Gate, found[0])
		}
		// The next look finds that it was interrupted.
		_ = progress.Pause(ctx, next)
	}
}

// InTheWay returns the findings at which an upgrade stops. Machines of scaling groups come and go by themselves.
// Databases are asked before a machine is drained. From then until it takes pods again, a replica may wait for it,
// whose volume no other machine can reach.
func (r *Run) InTheWay(o *observe.Observation) []gates.Finding {
	o.Away, o.IgnoresSpace = len(r.Away), r.MoreRoom
	drained := isDraining(o)
	found := slices.DeleteFunc(
		gates.Findings(o, func(g gates.Gate) bool { return g.Upgrade && (g.Name != "databases" || !drained) }),
		func(f gates.Finding) bool {
			return f.Level == gates.Notice || slices.Contains(r.Away, f.Node) ||
				slices.ContainsFunc(o.GroupNodes, func(k *observe.KubernetesNode) bool { return k.Name == f.Node })
		},
	)
	for _, n := range o.ControlPlanes() {
		before, rebooted := r.Started[n.Name]
		now := n.StaticPods[observe.Components[0]].Started
		if rebooted && !now.IsZero() && !now.After(before) {
			found = append(found,
				gates.Finding{Gate: "api", Level: gates.Degraded, Node: n.Name,
					Problem: "its kube-apiserver has not started since the reboot"})
		}
	}
	return r.Blocking(found)
}

// Command returns a make target on the stack as a person types it again, with the gates that were accepted and
// the number of workers that may be away.
func (s *Settings) Command(target string) string {
	text := "make " + target + " STACK=" + s.Stack.Name
	var flags []string
	if len(s.Accept) > 0 {
		flags = append(flags, "--accept="+strings.Join(s.Accept, ","))
	}
	if s.MaxUnavailable > 1 {
		flags = append(flags, fmt.Sprint("--max-unavailable=", s.MaxUnavailable))
	}
	if len(flags) > 0 {
		text += " ARGS='" + strings.Join(flags, " ") + "'"
	}
	return text
}

// Stopped returns the error of work that did not come to its end, with the command that goes on.
func (s *Settings) Stopped(ctx context.Context, err error) error {
	var coded *progress.ExitError
	switch {
	case errors.As(err, &coded):
		return err
	case ctx.Err() != nil:
		return progress.Interrupt("%w; continue with: %s", err, s.Again)
	}
	return fmt.Errorf("%w; when that is mended, continue with: %s", err, s.Again)
}

// Forget takes an acknowledgment out of the stack file.
func (s *Settings) Forget(step string) error {
	file := s.Stack.StackFile()
	remove := func(text []byte) ([]byte, error) { return stackfile.Remove(text, deployed.AcknowledgeKey, step) }
	if err := stackfile.Edit(file, remove); err != nil {
		return err
	}
	s.Logf("%q is no longer in %s", step, file)
	return nil
}
