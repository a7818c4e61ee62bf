package trial_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// failingSuite is a system whose suite fails in every run.
type failingSuite struct {
	study    suite.Study
	studyErr error
	isWrong  bool          // with a whole study, a test has a wrong result
	control  suite.Control // "": the wrong result can have none
	tries    []int         // of each repeat of that: see judge.TriesUntil

	made string // a letter for each run: judged, study, control or repeat
}

func (f *failingSuite) trials() *trial.Trials {
	return trial.New(&trialtest.Script{OnRun: f.run, OnRejudge: f.rejudge}, nil)
}

func (f *failingSuite) run(_ context.Context, s trial.Spec) (trial.Outcome, error) {
	switch {
	case s.Experiment == nil:
		f.made += "j"
		outcome := letters()['n']
		outcome.NeedsStudy = true
		outcome.Need.Slowest = time.Second
		return outcome, nil
	case s.Experiment.Patience > 0:
		f.made += "s"
		return trial.Outcome{Study: f.study}, f.studyErr
	case s.Experiment.IsControl:
		f.made += "c"
		return trial.Outcome{Controls: []suite.Control{f.control}}, nil
	}
	f.made += "r"
	outcome := trial.Outcome{Tries: f.tries[:1]}
	f.tries = f.tries[1:]
	return outcome, nil
}

func (f *failingSuite) rejudge(record suite.Record) trial.Outcome {
	outcome := f.judge(record)
	outcome.NeedsStudy = true
	outcome.Need.Slowest = time.Second
	return outcome
}

func (f *failingSuite) judge(record suite.Record) trial.Outcome {
	wrong := judge.FailedTest{Failure: suite.Failure{Test: "test_once", Assertion: "assert 2 == 1"}}
	switch {
	case !record.Study.Complete:
		return letters()['n']
	case !f.isWrong, record.Controls[wrong.Key()] == suite.AlsoClean:
		return letters()['p']
	case record.Repeats[wrong.Form()].Confirm(record.Study):
		return letters()['f']
	}
	outcome := letters()['n']
	outcome.Wrong = []judge.FailedTest{wrong}
	if f.control != "" && record.Controls[wrong.Key()] == "" {
		outcome.Uncontrolled = outcome.Wrong
	}
	return outcome
}

func TestRun_StudiesTheSuiteAndRepeatsWrongResults(t *testing.T) {
	whole := suite.Study{Calm: make([]suite.Try, 60), Complete: true, Patience: 2 * time.Second}
	impatient := suite.Study{Calm: whole.Calm, Complete: true, Patience: time.Millisecond}
	for name, c := range map[string]struct {
		system failingSuite
		made   string // for three runs
		want   check.Verdict
	}{
		"one study serves all":         {failingSuite{study: whole}, "jsjj", check.Pass},
		"a study that ends early":      {failingSuite{}, "jsjsj", check.Unknown},
		"a study with little patience": {failingSuite{study: impatient}, "jsjsj", check.Pass},
		"a suite that is stuck":        {failingSuite{study: suite.Study{Calm: whole.Calm, Stuck: true}}, "jsjj", check.Unknown},
		"a flaky suite in a hunt":      {failingSuite{studyErr: testcmd.UnfitError("")}, "jsjsj", check.Unknown},
		"a wrong result recurs":        {failingSuite{study: whole, isWrong: true, tries: []int{1}}, "jsrjj", check.Fail},
		"its control fails alike":      {failingSuite{study: whole, isWrong: true, control: suite.AlsoClean}, "jscjj", check.Pass},
		"its control passes":           {failingSuite{study: whole, isWrong: true, control: suite.Mishandled, tries: []int{1}}, "jscrjj", check.Fail},
		"after a miss":                 {failingSuite{study: whole, isWrong: true, tries: []int{0, 1}}, "jsrrjj", check.Fail},
		"it never recurs":              {failingSuite{study: whole, isWrong: true, tries: make([]int, 6)}, "jsrrjrrjrr", check.Unknown},
	} {
		trials := c.system.trials()
		for range 3 {
			spec := specOf(t, "kill: n1")
			spec.Plan.BestEffort = true
			if got, err := trials.Run(t.Context(), spec); err != nil || got.Result.Verdict != c.want {
				t.Errorf("%s: %s (%v), want %s", name, got.Result.Verdict, err, c.want)
			}
		}
		if c.system.made != c.made {
			t.Errorf("%s: the runs were %s, want %s", name, c.system.made, c.made)
		}
	}
}

