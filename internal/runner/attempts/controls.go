package attempts

import (
	"cmp"
	"context"

	"whitewater/internal/base/sleep"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/harness/record"
)

// makeRun makes the run that a verdict needs.
func (c *course) makeRun(ctx context.Context, v attempt.Verdict) error {
	switch v.Needs {
	case attempt.Calm:
		c.runCalmly(ctx, v.Needs)
		return ctx.Err()
	case attempt.Clean:
		clean := requestOf(c.step)
		clean.MakeClean()
		return c.runWithFault(ctx, v.Needs, c.controlWith(v.Needs, clean))
	case attempt.SlowCall:
		return c.runWithFault(ctx, v.Needs, c.control(v.Needs, c.holdOf(v.Run.Slowed)))
	case attempt.Stalled:
		return c.runStalled(ctx)
	}
	return c.runWithFault(ctx, v.Needs, c.step)
}

// control returns a step that picks the same nodes as that of the attempt.
func (c *course) control(role attempt.Role, action stage.Action) *plan.Step {
	return &plan.Step{Name: c.step.Name + "-" + string(role), ID: c.step.Seed(), Within: c.step.Within, Action: action}
}

// controlWith returns a control with another fault at the same request.
func (c *course) controlWith(role attempt.Role, r fault.Request) *plan.Step {
	each := []fault.Request{r}
	for _, other := range fault.RequestsOf(c.step.Action) {
		if other.Name != r.Name {
			each = append(each, other)
		}
	}
	return c.control(role, &fault.Requests{Each: each})
}

// delay returns the action that only waits where the fault acts.
func (c *course) delay() request.Action {
	if c.record.Action.AtReply() {
		return request.HoldReply
	}
	return request.Hold
}

func (c *course) holdOf(slow attempt.Delay) *fault.Request {
	return &fault.Request{From: selector.Of(selector.Clients), Name: slow.Call, Narrow: true, Nth: slow.Nth, Then: c.delay(), For: yamlfile.Duration(slow.Took)}
}

// runStalled stops all background work at the moment of the fault. It goes on when the tests have had as long as under the fault, and the
// one that waited has given up: an earlier end would let a retry through, and that test would see its effect twice.
func (c *course) runStalled(ctx context.Context) error {
	s, hold, err := c.beginUntilFault(ctx)
	var job request.Hit
	if s.strike != nil && c.wasInCall(s.strike.Hit()) {
		s.strike.Release()
	} else if s.strike != nil {
		job = s.strike.Hit()
	}
	endStall := c.Stage.Cluster.LAN().Trap().Stall(job)
	enough := record.Monotonic() + int64(c.lasted)
	hasGoneOn := func(t *attempt.Traffic) bool { return t.HasWrittenSince(enough) }
	for err == nil && !s.isOver() && !c.Recorder.holds(hasGoneOn) {
		err = sleep.For(ctx, lookPause)
	}
	endStall()
	if hold != nil {
		err = cmp.Or(err, c.end(ctx, hold))
	}
	<-s.over
	c.conclude(ctx, s)
	return err
}

// beginUntilFault starts the suite, and returns where the fault would act. A request there waits until the step "hold" is ended.
func (c *course) beginUntilFault(ctx context.Context) (s *suiteRun, hold *plan.Step, err error) {
	if r := requestOf(c.step); r.Then != "" && !actsAtRest(c.step) {
		r.Then = c.delay()
		r.For = 0
		r.Times = 0
		hold = c.controlWith(attempt.Stalled, r)
		s, err = c.beginArmed(ctx, attempt.Stalled, hold)
		return s, hold, err
	}
	s = c.begin(ctx, attempt.Stalled, func(*suiteRun) {})
	if !actsAtRest(c.step) {
		c.awaitMiddle(ctx, s)
	}
	s.struck = record.Monotonic()
	return s, nil, nil
}

// wasInCall tells a request for which a call waits from a job, which can fall within a call by chance.
func (c *course) wasInCall(hit request.Hit) bool {
	route := attempt.Route{From: c.Recorder.services[hit.Caller], To: c.Recorder.services[hit.Callee], Name: hit.Name}
	return hit.Call != request.NoCall && (requestOf(c.step).IsInCall() || !c.baseline.IsJob(route))
}
