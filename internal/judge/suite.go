package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const ownData = "let its tests use new names each time, or remove their old data first"

const notInterrupted = "but it may have found its own old data, and no control run has ruled that out: run fewer tests, with this one"

// userSuite tells the failures of the user's suite that count from those that the suite itself causes.
type userSuite struct {
	system   *system.System
	plan     *plan.Plan
	course   *runfolder.Course
	commands *commandLog
	record   *suite.Record // nil: no experiments were made
	attempts []attempt.Judged
	seen     []FailedTest // outside of those
}

// review must be called before the run is judged.
func (u *userSuite) review() {
	u.attempts = Attempts(u.commands.Commands)
	u.seen = u.sightings()
	u.commands.asPassed = u.passesButForLeftovers()
}

// isCalm reports whether a command has ended before the first fault.
func (u *userSuite) isCalm(x runfolder.Execution) bool {
	return !slices.ContainsFunc(u.course.Faults, func(f check.Fault) bool { return f.From < x.To })
}

// study returns what is known about the suite: the experiments, if any were made, and the calm tries of this run. Failures before its
// first pass are no flakes, because the system may have been warming up.
func (u *userSuite) study() suite.Study {
	var calm []suite.Try
	for _, x := range u.commands.suiteTries() {
		isFirstPass := hasSucceeded(x) && len(calm) == 0 // after a fault in the first start, no try is calm
		if isFirstPass || (len(calm) > 0 && u.isCalm(x) && x.Outcome != runfolder.Killed) {
			calm = append(calm, x.Seen)
		}
	}
	for _, a := range u.attempts {
		if a.Test == "" {
			calm = append(calm, a.CalmTries()...)
		}
	}
	if u.record == nil {
		return suite.Study{}.With(calm)
	}
	return u.record.Study.With(calm)
}

const studyCancelled = "but the calibration that could explain it was cancelled, or did not get to its end"

func (u *userSuite) isStudied() bool { return u.record != nil && len(u.record.Study.Calm) > 0 }

// lastingFailure returns the try that a finding is about, if that is the last of a suite that had to pass.
func (u *userSuite) lastingFailure(f check.Finding) (runfolder.Execution, bool) {
	x, found := u.commands.tryOf(f)
	return x, found && x.Suite && x.Outcome == runfolder.Failed && f.Check == plan.FindCommand
}

// luck says whether flakiness explains a lasting failure.
func (u *userSuite) luck(last runfolder.Execution) suite.Luck {
	var tries []suite.Try
	whole := u.commands.triesOf(last)
	for _, x := range slices.Insert(whole, len(whole)-1, u.repeatsAloneBefore(last)...) {
		tries = append(tries, x.Seen)
	}
	return u.study().Luck(tries)
}

// repeatsAloneBefore returns the runs of a failed test that have stood in for whole tries, right before the last of those.
func (u *userSuite) repeatsAloneBefore(last runfolder.Execution) []runfolder.Execution {
	whole := u.commands.triesOf(last)
	if len(whole) < 2 || !last.Kind.IsLast() {
		return nil
	}
	between := slices.Clone(u.commands.Executions[whole[len(whole)-2].Number:whole[len(whole)-1].Number])
	return slices.DeleteFunc(between, func(x runfolder.Execution) bool { return x.Test == "" })
}

func (u *userSuite) flakySuite(f check.Finding) []trouble {
	if x, is := u.lastingFailure(f); is && x.Kind.IsLast() && u.isStudied() && u.luck(x) == suite.BadLuck {
		return because("that is allowed, because it fails like that about as often without any fault")
	}
	return nil
}

// suiteItself explains a lasting failure that the suite itself may have caused.
func (u *userSuite) suiteItself(f check.Finding) []trouble {
	x, is := u.lastingFailure(f)
	switch {
	case !is:
		return nil
	case u.isCalm(x):
		return because("but no fault had begun: make the suite reliable, or " + ownData)
	case u.record != nil && u.record.Cancelled:
		return because(studyCancelled)
	case !u.isStudied() || u.record.Study.NoKills:
		return because(u.doubtWithoutStudy(x))
	}
	switch limit := u.spentLimit(x); {
	case limit != "":
		return because("but " + limit + ", which may need no fault: " + suite.RaiseLimit)
	case u.study().MayTrip(x.Seen) && u.wasInterrupted(x):
		return because("but without faults, too, the suite never passes again after it was interrupted: " + ownData +
			"; or check the same in an eventually_ command")
	case u.study().MayTripUnseen(x.Seen) && u.wasInterrupted(x):
		return because(notInterrupted)
	case u.luck(x) != suite.NoLuck:
		return because("but the suite may be flaky: its runs without faults are not clearly better")
	}
	return nil
}

// spentLimit returns the error of a rate limit that the tries up to "last" may have used up; or else "". The calm tries of this run
// do not add to those of the study, whose system had a limit of its own.
func (u *userSuite) spentLimit(last runfolder.Execution) string {
	var tries []suite.Try
	for _, x := range u.commands.suiteTries() {
		if x.Number <= last.Number {
			tries = append(tries, x.Seen)
		}
	}
	return u.record.Study.LimitSpentBy(tries)
}

// wasInterrupted reports whether a try has not got to its end since the last pass, and before the tries that end with "last". If a fault
// has hit the first start, that is the first of these. A system that still recovers can also interrupt one of them.
func (u *userSuite) wasInterrupted(last runfolder.Execution) bool {
	study := u.study()
	for _, x := range slices.Backward(u.commands.suiteTries()) {
		if x.Command != last.Command || hasSucceeded(x) {
			return !isCleanPass(x, study) || u.ranSingleTestAfter(x)
		}
		hasOtherWords := study.OnlyTrips(last.Seen) && !study.OnlyTrips(x.Seen)
		mayTrip := study.MayTrip(x.Seen) || study.MayTripUnseen(x.Seen)
		if x.Kind.IsLast() && (hasOtherWords || !mayTrip) {
			return true
		}
	}
	return u.commands.triesOf(last)[0].Answers.Refused > 0
}

// ranSingleTestAfter reports whether a test has since run without the others, which may tidy up after it.
func (u *userSuite) ranSingleTestAfter(x runfolder.Execution) bool {
	return slices.ContainsFunc(u.commands.Executions[x.Number:], func(later runfolder.Execution) bool { return later.Test != "" })
}

// doubtWithoutStudy judges by the run alone. That is for a run that has failed anyway, and for one that an earlier release has stored.
func (u *userSuite) doubtWithoutStudy(last runfolder.Execution) string {
	var calm runfolder.Answers
	mayHaveLeftovers := false
	for _, x := range u.commands.suiteTries() {
		switch {
		case x.Kind == runfolder.First && hasSucceeded(x):
			calm = x.Answers
		case !x.Kind.Drives():
		case hasSucceeded(x):
			mayHaveLeftovers = false
		case u.isCalm(x):
			return "but the suite also fails without any fault: " + ownData
		default:
			mayHaveLeftovers = mayHaveLeftovers || x.Answers.Writes+x.Answers.MaybeWrites > 0 || calm.Heard() == 0
		}
	}
	switch {
	case last.Kind == runfolder.First:
		return "but no run has shown that the suite passes after a start without faults: `harness validate` tries that"
	case last.Answers.Refused-last.Answers.Denied > calm.Refused-calm.Denied:
		return ""
	case mayHaveLeftovers || last.Answers.Denied > calm.Denied:
		return "but calibration has not shown that the suite passes after an interrupted run, and when it is repeated without a pause"
	}
	return ""
}
