package judge

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// leftovers explains the lasting failure of a few tests that trip over their own data. The other tests judge the system.
func (u *userSuite) leftovers(f check.Finding) []trouble {
	x, is := u.lastingFailure(f)
	if !is || !u.commands.countsAsPassed(x) {
		return nil
	}
	return because(fmt.Sprintf("it also fails so on the data of an interrupted run, so only the other %s %s judged: %s",
		plural.Count(x.Seen.Tests, "test"), plural.Agree(x.Seen.Tests, "has", "have"), ownData))
}

// passesButForLeftovers returns the numbers of the last tries in which only a few tests have failed, and only on their own data.
func (u *userSuite) passesButForLeftovers() (numbers []int) {
	if u.course.Ending != runfolder.Completed { // other checks may be missing
		return nil
	}
	study := u.study()
	hasOtherCause := func(x runfolder.Execution) bool { return !study.OnlyTrips(x.Seen) }
	hadCleanedUp := func(f suite.Failure) bool { return !u.missedCleanup(f, study) }
	for _, x := range u.commands.suiteTries() {
		if x.Outcome != runfolder.Failed || !x.Kind.IsLast() || u.isCalm(x) {
			continue
		}
		tries := u.commands.triesOf(x)
		deciding := tries[max(0, len(tries)-suite.DecidingFailures):]
		if len(u.repeatsAloneBefore(x)) >= suite.DecidingFailures { // the system may still have been recovering before these
			deciding = tries[len(tries)-1:]
		}
		if !slices.ContainsFunc(deciding, hasOtherCause) && !slices.ContainsFunc(x.Seen.Failures, hadCleanedUp) {
			numbers = append(numbers, x.Number)
		}
	}
	return numbers
}

// missedCleanup reports whether a test may have been kept from cleaning up, right before its failure began to last. Otherwise the system
// may have brought back what the test had removed.
func (u *userSuite) missedCleanup(f suite.Failure, study suite.Study) bool {
	isOfOther := func(x runfolder.Execution) bool {
		return !x.Suite || x.To == 0 || (x.Test != "" && x.Test != f.Test && !strings.HasPrefix(f.Test, x.Test+"/"))
	}
	tries := slices.DeleteFunc(slices.Clone(u.commands.Executions), isOfOther)
	first := len(tries) - 1 // of the tries with the failure, since the test has last passed
	passed := first
	for ; passed >= 0 && !hasPassedTest(tries[passed], f); passed-- {
		if tries[passed].Seen.Has(f) {
			first = passed
		}
	}
	if passed < 0 || first == passed || u.hasStoreStopped(tries[passed].From, tries[first].To) {
		return false
	}
	if first > passed+1 { // it did not get to its end in between
		return true
	}
	isOld := func(other suite.Failure) bool {
		return !study.IsLastingTrip(other) || tries[passed].Seen.Has(other)
	}
	isAlone := len(slices.DeleteFunc(slices.Clone(tries[first].Seen.Failures), isOld)) == 1 // a failed removal excuses only one test
	return isAlone && study.HasUnusual(tries[passed].Seen, tries[passed].Seen.Writes.OfRemovals)
}

func hasPassedTest(x runfolder.Execution, f suite.Failure) bool {
	hasResults := hasSucceeded(x) || x.Seen.Tests > 0
	return hasResults && !slices.ContainsFunc(x.Seen.Failures, func(other suite.Failure) bool { return other.Test == f.Test })
}

// hasStoreStopped reports whether a fault has kept a service with data of its own down between two moments.
func (u *userSuite) hasStoreStopped(from, to int64) bool {
	hasData := func(node string) bool { return u.system.Roles.Named(stage.ServiceOf(u.system, node)).HasData() }
	return slices.ContainsFunc(u.course.Faults, func(f check.Fault) bool {
		return f.Kills() && (f.To == 0 || from <= f.To) && f.From <= to && slices.ContainsFunc(f.Nodes, hasData)
	})
}

// withTripsLast returns an execution whose message begins with a failure that counts, if it has any.
func (u *userSuite) withTripsLast(x runfolder.Execution) runfolder.Execution {
	if u.record == nil || len(u.record.Study.AimedAt) == 0 || x.Outcome != runfolder.Failed {
		return x
	}
	all := x.Seen.Failures
	if at := slices.IndexFunc(all, func(f suite.Failure) bool { return !u.record.Study.IsLastingTrip(f) }); at > 0 {
		x.Seen.Failures = slices.Concat(all[at:], all[:at])
		x.Said = suite.Describe(x.Seen.Failures)
	}
	return x
}

// isCleanPass reports whether a try has left nothing behind. A test may pass although its cleanup has failed.
func isCleanPass(x runfolder.Execution, study suite.Study) bool {
	return hasSucceeded(x) && !study.HasUnusual(x.Seen, x.Seen.Writes.Errors)
}

// maySetAside reports whether calibration may yet show that a finding is about leftovers. The other checks must then have run.
func (u *userSuite) maySetAside(f check.Finding) bool {
	x, is := u.lastingFailure(f)
	return is && u.course.Ending == "" && u.study().HasFewFailures(x.Seen)
}

// possibleTrips returns the tries of a run whose failures would count, although they may be due to the data of an interrupted test.
// Each has only those failures.
func (u *userSuite) possibleTrips() (all []suite.Try) {
	study := u.study()
	if !study.FewKills {
		return nil
	}
	for _, x := range u.commands.suiteTries() {
		if try := u.possibleTrip(x, study); try.HasFailed() {
			all = append(all, try)
		}
	}
	slices.Reverse(all) // the last try is the least disturbed
	return all
}

func (u *userSuite) possibleTrip(x runfolder.Execution, study suite.Study) suite.Try {
	try := x.Seen
	if x.Outcome == runfolder.Failed && x.Kind.IsLast() && x.Answers.Served > 0 {
		staysUnknown := study.MayTrip(try) && !study.HasFewFailures(try)
		if !staysUnknown && !study.OnlyTrips(try) && u.wasInterrupted(x) {
			return try
		}
	}
	try.Failures = nil
	for _, s := range u.seen {
		if s.execution == x.Number && !s.afterPass && s.isWrong() {
			try.Failures = append(try.Failures, s.Failure)
		}
	}
	return try
}
