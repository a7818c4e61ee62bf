package judge

import (
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// suiteCourse returns a run of suiteRun with a try under its fault, and further ones after it. The last of those decides.
func suiteCourse(t *testing.T, record *suite.Record, during suite.Try, after ...suite.Try) *judgment {
	execution := func(kind runfolder.CommandKind, try suite.Try, to int64) runfolder.Execution {
		x := runfolder.Execution{Command: runfolder.SuiteCommand(kind), Outcome: runfolder.Succeeded, To: to, Seen: try, Answers: runfolder.Answers{Served: 1, Writes: 1}}
		if try.HasFailed() {
			x.Outcome = runfolder.Tolerated
			x.Answers.Refused = len(try.Errors)
		}
		return x
	}
	r := suiteRun(t, runfolder.Execution{}, runfolder.Execution{})
	r.course.Faults = r.course.Faults[1:]
	all := []runfolder.Execution{execution(runfolder.First, suite.Try{Legible: true}, 5e9), execution(runfolder.ParallelDriver, during, 12e9)}
	for i, try := range after {
		all = append(all, execution(runfolder.Eventually, try, 30e9+int64(i)))
	}
	if last := &all[len(all)-1]; last.Seen.HasFailed() {
		last.Outcome = runfolder.Failed
	}
	for i := range all {
		all[i].Number = i
	}
	r.commands.Executions, r.suite.record = all, record
	r.suite.review()
	return r
}

func TestSuite_Verdicts(t *testing.T) {
	type tries = []suite.Try
	fails := func(assertion string, errors ...string) suite.Try {
		return suite.Try{Legible: true, Failures: []suite.Failure{{Test: "pay", Assertion: assertion}}, Errors: errors}
	}
	pass, refused, twice, exists := suite.Try{Legible: true}, fails("refused", "got 503"), fails("assert 2 == 1"), fails("exists", "got 409")
	thrice := func(try suite.Try) tries { return slices.Repeat(tries{try}, 3) }
	sleepy := twice
	sleepy.Idle = time.Second
	calm := slices.Repeat(tries{pass}, 40)
	sound := &suite.Record{Study: suite.Study{Calm: calm, Complete: true}}
	confirmed := &suite.Record{Study: sound.Study, Repeats: map[string]suite.Repeats{twice.Failures[0].Form(): {Recurred: []int{1}}}}
	trips := &suite.Record{Study: suite.Study{Calm: calm, Tripped: tries{exists}, Stuck: true}}
	tooMany := fails("too many", "GET got 429")
	limited := &suite.Record{Study: suite.Study{Calm: calm, Tripped: tries{tooMany}, Stuck: true}}
	flaky := &suite.Record{Study: suite.Study{Calm: slices.Repeat(tries{pass, pass, twice}, 10), Complete: true}}
	for name, c := range map[string]struct {
		record *suite.Record
		during suite.Try
		after  tries
		want   check.Verdict
	}{
		"recovers":                         {nil, refused, thrice(pass), check.Pass},
		"a wrong result that recurs":       {confirmed, twice, thrice(pass), check.Fail},
		"a wrong result that does not":     {sound, twice, thrice(pass), check.Unknown},
		"a wrong result that is a flake":   {flaky, twice, thrice(pass), check.Pass},
		"a rate limit":                     {limited, pass, thrice(tooMany), check.Unknown},
		"a limit beyond the study":         {sound, pass, slices.Concat(calm, thrice(tooMany)), check.Unknown},
		"a limit that the fault has spent": {sound, pass, thrice(tooMany), check.Fail},
		"damage":                           {sound, refused, thrice(exists), check.Fail},
		"leftovers":                        {trips, refused, thrice(exists), check.Unknown},
		"could trip, but had no leftovers": {trips, pass, thrice(exists), check.Fail},
		"leftovers of the recovery":        {trips, pass, tries{refused, exists, exists, exists}, check.Unknown},
		"could trip, but stays down":       {trips, refused, thrice(refused), check.Fail},
		"flakes in a row":                  {flaky, refused, thrice(twice), check.Unknown},
		"as flaky as ever":                 {flaky, refused, tries{pass, twice, pass, pass, twice, pass, twice}, check.Pass},
		"flaky, and a replica stays down":  {flaky, refused, tries{pass, refused, pass, refused, pass, refused}, check.Fail},
		"a study that was cancelled":       {&suite.Record{Cancelled: true}, refused, thrice(refused), check.Unknown},
		"cancelled, and an unclear result": {&suite.Record{Cancelled: true}, sleepy, thrice(pass), check.Unknown},
		"no study, and leftovers":          {nil, refused, thrice(twice), check.Unknown},
		"no study, and stays down":         {nil, refused, thrice(refused), check.Fail},
		"no study, and never interrupted":  {nil, pass, thrice(twice), check.Fail},
	} {
		r := suiteCourse(t, c.record, c.during, c.after...)
		if got := r.decide(r.tests.findings(nil)); check.Worst(got) != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
	r := suiteCourse(t, confirmed, twice, pass)
	if got := r.decide(r.tests.findings(nil)); !strings.HasPrefix(got[1].Summary, "pay failed: assert 2 == 1") {
		t.Errorf("the headline is %q", got[1].Summary)
	}
}

func TestSuite_ThatMeetsARateLimitUnderFaultsGetsAdvice(t *testing.T) {
	pass := suite.Try{Legible: true}
	for idle, want := range map[time.Duration]string{0: "may need no fault", time.Second: "its work was lost"} {
		limited := suite.Try{
			Legible: true, Failures: []suite.Failure{{Test: "job", Assertion: "status 429"}}, Idle: idle, Polls: 1,
			Errors: []string{"GET got 429"}, Stops: []suite.Stop{{Error: "GET got 429"}},
		}
		got := suiteCourse(t, &suite.Record{Study: suite.Study{Calm: []suite.Try{pass}, Complete: true}}, limited, pass).suite.warnings()
		if len(got) != 1 || !strings.Contains(got[0].Text, want) || !strings.HasSuffix(got[0].Text, suite.RaiseLimit) {
			t.Errorf("%+v, want %q", got, want)
		}
	}
}

func TestSuite_ThatGaveUpWaitingIsAWarning(t *testing.T) {
	pass := suite.Try{Legible: true}
	queued := suite.Try{Legible: true, Failures: []suite.Failure{{Test: "job", Assertion: "still queued"}}}
	r := suiteCourse(t, &suite.Record{Study: suite.Study{Calm: []suite.Try{pass}, Slow: []suite.Try{queued}, Complete: true}}, queued, pass)
	got := r.suite.warnings()
	if len(got) != 1 || got[0].When != 12e9 || !strings.Contains(got[0].Text, "job failed: still queued") {
		t.Errorf("%+v", got)
	}
	if findings := r.decide(r.tests.findings(nil)); check.Worst(findings) != check.Pass {
		t.Errorf("%+v", findings)
	}
}

func TestSuite_ThatCallsNothingProvesNothing(t *testing.T) {
	r := suiteRun(t, runfolder.Execution{Outcome: runfolder.Tolerated, To: 12e9}, runfolder.Execution{Outcome: runfolder.Succeeded})
	if got := r.decide(r.tests.findings(nil)); check.Worst(got) != check.Unknown {
		t.Errorf("%+v", got)
	}
}

func TestSuite_AfterAFaultInTheStart(t *testing.T) {
	studied := &suite.Record{Study: suite.Study{Calm: make([]suite.Try, 7)}}
	for record, want := range map[*suite.Record]check.Verdict{studied: check.Fail, nil: check.Unknown} {
		r := suiteRun(t, runfolder.Execution{}, runfolder.Execution{})
		r.suite.record, r.commands.Executions = record, nil
		for i, outcome := range []runfolder.Outcome{runfolder.Tolerated, runfolder.Tolerated, runfolder.Failed} {
			r.commands.Executions = append(r.commands.Executions, runfolder.Execution{
				Number: i, Command: runfolder.SuiteCommand(runfolder.First), Outcome: outcome, To: int64(5 + i), Seen: suite.Try{Failures: []suite.Failure{{}}},
			})
		}
		if f := r.decide(r.tests.findings(nil)); check.Worst(f) != want {
			t.Errorf("%+v: %+v", record, f)
		}
	}
}

func TestSuite_KeepsTheTimeOutsOfAnEarlierRelease(t *testing.T) {
	pass := suite.Try{Legible: true}
	old := suite.Try{Legible: true, Slowest: time.Millisecond, Failures: []suite.Failure{{Test: "pay", Assertion: "TimeoutError"}}}
	excused := &suite.Record{Study: suite.Study{Calm: []suite.Try{pass}, Complete: true}}
	repeated := &suite.Record{Study: excused.Study, Repeats: map[string]suite.Repeats{old.Failures[0].Form(): {Missed: 2}}}
	for record, want := range map[*suite.Record]bool{excused: false, repeated: true} {
		if u := suiteCourse(t, record, old, pass).suite; FailedTest.isWrong(u.seen[0]) != want {
			t.Errorf("%+v: %+v", record, u.seen)
		}
	}
}
