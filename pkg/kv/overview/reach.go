package overview

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// failedCall is a node's request for the state of a peer that got no answer.
type failedCall struct {
	from, to protocol.NodeID
	why      string
}

// noteFailedCall keeps a call once, even if its node was asked at two addresses.
func (c *Cluster) noteFailedCall(call failedCall) {
	if c.reaches(call.from, call.to) {
		c.failedCalls = append(c.failedCalls, call)
	}
}

// reaches reports whether no call from one node to another is known to have failed.
func (c *Cluster) reaches(from, to protocol.NodeID) bool {
	return !slices.ContainsFunc(c.failedCalls, func(call failedCall) bool { return call.from == from && call.to == to })
}

// runs reports whether some view has the state of a node.
func (c *Cluster) runs(id protocol.NodeID) bool {
	n := c.Node(id)
	return n != nil && n.State != nil
}

// isSplit reports whether no voter reaches a majority.
func (c *Cluster) isSplit() bool {
	members := c.configuration()
	return !slices.ContainsFunc(c.Nodes, func(n Node) bool {
		isReached := func(peer protocol.NodeID) bool { return c.runs(peer) && c.reaches(n.ID, peer) }
		return n.State != nil && members.Votes(n.ID) && members.Decides(isReached)
	})
}

// unreachedPeers returns a problem for each node that cannot call peers although they run.
func (c *Cluster) unreachedPeers() []string {
	var problems []string
	for _, n := range c.Nodes {
		var peers []string
		for _, call := range c.failedCalls {
			if call.from == n.ID && c.runs(call.to) {
				peers = append(peers, fmt.Sprintf("%s (%s)", call.to, call.why))
			}
		}
		if len(peers) > 0 {
			problems = append(problems, fmt.Sprintf("%s cannot reach %s.", n.ID, strings.Join(peers, " or ")))
		}
	}
	return problems
}
