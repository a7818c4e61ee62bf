package transport

import (
	"fmt"
	"strings"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

const (
	// slowRounds is how many calls, one after the other, must be too slow. The replies of a peer that was paused all come at once, and
	// count as one round.
	slowRounds = 2
	// slowLogInterval is the least time between two warnings about one peer. Near the limit, calls are slow and fast by turns.
	slowLogInterval = time.Minute
	// A timeout is too short if it lasts fewer round trips than leastRoundTrips. An election takes two, and so does a follower's read.
	leastRoundTrips   = 3
	advisedRoundTrips = 5
	adviceStep        = 100 * time.Millisecond // an advised timeout is rounded up to this
)

// SlowPeer is a peer that answers, but too late for this node's timeouts.
type SlowPeer struct {
	ID     protocol.NodeID
	Took   time.Duration // the duration of the last call that was too slow
	Advice string        // which flags to raise, and how far
}

// slowCalls records the replies of one peer that came too late.
type slowCalls struct {
	rounds   int       // since the last timely reply
	roundEnd time.Time // when the reply of the last round arrived
	took     time.Duration
	loggedAt time.Time
}

// SlowestPeer returns the peer whose calls take longest, among those that are too slow for Options.RPCTimeout or for the election
// timeout. It returns false if there is none. A peer that does not answer at all is not slow.
func (t *Transport) SlowestPeer() (SlowPeer, bool) {
	now := time.Now()
	t.mu.Lock()
	defer t.mu.Unlock()
	var slowest SlowPeer
	for id, s := range t.slow {
		if s.rounds >= slowRounds && !t.isOutdated(s, now) && s.took > slowest.Took {
			slowest = SlowPeer{ID: id, Took: s.took, Advice: t.advise(s.took)}
		}
	}
	return slowest, slowest.ID != ""
}

// isOutdated reports whether no reply has been late for so long that the peer has stopped, or this node no longer calls it.
func (t *Transport) isOutdated(s *slowCalls, now time.Time) bool {
	return now.Sub(s.roundEnd) > max(5*time.Second, 4*t.opts.Timing.ElectionTimeout)+s.took
}

// replied judges a call that has succeeded. With a long Options.RPCTimeout, votes and heartbeats can succeed and still be too late for
// the election timeout. Other requests may take longer than that.
func (t *Transport) replied(from protocol.NodeID, request protocol.Body, now time.Time, took time.Duration) {
	_, vote := request.(protocol.RequestVoteRequest)
	switch {
	case took <= t.opts.Timing.ElectionTimeout:
		t.noteTimely(from)
	case vote || protocol.IsHeartbeat(request):
		t.noteSlow(from, now, took)
	}
}

// repliedLate judges a reply to a call that this node has given up, perhaps for another reason than its timeout.
func (t *Transport) repliedLate(from protocol.NodeID, now time.Time, took time.Duration) {
	if took > t.opts.RPCTimeout {
		t.noteSlow(from, now, took)
	}
}

func (t *Transport) noteTimely(from protocol.NodeID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.slow[from]; s != nil {
		s.rounds = 0
	}
}

// noteSlow counts a call that was too slow, and logs a warning if that keeps happening.
func (t *Transport) noteSlow(from protocol.NodeID, now time.Time, took time.Duration) {
	if t.opts.Timing == (Timing{}) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.peers[from]; p != nil && p.receivedSince(now.Add(-took)) {
		return // the call has waited behind entries, which needs no longer timeouts
	}
	s := t.slow[from]
	if s == nil {
		s = &slowCalls{}
		t.slow[from] = s
	}
	if began := now.Add(-took); began.Before(s.roundEnd) {
		return
	}
	if t.isOutdated(s, now) {
		s.rounds = 0
	}
	s.rounds++
	s.roundEnd = now
	s.took = max(time.Millisecond, took.Round(time.Millisecond))
	if s.rounds == slowRounds && now.Sub(s.loggedAt) >= slowLogInterval {
		s.loggedAt = now
		t.opts.Logger.Warn("calls to peer are too slow: "+t.advise(s.took), "peer", string(from), "took", s.took)
	}
}

// advise says which flags are too small for calls of a given duration.
func (t *Transport) advise(took time.Duration) string {
	election := t.opts.Timing.ElectionTimeout
	limit := t.opts.RPCTimeout
	enough := (advisedRoundTrips * took).Truncate(adviceStep) + adviceStep
	var steps []string
	if election < leastRoundTrips*took {
		steps = append(steps, fmt.Sprintf("raise --election-timeout from %v to %v on all nodes", election, enough))
	}
	switch {
	case limit >= leastRoundTrips*took:
	case limit == raft.DefaultRPCTimeout(election):
		steps = append(steps, fmt.Sprintf("--rpc-timeout (%v) follows it unless it is set", limit))
	default:
		steps = append(steps, fmt.Sprintf("raise --rpc-timeout from %v to %v, or leave it out", limit, raft.DefaultRPCTimeout(enough)))
	}
	return strings.Join(steps, "; ")
}
