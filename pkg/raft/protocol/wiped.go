package protocol

import (
	"slices"
	"time"
)

// WipedAdvice tells an operator what to do about Status.WipedPeers.
const WipedAdvice = "remove it, and add it again with --join and an empty --data-dir; " +
	"if the others are no majority, first run raftnode recover on one of them"

// WipedPeerFound is emitted when a member is added to Status.WipedPeers.
type WipedPeerFound struct{ Peer NodeID }

func (WipedPeerFound) isEvent() {}

// PeerUses reports the data directory of a peer that has called about something other than Raft.
func (n *Node) PeerUses(now time.Time, peer NodeID, directory string) Output {
	n.now = now
	n.noteDirectory(peer, directory)
	return n.take()
}

// noteDirectory remembers a member that shows another directory than the configuration names, until it shows the right one.
func (n *Node) noteDirectory(peer NodeID, directory string) {
	if directory == "" || n.isUnrelated(peer) {
		return
	}
	if !n.lineage.contradicts(peer, directory) {
		delete(n.wiped, peer)
		return
	}
	if lost := n.directoryOf(peer); n.wiped[peer] != lost {
		n.wiped[peer] = lost
		n.emit(WipedPeerFound{Peer: peer})
	}
}

// wipedIDs returns Status.WipedPeers. It leaves out members that were replaced since.
func (n *Node) wipedIDs() []NodeID {
	var ids []NodeID
	for id, lost := range n.wiped {
		if n.directoryOf(id) == lost {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}
