package attempts

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/pkg/harness/record"
)

// downTime is how long a node stays down.
const downTime = 500 * time.Millisecond

// suiteRun is a run of the suite that goes on beside a fault.
type suiteRun struct {
	attempt.Run
	over   chan struct{} // the run may be read once this is closed
	ended  int64
	struck int64        // when the fault began; 0: it has not
	strike *trap.Strike // nil: the fault is at no request
}

func (s *suiteRun) isOver() bool {
	select {
	case <-s.over:
		return true
	default:
		return false
	}
}

// requestOf returns the fault at a request that a step is about; an empty one if it has none. Further ones only bring that request out.
func requestOf(st *plan.Step) fault.Request {
	if all := fault.RequestsOf(st.Action); len(all) > 0 {
		return all[0]
	}
	return fault.Request{}
}

// actsAtRest reports whether the fault of a step comes before its run of the suite.
func actsAtRest(st *plan.Step) bool {
	_, stops := st.Action.(*fault.Stop)
	return stops || requestOf(st).Then.WhileIdle()
}

// runWithFault runs the suite once under the fault of a step.
func (c *liveAttempt) runWithFault(ctx context.Context, role attempt.Role, st *plan.Step) (err error) {
	var s *suiteRun
	switch {
	case actsAtRest(st):
		s, err = c.runAfter(ctx, role, st)
	case requestOf(st).Then != "":
		s, err = c.beginArmed(ctx, role, st, func(*trap.Set) {})
	default:
		s = c.begin(ctx, role, func(*suiteRun) {})
		c.awaitMiddle(ctx, s)
		s.struck, err = c.makeAndEnd(ctx, st)
	}
	<-s.over
	if err == nil && s.strike != nil {
		err = c.end(ctx, st)
	}
	c.conclude(ctx, s)
	return err
}

// begin starts the suite. "then" follows it, before the run counts as over.
func (c *liveAttempt) begin(ctx context.Context, role attempt.Role, then func(*suiteRun)) *suiteRun {
	s := &suiteRun{over: make(chan struct{})}
	c.Recorder.BeginSuite() // nobody must see the calls of the run before
	go func() {
		defer close(s.over)
		s.Run = c.runSuite(ctx, role)
		s.ended = record.Monotonic()
		then(s)
	}()
	return s
}

func (c *liveAttempt) runAfter(ctx context.Context, role attempt.Role, st *plan.Step) (*suiteRun, error) {
	if requestOf(st).Then.WhileIdle() {
		_ = sleep.For(ctx, request.LongIdle+request.LongIdle/5)
	}
	struck, err := c.makeAndEnd(ctx, st)
	s := c.begin(ctx, role, func(*suiteRun) {})
	s.struck = struck
	return s, err
}

func (c *liveAttempt) awaitMiddle(ctx context.Context, s *suiteRun) {
	isHalfDone := func(t *attempt.Traffic) bool { return 2*t.Calls() >= c.baseline.Calls() }
	for !s.isOver() && !c.Recorder.holds(isHalfDone) {
		if sleep.For(ctx, lookPause) != nil {
			return
		}
	}
}

// makeAndEnd returns when the fault of a step began; 0 if it did not.
func (c *liveAttempt) makeAndEnd(ctx context.Context, st *plan.Step) (began int64, err error) {
	began = record.Monotonic()
	made, err := c.Faults.Do(ctx, st, nil)
	if err != nil || len(made) == 0 || (made[0].Request == nil && requestOf(st).Then != "") {
		return 0, err
	}
	if err := sleep.For(ctx, downTime); err != nil {
		return began, err
	}
	return began, c.end(ctx, st)
}

// end ends the fault of a step, unless that has ended by itself.
func (c *liveAttempt) end(ctx context.Context, st *plan.Step) error {
	if !c.Faults.IsOpen(st.Name) {
		return nil
	}
	_, err := c.Faults.Do(ctx, &plan.Step{Name: st.Name + "-end", Action: new(fault.Heal(st.Name))}, nil)
	return err
}

