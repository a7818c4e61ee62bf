package protocol

import "time"

// Recommit raises the commit index to the last entry that this node applied before it restarted. The node can then apply those
// entries again without waiting for a leader. Call Recommit once, before any other input.
func (n *Node) Recommit(now time.Time, applied Position) Output {
	n.now = now
	if term, ok := n.log.term(applied.Index); ok && term == applied.Term {
		n.commitTo(applied.Index)
	}
	return n.take()
}
