package raft

import (
	"maps"
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/evidence/observe"
)

// What Samples drops from a long run changes no verdict.
func TestSamples_ChangeNoVerdict(t *testing.T) {
	changes := []func(*check.Run){func(*check.Run) {}}
	for _, name := range []string{"heartbeat-rate", "heartbeat-agreement", "commit-monotonic", "applied-behind-commit", "election-safety", "stale-leader", "traffic-agreement"} {
		changes = slices.AppendSeq(changes, maps.Values(doctored()[name]))
	}
	for _, change := range changes {
		run := soundRun()
		change(run)
		want := check.Judge(t.Context(), run, With())
		for node, samples := range run.Samples {
			c := NewSamples()
			for range firstSamples {
				c.Add(observe.Sample{Err: "refused"})
			}
			for _, s := range samples {
				s.Node = ""
				c.Add(s)
			}
			run.Samples[node] = c.ByNode[""][firstSamples:]
		}
		for i, got := range check.Judge(t.Context(), run, With()) {
			if got.Verdict != want[i].Verdict {
				t.Errorf("%s: %s; with all series: %s", got.Check, checktest.Show(got), checktest.Show(want[i]))
			}
		}
	}
}
