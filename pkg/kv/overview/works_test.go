package overview

import (
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

func TestMerge_WorksOnlyAsOneClusterThatCommits(t *testing.T) {
	view := func(asked protocol.NodeID, directory string, nodes ...Node) Cluster {
		c := Cluster{ID: "c", Asked: asked, Directories: []string{directory}, Nodes: nodes}
		c.Judge()
		return c
	}
	sound := func(second, third Node) Cluster { return view("n1", "d1", says("n1", "n1"), second, third) }
	n2, n3 := says("n2", "n1"), says("n3", "n1")
	full := func(n Node) Node { return with(n, func(n *Node) { n.State = new(*n.State); n.DiskFull = true }) }
	survivor := with(says("n4", ""), func(n *Node) { n.SecondCluster = &SecondCluster{Peers: []protocol.NodeID{"n1"}} })
	renamed := view("n2", "d1", says("n2", "n2"))
	renamed.ID = "other"
	older := sound(n2, n3)
	older.Directories = nil
	namesake := view("n2", "d9", with(says("n2", "n2"), func(n *Node) { n.URL = "http://elsewhere" }))
	for name, test := range map[string]struct {
		views    []Cluster
		works    bool
		problems []string // parts
	}{
		"sound":                {[]Cluster{sound(n2, n3), view("n2", "d1", says("n1", "n1"), n2, n3)}, true, nil},
		"a survivor":           {[]Cluster{view("n4", "old", survivor, silent("n1")), sound(n2, n3)}, false, []string{"n4 has met a second cluster"}},
		"the same default id":  {[]Cluster{sound(n2, n3), view("n2", "d9", says("n2", "n2"))}, false, []string{"another cluster with the same id"}},
		"another id":           {[]Cluster{sound(n2, n3), renamed}, false, []string{"belongs to cluster other"}},
		"an older release":     {[]Cluster{older, view("n2", "d1", says("n1", "n1"), n2, n3)}, true, nil},
		"a namesake beside it": {[]Cluster{older, namesake}, false, []string{"n2 at http://elsewhere belongs to another cluster"}},
		"a removed node":       {[]Cluster{sound(n2, n3), view("n4", "d1", says("n4", "n1"), silent("n1"))}, true, []string{"n4 is not a member"}},
		"a node to be added":   {[]Cluster{sound(n2, n3), view("n4", "d1", Node{ID: "n4", State: &State{}})}, true, []string{"n4 is not a member"}},
		"one full follower":    {[]Cluster{sound(n2, full(n3))}, true, []string{"disk of n3"}},
		"a full majority":      {[]Cluster{sound(full(n2), full(n3))}, false, []string{"Writes fail", "disk of n2", "disk of n3"}},
		"a full leader":        {[]Cluster{view("n1", "d1", full(says("n1", "n1")), n2, n3)}, false, []string{"hangs on n1.", "disk of n1"}},
		"never joined": {
			[]Cluster{sound(n2, Node{ID: "n3", Suffrage: protocol.Voter, State: &State{Role: "follower"}})},
			true,
			[]string{"n3 has never joined: no leader has reached it, so it lacks 10 committed entries."},
		},
		"an entry is on its way": {[]Cluster{sound(with(says("n2", "n1"), func(n *Node) { n.AppliedIndex, n.DueIndex = 9, 9 }), n3)}, true, nil},
		"an entry is overdue": {
			[]Cluster{sound(with(says("n2", "n1"), func(n *Node) { n.AppliedIndex, n.DueIndex = 7, 8 }), n3)}, true, []string{"n2 has not applied 3 committed"},
		},
	} {
		c := Merge(test.views)
		if c.Works() != test.works || !slices.EqualFunc(c.Problems, test.problems, strings.Contains) {
			t.Errorf("%s: works: %v, problems %q; want %v, %q", name, c.Works(), c.Problems, test.works, test.problems)
		}
	}
}
