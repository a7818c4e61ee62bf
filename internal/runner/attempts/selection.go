package attempts

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// firstTests is how many tests run alone until one must have shown that this works and saves time.
const firstTests = 5

const addCommand = "give --one-test a command that runs only the test $WHITEWATER_TEST"

// RunEachTest runs each test alone, after Rest, and records which can. A checklist learns from their requests which test reaches which site.
// A second call runs those that the first has skipped.
func (a *Attempts) RunEachTest(ctx context.Context) error {
	c := &liveAttempt{Attempts: a, baseline: a.whole}
	s := c.runEach(ctx)
	if c.hasLeftovers {
		c.runCalmly(ctx, attempt.Recovery)
	}
	if c.hasLeftovers && !c.awaitPass(ctx, 0) {
		s = runfolder.Selection{IsSpoiled: true, WhyNot: "the suite failed after its tests had run alone: let each test make and remove its own data"}
	}
	if ctx.Err() == nil {
		a.Commands.NoteSelection(s)
	}
	a.selection, a.Remembered = s, nil
	return ctx.Err()
}

func (c *liveAttempt) runEach(ctx context.Context) (s runfolder.Selection) {
	selector := c.Commands.Selector(ctx)
	switch {
	case !c.Recorder.holds(func(*attempt.Traffic) bool { return c.whole.HasReadableCall() }):
		return runfolder.Selection{WhyNot: "its calls cannot be read: turn TLS off, or choose fewer tests"}
	case len(selector.Tests) == 0:
		return runfolder.Selection{WhyNot: "it names no tests: let it write JUnit XML into $WHITEWATER_WORK"}
	case len(selector.Tests) == 1:
		return runfolder.Selection{WhyNot: "it is a single test: split that"}
	case !selector.MayWork():
		return runfolder.Selection{WhyNot: "only pytest, Playwright and `go test` are known to the harness: " + addCommand}
	}
	isRemembered := func(name string) bool { return slices.Contains(c.Remembered, name) }
	pays := len(c.selection.Tests) > 0 || slices.ContainsFunc(selector.Tests, isRemembered)
	isTangled := c.Recorder.holds(func(*attempt.Traffic) bool { return c.whole.IsTangled() })
	for n, name := range selector.Tests {
		if n < len(c.selection.Tests) && !c.selection.Tests[n].IsSkipped() {
			s.Tests = append(s.Tests, c.selection.Tests[n])
			continue
		}
		if isRemembered(name) {
			s.Tests = append(s.Tests, runfolder.SingleTest{Name: name})
			continue
		}
		x := c.Commands.RunTest(ctx, name)
		c.awaitJobs(ctx, usualTail)
		isAlone := c.Commands.HasPassedAlone(name)
		isIgnored := len(x.Seen.Passed) >= len(selector.Tests)
		s.Tests = append(s.Tests, runfolder.SingleTest{Name: name, From: x.From, To: record.Monotonic(), RunsAlone: isAlone})
		pays = pays || (isAlone && (isTangled || suite.IsCheaperAlone(time.Duration(x.To-x.From), c.Commands.SuiteTime())))
		isHopeless := !pays && (isIgnored || n+1 == min(firstTests, len(selector.Tests)))
		c.hasLeftovers = c.hasLeftovers || (!isIgnored && (!isAlone || isHopeless))
		if isHopeless || ctx.Err() != nil {
			return runfolder.Selection{WhyNot: whyNot(x, isAlone)}
		}
	}
	return s
}

// whyNot takes the last of the first tests.
func whyNot(x runfolder.Execution, isAlone bool) string {
	switch {
	case isAlone:
		return "one test takes almost as long as all: make the runner start faster"
	case x.Outcome != runfolder.Succeeded:
		return fmt.Sprintf("%q failed alone (%s): make the tests independent, or %s", x.Test, cmp.Or(x.Said, x.How), addCommand)
	case len(x.Seen.Passed) == 0:
		return fmt.Sprintf("no test was reported when %q was chosen: %s, and writes the same report", x.Test, addCommand)
	}
	return fmt.Sprintf("other tests ran when %q was chosen: %s", x.Test, addCommand)
}

// chooseTest narrows the attempt to the test of its step, if that passes alone on this system.
func (c *liveAttempt) chooseTest(ctx context.Context) {
	test := c.step.Test
	if test == "" || c.isStuck || c.needsSuite[test] || !c.Commands.CanSelect(ctx, test) {
		return
	}
	c.record.Test = test
	if c.ofTests[test] == nil {
		c.learnTest(ctx)
	}
	if c.ofTests[test] == nil {
		c.record.Test = ""
		return
	}
	c.baseline = c.ofTests[test]
	c.record.HasJobs = c.record.HasJobs || c.baseline.HasJobs() // among parallel tests, a job seems to belong to a call
}

// learnTest runs the test of the attempt without a fault, for its baseline.
func (c *liveAttempt) learnTest(ctx context.Context) {
	c.runCalmly(ctx, attempt.Recovery)
	hasPassed := c.awaitPass(ctx, 0)
	last := &c.record.Runs[len(c.record.Runs)-1]
	if !hasPassed || last.Try.IsEmpty || !c.Commands.HasPassedAlone(c.record.Test) {
		return
	}
	last.Role = attempt.Calm
	c.Recorder.look(func(t *attempt.Traffic) { c.ofTests[c.record.Test] = c.whole.OfPart(t) })
}

// recoverWithSuite takes an attempt whose test has not passed again. It may only need another test to tidy up after it.
func (c *liveAttempt) recoverWithSuite(ctx context.Context) {
	if last := c.record.Runs[len(c.record.Runs)-1]; !last.Try.HasFailed() && last.Try.Slowest > c.Recovery { // a call hangs, and so would the suite
		c.isStuck = true
		return
	}
	test := c.record.Test
	c.record.Test = ""
	c.baseline = c.whole
	c.runCalmly(ctx, attempt.Recovery)
	c.record.Test = test
	c.isStuck = !c.awaitPass(ctx, 0)
	c.record.IsStuck = c.isStuck
	c.needsSuite[test] = !c.isStuck
}
