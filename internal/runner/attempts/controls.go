package attempts

import (
	"cmp"
	"context"

	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/harness/record"
)

// makeRun makes the run that a verdict needs.
func (c *liveAttempt) makeRun(ctx context.Context, v attempt.Verdict) error {
	switch v.Needs {
	case attempt.Calm:
		c.runCalmly(ctx, v.Needs)
		return ctx.Err()
	case attempt.Clean:
		clean := requestOf(c.step)
		clean.MakeClean()
		return c.runWithFault(ctx, v.Needs, c.controlWith(v.Needs, clean))
	case attempt.Refused:
		return c.runWithFault(ctx, v.Needs, c.control(v.Needs, atCall(v.Run.Evidence.Call, v.Run.Nth, request.Refuse)))
	case attempt.SlowCall:
		hold := atCall(v.Run.Slowed.Call, v.Run.Slowed.Nth, c.delay())
		hold.For = yamlfile.Duration(v.Run.Slowed.Took)
		return c.runWithFault(ctx, v.Needs, c.control(v.Needs, hold))
	case attempt.Stalled:
		return c.runStalled(ctx, v.Run.IsOfJob)
	}
	return c.runWithFault(ctx, v.Needs, c.step)
}

// control returns a step that picks the same nodes as that of the attempt.
func (c *liveAttempt) control(role attempt.Role, action stage.Action) *plan.Step {
	return &plan.Step{Name: c.step.Name + "-" + string(role), ID: c.step.Seed(), Within: c.step.Within, Action: action}
}

// controlWith returns a control with another fault at the same request.
func (c *liveAttempt) controlWith(role attempt.Role, r fault.Request) *plan.Step {
	each := []fault.Request{r}
	for _, other := range fault.RequestsOf(c.step.Action) {
		if other.Name != r.Name {
			each = append(each, other)
		}
	}
	return c.control(role, &fault.Requests{Each: each})
}

// delay returns the action that only waits where the fault acts.
func (c *liveAttempt) delay() request.Action {
	if c.record.Action.AtReply() {
		return request.HoldReply
	}
	return request.Hold
}

func atCall(name string, nth int, then request.Action) *fault.Request {
	return &fault.Request{From: selector.Of(selector.Clients), Name: name, Narrow: true, Nth: nth, Then: then}
}

// runStalled stops all background work at the moment of the fault. It goes on when the tests have had as long as under the fault, and the
// one that waited has given up: an earlier end would let a retry through, and that test would see its effect twice.
func (c *liveAttempt) runStalled(ctx context.Context, isJob bool) error {
	s, endStall, err := c.beginStalled(ctx, isJob)
	enough := record.Monotonic() + int64(c.lasted)
	hasGoneOn := func(t *attempt.Traffic) bool { return t.HasWrittenSince(enough) }
	for err == nil && !s.isOver() && !c.Recorder.holds(hasGoneOn) {
		err = sleep.For(ctx, lookPause)
	}
	err = cmp.Or(err, endStall())
	<-s.over
	c.conclude(ctx, s)
	return err
}

// beginStalled starts the suite, and returns when background work has been stopped where the fault would act.
func (c *liveAttempt) beginStalled(ctx context.Context, isJob bool) (s *suiteRun, end func() error, err error) {
	r := requestOf(c.step)
	isFromStart := actsAtRest(c.step) || r.Times > 0 // a series may have begun in an earlier run
	if r.Then != "" && !isFromStart {
		return c.beginStalledAt(ctx, r, isJob)
	}
	s = c.begin(ctx, attempt.Stalled, func(*suiteRun) {})
	if !isFromStart {
		c.awaitMiddle(ctx, s)
	}
	s.struck = record.Monotonic()
	endStall := c.Faults.Stall(nil, false)
	return s, func() error {
		endStall()
		return nil
	}, nil
}

// beginStalledAt holds the request of the fault, too, unless a call waits for it.
func (c *liveAttempt) beginStalledAt(ctx context.Context, r fault.Request, isJob bool) (s *suiteRun, end func() error, err error) {
	r.Then = c.delay()
	r.For = 0
	hold := c.controlWith(attempt.Stalled, r)
	endStall := func() {}
	s, err = c.beginArmed(ctx, attempt.Stalled, hold, func(set *trap.Set) { endStall = c.Faults.Stall(set, isJob) })
	if s.strike != nil && s.strike.Hit().Call != request.NoCall && !isJob {
		s.strike.Release()
	}
	return s, func() error {
		endStall()
		return c.end(ctx, hold)
	}, err
}
