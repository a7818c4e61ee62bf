package judge

import (
	"slices"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// Attempts returns the verdicts of those that a run has made so far.
func Attempts(commands runfolder.Commands) (all []attempt.Judged) {
	var calm suite.Study
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First && (hasSucceeded(x) || len(calm.Calm) > 0) {
			calm.Calm = append(calm.Calm, x.Seen)
		}
	}
	for _, r := range commands.Attempts {
		all = append(all, attempt.Judged{Record: r, Verdict: r.Decide(calm)})
		calm = r.Teach(calm)
	}
	return all
}

// IsOfAttempt reports whether a finding or a warning of some check and moment only says what an attempt has shown.
func IsOfAttempt(all []attempt.Judged, name string, when int64) bool {
	return name == plan.FindCommand && slices.ContainsFunc(all, func(a attempt.Judged) bool {
		return a.Covers(when) && a.Outcome != attempt.Unreadable
	})
}

// IsOfSuiteUnderFaults reports whether a finding is about a run of the suite between the first fault and the checks.
func IsOfSuiteUnderFaults(f check.Finding) bool {
	return f.Kind == check.KindCommand && f.Place.Code == runfolder.SuiteCommand(runfolder.ParallelDriver).String()
}

// Fails reports whether an attempt breaks a promise.
func Fails(a attempt.Judged, promises []string) bool {
	return a.Outcome == attempt.Wrong || (a.Outcome == attempt.Lost && slices.Contains(promises, check.PromiseNoLostWrites))
}

// TextOf says what has gone wrong in an attempt that is odd, lost or wrong.
func TextOf(a attempt.Judged) string {
	if a.Outcome == attempt.Wrong {
		return phrase.WrongResult(saidIn(a), a.Why)
	}
	const longestQuote = 200 // the reason must not be cut off
	return phrase.Cut(saidIn(a), longestQuote) + "; " + a.Why
}

// FindingOf returns that of an attempt that fails, as far as it tells one failure from another.
func FindingOf(a attempt.Judged) check.Finding {
	command := runfolder.SuiteCommand(runfolder.ParallelDriver).String()
	f := check.Finding{Check: plan.FindCommand, Kind: check.KindCommand, Place: check.Place{Code: command}, Said: saidIn(a), Summary: TextOf(a)}
	addTests(&f, a.Failures, failuresInOtherRuns(a), a.Run.Try.Former)
	if former := a.Run.Try.Former; former != nil {
		f.FormerGist = former.Gist()
	}
	return f
}

func saidIn(a attempt.Judged) string {
	if len(a.Failures) == 0 {
		return a.Run.WhyNoResult()
	}
	return a.Failures[0].String()
}

func (u *userSuite) isInAttempt(x runfolder.Execution) bool {
	return slices.ContainsFunc(u.attempts, func(a attempt.Judged) bool { return a.Covers(x.To) })
}

// failedAttempt returns the attempt that an execution has made fail.
func (u *userSuite) failedAttempt(x runfolder.Execution) (attempt.Judged, bool) {
	for _, a := range u.attempts {
		if a.Run.Execution == x.Number && Fails(a, u.system.Promises) {
			return a, true
		}
	}
	return attempt.Judged{}, false
}

// warningsOfAttempts returns one for each attempt that deserves a look.
func (u *userSuite) warningsOfAttempts() (all []runfolder.Warning) {
	for _, a := range u.attempts {
		if (a.Outcome == attempt.Odd || a.Outcome == attempt.Lost) && !Fails(a, u.system.Promises) {
			all = append(all, runfolder.Warning{Check: plan.FindCommand, Text: TextOf(a), When: a.To})
		}
	}
	return all
}

// undecidedAttempts keeps a run from passing in which a test has failed, and the system has not recovered for the controls.
func (u *userSuite) undecidedAttempts() (all []check.Finding) {
	for _, a := range u.attempts {
		if a.Outcome == attempt.Undecided {
			text := a.Step + " has no verdict, because the suite did not pass between its runs with the fault: raise `recovery`"
			all = append(all, check.Finding{Check: plan.FindCommand, Verdict: check.Unknown, Summary: text, When: a.To})
		}
	}
	return all
}

// hangingCall describes the call in which the suite was killed after some attempts, if that is the system's fault; or else "". It is if
// the run before has ended likewise, and both have waited for longer than the system promises to need.
func (u *userSuite) hangingCall(x runfolder.Execution) string {
	if len(u.attempts) == 0 || !x.Suite || !x.Kind.IsLast() || x.Early || !u.plan.Demands(u.system, u.plan.Expect.Recovery) {
		return ""
	}
	const toBeKilled = int64(time.Second) // its connections end before its record does
	promised := max(u.plan.Expect.Recovery.Or(u.system.Patience()), time.Duration(u.system.LongestTimeout))
	study := u.study()
	callIn := func(x runfolder.Execution) string {
		end := x.To - toBeKilled
		return study.OpenThrough(x.Seen, end-int64(promised), end)
	}
	earlier := slices.DeleteFunc(slices.Clone(u.commands.Executions[:x.Number]), func(other runfolder.Execution) bool { return !other.Suite })
	if len(earlier) == 0 || callIn(earlier[len(earlier)-1]) == "" {
		return ""
	}
	return callIn(x)
}
