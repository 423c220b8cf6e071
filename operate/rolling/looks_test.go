package rolling

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/inferadb/infra/operate/observe"
	"github.com/stretchr/testify/assert"
)

// slowLook takes a second, and counts itself.
func slowLook(count *int) func(context.Context) *observe.Observation {
	return func(ctx context.Context) *observe.Observation {
		o := &observe.Observation{Time: time.Now()}
		if ctx.Err() == nil {
			*count++
		}
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			o.APIError = "interrupted"
		}
		return o
	}
}

// TestRunsShareLooksThatBeginAfterTheyAsk: fifty ask one after the other while the first look is under way.
func TestRunsShareLooksThatBeginAfterTheyAsk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		looks, count := NewLooks(), 0
		var runs []func()
		for i := range 50 {
			runs = append(runs, func() {
				time.Sleep(time.Duration(i) * time.Millisecond)
				asked := time.Now()
				o := looks.next(t.Context(), slowLook(&count))
				assert.False(t, o.Time.Before(asked))
				assert.Zero(t, o.Away, "another run has written into it")
				o.Away = 1
			})
		}
		observe.InParallel(runs...)
		assert.Equal(t, 2, count)
	})
}

// TestAnInterruptedLookIsNotShared: the second look is cut off, and the run that waits behind it looks by itself. One
// that is interrupted while it waits returns at once.
func TestAnInterruptedLookIsNotShared(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		looks, count, start := NewLooks(), 0, time.Now()
		ask := func(after, limit time.Duration, problem string) func() {
			return func() {
				ctx, cancel := context.WithTimeout(t.Context(), limit)
				defer cancel()
				time.Sleep(after)
				assert.Equal(t, problem, looks.next(ctx, slowLook(&count)).APIError)
				assert.LessOrEqual(t, time.Since(start), limit)
			}
		}
		observe.InParallel(ask(0, time.Hour, ""), ask(time.Millisecond, 1500*time.Millisecond, "interrupted"),
			ask(2*time.Millisecond, time.Hour, ""), ask(3*time.Millisecond, 500*time.Millisecond, "interrupted"))
		assert.Equal(t, 3, count)
	})
}
