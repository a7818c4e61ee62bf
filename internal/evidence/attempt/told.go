package attempt

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

// This file judges a test that has failed after its call got an error, or another answer than usual.

// afterError looks for a test that has gone on after its error.
func (r Record) afterError(all Verdict, calm suite.Study) Verdict {
	run, explained := all.Run, all.stoppedOrWentOn(r.Test != "")
	_, isHalfDone := r.Action.Clean()
	v := all.without(func(f suite.Failure) bool { return calm.IsStoppedByError(run.Try, f, isHalfDone) })
	mayHaveDependents := len(run.Refusals) == 1 && run.Nth > 0 && len(all.Failures) > 1
	hasControl := (isHalfDone || mayHaveDependents) && !r.Action.Kills() // no control has the errors of a crash
	switch {
	case len(v.Failures) == 0, !hasControl:
		return explained
	case isHalfDone:
		return r.byClean(v.is(Wrong, phrase.NeedsTheWork), explained, calm)
	}
	return r.byRefusal(v, explained)
}

// stoppedOrWentOn returns the verdict on failures that only the error has caused. A page may have hidden that error from its user.
func (v Verdict) stoppedOrWentOn(isAlone bool) Verdict {
	run := v.Run
	isOfSameTest := run.IsReadBack || isAlone || run.Try.HasOneTest()
	hasNamedError := slices.ContainsFunc(v.Failures, run.isRefusalNamedBy)
	hasGoneOn := run.NextRead != "" && isOfSameTest && !hasNamedError
	if !hasGoneOn || len(v.Failures) == 0 {
		return v.is(Reported, "")
	}
	return v.is(Odd, fmt.Sprintf("%s, but the test went on with `%s` as after a success: the page or the test may ignore that error", run.Refusals[0], run.NextRead))
}

// afterOtherAnswer takes a call that has promised nothing, or was answered only when it came again. Only more work proves a bug then.
func (r Record) afterOtherAnswer(all Verdict, calm suite.Study) Verdict {
	run := all.Run
	_, isHalfDone := r.Action.Clean()
	hasControl := isHalfDone && len(run.MoreWork) > 0
	v := all.without(func(f suite.Failure) bool { return !hasControl && run.Repeated != "" && run.isRefusalNamedBy(f) }) // a runner has repeated its test
	odd := v.is(Odd, run.otherAnswer())
	wrong := v.is(Wrong, odd.Why+"; done more often than usual: "+strings.Join(run.MoreWork, ", "))
	reported := all.is(Reported, "")
	switch {
	case hasControl:
		return r.byClean(wrong, odd, calm)
	case len(run.MoreWork) > 0:
		return wrong.or(reported)
	}
	return odd.or(reported)
}

func (run Run) isRefusalNamedBy(f suite.Failure) bool { return run.Try.IsErrorNamedBy(f, run.Refusals) }

func (run Run) otherAnswer() string {
	if run.Repeated != "" {
		return fmt.Sprintf("the suite or its browser sent `%s` again after an error", run.Repeated)
	}
	if run.Unexplained != "" {
		return run.Rejection
	}
	return run.Rejection + ", which does not tell the client to try again"
}

// byClean asks the control for half-done work. It returns "explained" if the failures come without any work too.
func (r Record) byClean(v, explained Verdict, calm suite.Study) Verdict {
	const noControl = "no control could show whether it has only failed on its error"
	run := v.Run
	control, missing := r.control(Clean)
	others := calm.Unusual(control.Try)
	mayHitAnyTest := run.IsTangled && r.Test == ""
	mayHaveHitOtherTest := (len(others) > 0 || mayHitAnyTest) && !slices.ContainsFunc(others, run.Try.HasTestOf)
	switch {
	case !control.isWhole():
		return v.is(Odd, noControl).needs(missing)
	case run.endedOnOtherErrors(control):
		return explained
	case mayHaveHitOtherTest: // as happens among parallel ones; such a control can accuse nobody
		rest := v.without(func(f suite.Failure) bool { return suite.IsInAnyTest(f, []suite.Try{control.Try}) })
		return rest.is(Odd, noControl).or(explained)
	}
	return r.bySameTest(v, control, calm).or(explained)
}

// bySameTest keeps the failures that need the work. It takes a control that has hit the same test as the fault.
func (r Record) bySameTest(v Verdict, control Run, calm suite.Study) Verdict {
	run := v.Run
	hasSameErrors := slices.Equal(run.Refusals, control.Refusals)
	if hasSameErrors && r.Action.Is(request.LoseReply, request.CloseReply) { // the caller cannot tell these from their controls
		v = v.without(func(f suite.Failure) bool { return suite.Explains(control.Try, f) })
	} else {
		v = v.without(control.Try.HasTestOf)
	}
	mayBeStatus := func(f suite.Failure) bool { return suite.MayQuoteError(run.Try, f) && control.Try.HasTestOf(f) }
	switch {
	case len(v.Failures) < len(calm.Unusual(run.Try)):
		return v.is(Odd, "it may have found the data of another test, which got an error although the work was done")
	case len(v.without(mayBeStatus).Failures) == 0:
		return v.is(Odd, "that may be only its error, but it fails elsewhere if no work is done: let it check the status first")
	}
	return v
}

// endedOnOtherErrors reports whether a run may differ from its control only because other errors have stopped its tests.
func (run Run) endedOnOtherErrors(control Run) bool {
	return !slices.Equal(run.Refusals, control.Refusals) && len(run.MoreWork) == 0
}

// byRefusal tells a test that only depends on the one with the error from a test that has met what the failed call left behind.
func (r Record) byRefusal(v, reported Verdict) Verdict {
	control, missing := r.control(Refused)
	if !control.Hit || !control.Try.HasFailed() {
		return reported.needs(missing)
	}
	rest := v.without(control.Try.HasTestOf)
	return rest.is(Odd, "another test got the error, and this one passes if that call does no work at all").or(reported)
}

// isWhole reports whether a control has hit, and has ended by itself.
func (run Run) isWhole() bool { return run.Hit && (run.Passed || run.Try.HasFailed()) }
