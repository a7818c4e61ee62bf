package testcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
)

const (
	suitePause = 500 * time.Millisecond // after a failure of a suite that must pass
	// lastAcknowledgement is how long a kernel may take to acknowledge the last reply to a suite.
	lastAcknowledgement = 50 * time.Millisecond
)

// UnfitError says why a suite does not pass without faults, and what to do about that.
type UnfitError string

func (e UnfitError) Error() string { return string(e) }

// IsUnfitSuite reports whether an error has an [UnfitError].
func IsUnfitSuite(err error) bool {
	_, is := errors.AsType[UnfitError](err)
	return is
}

// runSuite runs the suite once, as one of [runfolder.SuiteCommand]. "late" is the cause with which it is killed after "limit".
func (c *Composer) runSuite(ctx context.Context, as runfolder.CommandKind, limit time.Duration, late error) runfolder.Execution {
	return c.runAsSuite(ctx, Command{Command: runfolder.SuiteCommand(as)}, limit, late)
}

func (c *Composer) runAsSuite(ctx context.Context, command Command, limit time.Duration, late error) runfolder.Execution {
	ctx, cancel := context.WithTimeoutCause(ctx, limit, late)
	defer cancel()
	c.tape.begin()
	if c.o.SuiteWatcher != nil {
		c.o.SuiteWatcher.BeginSuite()
	}
	x := c.execute(ctx, command, 0, nil)
	if c.o.SuiteWatcher != nil {
		c.o.SuiteWatcher.EndSuite(x.Outcome == runfolder.Succeeded, c.openRequests())
	}
	return x
}

// TrySuite returns an error unless the suite, if any, passes twice: one that cannot be repeated would fail after any fault. It waits for a
// system that still refuses requests, or lacks data. "limit" is for one run. "disturbed" says that a fault has hit the start.
// Tests that keep failing although the exit code is 0 give no error, and are ignored from then on.
func (c *Composer) TrySuite(ctx context.Context, limit time.Duration, disturbed bool) error {
	const longRun = time.Minute // nobody wants to wait for its third failure
	if !c.o.hasSuite() {
		return nil
	}
	defer func() { c.results.IgnoresAll = false }()
	began := time.Now()
	for passes, failures := 0, 0; ctx.Err() == nil; {
		isEarly := time.Since(began) < c.o.Recovery
		end := c.announcePass(fmt.Sprintf("pass %d of 2 of the suite without faults", passes+1), failures, limit)
		x := c.runSuite(ctx, runfolder.First, limit, hungError(limit))
		end()
		took := time.Duration(x.To - x.From)
		if x.Outcome == runfolder.Succeeded || passes > 0 {
			c.firstTries = append(c.firstTries, x.Seen)
		}
		if x.Outcome == runfolder.Succeeded {
			c.suiteTime = took
			passes++
			if passes == 2 {
				return nil
			}
			continue
		}
		mayWarmUp := passes == 0 && isEarly && (disturbed || x.Answers.Refused+x.Answers.Missing > 0)
		if !mayWarmUp {
			failures++
		}
		isHopeless := failures >= suite.DecidingFailures || (failures > 0 && took > longRun && !disturbed)
		if isHopeless && x.How == onlyInReport && !disturbed {
			c.results.IgnoresAll = true
			failures = 0
			continue
		}
		if ctx.Err() == nil && (isHopeless || x.Outcome != runfolder.Tolerated) {
			c.makeFinal(x)
			return c.unfitError(x, passes, disturbed)
		}
		if mayWarmUp {
			_ = sleep.For(ctx, suitePause)
		}
	}
	return ctx.Err()
}

// announcePass shows the user a pass of the suite. Until one has succeeded, only its time limit is known.
func (c *Composer) announcePass(what string, failures int, limit time.Duration) (end func()) {
	if failures > 0 {
		what += fmt.Sprintf(" (%d failed)", failures)
	}
	if c.suiteTime == 0 {
		return c.o.Doing.Begin(what + ", at most " + activity.Span(limit))
	}
	return c.o.Doing.Begin(what + ", " + activity.About(c.suiteTime))
}

// commandNotFound is how a shell ends if it cannot find a program.
const commandNotFound = "exit status 127"

func (c *Composer) unfitError(last runfolder.Execution, passes int, disturbed bool) error {
	said := fmt.Sprintf("%s (%s)", cmp.Or(crash.WithCause(last.Last, last.Said), "no output"), last.How)
	output := fmt.Sprintf("its output is in %sstdout.log and stderr.log", c.o.Dir.Path(last.Logs))
	if len(last.Seen.Unread) > 0 {
		output += "; " + suite.DescribeUnread(last.Seen.Unread[0])
	} else if last.Seen.LacksReport() {
		output += "; " + suite.NoReport
	}
	if disturbed {
		return fmt.Errorf("after a fault in the first start, the suite did not pass: %s; %s", said, output)
	}
	what := "it did not"
	remedy := "correct the suite, or the ports that the services publish"
	if c.o.SuiteService != nil {
		remedy = "correct the command of its service, or the names and ports that it calls"
	}
	if last.How == commandNotFound {
		remedy = "install that command, or correct its name"
	}
	if passes > 0 {
		what = "it passed only the first time"
		remedy = "let its tests use new names each time, or remove their old data first"
	}
	if last.Outcome == runfolder.Hung {
		remedy = "choose fewer tests, or raise `tests: timeout`"
	}
	return UnfitError(fmt.Sprintf("the suite must pass without faults, but %s: %s: %s; %s", what, said, remedy, output))
}

