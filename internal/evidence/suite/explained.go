package suite

import "slices"

// Unusual returns the failures of a try that no calm try has.
func (s Study) Unusual(t Try) []Failure {
	return slices.DeleteFunc(slices.Clone(t.Failures), s.isFlaky)
}

// WithErrorsOf learns in which words tests report an error, from a try whose fault has let no work be done.
func (s Study) WithErrorsOf(t Try) Study {
	for _, f := range t.Failures {
		if f.quotesOneOf(t.Errors) && !slices.Contains(s.errorWordings, f.wording()) {
			s.errorWordings = append(slices.Clip(s.errorWordings), f.wording())
		}
	}
	return s
}

// IsStoppedByError reports whether a test has only failed on an error that it got, so that it needs no control. The 500 in
// "assert 500 == 250" may be a balance. So a number counts as a status only in words that an error alone was seen to cause.
func (s Study) IsStoppedByError(t Try, f Failure, halfDone bool) bool {
	saysSoAsUsual := f.quotesOneOf(s.refusalsOf(t)) && slices.Contains(s.errorWordings, f.wording())
	return saysSoAsUsual || s.showsRefusal(t, f, Circumstances{AfterPass: true, HalfDone: halfDone}) || f.isTimeoutOfClient(t)
}

// QuotesErrorAs reports whether a test names the status of an error in a control, as it does in a failure. The rest of its words may differ.
func (t Try) QuotesErrorAs(f Failure) bool {
	quotesToo := func(known Failure) bool { return known.Test == f.Test && known.quotesOneOf(t.Errors) }
	return f.quotesOneOf(t.Errors) && slices.ContainsFunc(t.Failures, quotesToo)
}

// Shows is like Has, but the test may have gone on after that failure.
func (t Try) Shows(f Failure) bool { return t.Has(f) || t.hasGoneOnPast(f) }

// HasTestOf reports whether the test of a failure has failed in the try, in any way.
func (t Try) HasTestOf(f Failure) bool { return hasTest([]Try{t}, f) }

// HasWaited reports whether a test that has failed may have slept or polled.
func (t Try) HasWaited() bool {
	return len(t.Waits) > 0 && slices.ContainsFunc(t.Failures, func(f Failure) bool { return !f.IsBrief })
}
