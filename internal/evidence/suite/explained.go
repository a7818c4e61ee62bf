package suite

import (
	"slices"
	"strings"
)

// Unusual returns the failures of a try that no calm try has.
func (s Study) Unusual(t Try) []Failure {
	return slices.DeleteFunc(slices.Clone(t.Failures), s.isFlaky)
}

// WithErrorsOf learns in which words tests report an error, from a try whose fault has let no work be done.
func (s Study) WithErrorsOf(t Try) Study {
	for _, f := range t.Failures {
		if f.quotesOneOf(t.Errors) && !slices.Contains(s.errorWordings, f.Source+f.wording()) {
			s.errorWordings = append(slices.Clip(s.errorWordings), f.Source+f.wording())
		}
	}
	return s
}

// IsStoppedByError reports whether a test has only failed on an error that it got, so that it needs no control. The 500 in
// "assert 500 == 250" may be a balance. So a number counts as a status only in words that an error alone was seen to cause.
func (s Study) IsStoppedByError(t Try, f Failure, halfDone bool) bool {
	saysSoAsUsual := f.quotesOneOf(s.refusalsOf(t)) && slices.Contains(s.errorWordings, f.Source+f.wording())
	return saysSoAsUsual || s.showsRefusal(t, f, Circumstances{AfterPass: true, HalfDone: halfDone}) || f.isTimeoutOfClient(t)
}

// MayQuoteError reports whether a failure has a number that is also the status of an error of the try.
func MayQuoteError(t Try, f Failure) bool { return f.quotesOneOf(t.Errors) }

// Explains reports whether a control with the same errors has a failure. One that may quote an error must come from the same statement,
// as far as the report shows that, and the rest of its words may differ.
func Explains(t Try, f Failure) bool {
	if !MayQuoteError(t, f) {
		return t.Shows(f)
	}
	return t.hasGoneOnPast(f) || slices.ContainsFunc(t.Failures, func(known Failure) bool {
		return known.Test == f.Test && known.statement() == f.statement() && MayQuoteError(t, known)
	})
}

// statement identifies the first that has failed; "" if the report does not.
func (f Failure) statement() string {
	place, _, _ := strings.Cut(f.Course, "=")
	return f.Source + place
}

// Shows is like Has, but the test may have gone on after that failure.
func (t Try) Shows(f Failure) bool { return t.Has(f) || t.hasGoneOnPast(f) }

// HasTestOf reports whether the test of a failure has failed in the try, in any way.
func (t Try) HasTestOf(f Failure) bool { return hasTest([]Try{t}, f) }

// HasWaited reports whether a test that has failed may have slept or polled.
func (t Try) HasWaited() bool {
	return len(t.Waits) > 0 && slices.ContainsFunc(t.Failures, func(f Failure) bool { return !f.IsBrief })
}

// IsErrorNamedBy reports whether a test speaks of one of some errors that its try has got.
func (t Try) IsErrorNamedBy(f Failure, errors []string) bool {
	isQuoted := f.quotesOneOf(errors) || f.quotesRedirect(errors)
	return isQuoted || f.endsWithOneOf(errors) || f.isTimeoutOfClient(t)
}

// HasOneTest reports whether a single test has run, and has failed.
func (t Try) HasOneTest() bool {
	return t.Tests+len(t.Ignored) == 0 && len(t.Failures) == 1 && !t.LacksReport()
}

// HasMoved reports whether the try has one of some failures, but only in another test.
func (t Try) HasMoved(known []Failure) bool {
	return slices.ContainsFunc(known, func(f Failure) bool { return !t.Has(f) && IsInAnyTest(f, []Try{t}) })
}

// WithNamesOf returns the try in which each test that fails like a known one has the name of that.
func (t Try) WithNamesOf(known []Failure) Try {
	named := Try{Failures: known}
	t.Failures = slices.Clone(t.Failures)
	for i, f := range t.Failures {
		at := slices.IndexFunc(known, func(other Failure) bool { return IsInAnyTest(other, []Try{{Failures: []Failure{f}}}) })
		if at >= 0 && !named.Has(f) {
			t.Failures[i].Test = known[at].Test
		}
	}
	return t
}
