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
	switch {
	case slices.ContainsFunc(control, func(other Try) bool { return other.Has(f) || other.hasGoneOnPast(f) }):
		return AlsoClean
	case IsInAnyTest(f, control): // the fault has hit another test
		return Unlike
	case len(control) > 0 && (len(stops) == 0 || slices.ContainsFunc(control, hasSameStops)):
		return Mishandled
	}
	return Unlike
}

// IsInAnyTest reports whether some tries have a failure, in its own test or in another.
func IsInAnyTest(f Failure, tries []Try) bool {
	isSame := func(known Failure) bool {
		known.Test = f.Test
		return SameMessage(f, known)
	}
	return slices.ContainsFunc(tries, func(t Try) bool { return slices.ContainsFunc(t.Failures, isSame) })
}
