package judge

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

func TestAttempts_DecideTheirRunWithoutAStudy(t *testing.T) {
	type runs = []attempt.Run
	twice := suite.Try{Legible: true, Failures: []suite.Failure{{Test: "pay", Assertion: "assert 2 == 1"}}}
	with := func(f attempt.Facts) attempt.Run {
		return attempt.Run{Role: attempt.Faulty, Execution: 1, Try: twice, Hit: true, AfterPass: true, Facts: f}
	}
	wrong, rejected := with(attempt.Facts{}), with(attempt.Facts{Rejection: "`POST /pay` got 404"})
	lost, stalled := with(attempt.Facts{Missing: []string{"the mail"}}), attempt.Run{Role: attempt.Stalled, Try: twice, Hit: true}
	for name, c := range map[string]struct {
		runs     runs
		promises []string
		want     check.Verdict
		warning  string
	}{
		"an error":             {runs{with(attempt.Facts{Refusals: []string{"got 503"}})}, nil, check.Pass, ""},
		"a wrong result":       {runs{wrong, wrong}, nil, check.Fail, ""},
		"no repeat":            {runs{wrong}, nil, check.Unknown, ""},
		"a rejection":          {runs{rejected, rejected}, nil, check.Pass, "got 404"},
		"a late job":           {runs{wrong, stalled}, nil, check.Pass, ""},
		"a lost job":           {runs{lost, stalled}, nil, check.Pass, "the mail"},
		"one that is promised": {runs{lost, stalled}, []string{check.PromiseNoLostWrites}, check.Fail, ""},
	} {
		r := suiteCourse(t, nil, twice, suite.Try{Legible: true})
		r.suite.system.Promises = c.promises
		r.commands.Attempts = []attempt.Record{{From: 10e9, To: 13e9, Runs: c.runs, HasJobs: c.runs[len(c.runs)-1].Role == attempt.Stalled}}
		r.suite.review()
		if got := r.decide(r.tests.findings(nil)); check.Worst(got) != c.want {
			t.Errorf("%s: %+v", name, got)
		}
		var warned string
		for _, w := range r.suite.warningsOfAttempts() {
			warned += w.Text
		}
		if (warned == "") != (c.warning == "") || !strings.Contains(warned, c.warning) || len(r.suite.seen) > 0 {
			t.Errorf("%s: the warnings are %q, and the sightings %+v", name, warned, r.suite.seen)
		}
	}
}

func TestAttempts_RememberAFlake(t *testing.T) {
	flake := suite.Try{Legible: true, Failures: []suite.Failure{{Test: "pay", Assertion: "assert 2 == 1"}}}
	run := attempt.Run{Role: attempt.Faulty, Try: flake, Hit: true, AfterPass: true}
	twice, calm := attempt.Record{Runs: []attempt.Run{run, run}}, attempt.Record{Runs: []attempt.Run{{Role: attempt.Calm, Try: flake}}}
	got := Attempts(runfolder.Commands{Attempts: []attempt.Record{twice, calm, twice}})
	if got[0].Outcome != attempt.Wrong || got[2].Outcome != attempt.Unnoticed {
		t.Errorf("before the flake: %s; after it: %s", got[0].Outcome, got[2].Outcome)
	}
}
