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
	endEarly := func(c *runfolder.Course) { c.Ending = runfolder.Decided }
	killStore := func(c *runfolder.Course) { c.Faults[0].Kind, c.Faults[0].Nodes = check.FaultKill, []string{"n1"} }
	for name, c := range map[string]struct {
		during, after suite.Try
		change        func(*runfolder.Course)
		want          check.Verdict
	}{
		"only that test":         {failedCleanup, trips, nil, check.Pass},
		"other checks were cut":  {failedCleanup, trips, endEarly, check.Unknown},
		"in other words":         {failedCleanup, try(39, suite.Failure{Test: "import", Assertion: "it is gone"}), nil, check.Unknown},
		"later tests do not run": {failedCleanup, try(37, exists), nil, check.Unknown},
		"another test was hit":   {try(39, lost), trips, nil, check.Unknown},
		"a store has crashed":    {failedCleanup, trips, killStore, check.Unknown},
		"with a new error":       {failedCleanup, withError, nil, check.Fail},
		"beside another test":    {failedCleanup, try(38, exists, lost), nil, check.Fail},
		"its cleanup had worked": {pass, trips, nil, check.Fail},
	} {
		r := suiteCourse(t, &suite.Record{Study: study}, c.during, c.after, c.after, c.after)
		r.course.Faults[0].Kind = check.FaultPause
		r.course.Ending = runfolder.Completed
		if c.change != nil {
			c.change(&r.course)
		}
		r.suite.review()
		got := r.decide(r.tests.findings(nil))
		if check.Worst(got) != c.want || (c.want == check.Pass) != (len(allowedFailures(got)) == 1) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestSuite_ATestThatNoControlHasReachedAccusesNobody(t *testing.T) {
	exists := []suite.Failure{{Test: "import", Assertion: "it exists"}}
	pass, stuck := suite.Try{Legible: true, Tests: 40}, suite.Try{Legible: true, Tests: 39, Failures: exists}
	refused := stuck
	refused.Errors = []string{"POST got 500"}
	for name, c := range map[string]struct {
		during, after suite.Try
		missed        []suite.Failure
		want          check.Verdict
	}{
		"missed":            {refused, stuck, exists, check.Unknown},
		"reached":           {refused, stuck, nil, check.Fail},
		"never interrupted": {pass, stuck, exists, check.Fail},
		"still refused":     {refused, refused, exists, check.Fail},
	} {
		study := suite.Study{Calm: slices.Repeat([]suite.Try{pass}, 40), Complete: true, AimedAt: exists, Missed: c.missed}
		r := suiteCourse(t, &suite.Record{Study: study}, c.during, c.after, c.after, c.after)
		if got := r.decide(r.tests.findings(nil)); check.Worst(got) != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
