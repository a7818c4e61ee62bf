package testcmd

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/runfolder"
)

const (
	// The pause between two tries of an eventually_ command grows with the time that has passed.
	shortestRetryPause, longestRetryPause = 250 * time.Millisecond, 2 * time.Second
	// slowRound is a time for one try of the checks from which on the longest time-out is skipped at once, and not in steps.
	slowRound = 10 * time.Second
)

// runLast runs the eventually_ and finally_ commands. All get a try before any time is skipped, because what they read may expire. While one
// fails, the longest time-out passes in steps. After each step, that command and those behind it run again.
func (c *Composer) runLast(ctx context.Context, commands []Command) {
	deadline := time.Now().Add(c.o.Recovery)
	tries := make([]runfolder.Execution, len(commands))
	ended := make([]time.Time, len(commands))
	for first := 0; ; {
		began := time.Now()
		for i := first; i < len(commands) && ctx.Err() == nil; i++ {
			tries[i] = c.runUntil(ctx, commands[i], tries[i], deadline)
			ended[i] = time.Now()
		}
		for i := first; i < len(commands) && ctx.Err() == nil; i++ { // the system may have begun to settle during a later check
			if tries[i].Outcome == runfolder.Tolerated && !c.o.Destructive && c.o.WasSettling(ended[i]) {
				tries[i] = c.runUntil(ctx, commands[i], tries[i], deadline)
			}
		}
		first = slices.IndexFunc(tries, func(x runfolder.Execution) bool { return x.Outcome == runfolder.Tolerated })
		if first < 0 || ctx.Err() != nil {
			return
		}
		if !c.canWaitLonger() {
			break
		}
		isSlow := began.After(deadline) && time.Since(began) > slowRound
		if isSlow || tries[first].Ended == runfolder.Hung {
			c.o.Timeouts.Pass(ctx, failureOf(tries[first]))
		} else {
			c.o.Timeouts.Step(ctx, failureOf(tries[first]))
		}
		deadline = time.Time{}
	}
	for _, x := range tries {
		c.makeFinal(x)
	}
}

// runUntil runs a check, and returns its last try. An eventually_ command is repeated until it passes, or has begun after the deadline.
// Any check is repeated while the system is settling. A try that ends with its service decides nothing, so the one before it is returned.
func (c *Composer) runUntil(ctx context.Context, command Command, before runfolder.Execution, deadline time.Time) runfolder.Execution {
	for first := time.Now(); ; {
		began := time.Now()
		x := c.runHurried(ctx, command)
		isEarly := c.o.WasSettling(began)
		endedWithService := x.Outcome == runfolder.Killed
		if endedWithService {
			x = before
		}
		before = x
		hasWaitedItself := time.Since(began) >= c.o.Recovery
		isUndecided := x.Outcome == runfolder.Tolerated || endedWithService
		hasTimeLeft := command.Kind == runfolder.Eventually && began.Before(deadline) && !hasWaitedItself
		if !isUndecided || c.o.Destructive || (!isEarly && !hasTimeLeft) {
			return x
		}
		pause := min(max(time.Since(first)/4, shortestRetryPause), longestRetryPause)
		if !isEarly {
			pause = min(pause, time.Until(deadline))
		}
		if sleep.For(ctx, pause) != nil {
			return x
		}
	}
}

func (c *Composer) canWaitLonger() bool { return c.o.Timeouts != nil && c.o.Timeouts.Pending() }

// mayBeTriedAgain reports whether an execution has gone wrong in a way that another try can decide.
func (c *Composer) mayBeTriedAgain(x runfolder.Execution) bool {
	switch {
	case x.Outcome == runfolder.Failed:
		return x.Suite || x.Kind.IsLast()
	case x.Outcome == runfolder.Hung:
		return x.Kind.IsLast() && c.canWaitLonger()
	}
	return x.Outcome == runfolder.Succeeded && x.Kind.IsLast() && c.hasFalseAssertion(x)
}

// makeFinal records that no other try follows.
func (c *Composer) makeFinal(x runfolder.Execution) {
	if x.Outcome != runfolder.Tolerated {
		return
	}
	c.writeFinal(x)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.outlook.failed = true // even after an exit with 0, which had a false assertion
}

// leaveToStudy is makeFinal for a suite that still passes now and then. Only a study can tell whether that is its own flakiness.
func (c *Composer) leaveToStudy(x runfolder.Execution) {
	c.writeFinal(x)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.outlook.wavers = true
}

func (c *Composer) writeFinal(x runfolder.Execution) {
	x.Outcome = x.Ended
	x.Ended = ""
	c.write(runfolder.CommandsEntry{Execution: &x})
}

func (c *Composer) hasFalseAssertion(x runfolder.Execution) (has bool) {
	run := filepath.Dir(string(c.o.Dir))
	for _, f := range assertion.Files(run) {
		if f.Start != x.StartName() {
			continue
		}
		if file, err := os.Open(filepath.Join(run, f.Path)); err == nil { // the judge reports errors
			_, _ = assertion.Scan(file, func(r assertion.Record) { has = has || r.Breaks() })
			_ = file.Close()
		}
	}
	return has
}
