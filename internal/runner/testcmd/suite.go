package testcmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
)

const (
	suitePause = 500 * time.Millisecond // before another try of a suite that must pass
	// lastAcknowledgement is how long a kernel may take to acknowledge the last reply to a suite.
	lastAcknowledgement = 50 * time.Millisecond
	unfitSuite          = "the suite must pass without faults"
)

// IsUnfitSuite reports whether an error is that of [Composer.TrySuite], even if only its text has come from another process.
func IsUnfitSuite(err error) bool { return err != nil && strings.Contains(err.Error(), unfitSuite) }

// runSuite runs the suite once, as one of [runfolder.SuiteCommand]. "late" is the cause with which it is killed after "limit".
func (c *Composer) runSuite(ctx context.Context, as runfolder.CommandKind, limit time.Duration, late error) runfolder.Execution {
	ctx, cancel := context.WithTimeoutCause(ctx, limit, late)
	defer cancel()
	return c.execute(ctx, Command{Command: runfolder.SuiteCommand(as), Path: "/bin/sh"}, 0, nil)
}

// TrySuite returns an error unless the suite, if any, passes twice: one that cannot be repeated would fail after any fault. It waits for a
// system that still refuses requests, or lacks data. "limit" is for one run.
func (c *Composer) TrySuite(ctx context.Context, limit time.Duration) error {
	if c.o.Suite == "" {
		return nil
	}
	run := func() runfolder.Execution { return c.runSuite(ctx, runfolder.First, limit, hungError(limit)) }
	began := time.Now()
	x := run()
	for x.Outcome == runfolder.Tolerated && x.Answers.Refused+x.Answers.Missing > 0 && time.Since(began) < c.o.Recovery && sleep.For(ctx, suitePause) == nil {
		x = run()
	}
	what, remedy := "it did not", "correct the suite, or the ports that the services publish"
	if x.Outcome == runfolder.Succeeded {
		x, what, remedy = run(), "it passed only the first of two runs", "let its tests use new names each time, or remove their old data first"
	}
	if c.suiteTime = time.Duration(x.To - x.From); x.Outcome == runfolder.Succeeded || ctx.Err() != nil {
		return ctx.Err()
	}
	if c.makeFinal(x); x.Outcome == runfolder.Hung {
		remedy = "choose fewer tests, or raise `tests: timeout`"
	}
	return fmt.Errorf("%s, but %s: %s (%s): %s; its output is in %sstdout.log and stderr.log",
		unfitSuite, what, cmp.Or(x.Said, "no output"), x.How, remedy, c.o.Dir.Path(x.Logs))
}

// suiteLimit is how long a run of the suite may take under faults.
func (c *Composer) suiteLimit() time.Duration { return 3*c.suiteTime + c.o.Recovery }

// beginSuite repeats the suite as load. A run is killed only if it hangs, because it then cannot clean up. A suite may need seconds to
// start, so beginSuite returns only when it is being served.
func (c *Composer) beginSuite(ctx context.Context) {
	const kind = runfolder.ParallelDriver
	ctx, c.killSuite = context.WithCancel(ctx)
	before := c.meter.answers().Heard()
	c.lanes.Go(func() {
		for c.gate.enter(ctx, kind) {
			runs := false
			if c.gate.change(func() { runs = !c.gate.resting; c.gate.suite = runs }); runs {
				c.runSuite(ctx, kind, c.suiteLimit(), context.Canceled)
			}
			c.gate.change(func() { c.gate.suite = false })
			c.gate.leave(kind)
		}
	})
	starting, cancel := context.WithTimeout(ctx, c.suiteLimit())
	defer cancel()
	for starting.Err() == nil && !c.o.Paused && before > 0 && c.meter.answers().Heard() == before {
		_ = sleep.For(starting, servedPoll)
	}
}

// finishSuite repeats the suite until it passes. It fails only in a run that began after the time for recovery, and never in the first,
// which may clean up after an earlier one.
func (c *Composer) finishSuite(ctx context.Context) {
	began, limit := time.Now(), max(c.o.Timeout, c.suiteLimit()).Round(time.Second)
	for last := false; ctx.Err() == nil; last = time.Since(began) >= c.o.Recovery {
		if x := c.runSuite(ctx, runfolder.Eventually, limit, hungError(limit)); last && x.Outcome == runfolder.Tolerated && c.canWaitLonger() {
			c.o.Timeouts.Pass(ctx)
			began = time.Now()
		} else if last || x.Outcome != runfolder.Tolerated {
			c.makeFinal(x)
			return
		}
		_ = sleep.For(ctx, suitePause)
	}
}
