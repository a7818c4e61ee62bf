package protocol

import (
	"slices"
	"time"
)

// campaign is one election in which this node is the candidate, or the pre-vote for it.
type campaign struct {
	open     bool
	preVote  bool
	transfer bool // the leader asked for this election with TimeoutNow
	waiting  bool // it has a majority, and waits for the other founders
	began    time.Time
	asked    map[uint64]NodeID   // vote requests without a reply, by requestID
	votes    map[NodeID]bool     // whether each voter that replied granted its vote
	known    map[NodeID]Identity // the identity of each voter that replied
}

// electionTimedOut starts a pre-vote, or an election if pre-vote is disabled.
func (n *Node) electionTimedOut() {
	if n.role != Follower {
		n.suspect = false // the short timeout brought too few replies: go back to the normal one
	}
	reason := n.campaignReason()
	n.setLeader("", "")
	if !n.canCampaign() {
		n.resetElectionTimer()
		return
	}
	if n.opts.DisablePreVote && !n.mustNotLead() {
		n.startElection(reason)
		return
	}
	n.become(StartPreVote)
	n.openCampaign(true, reason)
	n.requestVotes(n.hard.Term + 1)
	n.countVote(n.opts.ID, n.opts.Identity, true)
}

// startElection enters the next term and asks for votes (§5.2). This node's own vote counts once it is durable.
func (n *Node) startElection(reason string) {
	n.enterTerm(HardState{Term: n.hard.Term + 1, VotedFor: n.opts.ID})
	n.become(StartElection)
	n.openCampaign(false, reason)
	n.campaign.transfer = reason == "transfer"
	n.requestVotes(n.hard.Term)
}

func (n *Node) openCampaign(preVote bool, reason string) {
	n.campaign = campaign{
		open: true, preVote: preVote, began: n.now,
		asked: make(map[uint64]NodeID), votes: make(map[NodeID]bool), known: make(map[NodeID]Identity),
	}
	if n.suspect {
		// The leader's connection ended, so most likely the leader is dead and the network works. After a split vote the next try
		// need not wait for a whole timeout.
		n.setElectionTimer(n.opts.ElectionTimeout/4, n.opts.ElectionTimeout/2)
	} else {
		n.resetElectionTimer()
	}
	n.emit(ElectionStarted{PreVote: preVote, Reason: reason})
}

func (n *Node) requestVotes(term Term) {
	last := n.log.last()
	for _, peer := range n.peers {
		if !n.config().Votes(peer) {
			continue
		}
		requestID := n.newRequestID()
		n.campaign.asked[requestID] = peer
		n.sendDurable(peer, requestID, RequestVoteRequest{
			Term: term, CandidateID: n.opts.ID,
			LastLogIndex: last.Index, LastLogTerm: last.Term,
			PreVote: n.campaign.preVote, Transfer: n.campaign.transfer, ToDirectory: n.directoryOf(peer),
			Lineage: n.lineageText(),
		})
	}
}

func (n *Node) handleRequestVoteReply(m Message, reply RequestVoteReply) {
	if n.seesHigherTerm(reply.Term) {
		return
	}
	voter, ok := n.campaign.asked[m.RequestID]
	if !ok || voter != m.From {
		return // it belongs to an earlier campaign, or is the second reply to one request
	}
	delete(n.campaign.asked, m.RequestID)
	n.countVote(voter, reply.Identity, reply.VoteGranted)
}

// countVote counts a vote, and ends the campaign once it is won or lost.
func (n *Node) countVote(voter NodeID, who Identity, granted bool) {
	if n.isReplaced(voter, who) {
		return
	}
	n.campaign.votes[voter], n.campaign.known[voter] = granted, who
	n.decideCampaign()
}

// decideCampaign ends the campaign if it is won or lost.
func (n *Node) decideCampaign() {
	switch won, lost := n.config().quorum().tally(n.campaign.votes); {
	case won && n.mustNotLead():
		n.become(LoseElection)
		n.resetElectionTimer()
	case won && n.waitsForFounders():
	case won && n.campaign.preVote:
		n.startElection(n.campaignReason())
	case won:
		n.lead()
	case lost:
		n.become(LoseElection)
		if n.suspect && !n.opts.DisablePreVote { // the next try is a pre-vote, which disturbs nobody
			n.setElectionTimer(n.opts.ElectionTimeout/20, n.opts.ElectionTimeout/20)
		}
	}
}

func (n *Node) campaignReason() string {
	if n.suspect {
		return "leader_lost"
	}
	return "timeout"
}

// campaignEnded emits the outcome of the open campaign, if there is one.
func (n *Node) campaignEnded(was Role, trigger Trigger) {
	if !n.campaign.open {
		return
	}
	outcome := "superseded"
	switch {
	case trigger == WinElection, was == PreCandidate && trigger == StartElection:
		outcome = "won"
	case trigger == LoseElection:
		outcome = "lost"
	case trigger == StartPreVote, trigger == StartElection:
		outcome = "timed_out"
	}
	n.emit(ElectionFinished{PreVote: n.campaign.preVote, Outcome: outcome, Took: n.now.Sub(n.campaign.began)})
}

// resetElectionTimer restarts the election timer with a random timeout of one to two times ElectionTimeout.
func (n *Node) resetElectionTimer() {
	n.setElectionTimer(n.opts.ElectionTimeout, 2*n.opts.ElectionTimeout)
}

// setFirstTimer shortens the first timeout of a new cluster, which has no leader to wait for. The members take turns, so that they do not
// split the vote.
func (n *Node) setFirstTimer() {
	turn := time.Duration(slices.Index(slices.Sorted(slices.Values(n.opts.Members)), n.opts.ID))
	slot := n.opts.ElectionTimeout / 20
	n.setElectionTimer(2*turn*slot, (2*turn+1)*slot)
}

// setElectionTimer restarts the election timer with a random timeout from least to most.
func (n *Node) setElectionTimer(least, most time.Duration) {
	n.deadline = n.now.Add(least + time.Duration(n.opts.Rand.Int64N(int64(most-least)+1)))
}
