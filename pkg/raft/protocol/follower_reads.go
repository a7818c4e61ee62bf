package protocol

import "slices"

// forwardedReads are the linearizable reads of a node that does not lead. It asks the leader for their index, with one
// request for all that wait.
type forwardedReads struct {
	asked     []uint64 // reads that the request in flight is for
	requestID uint64   // id of that request; 0: none is in flight
	waiting   []uint64 // reads that began later and need the next request
}

// forwardReads asks the leader on behalf of all waiting reads, unless a request is in flight. A read that began after that request was sent
// must not use the index in the reply, because the index could be stale.
func (n *Node) forwardReads() {
	f := &n.forwarded
	if f.requestID != 0 || len(f.waiting) == 0 || n.leader == "" {
		return
	}
	f.asked, f.waiting, f.requestID = f.waiting, nil, n.newRequestID()
	n.sendWithTerm(n.leader, f.requestID, ReadIndexRequest{Term: n.hard.Term})
}

func (n *Node) handleReadIndexReply(m Message, reply ReadIndexReply) {
	current := m.RequestID == n.forwarded.requestID
	if current {
		n.endAskedReads(reply)
	}
	if n.seesHigherTerm(reply.Term) || !current {
		return
	}
	if reply.Success && reply.Term == n.hard.Term && m.From == n.leader {
		n.leaderCommit = max(n.leaderCommit, reply.LeaderCommit)
		n.followCommit()
	}
	n.forwardReads()
}

// endAskedReads ends the reads that the request in flight was for.
func (n *Node) endAskedReads(reply ReadIndexReply) {
	asked := n.forwarded.asked
	n.forwarded.asked, n.forwarded.requestID = nil, 0
	for _, id := range asked {
		if reply.Success {
			n.endRead(id, reply.ReadIndex, nil)
		} else {
			n.endRead(id, 0, ErrNotLeader)
		}
	}
}

// forwardFailed ends the reads whose request to the leader got no reply.
func (n *Node) forwardFailed(requestID uint64) {
	if requestID != n.forwarded.requestID {
		return
	}
	for _, id := range n.forwarded.asked {
		n.endRead(id, 0, ErrNoLeader)
	}
	n.forwarded.asked, n.forwarded.requestID = nil, 0
	n.forwardReads()
}

// failForwardedReads ends all forwarded reads with ErrNoLeader. It is called when the known leader changes.
func (n *Node) failForwardedReads() {
	for _, id := range slices.Concat(n.forwarded.asked, n.forwarded.waiting) {
		n.endRead(id, 0, ErrNoLeader)
	}
	n.forwarded = forwardedReads{}
}
