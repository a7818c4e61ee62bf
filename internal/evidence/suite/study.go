package suite

import (
	"slices"
	"time"
)

// Study has the tries of the experiments with a suite. They run on a system of their own, which they may damage.
type Study struct {
	Calm []Try `json:"calm,omitempty"` // without any fault; none: the study did not get so far

	Tripped []Try `json:"tripped,omitempty"` // they have failed after a try that was killed halfway
	Stuck   bool  `json:"stuck,omitempty"`   // the suite has not passed again after those, so no other experiment was made

	Slow []Try `json:"slow,omitempty"` // each while one service was paused
	Away []Try `json:"away,omitempty"` // each while one service refused all connections

	// Patience is how long a request could wait in those, until the try was killed.
	Patience time.Duration `json:"patience,omitempty"`

	Complete bool `json:"complete,omitempty"` // Slow has every service
}

// With returns the study with further tries on a calm system.
func (s Study) With(calm []Try) Study {
	s.Calm = slices.Concat(s.Calm, calm)
	return s
}

// IsAnswered reports whether all requests of a try have ended as in some calm try that has passed.
func (s Study) IsAnswered(t Try) bool {
	return t.Legible && t.hasOnlyErrorsOf(s.calmPasses())
}

func (s Study) calmPasses() []Try { return slices.DeleteFunc(slices.Clone(s.Calm), Try.HasFailed) }

func (s Study) isFlaky(f Failure) bool {
	return slices.ContainsFunc(s.Calm, func(calm Try) bool { return calm.has(f.Form()) })
}

// IsFlake reports whether calm tries have all the failures and the errors of a try.
func (s Study) IsFlake(t Try) bool {
	return t.hasOnlyErrorsOf(s.Calm) && !slices.ContainsFunc(t.Failures, func(f Failure) bool { return !s.isFlaky(f) })
}

// Meaning is that of a test that has failed under a fault.
type Meaning int

// The meanings.
const (
	Expected Meaning = iota // a request failed, or the test also fails so without faults or with a slow service
	Unclear                 // its requests were answered, but it may only have waited too briefly
	Wrong                   // it has got a wrong result
)

// Judge returns the meaning of a failure in a try. "afterPass" says that the try before it had passed, and so left nothing behind.
func (s Study) Judge(t Try, f Failure, afterPass bool) Meaning {
	mayHaveTripped := !afterPass && len(s.Tripped) > 0
	if !s.IsAnswered(t) || s.isFlaky(f) || mayHaveTripped || f.hasGivenUp() {
		return Expected
	}
	alike := s.failuresLike(f)
	switch {
	case slices.ContainsFunc(alike, func(known Failure) bool { return known.wording() == f.wording() }):
		return Expected
	case len(alike) > 0, s.mayHaveGivenUp(t, f), s.Patience > 0 && t.Slowest >= s.Patience:
		return Unclear
	}
	return Wrong
}

// failuresLike returns those of the same form while a service was slow or away. The words for a failed call are the same in each test.
func (s Study) failuresLike(f Failure) (alike []Failure) {
	for _, t := range slices.Concat(s.Slow, s.Away) {
		for _, known := range t.Failures {
			isFailedCall := known.direction() == 0 && !s.IsAnswered(t)
			isAlike := known.Form() == f.Form() || (isFailedCall && known.template() == f.template())
			if isAlike && !t.quotesError(known) {
				alike = append(alike, known)
			}
		}
	}
	return alike
}

// shortestSleep tells a test that sleeps or polls from one that only computes between its requests.
const shortestSleep = 200 * time.Millisecond

// mayHaveGivenUp reports whether a test may have waited for something in vain. A slow service shows only the first wait of each test, so a
// later one can fail in other words.
func (s Study) mayHaveGivenUp(t Try, f Failure) bool {
	var inVain time.Duration // the shortest such wait
	hasTest := func(other Try) bool {
		return slices.ContainsFunc(other.Failures, func(known Failure) bool { return known.Test == f.Test })
	}
	isReached := slices.ContainsFunc(slices.Concat(s.Slow, s.Away), hasTest)
	waits := false
	for _, slow := range s.Slow {
		if !slow.HasFailed() || !s.IsAnswered(slow) {
			continue
		}
		waits = waits || hasTest(slow)
		if inVain == 0 || slow.Waited < inVain {
			inVain = slow.Waited
		}
	}
	if inVain == 0 { // whatever does the work also answers the requests
		return t.Idle >= shortestSleep && s.explainsIdle(t)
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

// MayTrip reports whether what an interrupted try has left behind can explain a failure that lasts.
func (s Study) MayTrip(t Try) bool {
	return s.Stuck && t.hasOnlyErrorsOf(slices.Concat(s.Calm, s.Tripped))
}
