package step

import (
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
)

// configured returns the view of a node with this configuration.
func configured(index uint64, committed, joint bool, voters, joining, leaving []string) cluster.View {
	c := cluster.Configuration{Index: index, Committed: committed, Joint: joint}
	for suffrage, ids := range map[string][]string{observe.Voter: voters, observe.Joining: joining, observe.Leaving: leaving} {
		for _, id := range ids {
			c.Members = append(c.Members, observe.Member{ID: id, Suffrage: suffrage})
		}
	}
	return cluster.View{Running: true, Configuration: c}
}

func TestChange_BegunAndOver(t *testing.T) {
	type ids = []string
	c := memberChange{add: ids{"n4"}, remove: ids{"n1"}, since: 7}
	before := configured(7, true, false, ids{"n1", "n2", "n3"}, nil, nil)
	for _, tc := range []struct {
		what        string
		now         cluster.View
		begun, over bool
	}{
		{"nothing has happened", before, false, false},
		{"it is in a log", configured(9, false, false, ids{"n2", "n3"}, ids{"n4"}, ids{"n1"}), true, false},
		{"it is joint", configured(10, true, true, ids{"n2", "n3"}, ids{"n4"}, ids{"n1"}), true, false},
		{"its end is in a log", configured(11, false, false, ids{"n2", "n3", "n4"}, nil, nil), false, false},
		{"its end is committed", configured(11, true, false, ids{"n2", "n3", "n4"}, nil, nil), false, true},
		{"another change", configured(9, true, false, ids{"n1", "n2", "n3"}, ids{"n5"}, nil), false, false},
		{"it was rolled back", configured(9, true, false, ids{"n1", "n2", "n3"}, nil, nil), false, false},
	} {
		s := cluster.Snapshot{Views: map[string]cluster.View{"n2": tc.now, "n3": before}}
		if c.hasBegun(s) != tc.begun || c.isComplete(s) != tc.over {
			t.Errorf("%s: begun %v, complete %v", tc.what, c.hasBegun(s), c.isComplete(s))
		}
	}
}
