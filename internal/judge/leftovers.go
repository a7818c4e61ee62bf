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
	if !is || !x.Kind.IsLast() || u.isCalm(x) || u.course.Ending != runfolder.Completed {
		return nil
	}
	study := u.study()
	tries := u.commands.triesOf(x)
	deciding := tries[max(0, len(tries)-suite.DecidingFailures):]
	hasOtherCause := func(one runfolder.Execution) bool { return !study.OnlyTrips(one.Seen) }
	cameUnprovoked := func(one suite.Failure) bool { return !u.followsInterruption(one, study) }
	if slices.ContainsFunc(deciding, hasOtherCause) || slices.ContainsFunc(x.Seen.Failures, cameUnprovoked) {
		return nil
	}
	return because(fmt.Sprintf("it also fails so on the data of an interrupted run, so only the other %d tests have judged: %s", x.Seen.Tests, ownData))
}

// followsInterruption reports whether the suite was disturbed right before a failure began to last.
func (u *userSuite) followsInterruption(f suite.Failure, study suite.Study) bool {
	for _, x := range slices.Backward(u.commands.suiteTries()) {
		if !slices.ContainsFunc(x.Seen.Failures, func(other suite.Failure) bool { return suite.SameFailure(other, f) }) {
			return !isCleanPass(x, study)
		}
	}
	return false
}

// isCleanPass reports whether a try has left nothing behind.
func isCleanPass(x runfolder.Execution, study suite.Study) bool {
	return hasSucceeded(x) && !study.HasUnusualStop(x.Seen)
}

// maySetAside reports whether calibration may yet show that a finding is about leftovers. The other checks must then have run.
func (u *userSuite) maySetAside(f check.Finding) bool {
	x, is := u.lastingFailure(f)
	return is && u.study().HasFewFailures(x.Seen)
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
		hasLasted := x.Outcome == runfolder.Failed && x.Kind.IsLast() && x.Answers.Served > 0
		staysUnknown := study.MayTrip(x.Seen) && !study.HasFewFailures(x.Seen)
		if hasLasted && !staysUnknown && !study.OnlyTrips(x.Seen) && u.wasInterrupted(x) {
			all = append(all, x.Seen)
		}
	}
	for _, s := range u.seen {
		if !s.afterPass && u.isWrong(s) {
			s.try.Failures = []suite.Failure{s.Failure}
			all = append(all, s.try)
		}
	}
	return all, nil
}
