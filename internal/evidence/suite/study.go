package suite

import (
	"slices"
	"time"
)

// Study has the tries of the experiments with a suite. They run on a system of their own, which they may damage.
type Study struct {
	Calm []Try `json:"calm,omitempty"` // without any fault; none: the study did not get so far
	// SecondCalm is the index from which on those are of a second system; 0: there was only one.
	SecondCalm int `json:"second_calm,omitempty"`

	Tripped []Try `json:"tripped,omitempty"`  // they have failed after a try that was killed halfway
	Stuck   bool  `json:"stuck,omitempty"`    // the suite has not passed again after those; other experiments follow only if few tests fail
	NoKills bool  `json:"no_kills,omitempty"` // no try was killed, because nothing depended on that

	StuckEarly bool       `json:"stuck_early,omitempty"` // the tests in Tripped were stuck during the outages
	FewKills   bool       `json:"few_kills,omitempty"`   // the kills have left out some writes of the suite
	AimedAt    []Failure  `json:"aimed_at,omitempty"`    // their tests were interrupted on further systems
	Leftovers  []Leftover `json:"leftovers,omitempty"`   // what that has shown
	Missed     []Failure  `json:"missed,omitempty"`      // there was no time to interrupt the suite at each write that may be from their tests

	Slow []Try `json:"slow,omitempty"` // each while one service was paused
	Away []Try `json:"away,omitempty"` // each while one service refused all connections
	Cut  []Try `json:"cut,omitempty"`  // each while one link between services was cut
	Lost []Try `json:"lost,omitempty"` // in each, a request was lost before its callee did any work

	// Patience is how long a request could wait in those, until the try was killed.
	Patience time.Duration `json:"patience,omitempty"`

	Complete bool `json:"complete,omitempty"` // Slow has every service, or a study that only interrupts tests has got to its end

	errorWordings []string // see [Study.WithErrorsOf]
}

// With returns the study with further tries on a calm system. It is quick to ask about many failures.
func (s Study) With(calm []Try) Study {
	s.Calm = slices.Concat(s.Calm, calm)
	s.Slow, s.Away, s.Cut, s.Lost = withShapes(s.Slow), withShapes(s.Away), withShapes(s.Cut), withShapes(s.Lost)
	return s
}

func withShapes(tries []Try) []Try {
	tries = slices.Clone(tries)
	for i := range tries {
		failures := slices.Clone(tries[i].Failures)
		for k, f := range failures {
			failures[k] = f.withShape()
		}
		tries[i].Failures = failures
	}
	return tries
}

// isAnswered reports whether all requests of a try have ended as in some calm try that has passed.
func (s Study) isAnswered(t Try) bool {
	return t.Legible && len(s.unusualErrors(t)) == 0
}

// unusualErrors returns those of a try that no calm pass has, or not so often. A test may well expect a 500 at one of its requests.
func (s Study) unusualErrors(t Try) []string {
	return slices.DeleteFunc(slices.Clone(t.Errors), func(text string) bool {
		return slices.ContainsFunc(s.Calm, func(calm Try) bool {
			return !calm.HasFailed() && slices.Contains(calm.Errors, text) && calm.ErrorCounts[text] >= t.ErrorCounts[text]
		})
	})
}

// stops returns those of a try beyond what a calm pass has.
func (s Study) stops(t Try) []Stop {
	stops := slices.Clone(t.Stops)
	if len(stops)+t.Retried == 0 { // an earlier release has recorded only the errors
		for _, text := range t.Errors {
			stops = append(stops, Stop{Error: text, Refused: true, IsLast: true})
		}
	}
	unusual := s.unusualErrors(t)
	seen := map[string]int{}
	return slices.DeleteFunc(stops, func(stop Stop) bool {
		seen[stop.Error]++
		isAsOften := func(calm Try) bool { return !calm.HasFailed() && calm.ErrorCounts[stop.Error] >= seen[stop.Error] }
		return !slices.Contains(unusual, stop.Error) || slices.ContainsFunc(s.Calm, isAsOften)
	})
}

// OpenThrough describes a request of a try that has waited for its reply from one moment until another, and never got it; "" if none
// has. A stream that calm tries also leave open does not count.
func (s Study) OpenThrough(t Try, from, to int64) string {
	for _, stop := range s.stops(t) {
		if noAnswer.MatchString(stop.Error) && stop.Sent <= from && to <= stop.Ended {
			return stop.Error
		}
	}
	return ""
}

// MayBeStopped reports whether an error may have ended a test of a try. What looks like the repetition of a failed request may be the
// first request of the next test.
func (s Study) MayBeStopped(t Try) bool { return !s.isAnswered(t) }

func (s Study) calmPasses() []Try { return slices.DeleteFunc(slices.Clone(s.Calm), Try.HasFailed) }

func (s Study) isFlaky(f Failure) bool {
	return slices.ContainsFunc(s.Calm, func(calm Try) bool { return calm.Has(f) || calm.ignores(f) })
}

// IsFlake reports whether calm tries have all the failures and the errors of a try.
func (s Study) IsFlake(t Try) bool {
	return t.hasOnlyErrorsOf(s.Calm) && !slices.ContainsFunc(t.Failures, func(f Failure) bool { return !s.isFlaky(f) })
}

// WithKillsOf returns a study without kills, completed by one that has made nothing else.
func (s Study) WithKillsOf(other Study) Study {
	s.SecondCalm = len(s.Calm)
	s.Calm = slices.Concat(s.Calm, other.Calm)
	s.Tripped = other.Tripped
	s.Stuck = other.Stuck
	s.FewKills = other.FewKills
	s.NoKills = false
	return s
}

// Scope says which experiments a study makes. The zero value means all.
type Scope struct {
	NoKills   bool // it interrupts no try
	OnlyKills bool // it makes what an earlier one with NoKills has left out
	Aim       *Try // it only interrupts the tests that have failed in this try; may be nil
}
