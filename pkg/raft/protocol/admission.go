package protocol

import "slices"

// admission says whether a request comes from this node's own cluster.
type admission uint8

const (
	admitted admission = iota
	unproven           // refused without a report: the sender may only be out of date
	foreign            // refused and reported: the sender belongs to a second cluster
)

// keepsApart handles messages from outside this node's cluster, and refusals of its own requests. It reports whether m was one of these.
// Such a message changes neither the term, nor the vote, nor the log.
func (n *Node) keepsApart(m Message) bool {
	if n.opts.Identity.Directory == "" {
		return false
	}
	theirs, hasLineage := lineageIn(m.Body)
	if IsReply(m.Body) {
		if hasLineage {
			n.handleRefusal(m, theirs)
			return true
		}
		if directory := replier(m.Body).Directory; n.lineage.contradicts(m.From, directory) {
			n.noteDirectory(m.From, directory)
			n.endUncounted(m) // its term may be that of another cluster
			return true
		}
		delete(n.wiped, m.From)
		return false
	}
	switch n.admit(m, theirs, hasLineage) {
	case admitted:
		if isFromLeader(m.Body) && n.isAddressed(m) {
			n.leaderDirectory = m.FromDirectory
		}
		delete(n.wiped, m.From)
		return false
	case foreign:
		n.reportForeign(m.From)
	}
	n.noteDirectory(m.From, m.FromDirectory)
	n.meet(m, theirs)
	n.refuse(m)
	return true
}

func (n *Node) admit(m Message, theirs lineage, hasLineage bool) admission {
	vote, isVote := m.Body.(RequestVoteRequest)
	switch {
	case !n.lineage.isFounded(), addressee(m.Body) == n.opts.Identity.Directory:
		return admitted
	case !hasLineage:
		return n.admitByDirectory(m)
	case isVote && !theirs.isFounded():
		return n.admitFirstCandidate(m, vote)
	case n.isFoundedAgainIn(theirs) && !isVote && TermOf(m.Body) >= n.hard.Term:
		return foreign // this cluster's leader would have every committed configuration
	case n.sharesDirectory(m, theirs):
		if n.isFoundedAgainIn(theirs) {
			return unproven
		}
		return admitted
	case isVote && !n.lineage.awaitsFounder(m.From):
		return unproven // perhaps a member that was removed long ago
	}
	return foreign
}

func (n *Node) sharesDirectory(m Message, theirs lineage) bool {
	return !n.lineage.isApartFrom(theirs) || theirs.knows(n.opts.Identity.Directory) || n.lineage.knows(m.FromDirectory)
}

// isFoundedAgainIn reports whether the sender has never recorded this founder, and knows another member by another directory. A founder
// that never received an entry can have been recorded by both clusters, so a shared directory does not refute this.
func (n *Node) isFoundedAgainIn(theirs lineage) bool {
	differs := func(m Member) bool { return n.lineage.contradicts(m.ID, m.Directory) }
	return theirs.awaitsFounder(n.opts.ID) && n.isRecorded() && slices.ContainsFunc(theirs.Members, differs)
}

// admitFirstCandidate judges a candidate without a configuration in its log. This cluster needs it only as long as none is committed.
func (n *Node) admitFirstCandidate(m Message, req RequestVoteRequest) admission {
	if n.lineage.knows(m.FromDirectory) {
		return admitted
	}
	last := Position{Term: req.LastLogTerm, Index: req.LastLogIndex}
	isBehind := n.committedConfig().index > 0 || !last.atLeastAsUpToDateAs(n.log.last())
	if isBehind || n.lineage.contradicts(m.From, m.FromDirectory) {
		return unproven
	}
	return admitted
}

// admitByDirectory judges a request without a lineage: its kind has none, or an older release has sent it.
func (n *Node) admitByDirectory(m Message) admission {
	_, isVote := m.Body.(RequestVoteRequest)
	isMember := n.lineage.awaitsFounder(n.opts.ID) || n.directoryOf(n.opts.ID) == n.opts.Identity.Directory
	switch {
	case m.FromDirectory == "", m.FromDirectory == n.leaderDirectory, n.lineage.knows(m.FromDirectory):
		return admitted
	case !isVote && !isFromLeader(m.Body):
		return unproven
	case !n.isAddressed(m):
		return admitted // misdirected rejects it
	case !isMember:
		return admitted // a leader that this node does not know may be adding it
	case !n.isRecorded() && !n.lineage.contradicts(m.From, m.FromDirectory):
		return admitted
	case isVote, n.lineage.awaitsFounder(m.From):
		return unproven
	}
	return foreign
}

// isRecorded reports whether both the current and the committed configuration name this node's directory.
func (n *Node) isRecorded() bool {
	self, _ := n.committedConfig().Member(n.opts.ID)
	return self.Directory == n.opts.Identity.Directory && n.directoryOf(n.opts.ID) == self.Directory
}

// committedConfig returns the last configuration that is known to be committed.
func (n *Node) committedConfig() indexedConfiguration {
	for _, c := range slices.Backward(n.configurations) {
		if c.index <= n.commitIndex {
			return c
		}
	}
	return n.configurations[0]
}

// isAddressed reports whether a request is for this node's directory, or for any.
func (n *Node) isAddressed(m Message) bool {
	to := addressee(m.Body)
	return to == "" || to == n.opts.Identity.Directory
}

func isFromLeader(body Body) bool {
	switch body.(type) {
	case AppendEntriesRequest, InstallSnapshotRequest:
		return true
	}
	return false
}

// refuse replies without a term and without an identity. A leader of any release would record the identity, and its next request would
// then look like one of this node's own cluster.
func (n *Node) refuse(m Message) {
	reply := emptyReply(m.Body, Identity{}, 0)
	switch req := m.Body.(type) {
	case AppendEntriesRequest:
		reply = AppendEntriesReply{Lineage: n.lineageText()}
	case RequestVoteRequest:
		n.emit(VoteDecided{PreVote: req.PreVote, Candidate: m.From, Decision: NotMember})
		reply = RequestVoteReply{Lineage: n.lineageText()}
	}
	n.sendWithTerm(m.From, m.RequestID, reply)
}

// handleRefusal ends a request that a peer has not admitted.
func (n *Node) handleRefusal(m Message, theirs lineage) {
	if n.lineage.isApartFrom(theirs) {
		n.reportForeign(m.From)
	}
	n.meet(m, theirs)
	if reply, ok := m.Body.(RequestVoteReply); ok {
		n.handleRequestVoteReply(m, reply)
	}
	n.endUncounted(m)
}

// endUncounted ends a leader's request whose reply does not count. The peer then gets only heartbeats.
func (n *Node) endUncounted(m Message) {
	p := n.progress[m.From]
	if p == nil || p.find(m.RequestID) < 0 {
		return
	}
	p.replaced = true
	n.requestFailed(p, m.RequestID)
	if p.state == StateSnapshot {
		p.become(snapshotDropped)
	}
}
