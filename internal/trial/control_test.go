package trial_test

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/control"
)

func TestSettle_ControlRuns(t *testing.T) {
	for script, want := range map[string]runfolder.ControlOutcome{
		"p": "", "n": "", "fp": runfolder.NeedsFaults, "ff": runfolder.WithoutFaults, "fooo": runfolder.Undecided,
		"dfp": runfolder.NeedsFaults, // the failure of a repeat gets them too
	} {
		s := newScripted(t, script)
		// A restart leaves no fault in the result, so the failed run alone does not show what it needs.
		got, err := s.settle(specOf(t, "restart: n1"), trial.Terms{Control: func(string) error { return nil }})
		var outcome runfolder.ControlOutcome
		if got.Result.Control != nil {
			outcome = got.Result.Control.Outcome
		}
		if err != nil || outcome != want {
			t.Errorf("%s: %q (%v), want %q", script, outcome, err, want)
		}
	}
}

func TestControl_SaysWhatItKnowsWhenItsTimeEnds(t *testing.T) {
	for cause, isRecorded := range map[error]bool{control.ErrNoTime: true, context.Canceled: false} {
		ctx, cancel := context.WithCancelCause(t.Context())
		cancel(cause)
		spec := specOf(t, "restart: n1")
		spec.Dir = t.TempDir()
		f := trial.Failure{Spec: spec, Result: letters()['f'].Result, Work: filepath.Join(spec.Dir, "work"), Is: func(trial.Symptom) bool { return true }}
		got, err := newScripted(t, "i").Control(ctx, f)
		if (err == nil) != isRecorded || (isRecorded && (got.Outcome != runfolder.Undecided || !strings.Contains(got.Summary, "ran out"))) {
			t.Errorf("%v: %+v, %v", cause, got, err)
		}
	}
}
