package protocol

// VoteDecision is the result of a vote request.
type VoteDecision string

// The decisions, in the order in which they are checked.
const (
	NotMember    VoteDecision = "not_member" // this node is not a member yet, or the request is for another data directory or cluster
	StaleTerm    VoteDecision = "stale_term"
	LeaderAlive  VoteDecision = "leader_alive"
	AlreadyVoted VoteDecision = "already_voted"
	LogBehind    VoteDecision = "log_behind"
	Granted      VoteDecision = "granted"
)

// handleRequestVote handles a request for a vote or a pre-vote. A vote request with a higher term makes this node enter that term,
// unless the decision is NotMember or LeaderAlive. A pre-vote request never changes the term.
func (n *Node) handleRequestVote(m Message, req RequestVoteRequest) {
	decision := n.decideVote(m.From, req)
	n.emit(VoteDecided{PreVote: req.PreVote, Candidate: m.From, Decision: decision})
	if decision == Granted && !req.PreVote {
		if n.hard.VotedFor != m.From { // a repeated request needs no second save
			n.saveHardState(HardState{Term: n.hard.Term, VotedFor: m.From})
		}
		n.become(GrantVote) // only a follower or pre-candidate gets here: other roles have voted for themselves in this term
		n.resetElectionTimer()
	}
	n.sendDurable(m.From, m.RequestID, RequestVoteReply{Identity: n.opts.Identity, Term: n.hard.Term, VoteGranted: decision == Granted})
}

// decideVote decides a request (§5.2, §5.4.1). It may enter the request's term; see handleRequestVote.
func (n *Node) decideVote(from NodeID, req RequestVoteRequest) VoteDecision {
	if len(n.config().Members) == 0 {
		// This node must not vote until it is added to the cluster. An earlier node with the same id might have voted in this term already.
		return NotMember
	}
	if n.mustNotFound() && req.LastLogIndex == 0 {
		return NotMember
	}
	if req.Term == 0 || req.Term < n.hard.Term || req.PreVote && req.Term == n.hard.Term {
		return StaleTerm
	}
	if n.mayHavePromisedLease() && !req.Transfer {
		return LeaderAlive
	}
	// Thesis §4.2.3 and §9.6: reject if the leader was active within the election timeout.
	if (req.PreVote || !n.opts.DisableStickiness) && req.Term > n.hard.Term && !req.Transfer && n.leaderAlive() {
		return LeaderAlive
	}
	if !req.PreVote && req.Term > n.hard.Term {
		n.adoptTerm(req.Term)
	}
	if !req.PreVote && n.hard.VotedFor != "" && n.hard.VotedFor != from {
		return AlreadyVoted
	}
	candidate := Position{Term: req.LastLogTerm, Index: req.LastLogIndex}
	if !candidate.atLeastAsUpToDateAs(n.log.last()) {
		return LogBehind
	}
	return Granted
}

// leaderAlive reports whether the current leader was active within the last election timeout. On the leader: whether a
// majority has replied in that time.
func (n *Node) leaderAlive() bool {
	if n.role == Leader {
		return n.opts.DisableCheckQuorum || n.now.Before(n.quorumContact().Add(n.opts.ElectionTimeout))
	}
	return n.leader != "" && !n.suspect && n.now.Before(n.leaderContact.Add(n.opts.ElectionTimeout))
}
