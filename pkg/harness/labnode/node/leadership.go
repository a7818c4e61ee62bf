package node

import (
	"sync"
	"sync/atomic"
	"time"
)

// The roles of the Raft paper.
const (
	roleFollower  = "follower"
	roleCandidate = "candidate"
	roleLeader    = "leader"
)

// statePoll is the longest time between two calls of GetState. The lab has no event for a change of the term or the role.
const statePoll = 10 * time.Millisecond

// leadership follows the term, the role and the elections of the node, and writes an event for each change.
//
// Only GetState decides the term and whether the node leads, because a faulty Raft may send any message. Messages show what GetState
// cannot: that the node is a candidate, and which other node leads. A message that hints at a change also causes a call of GetState.
type leadership struct {
	name    string
	log     *events
	elected func()        // called after each election that the node has won
	hints   chan struct{} // has a value if GetState should be called at once

	polling sync.Mutex   // held during GetState, so that its results are taken in order
	polls   atomic.Int64 // the calls of GetState that have begun

	mu       sync.Mutex // guards the fields below; never held during a call into Raft
	now      standing
	askedFor claim // the node's first RequestVote of its latest election
	heard    claim // the latest request of the leader with the highest term
	campaign claim // the election that has no outcome yet; zero: none
}

// claim is a request that a candidate or a leader has sent.
type claim struct {
	term int
	node string
	at   time.Time
}

// standing is what is known of a process at one moment.
type standing struct {
	term    int
	role    string
	leader  string    // of this term; "": not known
	contact time.Time // when a leader's request last arrived; zero: never

	lastStarted, lastWon                int // terms
	started, won, timedOut, superseded  int // elections
	timedWins                           int // won elections whose beginning was seen
	timeToWin                           time.Duration
	leaderChanges                       int
	higherTermStepDowns, otherStepDowns int

	leaderless      time.Duration // without the time since leaderlessSince
	leaderlessSince time.Time     // valid while no leader is known
}

func newLeadership(name string, log *events, elected func()) *leadership {
	return &leadership{
		name: name, log: log, elected: elected, hints: make(chan struct{}, 1),
		now: standing{role: roleFollower, leaderlessSince: time.Now()},
	}
}

// watch polls Raft until the process ends.
func (l *leadership) watch(raft Raft) {
	ticks := time.Tick(statePoll)
	for {
		select {
		case <-ticks:
		case <-l.hints:
		}
		l.poll(raft)
	}
}

// poll returns the standing after a call of GetState that has begun later than this call. Callers that wait together share that call.
func (l *leadership) poll(raft Raft) standing {
	before := l.polls.Load()
	l.polling.Lock()
	defer l.polling.Unlock()
	if l.polls.Load() == before {
		l.polls.Add(1)
		term, leads := raft.GetState()
		l.see(term, leads)
		if leads {
			l.elected()
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.now
}

// hint asks for a poll. It does not wait for it, because Raft may hold its lock while it sends.
func (l *leadership) hint() {
	select {
	case l.hints <- struct{}{}:
	default:
	}
}

// asksForVote notes that the node sends a RequestVote.
func (l *leadership) asksForVote(term int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if term > l.askedFor.term {
		l.askedFor = claim{term: term, at: time.Now()}
		l.hint()
	}
}

// actsAsLeader notes that the node sends a request that only a leader may send.
func (l *leadership) actsAsLeader(term int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if term > l.now.lastWon {
		l.hint()
	}
}

// heardCandidate notes that Raft has handled a RequestVote.
func (l *leadership) heardCandidate(term int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if term > l.now.term {
		l.supersede(term - 1)
		l.hint()
	}
}

// heardLeader notes that Raft has handled a request that only a leader may send.
func (l *leadership) heardLeader(node string, term int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if term == 0 || term < max(l.now.term, l.heard.term) {
		return
	}
	l.heard = claim{term: term, node: node, at: time.Now()}
	l.now.contact = l.heard.at
	l.supersede(term)
	if term != l.now.term || node != l.now.leader {
		l.hint()
	}
}

// supersede ends the node's election, unless that is for a later term.
func (l *leadership) supersede(term int) {
	if l.campaign.term > 0 && l.campaign.term <= term {
		l.now.superseded++
		l.campaign = claim{}
	}
}

// see takes a result of GetState.
func (l *leadership) see(term int, leads bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	role, leader := roleFollower, ""
	switch {
	case leads:
		role, leader = roleLeader, l.name
	case term == l.heard.term:
		leader = l.heard.node
	case term == l.askedFor.term && term > l.now.lastWon:
		role = roleCandidate
	}
	isNewTerm := term != l.now.term
	if isNewTerm || role != l.now.role {
		l.log.write(event{Event: "role", Term: term, Role: role})
		l.countStepDown(term)
		l.countElection(term, role)
	}
	if isNewTerm || leader != l.now.leader {
		l.changeLeader(term, leader)
	}
	l.now.term = term
	l.now.role = role
}

// countStepDown counts the end of the node's time as leader, if it has led until now.
func (l *leadership) countStepDown(term int) {
	switch {
	case l.now.role != roleLeader:
	case term > l.now.term:
		l.now.higherTermStepDowns++
	default:
		l.now.otherStepDowns++
	}
}

// countElection counts what a new role shows. A node that leads has also begun an election, even if no poll saw it as a candidate.
func (l *leadership) countElection(term int, role string) {
	if role != roleFollower && term > l.now.lastStarted {
		if l.campaign.term > 0 {
			l.now.timedOut++
		}
		l.now.started++
		l.now.lastStarted = term
		l.campaign = claim{term: term}
	}
	if role != roleLeader || term == l.now.lastWon {
		return
	}
	l.now.won++
	l.now.lastWon = term
	l.campaign = claim{}
	if l.askedFor.term == term {
		l.now.timedWins++
		l.now.timeToWin += time.Since(l.askedFor.at)
	}
}

// changeLeader notes the leader of a term. The event shows that the term had a winner, even if that one ends before its next poll.
func (l *leadership) changeLeader(term int, leader string) {
	if l.now.leader == "" {
		l.now.leaderless += time.Since(l.now.leaderlessSince)
	}
	l.now.leaderlessSince = time.Now()
	l.now.leader = leader
	if leader != "" {
		l.now.leaderChanges++
		l.log.write(event{Event: "leader", Term: term, Leader: leader})
	}
}

// timeWithoutLeader returns how long the process has known no leader.
func (s standing) timeWithoutLeader() time.Duration {
	if s.leader != "" {
		return s.leaderless
	}
	return s.leaderless + time.Since(s.leaderlessSince)
}

// contactAge returns the time since a leader's last request, which is 0 on the leader.
func (s standing) contactAge() (age time.Duration, isKnown bool) {
	if s.role == roleLeader {
		return 0, true
	}
	return time.Since(s.contact), !s.contact.IsZero()
}
