package suite

import (
	"regexp"
	"slices"
	"time"
)

// Meaning is that of a test that has failed under a fault.
type Meaning int

// The meanings.
const (
	Expected Meaning = iota // an error has reached it, or it also fails so without faults
	Waited                  // it may only have given up waiting
	Tripped                 // it may have found what an interrupted try has left behind
	Stopped                 // no experiment explains it, but an error may have ended it; only its control can accuse the system
	Wrong                   // it has got a wrong result, unless its control fails in the same way
)

// Circumstances are those of a try under faults.
type Circumstances struct {
	AfterPass bool // the try before it has passed, and so has left nothing behind
	HalfDone  bool // a fault has let a callee do its work, and has kept that from the caller
}

// Judge returns the meaning of a failure in a try.
func (s Study) Judge(t Try, f Failure, c Circumstances) Meaning {
	f = f.withShape()
	hasIt := func(other Try) bool { return other.Has(f) }
	isTrip := !c.AfterPass && (slices.ContainsFunc(s.Tripped, hasIt) || s.IsLastingTrip(f))
	if s.isFlaky(f) || s.isRefused(t, f, c) || f.isTimeoutOfClient(t) || isTrip {
		return Expected
	}
	withError, withoutError := s.recall(f)
	switch {
	case withError && !withoutError && !s.isAnswered(t):
		return Expected
	case withError, withoutError, s.mayHaveGivenUp(t, f), s.mayHaveTimedOut(t, f), s.missedOutages(f):
		return Waited
	case !c.AfterPass && (len(s.Tripped) > 0 || s.canTrip(f)):
		return Tripped
	case s.MayBeStopped(t):
		return Stopped
	}
	return Wrong
}

// serverError matches an error of a try whose status blames the server.
var serverError = regexp.MustCompile(` got 5\d\d$`)

// isRefused reports whether a failure under a looping load is due to a refused request, so that it needs no experiment.
func (s Study) isRefused(t Try, f Failure, c Circumstances) bool {
	return s.showsRefusal(t, f, c) || f.quotesOneOf(s.refusalsOf(t))
}

// refusalsOf returns the unusual errors of a try that blame a service.
func (s Study) refusalsOf(t Try) (errors []string) {
	for _, stop := range s.stops(t) {
		if stop.Refused {
			errors = append(errors, stop.Error)
		}
	}
	if t.Retried > 0 { // the next test may have sent the same request
		errors = append(errors, slices.DeleteFunc(slices.Clone(t.Errors), func(text string) bool { return !serverError.MatchString(text) })...)
	}
	return errors
}

// showsRefusal reports whether there is a refusal for each failed test of a try, or a test puts one into words. After work that was half
// done, a test that went on may have seen more.
func (s Study) showsRefusal(t Try, f Failure, c Circumstances) bool {
	fatal := 0
	for _, stop := range s.stops(t) {
		if stop.Refused && (stop.IsLast || !c.HalfDone) {
			fatal++
		}
	}
	failed := t.Failures
	if !c.AfterPass {
		failed = slices.DeleteFunc(slices.Clone(failed), s.IsLastingTrip)
	}
	onlySaysSo := (!c.HalfDone || ofClient.MatchString(f.Assertion)) && f.endsWithOneOf(s.unusualErrors(t))
	return fatal >= len(failed) || f.quotesRedirect(s.refusalsOf(t)) || onlySaysSo
}

// recall says whether the experiments had a failure while errors reached the suite, and whether they had it while none did.
// The words for a failed call are the same in each test.
func (s Study) recall(f Failure) (withError, withoutError bool) {
	isLegible := slices.ContainsFunc(s.Calm, func(calm Try) bool { return calm.Legible })
	for _, t := range slices.Concat(s.Slow, s.Away, s.Cut, s.Lost) {
		gotNowhere := isLegible && !t.Legible && t.Slowest == 0 // as when a paused server does not answer the greeting of HTTP/2
		sawError := len(s.unusualErrors(t)) > 0
		hasError := gotNowhere || sawError
		for _, known := range t.Failures {
			inThisTest := known
			if sawError && known.direction() == 0 {
				inThisTest.Test = f.Test
			}
			if SameMessage(f, inThisTest) && !known.quotesOneOf(t.Errors) {
				withError = withError || hasError
				withoutError = withoutError || !hasError
				break
			}
		}
	}
	return withError, withoutError
}

// mayHaveTimedOut reports whether slow replies may have made a test exceed a time limit that no experiment has reached.
func (s Study) mayHaveTimedOut(t Try, f Failure) bool {
	const shortestLimit = time.Second
	switch {
	case s.Patience > 0 && t.Slowest >= s.Patience, t.Slowest >= shortestLimit && s.hasGivenUpARequest(t, f):
		return true
	case f.Took > 0:
		return f.MayBeCutShort || f.reportsTimeLimit()
	case f.direction() != 0: // nothing was observed of this test, and a runner that ends one compares no values
		return false
	}
	return !slices.ContainsFunc(s.calmPasses(), func(calm Try) bool { return t.Served < calm.Served+shortestLimit }) && t.Served >= shortestLimit
}

// shortestSleep tells a test that sleeps or polls from one that only computes between its requests.
const shortestSleep = 200 * time.Millisecond

// mayHaveGivenUp reports whether a test may have waited for something in vain. A slow service shows only the first wait of each test, so a
// later one can fail in other words.
func (s Study) mayHaveGivenUp(t Try, f Failure) bool {
	var inVain time.Duration // the shortest such wait
	isReached := hasTest(slices.Concat(s.Slow, s.Away), f)
	waits := false
	for _, slow := range s.Slow {
		if !slow.HasFailed() || !s.isAnswered(slow) {
			continue
		}
		waits = waits || hasTest([]Try{slow}, f)
		if inVain == 0 || slow.Waited < inVain {
			inVain = slow.Waited
		}
	}
	if inVain == 0 { // whatever does the work also answers the requests
		return t.Idle >= shortestSleep && !f.IsBrief && s.explainsIdle(t)
	}
	return (waits || !isReached) && t.Waited >= inVain/2
}

// explainsIdle tells a test that sleeps or polls from one that a busy host has stalled.
func (s Study) explainsIdle(t Try) bool {
	passed := s.calmPasses()
	alwaysSleeps := !slices.ContainsFunc(passed, func(calm Try) bool { return calm.Idle < shortestSleep/2 })
	pollsLonger := !slices.ContainsFunc(passed, func(calm Try) bool { return calm.Polls >= t.Polls })
	return alwaysSleeps || pollsLonger
}
