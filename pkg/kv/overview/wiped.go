package overview

import (
	"fmt"
	"slices"

	"whitewater/pkg/raft/protocol"
)

// Wiped lists the members that a node last saw with another data directory.
type Wiped struct {
	Peers []protocol.NodeID `json:"peers"`
}

// isWiped reports whether a member has lost its data directory. One that follows the leader has not: the report is about a duplicate.
func (c *Cluster) isWiped(id protocol.NodeID) bool {
	member := c.Node(id)
	if member.State != nil && c.Quorum && member.Leader == c.Leader {
		return false
	}
	return slices.ContainsFunc(c.Nodes, func(n Node) bool {
		return n.State != nil && n.Wiped != nil && slices.Contains(n.Wiped.Peers, id)
	})
}

// lostMajority explains that too few voters have kept their disks for a quorum. It returns "" if enough have.
func (c *Cluster) lostMajority() string {
	members := c.configuration()
	if members.Decides(func(id protocol.NodeID) bool { return !c.isWiped(id) }) {
		return ""
	}
	wiped := slices.DeleteFunc(members.IDs(), func(id protocol.NodeID) bool { return !c.isWiped(id) })
	return fmt.Sprintf("There is no quorum, because the data of %s is lost. Stop a node that still has its data, and run raftnode recover on it.",
		joinIDs(wiped))
}
