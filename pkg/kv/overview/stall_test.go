package overview

import (
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// The stall of a deposed leader does not keep the cluster from writing.
func TestStall_CountsOnlyOnTheMajoritysLeader(t *testing.T) {
	for followed, stalled := range map[protocol.NodeID]bool{"n1": true, "n2": false, "": false} {
		c := Cluster{Nodes: []Node{says("n1", "n1"), says("n2", followed), says("n3", followed)}}
		c.Nodes[0].CommitStall = &CommitStall{ForMS: 6000, Lacking: []protocol.NodeID{"n2", "n3"}}
		c.Judge()
		named := strings.Contains(strings.Join(c.Problems, "\n"), "committed nothing")
		if (c.Stall() != nil) != stalled || named != stalled {
			t.Errorf("the majority follows %q: stall %v, problems %q", followed, c.Stall(), c.Problems)
		}
	}
}
