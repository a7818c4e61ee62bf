package trial_test

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"whitewater/internal/base/methodname"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// letters returns the outcomes of which the tests' scripts consist.
func letters() map[byte]trial.Outcome {
	unknown := func(name, excuse, kind string) trial.Outcome {
		return trialtest.Finding(check.Finding{Check: name, Verdict: check.Unknown, Excuse: excuse, Kind: kind})
	}
	starved := unknown("recovery", "busy-host", "")
	starved.Result.Starved = true
	killed := trialtest.Finding(check.Finding{Check: plan.FindExit, Verdict: check.Fail}) // by the signal that ends the run
	killed.Result.Interrupted = true
	misspelt := starved
	misspelt.Result.Faults = []check.Fault{{UnseenMethod: methodname.Check("Put", []string{"A.Put"})}}
	return map[byte]trial.Outcome{
		'p': trialtest.Finding(),
		'f': trialtest.Finding(check.Finding{Check: "recovery", Verdict: check.Fail}),
		'o': trialtest.Finding(check.Finding{Check: "bank", Verdict: check.Fail}), // another failure
		'n': unknown("load", "", ""),                                              // not tested
		'd': unknown("recovery", "no-promised-time", ""),                          // in doubt
		'e': unknown("bank", "instruments", ""),                                   // another doubt
		'b': unknown("start", "no-promised-time", ""),                             // the beginning is in doubt
		'h': unknown("recovery", "dropped-packets", ""),                           // the host is blamed
		'm': unknown("recovery", "merged-ticks", ""),
		'w': unknown("node-exit", "short-watch", ""),
		'c': unknown("timeline", "", runfolder.AboutCheckThatWrote),
		's': starved,
		'M': misspelt,
		'k': killed,
		'i': {Result: runfolder.Result{Verdict: check.Unknown, Interrupted: true}},
	}
}

var errBroken = errors.New("the harness has failed")

// scripted is a system whose runs end as the letters of a text say. "x" is an error, and "u" a suite that fails before the faults.
type scripted struct {
	*trial.Trials
	t     *testing.T
	left  string
	specs []trial.Spec
}

func newScripted(t *testing.T, script string) *scripted {
	s := &scripted{t: t, left: script}
	s.Trials = trial.New(&trialtest.Script{OnRun: s.run}, (*system.System)(nil).OrDefault())
	t.Cleanup(func() {
		if s.left != "" {
			t.Errorf("of the runs %q, %q were not made", script, s.left)
		}
	})
	return s
}

func (s *scripted) run(_ context.Context, spec trial.Spec) (trial.Outcome, error) {
	if s.left == "" {
		s.t.Fatalf("run %d is one too many", len(s.specs)+1)
	}
	letter := s.left[0]
	s.left = s.left[1:]
	s.specs = append(s.specs, spec)
	if spec.Progress != nil {
		spec.Progress(stage.Progress{})
	}
	if letter == 'x' {
		return trial.Outcome{}, errBroken
	}
	if letter == 'u' {
		return trial.Outcome{}, testcmd.UnfitError("the suite must pass without faults")
	}
	return letters()[letter], nil
}

// settle runs a plan and settles it. It demands that the folder of the case has the result of the case, and that no scratch folder is left.
func (s *scripted) settle(spec trial.Spec, terms trial.Terms) (trial.Case, error) {
	t := s.t
	c, err := s.Run(t.Context(), spec)
	if err == nil {
		c, err = s.Settle(t.Context(), c, terms)
	}
	stored, readErr := (&runfolder.Folder{Dir: c.Spec.Dir}).Result()
	if readErr != nil || stored.Verdict != c.Result.Verdict {
		t.Errorf("the case is %s, but its folder says %s (%v)", c.Result.Verdict, stored.Verdict, readErr)
	}
	scratch, _ := filepath.Glob(spec.Dir + ".*")
	scratch = slices.DeleteFunc(scratch, func(dir string) bool { return filepath.Ext(dir) == ".control" })
	if len(scratch) > 0 {
		t.Errorf("%v are left", scratch)
	}
	return c, err
}

func specOf(t *testing.T, timeline string) trial.Spec {
	t.Helper()
	p, err := plan.Parse("s.yaml", []byte("{name: s, expect: {ok: {get: 1}}, timeline: ["+timeline+"]}"))
	if err != nil {
		t.Fatal(err)
	}
	return trial.Spec{Plan: p, Dir: filepath.Join(t.TempDir(), "run"), Seed: 7, Try: 1}
}

// triesOf returns the terms of a scenario.
func triesOf(most int, judgeable bool) trial.Terms {
	return trial.Terms{Tries: &trial.Tries{Most: most, Judgeable: judgeable, Next: func(ended trial.Case) trial.Spec {
		next := ended.Spec
		next.Try++
		next.Dir += "-again"
		return next
	}}}
}
