package cluster

import (
	"slices"
	"testing"

	"whitewater/internal/evidence/observe"
)

func TestSnapshot_ComparesOnlyWithinAGroup(t *testing.T) {
	s := Snapshot{Committed: 900, Views: map[string]View{
		"n1": {Running: true, Role: observe.RoleLeader, Group: "a", Term: 1, Commit: 10}, // it has been replaced
		"n2": {Running: true, Role: observe.RoleLeader, Group: "a", Term: 2, Commit: 20},
		"n3": {Running: true, Role: observe.RoleLeader, Group: "b", Term: 7, Commit: 900},
		"n4": {Role: observe.RoleLeader, Group: "c"},
		"n5": {Running: true},
	}, Elections: []Election{{Node: "n2", Term: 2}, {Node: "n1", Term: 1}, {Node: "n3", Term: 7}, {Node: "n4"}}}
	if got := s.Leaders(); !slices.Equal(got, []string{"n2", "n3"}) || len(s.PerGroup()) != 3 {
		t.Errorf("%d groups have the leaders %v", len(s.PerGroup()), got)
	}
	if a := s.GroupOf("n1"); a.Committed != 20 || a.MaxTerm() != 2 || len(a.Elections) != 2 {
		t.Errorf("the group of n1 is %+v", a)
	}
	plain := Snapshot{Committed: 5, Views: map[string]View{"n1": {}, "n2": {}}}
	if all := plain.PerGroup(); len(all) != 1 || plain.GroupOf("n1").Committed != 5 {
		t.Errorf("a cluster without groups has %+v", all)
	}
}
