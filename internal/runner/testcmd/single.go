package testcmd

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/onetest"
)

// scope is what a run of the suite covers: the name of a test, or one of the constants. It is stored as [runfolder.Execution.Test].
type scope string

const (
	wholeSuite scope = ""
	namingRun  scope = "*" // the whole suite, in a run that makes "go test" name its tests
)

func (s scope) isOneTest() bool { return s != wholeSuite && s != namingRun }

// Tests is what other runs have shown about those of the suite. Its zero value means nothing.
type Tests struct {
	Passing []string
	Ignored []string // see [suite.Reader.Ignore]
	Only    string   // one of Passing, which takes the place of the suite
}

// singles is what the composer knows about single tests.
type singles struct {
	selector *onetest.Selector        // nil until it is needed
	results  suite.Reader             // of the runs whose output may have another form than that of the suite
	times    map[string]time.Duration // of those that have passed alone
	isQuiet  bool                     // the suite is "go test" without -v
}

// Selector returns the tests of the suite. The load must be drained, because the first call may run it.
func (c *Composer) Selector(ctx context.Context) onetest.Selector {
	if c.singles.selector != nil {
		return *c.singles.selector
	}
	last := c.firstTries[len(c.firstTries)-1]
	c.singles.times = map[string]time.Duration{}
	c.singles.results.Ignore(last.Ignored...)
	c.singles.isQuiet = len(last.Passed) == 0 && c.results.IsOfGoTest()
	names := last.Passed
	switch {
	case c.o.Tests.Only != "", c.singles.isQuiet && len(c.o.Tests.Passing) > 0:
		names = c.o.Tests.Passing
	case c.singles.isQuiet:
		names = c.runScope(ctx, namingRun).Seen.Passed
	}
	c.singles.selector = new(c.selectorOf(names))
	return *c.singles.selector
}

func (c *Composer) selectorOf(tests []string) onetest.Selector {
	return onetest.Selector{Tests: tests, HasCommand: c.o.OneTest != "", HasReporter: c.results.IsOfPlaywright()}
}

// CanSelect reports whether RunTest can be tried with a name.
func (c *Composer) CanSelect(ctx context.Context, test string) bool {
	s := c.Selector(ctx)
	return s.MayWork() && slices.Contains(s.Tests, test)
}

// RunTest runs one test of Selector, or the whole suite for "". The load must be drained.
func (c *Composer) RunTest(ctx context.Context, test string) runfolder.Execution {
	return c.runScope(ctx, scope(test))
}

func (c *Composer) runScope(ctx context.Context, s scope) runfolder.Execution {
	test := string(s)
	limit := c.suiteLimit()
	usual, isKnown := c.singles.times[test]
	if isKnown {
		limit = 3*usual + c.o.Recovery
	}
	command := Command{Command: runfolder.SuiteCommand(runfolder.ParallelDriver), scope: s}
	x := c.runAsSuite(ctx, command, 2*limit, context.Canceled) // all its tests may wait in vain
	isFirstPass := s.isOneTest() && !isKnown && x.Outcome == runfolder.Succeeded
	if isFirstPass && c.singles.selector.IsSelection(test, x.Seen.Passed) {
		c.singles.times[test] = time.Duration(x.To - x.From)
	}
	return x
}

// HasPassedAlone reports whether RunTest has run just a test, with success.
func (c *Composer) HasPassedAlone(test string) bool { return c.singles.times[test] > 0 }

// keepsFailingAlone takes a try of the suite in which one test has failed. It repeats only that test, and reports whether it still fails
// so after a deadline. That says nothing unless the test has passed alone before.
func (c *Composer) keepsFailingAlone(ctx context.Context, whole runfolder.Execution, deadline time.Time) bool {
	failed := whole.Seen.Failures
	if len(failed) != 1 || whole.Early || c.canWaitLonger() || !c.HasPassedAlone(failed[0].Test) {
		return false
	}
	for late := 0; late < suite.DecidingFailures; {
		if time.Now().After(deadline) && !c.o.WasSettling(time.Now()) {
			late++
		}
		if sleep.For(ctx, suitePause) != nil || !c.RunTest(ctx, failed[0].Test).Seen.Has(failed[0]) {
			return false
		}
	}
	return true
}

// needsNames reports whether a run needs more output than the user's. Once the suite's own line has selected a test, it does not:
// a failure must then read as known findings quote it.
func (c *Composer) needsNames(s scope) bool {
	return s != wholeSuite && c.singles.isQuiet && (!c.HasPassedAlone(string(s)) || c.o.OneTest != "")
}

// NoteSelection records what has become of each test alone.
func (c *Composer) NoteSelection(s runfolder.Selection) {
	c.write(runfolder.CommandsEntry{Selection: &s})
}
