package suite

import "slices"

// Unusual returns the failures of a try that no calm try has.
func (s Study) Unusual(t Try) []Failure {
	return slices.DeleteFunc(slices.Clone(t.Failures), s.isFlaky)
}

// IsStoppedByError reports whether a try itself shows that a test has only failed on an error that it got.
func (s Study) IsStoppedByError(t Try, f Failure, halfDone bool) bool {
	return s.isRefused(t, f, Circumstances{AfterPass: true, HalfDone: halfDone}) || f.isTimeoutOfClient(t)
}

// Shows is like Has, but the test may have gone on after that failure.
func (t Try) Shows(f Failure) bool { return t.Has(f) || t.hasGoneOnPast(f) }

// HasTestOf reports whether the test of a failure has failed in the try, in any way.
func (t Try) HasTestOf(f Failure) bool { return hasTest([]Try{t}, f) }

// HasWaited reports whether a test that has failed may have slept or polled.
func (t Try) HasWaited() bool {
	return len(t.Waits) > 0 && slices.ContainsFunc(t.Failures, func(f Failure) bool { return !f.IsBrief })
}
