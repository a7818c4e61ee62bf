package raft

import (
	"testing"

	"whitewater/internal/evidence/observe"
)

func TestTotals_CountAcrossRestarts(t *testing.T) {
	samples := NewSamples()
	for _, s := range []struct {
		node               string
		start, won, commit float64
	}{
		{"n1", 1, 1, 5}, {"n1", 1, 2, 9}, {"n1", 7, 0, 0}, {"n1", 7, 1, 12}, {"n2", 1, 1, 14}, {"n2", 8, 0, 0},
	} {
		samples.Add(observe.Sample{Node: s.node, Start: s.start, Series: map[string]float64{
			electionsWon: s.won, "raft_commit_index": s.commit, `raft_elections_finished_total{kind="pre_vote",outcome="won"}`: 50,
		}})
	}
	if won, committed := ElectionsWon(samples.ByNode), Committed(samples.ByNode); won != 4 || committed != 14 {
		t.Errorf("%d elections and %d entries, want 4 and 14", won, committed)
	}
}
