package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// leftovers explains the lasting failure of a few tests that trip over their own data. The other tests judge the system.
func (u *userSuite) leftovers(f check.Finding) []trouble {
	x, is := u.lastingFailure(f)
	if !is || !u.commands.countsAsPassed(x) {
		return nil
	}
	return because(fmt.Sprintf("it also fails so on the data of an interrupted run, so only the other %d tests have judged: %s", x.Seen.Tests, ownData))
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
		if !slices.ContainsFunc(deciding, hasOtherCause) && !slices.ContainsFunc(x.Seen.Failures, hadCleanedUp) {
			numbers = append(numbers, x.Number)
		}
	}
	return numbers
}

// missedCleanup reports whether a test may have been kept from cleaning up, right before its failure began to last. Otherwise the system
// may have brought back what the test had removed.
func (u *userSuite) missedCleanup(f suite.Failure, study suite.Study) bool {
	for _, x := range slices.Backward(u.commands.suiteTries()) {
		at := slices.IndexFunc(x.Seen.Failures, func(other suite.Failure) bool { return other.Test == f.Test })
		if at < 0 {
			hasNoResults := !hasSucceeded(x) && x.Seen.Tests == 0
			return hasNoResults || study.HasUnusual(x.Seen.Writes.OfRemovals)
		}
		if !suite.SameFailure(x.Seen.Failures[at], f) {
			return true
		}
	}
	return false
}

// isCleanPass reports whether a try has left nothing behind. A test may pass although its cleanup has failed.
func isCleanPass(x runfolder.Execution, study suite.Study) bool {
	return hasSucceeded(x) && !study.HasUnusual(x.Seen.Writes.Errors)
}

// maySetAside reports whether calibration may yet show that a finding is about leftovers. The other checks must then have run.
func (u *userSuite) maySetAside(f check.Finding) bool {
	x, is := u.lastingFailure(f)
	return is && u.course.Ending == "" && u.study().HasFewFailures(x.Seen)
}

// PossibleTrips returns the tries of a run whose failures would count, although they may be due to the data of an interrupted test.
// Each has only those failures.
func PossibleTrips(folder *runfolder.Folder) (all []suite.Try, err error) {
	j, err := open(folder)
	if err != nil {
		return nil, err
	}
	u, study := j.suite, j.suite.study()
	for _, x := range u.commands.suiteTries() {
		if try := u.possibleTrip(x, study); try.HasFailed() {
			all = append(all, try)
		}
	}
	slices.Reverse(all) // the last try is the least disturbed
	return all, nil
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
		if s.execution == x.Number && !s.afterPass && u.isWrong(s) {
			try.Failures = append(try.Failures, s.Failure)
		}
	}
	return try
}
