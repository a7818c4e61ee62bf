package protocol

import "time"

// lead makes this node the leader. It appends a no-op entry, so that earlier entries can be committed (§8).
func (n *Node) lead() {
	known := n.campaign.known
	n.become(WinElection)
	n.leaseOver = false
	n.pendingBytes = DataBytes(n.log.slice(n.commitIndex+1, n.log.last().Index))
	n.suspect = false
	n.setLeader(n.opts.ID, n.opts.LeaderURL)
	n.deadline = n.now.Add(n.opts.ElectionTimeout)
	if !n.opts.DisableNoop {
		n.appendOwn(EntryNoop, nil)
	}
	n.recordIdentities(known)
}

// Propose appends commands to the leader's log and returns the position of the first. The others follow without a gap.
// Errors: ErrNotLeader, ErrTransferring, ErrDiskFull, ErrOverloaded, and then nothing was appended.
func (n *Node) Propose(now time.Time, commands ...[]byte) (Position, Output, error) {
	n.now = now
	switch {
	case n.role != Leader:
		return Position{}, n.take(), ErrNotLeader
	case n.transfer.to != "":
		return Position{}, n.take(), ErrTransferring
	case n.diskFull() && !n.acceptsToFree(commands):
		out, err := n.refuseForSpace()
		return Position{}, out, err
	case n.overloaded(commands):
		return Position{}, n.take(), ErrOverloaded
	}
	first := Position{Term: n.hard.Term, Index: n.log.last().Index + 1}
	if len(commands) > 0 {
		n.appendOwn(EntryCommand, commands...)
	}
	return first, n.take(), nil
}

// Admits returns the position that the last of count commands would get, which have size bytes together. If it also returns true, Propose
// accepts them unless another input comes first. Near a limit, it can return false although Propose would accept them.
func (n *Node) Admits(count, size int) (Position, bool) {
	last := Position{Term: n.hard.Term, Index: n.log.last().Index + Index(count)}
	return last, n.role == Leader && n.transfer.to == "" &&
		(n.opts.MinFreeBytes <= 0 || n.SpareBytes() >= int64(size+count*entryOverhead)) &&
		int(last.Index-n.commitIndex) <= n.opts.MaxPending && n.pendingBytes+size <= n.opts.MaxPendingBytes
}

// overloaded reports whether accepting commands would exceed MaxPending or MaxPendingBytes.
func (n *Node) overloaded(commands [][]byte) bool {
	if int(n.log.last().Index-n.commitIndex)+len(commands) > n.opts.MaxPending {
		return true
	}
	size := 0
	for _, command := range commands {
		size += len(command)
	}
	return n.pendingBytes > 0 && n.pendingBytes+size > n.opts.MaxPendingBytes
}

// appendOwn appends new entries of this leader, one for each of data.
func (n *Node) appendOwn(kind EntryKind, data ...[]byte) {
	entries, first := make([]Entry, len(data)), n.log.last().Index+1
	for i := range data {
		entries[i] = Entry{Index: first + Index(i), Term: n.hard.Term, Kind: kind, Data: data[i]}
	}
	n.pendingBytes += DataBytes(entries)
	n.growBacklogs(entries)
	n.emit(EntriesAppended{Term: n.hard.Term, Entries: entries})
	n.appendEntries(entries...)
}

// checkQuorum makes a leader step down when no majority has replied for an election timeout (thesis §6.2).
func (n *Node) checkQuorum() {
	expiry := n.quorumContact().Add(n.opts.ElectionTimeout)
	if n.opts.DisableCheckQuorum || n.now.Before(expiry) {
		n.deadline = maxTime(expiry, n.now.Add(n.opts.HeartbeatInterval))
		n.scheduleTransferCheck()
		return
	}
	n.stepDown(QuorumLost)
}

// checkDisk makes a leader give up its leadership when its disk hangs, because the leader then cannot acknowledge writes.
func (n *Node) checkDisk() {
	if n.role != Leader || n.opts.DiskTimeout <= 0 || len(n.disk.pending) == 0 {
		return
	}
	if n.diskHangs() {
		n.handOver(DiskHangs)
		return
	}
	if due := n.disk.waiting.Add(n.opts.DiskTimeout); due.Before(n.deadline) {
		n.deadline = due
	}
}

// handOver ends this node's leadership and asks the voter with the longest log to start an election at once.
func (n *Node) handOver(trigger Trigger) {
	if to := n.mostCaughtUp(); to != "" {
		n.send(to, n.newRequestID(), TimeoutNowRequest{Term: n.hard.Term, LeaderID: n.opts.ID})
	}
	n.stepDown(trigger)
}

// stepDown ends this node's leadership within its term.
func (n *Node) stepDown(trigger Trigger) {
	n.become(trigger)
	n.setLeader("", "")
	n.resetElectionTimer()
}

// quorumContact is the latest time at which a majority, this leader included, had replied.
func (n *Node) quorumContact() time.Time {
	return reachedBy(n.quorum, func(id NodeID) time.Time {
		if id == n.opts.ID {
			return n.now
		}
		return n.progress[id].contact
	}, time.Time.Compare)
}

func maxTime(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
