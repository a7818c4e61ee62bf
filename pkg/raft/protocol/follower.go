package protocol

import (
	"fmt"
	"slices"
)

// handleAppendEntries implements the receiver of AppendEntries (Figure 2). The reply is sent when everything that it
// acknowledges is durable.
func (n *Node) handleAppendEntries(m Message, req AppendEntriesRequest) {
	reply := AppendEntriesReply{}
	if fault := faultOf(req); fault != "" {
		n.emit(ProtocolViolated{Peer: m.From, What: "AppendEntries: " + fault})
	} else if n.acceptsLeader(m, req.Term, req.LeaderID) {
		n.clusterCommit.announce(n.now, req.LeaderCommit)
		n.follow(req.LeaderID, req.LeaderURL)
		reply = n.checkAndAppend(m.From, req)
		n.followCommit()
	}
	reply.Identity, reply.Term = n.opts.Identity, n.hard.Term
	if len(req.Entries) == 0 && req.PrevLogIndex <= n.disk.durable {
		n.sendWithTerm(m.From, m.RequestID, reply) // the leader need not wait for entries that are being synced
		return
	}
	n.sendDurable(m.From, m.RequestID, reply)
}

// acceptsLeader reports whether the sender is the leader of term. If term is higher than this node's, the node enters it.
func (n *Node) acceptsLeader(m Message, term Term, leader NodeID) bool {
	switch {
	case m.From != leader:
		n.emit(ProtocolViolated{Peer: m.From, What: fmt.Sprintf("the request names %s as the leader of term %d, but a different node sent it", leader, term)})
		return false
	case term == 0 || term < n.hard.Term:
		return false
	case term > n.hard.Term:
		n.adoptTerm(term)
	}
	if n.role == Leader || n.leader != "" && n.leader != leader {
		n.emit(ProtocolViolated{Peer: m.From, What: fmt.Sprintf("ElectionSafety: %s and %s both lead term %d", n.leader, m.From, term)})
		return false
	}
	return true
}

// faultOf returns why a request is invalid, or "" if a correct leader could have sent it.
func faultOf(req AppendEntriesRequest) string {
	before := Position{Term: req.PrevLogTerm, Index: req.PrevLogIndex}
	if before.Index == 0 && before.Term != 0 {
		return fmt.Sprintf("the previous entry is %v, but index 0 has no entry", before)
	}
	for _, e := range req.Entries {
		if e.Index != before.Index+1 || e.Term < before.Term || e.Term > req.Term || !e.Kind.Valid() {
			return fmt.Sprintf("entry %v of kind %v follows %v in term %d", e.Position(), e.Kind, before, req.Term)
		}
		if e.Kind == EntryConfiguration {
			if _, err := ParseConfiguration(e.Data); err != nil {
				return fmt.Sprintf("entry %v: %v", e.Position(), err)
			}
		}
		before = e.Position()
	}
	return ""
}

// follow makes this node a follower of the term's leader, and restarts the election timer.
func (n *Node) follow(leader NodeID, url string) {
	if n.role != Follower {
		n.become(LeaderFound)
	}
	n.suspect = false
	n.leaderContact = n.now
	n.setLeader(leader, url)
	n.resetElectionTimer()
	n.recheckSpace()
}

// checkAndAppend does the consistency check (§5.3) and appends the entries that are new.
func (n *Node) checkAndAppend(leader NodeID, req AppendEntriesRequest) AppendEntriesReply {
	req = n.skipCompacted(req)
	term, ok := n.log.term(req.PrevLogIndex)
	if !ok {
		return AppendEntriesReply{ConflictIndex: n.log.last().Index + 1}
	}
	if term != req.PrevLogTerm {
		if req.PrevLogIndex <= n.commitIndex {
			n.diverged(leader, Position{Term: req.PrevLogTerm, Index: req.PrevLogIndex})
		}
		first := n.log.firstOfTerm(req.PrevLogIndex, term)
		return AppendEntriesReply{ConflictTerm: term, ConflictIndex: max(first, n.commitIndex+1)}
	}
	// Keep the entries that are already in the log: an old or repeated request must not remove later ones.
	fresh := slices.IndexFunc(req.Entries, func(e Entry) bool {
		term, ok := n.log.term(e.Index)
		return !ok || term != e.Term
	})
	if fresh >= 0 {
		if n.refusesBytes(int64(LogBytes(req.Entries[fresh:]))) && !n.storesToFree(req.Entries[fresh:]) {
			return AppendEntriesReply{DiskFull: true}
		}
		if !n.replaceFrom(leader, req.Entries[fresh:]) {
			return AppendEntriesReply{}
		}
	}
	n.verified = max(n.verified, req.PrevLogIndex+Index(len(req.Entries)))
	n.leaderCommit = max(n.leaderCommit, req.LeaderCommit)
	return AppendEntriesReply{Success: true}
}

// skipCompacted removes from a request the entries that the log has compacted. They are committed, so they match. The
// consistency check moves to the last of them.
func (n *Node) skipCompacted(req AppendEntriesRequest) AppendEntriesRequest {
	compacted := n.log.compacted.Index
	if req.PrevLogIndex >= compacted {
		return req
	}
	skip := min(Index(len(req.Entries)), compacted-req.PrevLogIndex)
	if skip > 0 {
		last := req.Entries[skip-1].Position()
		req.PrevLogIndex, req.PrevLogTerm = last.Index, last.Term
		req.Entries = req.Entries[skip:]
	}
	if req.PrevLogIndex < compacted {
		req.PrevLogIndex, req.PrevLogTerm = 0, 0
	}
	return req
}

// replaceFrom appends entries after removing those that conflict with them. It refuses to remove a committed entry.
func (n *Node) replaceFrom(leader NodeID, entries []Entry) bool {
	first := entries[0].Index
	if first <= n.commitIndex {
		n.diverged(leader, entries[0].Position())
		return false
	}
	if first <= n.log.last().Index {
		n.truncate(first)
	}
	n.appendEntries(entries...)
	return true
}

// diverged stops the node: the leader contradicts an entry that is committed here and that clients may have read.
func (n *Node) diverged(leader NodeID, theirs Position) {
	n.out.Err = fmt.Errorf("%w: leader %s has entry %v, but this node has %v there and has committed up to index %d",
		ErrDiverged, leader, theirs, n.log.position(max(theirs.Index, n.log.compacted.Index)), n.commitIndex)
}

// followCommit advances a follower's commit index to the leader's, as far as this log is known to match the leader's and is
// durable.
func (n *Node) followCommit() {
	n.commitTo(min(n.leaderCommit, n.verified, n.disk.durable))
}

// handleConfirmLeader answers with a term that is at least the request's. It does not restart the election timer.
func (n *Node) handleConfirmLeader(m Message, req ConfirmLeaderRequest) {
	if req.Term > n.hard.Term {
		n.adoptTerm(req.Term)
	}
	n.sendWithTerm(m.From, m.RequestID, ConfirmLeaderReply{Identity: n.opts.Identity, Term: n.hard.Term})
}

// handleTimeoutNow starts an election at once, without a pre-vote, because the leader asks for it.
func (n *Node) handleTimeoutNow(m Message, req TimeoutNowRequest) {
	n.sendDurable(m.From, m.RequestID, TimeoutNowReply{Identity: n.opts.Identity, Term: n.hard.Term})
	if n.role == Follower && n.canCampaign() && !n.diskFull() && req.Term == n.hard.Term && m.From == n.leader {
		n.setLeader("", "")
		n.startElection("transfer")
	}
}
