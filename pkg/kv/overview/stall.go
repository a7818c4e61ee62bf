package overview

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// CommitStall describes a leader that has entries to commit, but has committed none for as long as a write may take.
type CommitStall struct {
	ForMS int64 `json:"for_ms"`
	// Lacking has the voters that have not stored all entries that were waiting when the stall began. The leader can be one of them.
	Lacking []protocol.NodeID `json:"lacking"`
}

// Describe returns the problem of this leader and its remedy, as sentences.
func (s *CommitStall) Describe(leader protocol.NodeID) string {
	lasted := (time.Duration(s.ForMS) * time.Millisecond).Round(time.Second)
	return fmt.Sprintf("The leader %s has committed nothing for %v, so writes fail. Its entries are not confirmed by %s: %s.",
		leader, lasted, joinIDs(s.Lacking), s.Advice(leader))
}

// Advice says what an operator can do. It suggests no transfer of the leadership, because the target would need the entries first.
func (s *CommitStall) Advice(leader protocol.NodeID) string {
	if slices.Equal(s.Lacking, []protocol.NodeID{leader}) {
		return fmt.Sprintf("check the disk of %s", leader)
	}
	return fmt.Sprintf("check their disks, and that large messages from %[1]s reach them (MTU, proxy, bandwidth); "+
		"if the cause is at %[1]s, stop it, so that another node leads", leader)
}

// Stall returns the stall of the leader that a majority follows, or nil if there is none. Call Judge first.
func (c *Cluster) Stall() *CommitStall {
	leader := c.Node(c.Leader)
	if leader == nil || leader.State == nil {
		return nil
	}
	return leader.CommitStall
}

func joinIDs(ids []protocol.NodeID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = string(id)
	}
	return strings.Join(names, ", ")
}