// suiteLimit is how long a run of the suite may take under faults.
func (c *Composer) suiteLimit() time.Duration { return 3*c.suiteTime + c.o.Recovery }

// SuiteTime returns how long the suite takes without faults; 0 if there is none.
func (c *Composer) SuiteTime() time.Duration { return c.suiteTime }

// SuiteSize returns that of the last pass before the faults.
func (c *Composer) SuiteSize() suite.Size {
	size := suite.Size{Time: c.suiteTime}
	if len(c.firstTries) > 0 {
		size.Tests = c.firstTries[len(c.firstTries)-1].Tests
	}
	return size
}

// FirstTries returns those of TrySuite, from its first pass on.
func (c *Composer) FirstTries() []suite.Try { return slices.Clone(c.firstTries) }

// ExperimentWithSuite runs the suite once for a study, while nothing else runs. It also returns the writes of that try.
func (c *Composer) ExperimentWithSuite(ctx context.Context) (runfolder.Execution, []suite.Write) {
	x := c.RunTest(ctx, "")
	_, writes := c.tape.end()
	return x, writes
}

// HasSuiteCalled reports whether the suite has sent a request since a moment, or still waits for a reply.
func (c *Composer) HasSuiteCalled(since int64) bool {
	_, lastSent := c.tape.times()
	isCalling := func(r request.Record) bool { return r.Sent >= since || (!r.IsTurn() && !r.MayBeStream()) }
	return lastSent >= since || slices.ContainsFunc(c.openRequests(), isCalling)
}

// beginSuite repeats the suite as load. A run is killed only if it hangs, because it then cannot clean up. A suite may need seconds to
// start, so beginSuite returns only when it is being served.
func (c *Composer) beginSuite(ctx context.Context) {
	const kind = runfolder.ParallelDriver
	ctx, c.killSuite = context.WithCancel(ctx)
	before := c.meter.answers().Heard()
	c.lanes.Go(func() {
		for c.gate.enter(ctx, kind) {
			runs := false
			var x runfolder.Execution
			if c.gate.change(func() { runs = !c.gate.resting; c.gate.suite = runs }); runs {
				x = c.runSuite(ctx, kind, c.suiteLimit(), context.Canceled)
			}
			c.gate.change(func() { c.gate.suite = false })
			c.gate.leave(kind)
			c.yieldToRestart(ctx, x)
		}
	})
	starting, cancel := context.WithTimeout(ctx, c.suiteLimit())
	defer cancel()
	defer c.o.Doing.Wait("the first request of the suite, which is now the load", c.suiteLimit())()
	for starting.Err() == nil && !c.IsPaused() && before > 0 && c.meter.answers().Heard() == before {
		_ = sleep.For(starting, servedPoll)
	}
}

// yieldToRestart pauses after a failed try while a node starts. The pause is limited, so that such a node still gets requests.
func (c *Composer) yieldToRestart(ctx context.Context, last runfolder.Execution) {
	const longest = 5 * time.Second
	if c.o.IsRestarting == nil || last.Outcome != runfolder.Tolerated {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, min(4*time.Duration(last.To-last.From), longest))
	defer cancel()
	for ctx.Err() == nil && c.o.IsRestarting() {
		_ = sleep.For(ctx, servedPoll)
	}
}

// finishSuite repeats the suite until it has passed often enough in a row, or has failed several times after the time for recovery.
func (c *Composer) finishSuite(ctx context.Context) {
	limit := max(c.o.Timeout, c.suiteLimit()).Round(time.Second)
	deadline := time.Now().Add(c.o.Recovery)
	row := newStreak(c.SuiteSize())
	for failures := 0; ctx.Err() == nil; {
		isPastDeadline := !time.Now().Before(deadline)
		end := c.announcePass(fmt.Sprintf("pass %d of at least %d of the suite after the faults", row.passes+1, row.least()), failures, limit)
		x := c.runSuite(ctx, runfolder.Eventually, limit, hungError(limit))
		end()
		if x.Seen.IsEmpty && c.SuiteSize().Tests > 0 && !isPastDeadline { // tests may skip themselves while the system recovers
			_ = sleep.For(ctx, suitePause)
			continue
		}
		if x.Outcome == runfolder.Succeeded {
			row.pass(suite.Size{Tests: x.Seen.Tests, Time: time.Duration(x.To - x.From)})
			if row.isLongEnough() {
				return
			}
			continue
		}
		isLate := isPastDeadline && !x.Early
		row.fail(isLate)
		if isLate {
			failures++
		}
		isOver := failures >= suite.DecidingFailures || x.Ended == runfolder.Hung
		switch {
		case x.Outcome != runfolder.Tolerated:
			return
		case isOver && c.canWaitLonger():
			c.o.Timeouts.Pass(ctx, failureOf(x))
			deadline = time.Now().Add(c.o.Recovery)
			failures = 0
			row = newStreak(c.SuiteSize())
		case isOver && row.relapses > 0 && x.Ended == runfolder.Failed:
			c.leaveToStudy(x)
			return
		case isOver:
			c.makeFinal(x)
			return
		case failures < suite.DecidingFailures-1 && row.relapses == 0 && c.keepsFailingAlone(ctx, x, deadline):
			failures = suite.DecidingFailures - 1 // another test may still mend it, so the whole suite decides
		case !isLate:
			_ = sleep.For(ctx, suitePause)
		}
	}
}