func TestRun_TheStudyForOneOfManyRunsServesTheLaterOnes(t *testing.T) {
	for isOneOfMany, want := range map[bool]int{true: 1, false: 2} {
		var need judge.StudyNeed
		studies := 0
		run := func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
			if s.Experiment == nil {
				return trial.Outcome{NeedsStudy: true, Need: need}, nil
			}
			studies++
			if studies == 1 && !s.Experiment.NoKills {
				t.Error("the first study kills the suite without need, and may get stuck")
			}
			return trial.Outcome{Study: suite.Study{Complete: true, Patience: s.Experiment.Patience, NoKills: s.Experiment.NoKills}}, nil
		}
		rejudge := func(suite.Record) trial.Outcome {
			return trial.Outcome{NeedsStudy: need.Slowest < time.Hour, Need: need}
		}
		trials := trial.New(&trialtest.Script{OnRun: run, OnRejudge: rejudge}, nil)
		for _, need = range []judge.StudyNeed{{NoKills: true}, {NoKills: true, Slowest: 11 * time.Second}, {Slowest: time.Hour}} {
			spec := specOf(t, "kill: n1")
			spec.IsOneOfMany = isOneOfMany
			if _, err := trials.Run(t.Context(), spec); err != nil {
				t.Fatal(err)
			}
		}
		if studies != want {
			t.Errorf("IsOneOfMany is %v: %d studies, want %d", isOneOfMany, studies, want)
		}
	}
}

func TestRun_ASuiteThatFailsInTheStudyEndsAScenario(t *testing.T) {
	f := failingSuite{studyErr: testcmd.UnfitError("flaky")}
	if _, err := f.trials().Run(t.Context(), specOf(t, "kill: n1")); !testcmd.IsUnfitSuite(err) {
		t.Error(err)
	}
}

func TestRun_ARunWhoseStudyIsCancelledHasNoVerdict(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	runner := &trialtest.Script{OnRun: func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
		if s.Experiment != nil {
			cancel()
			return trial.Outcome{}, nil
		}
		outcome := letters()['f']
		outcome.NeedsStudy = true
		return outcome, nil
	}}
	runner.OnRejudge = func(record suite.Record) trial.Outcome {
		if record.Cancelled {
			return letters()['d']
		}
		return letters()['f']
	}
	got, err := trial.New(runner, nil).Run(ctx, specOf(t, "kill: n1"))
	if err != nil || got.Result.Verdict != check.Unknown {
		t.Errorf("%+v, %v", got.Result, err)
	}
}

func TestRun_SeeksTheLeftoversOfATestOnce(t *testing.T) {
	trips := suite.Try{Failures: []suite.Failure{{Test: "import"}}}
	for isComplete, want := range map[bool]check.Verdict{true: check.Pass, false: check.Unknown} {
		aims := 0
		run := func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
			outcome := letters()['f']
			outcome.NeedsStudy = true
			outcome.Study = suite.Study{Complete: true, Patience: time.Minute}
			if s.Experiment != nil && s.Experiment.Aim != nil {
				aims++
				outcome.Study = suite.Study{Complete: isComplete, Leftovers: []suite.Leftover{{Try: trips, Lasts: true}}}
			}
			return outcome, nil
		}
		rejudge := func(record suite.Record) trial.Outcome {
			outcome := letters()['f']
			if record.Cancelled {
				outcome = letters()['n']
			} else if len(record.Study.Leftovers) > 0 {
				outcome = letters()['p']
			}
			outcome.Trips = []suite.Try{trips, trips}
			return outcome
		}
		got, err := trial.New(&trialtest.Script{OnRun: run, OnRejudge: rejudge}, nil).Run(t.Context(), specOf(t, "kill: n1"))
		if err != nil || got.Result.Verdict != want || aims != 1 {
			t.Errorf("%s after %d searches (%v), want %s", got.Result.Verdict, aims, err, want)
		}
	}
}

func TestRun_PutsOutagesOffUntilARunNeedsThem(t *testing.T) {
	var need judge.StudyNeed
	var hadOnlyKills []bool
	script := &trialtest.Script{OnRejudge: func(record suite.Record) trial.Outcome {
		if len(record.Study.Calm) == 0 || (!record.Study.Complete && !need.OnlyKills) {
			t.Errorf("a run with the need %+v is judged with %+v", need, record.Study)
		}
		return letters()['f']
	}}
	script.OnRun = func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
		if s.Experiment != nil {
			hadOnlyKills = append(hadOnlyKills, s.Experiment.OnlyKills)
		}
		return trial.Outcome{NeedsStudy: true, Need: need, Study: suite.Study{Calm: make([]suite.Try, 5), Complete: true, Patience: time.Second}}, nil
	}
	trials := trial.New(script, nil)
	for _, need.OnlyKills = range []bool{true, true, false, true} {
		if _, err := trials.Run(t.Context(), specOf(t, "kill: n1")); err != nil {
			t.Fatal(err)
		}
	}
	if !slices.Equal(hadOnlyKills, []bool{true, false}) {
		t.Errorf("whether each study had only kills: %v", hadOnlyKills)
	}
}
