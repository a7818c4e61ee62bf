package overview

import (
	"slices"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// timed returns a node that follows n1 and reports its timing.
func timed(id protocol.NodeID, election, heartbeat, mode string) Node {
	return with(says(id, "n1"), func(n *Node) { n.Timing = &Timing{election, heartbeat, mode} })
}

func TestJudge_Timing(t *testing.T) {
	slow := with(says("n1", ""), func(n *Node) { n.SlowCalls = &SlowCalls{Peer: "n2", TookMS: 602, Advice: "raise --rpc-timeout"} })
	for name, test := range map[string]struct {
		nodes    []Node
		problems []string
	}{
		"equal, and an older release": {
			[]Node{timed("n1", "5s", "1s", "lease"), timed("n2", "5s", "1s", "lease"), says("n3", "n1")}, nil,
		},
		"one node was forgotten": {
			[]Node{timed("n1", "5s", "1s", "read-index"), timed("n2", "600ms", "120ms", "read-index"), timed("n3", "5s", "1s", "read-index")},
			[]string{
				"The nodes differ in --election-timeout: 5s on n1, n3; 600ms on n2. Give all nodes the same value.",
				"The nodes differ in --heartbeat-interval: 1s on n1, n3; 120ms on n2. Give all nodes the same value.",
			},
		},
		"with leases": {
			[]Node{timed("n1", "5s", "1s", "lease"), timed("n2", "3s", "1s", "read-index")},
			[]string{
				"The nodes differ in --election-timeout: 5s on n1; 3s on n2. Reads by lease can be stale. Give all nodes the same value.",
				"The nodes differ in --read-mode: lease on n1; read-index on n2. Reads by lease can be stale. Give all nodes the same value.",
			},
		},
		"slow calls": {
			[]Node{slow, says("n2", "")},
			[]string{
				"The nodes have no leader, because their calls are too slow for their timeouts.",
				"Calls from n1 to n2 take 602ms, which is too slow: raise --rpc-timeout.",
			},
		},
	} {
		c := Cluster{Asked: "n1", Nodes: test.nodes}
		c.Judge()
		if !slices.Equal(c.Problems, test.problems) {
			t.Errorf("%s: problems\n%q\nwant\n%q", name, c.Problems, test.problems)
		}
	}
}
