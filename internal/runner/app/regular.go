package app

import (
	"context"
	"time"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/pkg/harness/record"
)

// longestDoubt is how long the load goes on, at most, only to show whether a request is regular.
const longestDoubt = 15 * time.Second

var _ stage.Observed = (*Commands)(nil)

// AwaitRegular implements [stage.Observed].
func (c *Commands) AwaitRegular(ctx context.Context) error { return c.o.Steady.awaitRegular(ctx) }

func (s *Steady) awaitRegular(ctx context.Context) error {
	if s == nil {
		return nil
	}
	defer s.on.Doing.Wait("the load to show which requests are regular", longestDoubt)()
	deadline := record.Monotonic() + int64(longestDoubt)
	return s.await(ctx, func(now int64) string {
		load := s.load()
		if now > deadline || load == steady.Ended || load == steady.SelfChecked {
			return ""
		}
		return s.tracker.Undecided(now)
	})
}

// AwaitsSteady reports whether a step waits until the load has shown which requests are regular.
func AwaitsSteady(st *plan.Step) bool {
	wait, waits := st.Action.(*step.Await)
	return waits && wait.Steady
}

// hasAwaitBehind reports whether a step is about the first start, and a later one awaits the steady state. Such a step must be the first,
// and it ends the learning, so the wait would come too late.
func (s *Steady) hasAwaitBehind(st *plan.Step) bool {
	early, canBeEarly := st.Action.(stage.Early)
	return canBeEarly && early.InFirstStart() && plan.HasStep(s.on.Plan, AwaitsSteady)
}
