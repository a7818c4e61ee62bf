package suite

import (
	"slices"
)

// Leftover is a try that has failed on a sound system, after tests were kept from cleaning up.
type Leftover struct {
	Try
	Lasts bool `json:"lasts,omitempty"` // the suite has not passed again
}

// leastPassedShare is how many of its tests a suite must still pass, so that it can judge a system without the others.
const leastPassedShare = 0.9

// HasFewFailures reports whether all tests of a failed try have run, and nearly all have passed.
func (s Study) HasFewFailures(t Try) bool {
	usual := 0
	for _, calm := range s.calmPasses() {
		usual = max(usual, calm.Tests)
	}
	hasAll := t.Tests+len(t.Failures) >= usual
	return t.HasFailed() && !t.LacksReport() && usual > 0 && hasAll && float64(t.Tests) >= leastPassedShare*float64(usual)
}

// lastingTrips returns the tries with which the suite has got stuck on a sound system.
func (s Study) lastingTrips() (all []Try) {
	if s.Stuck && len(s.Tripped) > 0 {
		all = append(all, s.Tripped[len(s.Tripped)-1])
	}
	for _, left := range s.Leftovers {
		if left.Lasts {
			all = append(all, left.Try)
		}
	}
	return all
}

// IsLastingTrip reports whether a test fails just so for good, once a try was interrupted.
func (s Study) IsLastingTrip(f Failure) bool {
	return slices.ContainsFunc(s.lastingTrips(), func(trip Try) bool { return trip.Has(f) }) && !s.isFlaky(f)
}

// OnlyTrips reports whether a try has passed, apart from a few tests that have a lasting trip.
func (s Study) OnlyTrips(t Try) bool {
	isOther := func(f Failure) bool { return !s.IsLastingTrip(f) }
	return s.HasFewFailures(t) && !slices.ContainsFunc(t.Failures, isOther) && t.hasOnlyErrorsOf(slices.Concat(s.Calm, s.lastingTrips()))
}

// MayTrip reports whether what an interrupted try has left behind can explain a failure that lasts. The kills of a study end when the
// suite is stuck, so then any test may trip that was not aimed at.
func (s Study) MayTrip(t Try) bool {
	trips := s.lastingTrips()
	isOther := func(f Failure) bool {
		isUntried := s.Stuck && !s.HasAimedAt(f)
		return !isUntried && !hasTest(trips, f) && !s.isFlaky(f)
	}
	return len(trips) > 0 && !slices.ContainsFunc(t.Failures, isOther) && t.hasOnlyErrorsOf(slices.Concat(s.Calm, s.Tripped, trips))
}

// HasAimedAt reports whether an experiment was made to interrupt the test of a failure.
func (s Study) HasAimedAt(f Failure) bool {
	return slices.ContainsFunc(s.AimedAt, f.isOfSameTest)
}

// HasMissed reports whether the experiments may not have interrupted the test of a failure.
func (s Study) HasMissed(f Failure) bool { return slices.ContainsFunc(s.Missed, f.isOfSameTest) }

func (f Failure) isOfSameTest(other Failure) bool {
	return f.Test == other.Test && f.Heading == other.Heading
}

// MayTripUnseen reports whether a failure that lasts looks like the trip of a few tests that no experiment has reached.
func (s Study) MayTripUnseen(t Try) bool {
	isOther := func(f Failure) bool { return !s.HasMissed(f) && !s.IsLastingTrip(f) }
	isRefused := slices.ContainsFunc(s.stops(t), func(stop Stop) bool { return stop.Refused })
	areFew := len(t.Failures) == 1 || s.HasFewFailures(t)
	return areFew && !isRefused && slices.ContainsFunc(t.Failures, s.HasMissed) && !slices.ContainsFunc(t.Failures, isOther)
}

// canTrip reports whether the test of a failure is among the leftovers, in any words.
func (s Study) canTrip(f Failure) bool {
	return slices.ContainsFunc(s.Leftovers, func(left Leftover) bool { return hasTest([]Try{left.Try}, f) })
}

// missedOutages reports whether a test was stuck during the outages of the study, which then do not show how it fails in one.
func (s Study) missedOutages(f Failure) bool { return s.StuckEarly && hasTest(s.Tripped, f) }

func hasTest(tries []Try, f Failure) bool {
	return slices.ContainsFunc(tries, func(t Try) bool {
		return slices.ContainsFunc(t.Failures, func(known Failure) bool { return known.Test == f.Test })
	})
}