// beginArmed starts the suite as soon as the step waits for its request, and "prepare" has returned. It returns when the step has ended.
func (c *liveAttempt) beginArmed(ctx context.Context, role attempt.Role, st *plan.Step, prepare func(*trap.Set)) (s *suiteRun, err error) {
	var armed *trap.Set
	_, err = c.Faults.Do(ctx, st, func(set *trap.Set) <-chan struct{} {
		armed = set
		prepare(set)
		s = c.begin(ctx, role, func(s *suiteRun) { c.awaitStrike(ctx, s, set) })
		return s.over
	})
	if s == nil { // the step was skipped
		return c.begin(ctx, role, func(*suiteRun) {}), err
	}
	s.strike = strikeOf(armed)
	if s.strike != nil {
		s.struck = armed.Strikes()[0].At
	}
	return s, err
}

// strikeOf returns that of the first rule; nil if it has not struck.
func strikeOf(set *trap.Set) *trap.Strike {
	for _, k := range set.Strikes() {
		if k.Hit().Rule == 0 {
			return k
		}
	}
	return nil
}

// awaitStrike gives the background work of a run its time to meet the fault. It repeats the suite until a series is spent.
func (c *liveAttempt) awaitStrike(ctx context.Context, s *suiteRun, set *trap.Set) {
	hasStruck := func() bool { return strikeOf(set) != nil }
	await(ctx, c.Recovery, func() bool { return hasStruck() || c.areJobsDone() })
	if !trap.NamesCall(requestOf(c.step).Call) { // a job may end with a read, or be started by a timer
		await(ctx, time.Duration(c.step.Within), hasStruck)
	}
	for k := strikeOf(set); k != nil && k.Times > 0 && k.Ended() == 0 && ctx.Err() == nil; {
		if !s.Passed && len(c.factsOf(request.Hit{}, k.At).Refusals) == 0 { // this run is the one to judge
			k.End()
			return
		}
		s.Run = c.runSuite(ctx, s.Role)
		s.ended = record.Monotonic()
	}
}

func (c *liveAttempt) factsOf(hit request.Hit, struck int64) (f attempt.Facts) {
	c.Recorder.look(func(t *attempt.Traffic) { f = c.baseline.Compare(t, hit, struck) })
	return f
}

// conclude records a run that is over. If a test has failed without an error, its work gets the whole time for recovery.
func (c *liveAttempt) conclude(ctx context.Context, s *suiteRun) {
	var hit request.Hit
	s.Hit = s.struck != 0
	if s.strike != nil {
		hit = s.strike.Hit()
		s.Hit = s.strike.Hits() > 0
		s.TimedOut = hit.GaveUp > 0
	}
	isSeries := hit.Times > 0
	if isSeries { // it has hit many calls
		hit = request.Hit{}
	}
	switch {
	case !s.Hit || len(c.factsOf(hit, s.struck).Refusals) > 0:
		c.awaitJobs(ctx, usualTail)
	case s.Role == attempt.Faulty && !s.Passed && !isSeries:
		c.awaitJobs(ctx, c.Recovery)
		if s.strike != nil && s.Try.HasWaited() { // a job may have begun within its call
			await(ctx, min(c.Recovery, longTail), func() bool { return c.factsOf(hit, s.struck).IsOfJob })
		}
	default:
		c.awaitJobs(ctx, min(c.Recovery, longTail))
	}
	if s.Passed {
		c.Recorder.look(c.baseline.LearnPolls)
	}
	s.Facts = c.factsOf(hit, s.struck)
	s.Evidence.IsSeries = isSeries
	if !s.Passed {
		c.Recorder.look(func(t *attempt.Traffic) { s.Doubled = c.baseline.Doubled(t) })
	}
	if s.Role == attempt.Faulty {
		c.lasted = time.Duration(s.ended - s.struck)
	}
	c.record.Runs = append(c.record.Runs, s.Run)
}
