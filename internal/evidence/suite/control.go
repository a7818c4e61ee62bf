package suite

import "slices"

// Control is what the control of a failure has shown: the same scenario, in which the request was lost before its callee did any work.
type Control string

// The answers. The zero value means that no control was made.
const (
	AlsoClean  Control = "also-clean" // the test fails in the same way if nothing was done
	Mishandled Control = "mishandled" // it passes then, or fails in another way
	Unlike     Control = "unlike"     // the fault missed, or other errors reached the suite, so the tries cannot be compared
)

// Compare judges a failure in a try by the tries of its control. If an error has stopped a test, only a try with the very same errors
// proves anything: then nothing differs but the stored data.
func (s Study) Compare(t Try, f Failure, control []Try) Control {
	stops := s.stops(t)
	hasSameStops := func(other Try) bool { return slices.EqualFunc(stops, s.stops(other), Stop.isAt) }
	isInAnyTest := func(other Try) bool {
		return slices.ContainsFunc(other.Failures, func(known Failure) bool {
			known.Test = f.Test
			return SameFailure(f, known)
		})
	}
	switch {
	case slices.ContainsFunc(control, func(other Try) bool { return other.Has(f) }):
		return AlsoClean
	case s.MayBeStopped(t) && slices.ContainsFunc(control, isInAnyTest): // the fault has hit another test
		return Unlike
	case len(control) > 0 && (len(stops) == 0 || slices.ContainsFunc(control, hasSameStops)):
		return Mishandled
	}
	return Unlike
}
