package protocol

import (
	"maps"
	"slices"
	"time"
)

// foreignTimeouts is for how many election timeouts a node with a leader still reports a foreign peer that has gone silent.
const foreignTimeouts = 10

// SecondClusterAdvice tells an operator what to do about Status.ForeignPeers.
const SecondClusterAdvice = "stop the nodes whose data you do not want, and add them again with --join and an empty --data-dir; " +
	"if the others are no majority, first run raftnode recover on one of them"

// SecondClusterFound is emitted when a peer turns out to belong to a cluster that was founded apart from this node's.
type SecondClusterFound struct{ Peer NodeID }

func (SecondClusterFound) isEvent() {}

// reportForeign adds a peer to Status.ForeignPeers.
func (n *Node) reportForeign(peer NodeID) {
	if _, reported := n.foreignPeers[peer]; !reported {
		if len(n.foreignPeers) >= MaxMembers {
			return
		}
		n.emit(SecondClusterFound{Peer: peer})
	}
	n.foreignPeers[peer] = n.now
}

// forgetForeign ends old reports. A node without a leader keeps them: the second cluster stops itself, but the operator must still act.
func (n *Node) forgetForeign() {
	if len(n.outsiders) > 0 && n.isFounding() { // a node that is gone blocks no founders
		maps.DeleteFunc(n.outsiders, func(_ NodeID, seen time.Time) bool { return n.hasLapsed(seen) })
	}
	if len(n.foreignPeers)+len(n.outsiders) == 0 || n.leader == "" {
		return
	}
	isOld := func(_ NodeID, seen time.Time) bool {
		return n.now.Sub(seen) > foreignTimeouts*n.opts.ElectionTimeout
	}
	maps.DeleteFunc(n.foreignPeers, isOld)
	maps.DeleteFunc(n.outsiders, func(peer NodeID, seen time.Time) bool {
		return isOld(peer, seen) || n.directoryOf(peer) != ""
	})
}

// isEstablished reports whether all founders have replied to a leader. A sole founder needs the reply of a node that has joined it.
func (n *Node) isEstablished() bool {
	if len(n.opts.Members) == 1 {
		return len(n.lineage.Directories) > 1
	}
	return !slices.ContainsFunc(n.opts.Members, n.lineage.awaitsFounder)
}
