package protocol

import "fmt"

// Role is what a node is in its term (§5.1), with pre-candidate from thesis §9.6.
type Role uint8

// The roles, in the order of their numbers in metrics.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

func (r Role) String() string {
	return [...]string{"follower", "pre_candidate", "candidate", "leader"}[r]
}

// Trigger is what can make a role change.
type Trigger string

// The triggers.
const (
	StartPreVote  Trigger = "start_pre_vote" // the election timeout passed, or the leader's connection ended
	StartElection Trigger = "start_election" // as StartPreVote if pre-vote is off; or a pre-vote was won, or TimeoutNow arrived
	WinElection   Trigger = "win_election"   // a majority voted for this node
	LoseElection  Trigger = "lose_election"  // so many voters rejected that a majority is impossible
	HigherTerm    Trigger = "higher_term"    // a message had a higher term
	LeaderFound   Trigger = "leader_found"   // the term's leader sent a request
	GrantVote     Trigger = "grant_vote"     // this node voted for another
	QuorumLost    Trigger = "quorum_lost"    // a leader got no replies from a majority for an election timeout
	Removed       Trigger = "removed"        // a leader committed a configuration without itself
	DiskHangs     Trigger = "disk_hangs"     // a leader's storage finished nothing for DiskTimeout
)

// transitions is Figure 4 with pre-vote and check-quorum. Transitions that are not listed cannot happen.
var transitions = map[Role]map[Trigger]Role{
	Follower: {
		StartPreVote:  PreCandidate,
		StartElection: Candidate,
		HigherTerm:    Follower,
		LeaderFound:   Follower,
		GrantVote:     Follower,
	},
	PreCandidate: {
		StartPreVote:  PreCandidate,
		StartElection: Candidate,
		LoseElection:  Follower,
		HigherTerm:    Follower,
		LeaderFound:   Follower,
		GrantVote:     Follower,
	},
	Candidate: {
		StartPreVote:  PreCandidate,
		StartElection: Candidate,
		WinElection:   Leader,
		LoseElection:  Follower,
		HigherTerm:    Follower,
		LeaderFound:   Follower,
	},
	Leader: {
		HigherTerm: Follower,
		QuorumLost: Follower,
		Removed:    Follower,
		DiskHangs:  Follower,
	},
}

// become is the only place that changes the role. It resets the state that belongs to a role: votes, progress per peer,
// pending reads (scenarios/lab/notes.md, note 11).
func (n *Node) become(trigger Trigger) {
	to, ok := transitions[n.role][trigger]
	if !ok {
		panic(fmt.Sprintf("transition table: %v cannot happen to a %v", trigger, n.role))
	}
	from := n.role
	n.role = to
	n.campaignEnded(from, trigger)
	n.campaign = campaign{}
	n.progress = nil
	if from == Leader {
		n.leaderContact = n.now // a leader does not update this field, so the old value is from before its election
		n.dropReads()
		n.endTransfer(nil)
		n.endChange(ErrNotLeader)
	}
	if to == Leader {
		n.progress = make(map[NodeID]*progress, len(n.peers))
		n.trackPeers()
	}
	if from != to {
		n.emit(RoleChanged{From: from, To: to, Trigger: trigger, Term: n.hard.Term})
	}
}

// setLeader changes the known leader of the current term; empty: none is known.
func (n *Node) setLeader(leader NodeID, url string) {
	n.leaderURL = url
	if n.leader == leader {
		return
	}
	n.leader = leader
	n.failForwardedReads()
	n.emit(LeaderChanged{Term: n.hard.Term, Leader: leader})
}

// enterTerm starts a new term. It forgets what it knew about the previous leader's log.
func (n *Node) enterTerm(hard HardState) {
	n.saveHardState(hard)
	n.leaderCommit, n.verified = 0, n.commitIndex
}

// adoptTerm enters a higher term, in which this node has not voted and knows no leader.
func (n *Node) adoptTerm(term Term) {
	n.enterTerm(HardState{Term: term})
	n.suspect = false
	if n.role == Leader {
		n.resetElectionTimer()
	}
	n.setLeader("", "")
	n.become(HigherTerm)
}

// seesHigherTerm reports whether the given term is higher than this node's. If so, the node enters that term (§5.1).
func (n *Node) seesHigherTerm(term Term) bool {
	if term <= n.hard.Term {
		return false
	}
	n.adoptTerm(term)
	return true
}
