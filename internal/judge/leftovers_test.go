package judge

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

func TestSuite_GoesOnWithoutATestThatTrips(t *testing.T) {
	try := func(passed int, failures ...suite.Failure) suite.Try {
		return suite.Try{Legible: true, Tests: passed, Failures: failures}
	}
	exists, lost := suite.Failure{Test: "import", Assertion: "it exists"}, suite.Failure{Test: "pay", Assertion: "no invoice"}
	pass, trips := try(40), try(39, exists)
	failedCleanup := pass
	failedCleanup.Errors = []string{"DELETE got 503"}
	failedCleanup.Writes = suite.Writes{Errors: failedCleanup.Errors, OfRemovals: failedCleanup.Errors}
	withError := trips
	withError.Errors = []string{"POST got 500"}
	study := suite.Study{Calm: slices.Repeat([]suite.Try{pass}, 40), Complete: true, Leftovers: []suite.Leftover{{Try: trips, Lasts: true}}}
	for name, c := range map[string]struct {
		during, after suite.Try
		endsEarly     bool
		want          check.Verdict
	}{
		"only that test":         {failedCleanup, trips, false, check.Pass},
		"other checks were cut":  {failedCleanup, trips, true, check.Unknown},
		"in other words":         {failedCleanup, try(39, suite.Failure{Test: "import", Assertion: "it is gone"}), false, check.Unknown},
		"later tests do not run": {failedCleanup, try(37, exists), false, check.Unknown},
		"another test was hit":   {try(39, lost), trips, false, check.Unknown},
		"with a new error":       {failedCleanup, withError, false, check.Fail},
		"beside another test":    {failedCleanup, try(38, exists, lost), false, check.Fail},
		"its cleanup had worked": {pass, trips, false, check.Fail},
	} {
		r := suiteCourse(t, &suite.Record{Study: study}, c.during, c.after, c.after, c.after)
		r.course.Ending = runfolder.Completed
		if c.endsEarly {
			r.course.Ending = runfolder.Decided
		}
		r.suite.review()
		got := r.decide(r.tests.findings(nil))
		if check.Worst(got) != c.want || (c.want == check.Pass) != (len(allowedFailures(got)) == 1) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
