package attempts

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	lookPause = 5 * time.Millisecond
	// usualTail is how long background work may go on after a run of the suite, unless a test has missed it. A job that a fault has put off
	// gets longTail, because it would take the place of another in the next attempt.
	usualTail, longTail = time.Second, 8 * time.Second
	// recoveryPause is the time between two runs of a suite that does not yet pass again.
	recoveryPause = 500 * time.Millisecond
)

// Attempts makes those of one run. Its exported fields are required.
type Attempts struct {
	Faults   Faults
	Commands Suite
	Recorder *Recorder
	Recovery time.Duration
	// SeeksFlakes has the first failure that recurs followed by runs without a fault. Among many attempts, a flake will recur by chance.
	SeeksFlakes bool
	// Remembered has the tests that the first RunEachTest skips. It may be nil.
	Remembered []string

	selection  runfolder.Selection // of the last RunEachTest
	whole      *attempt.Baseline   // nil until the first attempt
	ofTests    map[string]*attempt.Baseline
	needsSuite map[string]bool // the tests that have passed alone, but not again
	calmRuns   map[string]int  // of each test, and of the suite for ""
	calm       suite.Study
	isStuck    bool // the suite has not passed within the time for recovery
}

// liveAttempt is one attempt while it is made.
type liveAttempt struct {
	*Attempts
	step   *plan.Step
	record attempt.Record
	lasted time.Duration // how long the last run with the fault went on after that

	baseline     *attempt.Baseline
	hasLeftovers bool // a test that ran alone may have left data that only another removes
}

// Rest lets the load come to an end.
func (a *Attempts) Rest(ctx context.Context) error {
	a.Commands.Pause()
	if err := a.Commands.Drain(ctx); err != nil || a.whole != nil {
		return err
	}
	if a.Recorder.baseline().HasJobs() {
		_ = sleep.For(ctx, usualTail)
	}
	a.whole = a.Recorder.baseline()
	a.ofTests = map[string]*attempt.Baseline{}
	a.needsSuite = map[string]bool{}
	a.calmRuns = map[string]int{}
	a.calm = suite.Study{Calm: a.Commands.FirstTries()}
	return ctx.Err()
}

// Make makes the attempt of a step, after Rest.
func (a *Attempts) Make(ctx context.Context, st *plan.Step) (attempt.Outcome, error) {
	c := &liveAttempt{Attempts: a, step: st, baseline: a.whole}
	c.record = attempt.Record{Step: st.Name, From: record.Monotonic(), Action: requestOf(st).Then}
	c.record.HasJobs = a.Recorder.holds(func(*attempt.Traffic) bool { return a.whole.HasBackground() })
	a.isStuck = a.isStuck && !a.Recorder.hasPassed()
	c.chooseTest(ctx)
	err := c.makeRuns(ctx)
	if err == nil && c.record.IsStuck && c.record.Test != "" {
		c.recoverWithSuite(ctx)
	}
	if ctx.Err() != nil {
		return attempt.Undecided, ctx.Err()
	}
	c.record.To = record.Monotonic()
	a.Commands.NoteAttempt(c.record)
	outcome := c.record.Decide(a.calm).Outcome
	a.calm = c.record.Teach(a.calm)
	a.calmRuns[c.record.Test] += len(c.record.CalmTries())
	return outcome, err
}

func (c *liveAttempt) makeRuns(ctx context.Context) error {
	v := c.decide()
	for ; v.Needs != "" && !c.isStuck; v = c.decide() {
		if len(c.record.Runs) > 0 && !c.awaitPass(ctx, c.Recovery) {
			c.isStuck = true
			break
		}
		if err := c.makeRun(ctx, v); err != nil {
			return err
		}
	}
	// After a single error, the next attempt shows whether the system works. Otherwise the checkpoint gives it its whole time.
	needsPass := len(v.Run.Refusals) != 1 && v.Outcome != attempt.Wrong
	c.record.IsStuck = c.isStuck || (needsPass && !c.awaitPass(ctx, 0))
	return nil
}

func (c *liveAttempt) decide() attempt.Verdict {
	v := c.record.Decide(c.calm)
	made := c.calmRuns[c.record.Test] + len(c.record.CalmTries())
	isOnTheWire := v.Run.Rejection != "" && v.Run.Evidence.Call != "" // the very call that was hit has got another answer
	mayBeFlake := v.Needs == "" && (v.Outcome == attempt.Wrong || (v.Outcome == attempt.Odd && !isOnTheWire))
	if c.SeeksFlakes && mayBeFlake && made < attempt.CalmRuns {
		v.Needs = attempt.Calm
	}
	return v
}

// awaitPass repeats the suite without a fault until it has passed, for some time and at least a few times.
func (c *liveAttempt) awaitPass(ctx context.Context, within time.Duration) bool {
	deadline := time.Now().Add(within)
	for tries := 0; !c.Recorder.hasPassed(); tries++ {
		isOver := tries >= suite.DecidingFailures && time.Now().After(deadline)
		if isOver || sleep.For(ctx, time.Duration(min(tries, 4))*recoveryPause) != nil {
			return false
		}
		c.runCalmly(ctx, attempt.Recovery)
	}
	return true
}

func (c *liveAttempt) runCalmly(ctx context.Context, role attempt.Role) {
	c.record.Runs = append(c.record.Runs, c.runSuite(ctx, role))
	c.awaitJobs(ctx, usualTail)
}

func (c *liveAttempt) runSuite(ctx context.Context, role attempt.Role) attempt.Run {
	afterPass := c.Recorder.hasPassed()
	x := c.Commands.RunTest(ctx, c.record.Test)
	return attempt.Run{Role: role, Execution: x.Number, Try: x.Seen, Passed: x.Outcome == runfolder.Succeeded, AfterPass: afterPass}
}

// awaitJobs waits until the background work of the last run is done.
func (c *liveAttempt) awaitJobs(ctx context.Context, within time.Duration) {
	await(ctx, within, c.areJobsDone)
}

func (c *liveAttempt) areJobsDone() bool {
	return c.Recorder.holds(func(t *attempt.Traffic) bool { return len(c.baseline.Missing(t)) == 0 })
}

// await waits for a condition, and looks less often as time passes.
func await(ctx context.Context, within time.Duration, holds func() bool) {
	for began := time.Now(); time.Since(began) < within && !holds(); {
		if sleep.For(ctx, max(lookPause, time.Since(began)/10)) != nil {
			return
		}
	}
}
