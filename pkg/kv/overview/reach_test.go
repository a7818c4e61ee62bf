package overview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// viewWithout returns the view of a node of three without a leader, whose calls to some peers are refused.
func viewWithout(asked protocol.NodeID, refusing ...protocol.NodeID) Cluster {
	view := Cluster{Asked: asked}
	for _, id := range []protocol.NodeID{"n1", "n2", "n3"} {
		n := says(id, "")
		if slices.Contains(refusing, id) {
			n = Node{ID: id, Suffrage: protocol.Voter, Error: fmt.Sprintf("refused at %s-%s", asked, id)}
		}
		view.Nodes = append(view.Nodes, n)
	}
	return view
}

// ownView returns the view of a node of three without a leader that does not ask its peers.
func ownView(asked protocol.NodeID) Cluster {
	view := viewWithout(asked)
	for i := range view.Nodes {
		if view.Nodes[i].ID != asked {
			view.Nodes[i].State = nil
		}
	}
	return view
}

func TestMerge_NamesTheAddressesThatRefuse(t *testing.T) {
	for name, test := range map[string]struct {
		views    []Cluster
		problems []string // beginnings
	}{
		"the proxy is down": {
			[]Cluster{viewWithout("n1", "n2", "n3"), viewWithout("n2", "n1", "n3"), viewWithout("n3", "n1", "n2"), viewWithout("n3", "n1", "n2")},
			[]string{
				"The nodes run, but have no leader, because they cannot reach each other.",
				"n1 cannot reach n2 (refused at n1-n2) or n3 (refused at n1-n3).",
				"n2 cannot reach n1 (refused at n2-n1) or n3 (refused at n2-n3).",
				"n3 cannot reach n1 (refused at n3-n1) or n2 (refused at n3-n2).",
			},
		},
		"one link is down during an election": {
			[]Cluster{viewWithout("n1", "n2"), viewWithout("n2"), viewWithout("n3")},
			[]string{"The nodes have not elected", "n1 cannot reach n2 (refused at n1-n2)."},
		},
		"the nodes do not ask each other": {
			[]Cluster{ownView("n1"), ownView("n2")},
			[]string{"The nodes have not elected", "n3 does not answer: it is down, or its address was not given."},
		},
		"a node is down during an election": {
			[]Cluster{viewWithout("n1", "n3"), viewWithout("n2", "n3")},
			[]string{"The nodes have not elected", "n3 does not answer"},
		},
	} {
		if got := Merge(test.views).Problems; !slices.EqualFunc(got, test.problems, strings.HasPrefix) {
			t.Errorf("%s: got %q, want %q", name, got, test.problems)
		}
	}
}
