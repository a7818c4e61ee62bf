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

// AwaitRegular implements [stage.SteadyState].
func (s *Steady) AwaitRegular(ctx context.Context) error {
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

// hasAwaitBehind reports whether a step is about the first start, and the next one awaits the steady state. Such a step must be the first,
// and it ends the learning, so the wait would come too late.
func (s *Steady) hasAwaitBehind(st *plan.Step) bool {
	early, canBeEarly := st.Action.(stage.Early)
	timeline := s.on.Plan.Timeline
	if !canBeEarly || !early.InFirstStart() || len(timeline) < 2 {
		return false
	}
	next, waits := timeline[1].Action.(*step.Await)
	return waits && next.Steady
}
