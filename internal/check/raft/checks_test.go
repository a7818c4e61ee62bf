package raft

import (
	"context"
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/linear"
)

// all returns the checks of a key-value store that uses Raft.
func all() []check.Check {
	return append(With(check.Responses(), linear.Check(), kv.Durability(), kv.ExactlyOnce()), check.Load())
}

func judgeOf(t *testing.T, name string) func(context.Context, *check.Run) check.Finding {
	t.Helper()
	for _, c := range all() {
		if c.Name == name {
			return c.Judge
		}
	}
	t.Fatalf("there is no check %s", name)
	return nil
}

// wantPass fails the test for each of the checks that does not pass; without names for all.
func wantPass(t *testing.T, run *check.Run, names ...string) {
	t.Helper()
	for _, c := range all() {
		if len(names) > 0 && !slices.Contains(names, c.Name) {
			continue
		}
		if f := c.Judge(t.Context(), run); f.Verdict != check.Pass {
			t.Errorf("%s: %s", c.Name, checktest.Show(f))
		}
	}
}

func TestSoundRunsPass(t *testing.T) {
	wantPass(t, soundRun())
	wantPass(t, compactedRun())
	wantPass(t, changedRun(), byEvents...)
}

func TestJudge_EmptyRunIsUnknown(t *testing.T) {
	for _, f := range check.Judge(t.Context(), &check.Run{Nodes: []string{"n1", "n2", "n3"}, End: second}, all()) {
		if f.Verdict != check.Unknown || f.Summary == "" {
			t.Errorf("%s: %s", f.Check, checktest.Show(f))
		}
	}
}

func TestJudge_EndedContextIsUnknown(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, f := range check.Judge(ctx, soundRun(), all()) {
		if f.Verdict != check.Unknown {
			t.Errorf("%s: %s", f.Check, checktest.Show(f))
		}
	}
}
