package protocol

import "time"

// transfer is a transfer of leadership (thesis §3.10). The leader accepts no proposals during the transfer. It sends TimeoutNow once the
// target has all entries. After an election timeout, the leader gives up and continues to lead.
type transfer struct {
	to       NodeID // empty: there is no transfer
	deadline time.Time
	told     bool // TimeoutNow was sent
}

// Transfer starts to transfer leadership to a voter. If "to" is empty, it chooses the voter with the longest log among those that reply.
// A later Output.Transfer reports the result. Errors: ErrNotLeader, ErrTransferring, ErrTransferTarget, ErrTransferSilent.
func (n *Node) Transfer(now time.Time, to NodeID) (Output, error) {
	n.now = now
	switch {
	case n.role != Leader:
		return n.take(), ErrNotLeader
	case n.transfer.to != "":
		return n.take(), ErrTransferring
	}
	if to == "" {
		to = n.mostCaughtUp()
	}
	if m, _ := n.config().Member(to); n.progress[to] == nil || m.Suffrage != Voter {
		return n.take(), ErrTransferTarget
	}
	if n.isSilent(n.progress[to]) { // the attempt would block all writes in vain
		return n.take(), ErrTransferSilent
	}
	n.transfer = transfer{to: to, deadline: now.Add(n.opts.ElectionTimeout)}
	n.scheduleTransferCheck()
	return n.take(), nil
}

// isSilent reports whether this leader has waited for a reply of a peer for longer than an election timeout. A new leader has not.
func (n *Node) isSilent(p *progress) bool { return n.now.Sub(p.contact) > n.opts.ElectionTimeout }

// scheduleTransferCheck makes the timer expire no later than the deadline of the transfer, if there is one.
func (n *Node) scheduleTransferCheck() {
	if n.transfer.to != "" && n.transfer.deadline.Before(n.deadline) {
		n.deadline = n.transfer.deadline
	}
}

// mostCaughtUp returns the voting peer with the longest log, or "" if there is none. It skips voters that are being removed.
func (n *Node) mostCaughtUp() NodeID {
	var best NodeID
	for _, peer := range n.peers {
		if m, _ := n.config().Member(peer); m.Suffrage != Voter {
			continue
		}
		if best == "" || n.betterTarget(n.progress[peer], n.progress[best]) {
			best = peer
		}
	}
	return best
}

// betterTarget reports whether peer a is a better target than peer b. A silent peer loses, and otherwise the higher match index wins.
// In an idle cluster a node that has just died has the same match index as the others. So in a tie, peer a wins if its last reply is more
// than a heartbeat interval newer than b's.
func (n *Node) betterTarget(a, b *progress) bool {
	if n.isSilent(a) != n.isSilent(b) {
		return n.isSilent(b)
	}
	if a.match != b.match {
		return a.match > b.match
	}
	return a.contact.Sub(b.contact) > n.opts.HeartbeatInterval
}

// sendTimeoutNow sends TimeoutNow to the target once it has the whole log.
func (n *Node) sendTimeoutNow(peer NodeID, p *progress) {
	if peer != n.transfer.to || n.transfer.told || p.match < n.log.last().Index {
		return
	}
	n.transfer.told, n.leaseOver = true, true
	n.send(peer, n.track(p, inflight{kind: sentTimeoutNow}), TimeoutNowRequest{Term: n.hard.Term, LeaderID: n.opts.ID})
}

// checkTransfer gives up a transfer that takes too long.
func (n *Node) checkTransfer() {
	if n.transfer.to != "" && !n.now.Before(n.transfer.deadline) {
		n.endTransfer(ErrTransferFailed)
	}
}

// endTransfer reports the result of the transfer, if there is one.
func (n *Node) endTransfer(err error) {
	if n.transfer.to != "" {
		n.out.Transfer = &TransferResult{To: n.transfer.to, Err: err}
		n.transfer = transfer{}
	}
}
