package overview

import (
	"fmt"
	"slices"

	"whitewater/pkg/raft/protocol"
)

// Works reports whether all nodes are of one cluster, and that cluster can commit. It can still have Problems. Call Judge first.
func (c *Cluster) Works() bool {
	return c.Quorum && len(c.secondClusters()) == 0 && c.Stall() == nil && c.whyDisksBlock() == ""
}

// whyDisksBlock explains that the disks let the leader commit no new write. It returns "" if they do not, or if there is no leader.
func (c *Cluster) whyDisksBlock() string {
	if !c.Quorum {
		return ""
	}
	members := c.configuration()
	isBlocked := func(id protocol.NodeID) bool {
		n := c.Node(id)
		return n.State != nil && (n.DiskFull || n.DiskHangsMS > 0)
	}
	canStore := func(id protocol.NodeID) bool { return c.Node(id).State != nil && !isBlocked(id) }
	blocked := slices.DeleteFunc(members.IDs(), func(id protocol.NodeID) bool { return !isBlocked(id) })
	if !c.Node(c.Leader).DiskFull && members.Decides(canStore) {
		return ""
	}
	return fmt.Sprintf("Writes fail, because the disk is full or hangs on %s.", joinIDs(blocked))
}
