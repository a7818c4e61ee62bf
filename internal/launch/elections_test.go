package launch

import (
	"testing"

	"whitewater/internal/cluster"
)

func TestElectionCounter_CountsEachTermUntilItStops(t *testing.T) {
	var now cluster.Snapshot
	counter := &electionCounter{snapshot: func() cluster.Snapshot { return now }}
	if got := counter.count(); got != nil {
		t.Errorf("before the first leader: %v", got)
	}
	now.Elections = []cluster.Election{{Node: "n2", Term: 3}, {Node: "n1", Term: 2}, {Node: "n2", Term: 5}}
	for _, term := range []uint64{6, 0} { // the node with the highest term is wiped
		now.Views = map[string]cluster.View{"n3": {Term: term}}
		if got := counter.count(); got == nil || got.LeaderChanges != 2 || got.WithoutWinner != 2 {
			t.Errorf("with n3 in term %d: %v, want 2 leader changes and 2 elections without a winner", term, got)
		}
	}
	now.Elections = append(now.Elections, cluster.Election{Node: "n1", Term: 7})
	counter.stop()
	now.Elections = append(now.Elections, cluster.Election{Node: "n2", Term: 8})
	if got := counter.count(); got.LeaderChanges != 3 {
		t.Errorf("after the stop: %v, want 3 leader changes", got)
	}
}
