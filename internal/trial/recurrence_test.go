package trial_test

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// A scenario and a plan of a hunt get the same repeats, and the same result.
func TestSettle_Doubts(t *testing.T) {
	for name, c := range map[string]struct {
		script  string
		want    check.Verdict
		outcome runfolder.Recurrence // "": no doubt is left
	}{
		"it recurs":                           {"dd", check.Unknown, runfolder.Recurs},
		"in the second repeat":                {"dpd", check.Unknown, runfolder.Recurs},
		"with another excuse":                 {"dh", check.Unknown, runfolder.Recurs},
		"noise":                               {"dpp", check.Unknown, runfolder.Noise},
		"other doubts are no recurrence":      {"dee", check.Unknown, runfolder.Noise},
		"a repeat fails":                      {"dpf", check.Fail, ""},
		"the host, by chance":                 {"hhp", check.Unknown, runfolder.Noise},
		"the host, each time":                 {"hhhh", check.Unknown, runfolder.Recurs},
		"an interrupted repeat":               {"di", check.Unknown, runfolder.NotRepeated},
		"a repeat whose nodes get the signal": {"dk", check.Unknown, runfolder.NotRepeated},
		"a flaky suite in a repeat":           {"du", check.Unknown, runfolder.NotRepeated},
		"a system that has never started":     {"b", check.Unknown, ""},
		"a finding that needs the stride":     {"mppp", check.Unknown, runfolder.Noise},
		"a run that has only tested nothing":  {"n", check.Unknown, ""},
	} {
		for kind, terms := range map[string]trial.Terms{"scenario": triesOf(trial.DefaultTries, false), "hunt": {LastRoundFirst: true}} {
			t.Run(name+" in a "+kind, func(t *testing.T) {
				s := newScripted(t, c.script)
				got, err := s.settle(specOf(t, "skip: {for: 1h, stride: 100ms}"), terms)
				var outcome runfolder.Recurrence
				if len(got.Doubts) > 0 {
					outcome = got.Doubts[0].Outcome()
				}
				if err != nil || got.Result.Verdict != c.want || outcome != c.outcome {
					t.Errorf("%s, %q (%v); want %s, %q", got.Result.Verdict, outcome, err, c.want, c.outcome)
				}
				for _, repeat := range s.specs[1:] {
					hasStride := plan.WithoutStrides(repeat.Plan) != repeat.Plan
					if repeat.Seed != 7 || hasStride == (c.script[0] == 'm') {
						t.Errorf("a repeat has the seed %d, and a stride: %v", repeat.Seed, hasStride)
					}
				}
			})
		}
	}
}

func TestSettle_TermsSpareRepeats(t *testing.T) {
	for name, terms := range map[string]trial.Terms{
		"one try": triesOf(1, true),
		"known":   {Spares: func(trial.Doubt) bool { return true }},
		"no time": {HasTime: func() bool { return false }},
	} {
		got, err := newScripted(t, "d").settle(specOf(t, "kill: n1"), terms)
		if err != nil || len(got.Doubts) != 1 || got.Doubts[0].Outcome() != runfolder.NotRepeated {
			t.Errorf("%s: %+v, %v", name, got.Doubts, err)
		}
	}
}

func TestSettle_TriesTheLastRoundFirst(t *testing.T) {
	for script, want := range map[string][]int{"dd": {2, 1}, "df": {2, 1}, "dpd": {2, 1, 2}, "dppp": {2, 1, 2, 2}} {
		s := newScripted(t, script)
		spec := specOf(t, "{kill: n1}, {checkpoint: true}, {kill: n2}")
		got, err := s.settle(spec, trial.Terms{LastRoundFirst: true})
		var rounds []int
		for _, made := range s.specs {
			rounds = append(rounds, len(plan.Rounds(made.Plan)))
		}
		if err != nil || !slices.Equal(rounds, want) || got.Spec.Plan != s.specs[len(want)-1].Plan || len(plan.Rounds(spec.Plan)) != 2 {
			t.Errorf("%s: the runs had %v rounds (%v), want %v; the case has %d", script, rounds, err, want, len(plan.Rounds(got.Spec.Plan)))
		}
	}
}

func TestSettle_SaysWhyItRunsAgain(t *testing.T) {
	var said []string
	spec := specOf(t, "kill: n1")
	spec.Progress = func(now stage.Progress) { said = append(said, now.Purpose) }
	_, err := newScripted(t, "dpp").settle(spec, trial.Terms{})
	const again = ", to see whether an unconfirmed failure recurs, about 1 s"
	if want := []string{"", "repeat 1" + again, "repeat 2" + again}; err != nil || !slices.Equal(said, want) {
		t.Errorf("%q, %v", said, err)
	}
}
