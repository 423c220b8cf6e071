package rolling

import (
	"context"
	"sync/atomic"

	"github.com/inferadb/infra/operate/observe"
)

// Looks are those of runs that work on machines at the same time. Each waits for the gates by itself, and a look asks
// every node: with looks of their own, fifty of them would ask each node fifty times at once.
type Looks struct {
	// turn lets one look at a time, and guards last and number.
	turn  chan struct{}
	begun atomic.Int64
	// last is the latest look that came to its end, and number how many had begun with it.
	last   *observe.Observation
	number int64
}

// NewLooks returns what the runs of one batch share.
func NewLooks() *Looks { return &Looks{turn: make(chan struct{}, 1)} }

// next returns a look that has begun after the call, so that no gate passes on what was seen earlier. The observation
// is the caller's, and what it points to is only read. A caller may wait for two looks: one under way, and its own.
func (l *Looks) next(ctx context.Context, look func(context.Context) *observe.Observation) *observe.Observation {
	if l == nil {
		return look(ctx)
	}
	before := l.begun.Load()
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
		return look(ctx)
	}
	if l.number <= before {
		number := l.begun.Add(1)
		o := look(ctx)
		// A run whose node reboots goes on after an interruption, and needs a whole look.
		if ctx.Err() != nil {
			return o
		}
		l.last, l.number = o, number
	}
	own := *l.last
	return &own
}
