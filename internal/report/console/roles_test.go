package console

import "testing"

func TestFollowerFor_PrefersOneThatTheActionChanges(t *testing.T) {
	s := State{
		Nodes: []Node{
			{ID: "n1", Role: Leader, Term: 2, Member: true},
			{ID: "n2", Role: Down, Member: true},
			{ID: "n3", Role: Paused, Member: true},
			{ID: "n4", Role: Leader, Term: 1, Member: true},
			{ID: "n5", Role: Follower},
			{ID: "n6", Role: Follower, Term: 2, Member: true},
		},
		Links: []Link{{From: "n1", To: "n4", Cut: true}},
	}
	for do, want := range map[string]string{Restart: "n2", Resume: "n3", Heal: "n4", Kill: "n6", Isolate: "n6"} {
		if got, err := s.followerFor(do); got != want {
			t.Errorf("%s follower: got %q (%v), want %s", do, got, err, want)
		}
	}
	s.Nodes = s.Nodes[:1]
	if got, err := s.followerFor(Kill); err == nil {
		t.Errorf("a single node has the follower %s", got)
	}
}
