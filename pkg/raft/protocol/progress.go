package protocol

import (
	"fmt"
	"slices"
	"time"
)

// PeerState is how a leader replicates to a peer.
type PeerState string

// The states of a peer.
const (
	StateProbe     PeerState = "probe"     // one request at a time, until it is known where the logs match
	StateReplicate PeerState = "replicate" // up to MaxInflight requests, each continuing the one before
	StateSnapshot  PeerState = "snapshot"  // a snapshot in chunks: the peer's next entry is not in the log any more
)

// peerTrigger is what can change a peer's state.
type peerTrigger string

const (
	logsMatch         peerTrigger = "logs_match"         // a consistency check succeeded
	logsDiffer        peerTrigger = "logs_differ"        // a consistency check failed
	requestLost       peerTrigger = "request_lost"       // entries got no reply; a lost probe is sent again
	entriesGone       peerTrigger = "entries_gone"       // the next entry was compacted
	snapshotInstalled peerTrigger = "snapshot_installed" // the peer has installed the snapshot
	snapshotDropped   peerTrigger = "snapshot_dropped"   // the leader stopped sending the snapshot; see chunkFailed and matchReply
)

var peerTransitions = map[PeerState]map[peerTrigger]PeerState{
	StateProbe: {
		logsMatch:   StateReplicate,
		logsDiffer:  StateProbe,
		entriesGone: StateSnapshot,
	},
	StateReplicate: {
		logsMatch:   StateReplicate,
		logsDiffer:  StateProbe,
		requestLost: StateProbe,
		entriesGone: StateSnapshot,
	},
	StateSnapshot: {
		snapshotInstalled: StateReplicate,
		snapshotDropped:   StateProbe,
	},
}

// progress is what a leader knows of one peer.
type progress struct {
	match, next    Index // matchIndex and nextIndex (Figure 2)
	state          PeerState
	epoch          uint64           // grows on entering StateProbe or StateSnapshot; rejections from an older epoch are ignored
	inflight       []inflight       // requests without a reply
	limit          int              // entries in the next batch: halved by a failure, doubled by a success
	retryAt        time.Time        // after a failure, nothing is sent before this time
	contact        time.Time        // time of the last reply to AppendEntries or InstallSnapshot, or report that one is arriving
	receiving      time.Time        // time of the last such report
	unanswered     int              // tries since the last reply that were reported as arriving, and then failed
	silentUntil    time.Time        // send time of the request whose reply ended the last silence
	replied        bool             // false: contact is only the time at which this leader began to send to the peer
	advanced       time.Time        // when the peer last acknowledged new entries
	lastSent       time.Time        // send time of the last AppendEntries, including heartbeats
	roundTrip      time.Duration    // about the lowest recent round trip of heartbeats, which do not wait for the disk; 0: not known
	commitSent     Index            // highest commit index sent
	deferredCommit Index            // commit index that waits for the next heartbeat
	roundSent      uint64           // latest round of reads that was covered by a request sent to the peer
	roundAcked     uint64           // latest round of reads that the peer has confirmed
	leaseFrom      time.Time        // send time of the latest request that the peer accepted
	sending        snapshotTransfer // the snapshot being sent in StateSnapshot
	loaded         []Entry          // entries read from storage, because the entry at next has left memory
	lastLoad       uint64           // number of the load that read them
	directory      string           // the peer's data directory in the configuration; if it changes, this progress is replaced
	replaced       bool             // the peer replied with a different data directory, so it gets no entries
	removeAt       time.Time        // the leader sends to a removed peer until then; zero: it is a member

	// The leader keeps the entries that follow a snapshot which it sends: see keepsLogFor.
	gotSnapshot bool // this leader has begun to send one
	backlog     int  // by how many bytes the peer has fallen further behind since then

	// A joining peer catches up in rounds (thesis §4.2.1). Each round covers what the log held when it began.
	joining    bool
	roundEnd   Index
	roundBegan time.Time
	caughtUp   bool // a round took no longer than an election timeout
}

// become is the only place that changes a peer's state.
func (p *progress) become(trigger peerTrigger) {
	to, ok := peerTransitions[p.state][trigger]
	if !ok {
		panic(fmt.Sprintf("transition table: %s cannot happen to a peer in state %s", trigger, p.state))
	}
	if to != StateReplicate {
		p.epoch++
	}
	if to != StateSnapshot {
		p.sending = snapshotTransfer{}
	}
	p.state = to
}

// probe goes back to one request at a time, starting at next.
func (p *progress) probe(trigger peerTrigger, next Index) {
	p.become(trigger)
	p.next = max(p.match+1, next)
}

// isCurrentRejection reports whether a rejection is still relevant: the request was sent in this epoch and checked an index above p.match.
// In StateProbe, the request must also be the current probe.
func (p *progress) isCurrentRejection(f inflight) bool {
	return f.epoch == p.epoch && f.prev > p.match && (p.state == StateReplicate || p.state == StateProbe && f.prev == p.next-1)
}

// wasOvertaken reports whether a peer rejected entries only because they arrived out of order, before earlier entries that it has now
// accepted. The rejected entries must be sent again. No heartbeat would detect the gap, because heartbeats check nothing after p.match.
func (p *progress) wasOvertaken(f inflight) bool {
	return f.kind == sentEntries && f.epoch == p.epoch && p.state == StateReplicate && f.prev <= p.match && p.match < f.last
}

// succeeded handles a successful reply to AppendEntries. It moves p.match forward, never back.
func (p *progress) succeeded(f inflight, maxBatch int) {
	if f.prev >= p.match {
		p.backlog = max(0, p.backlog-f.bytes-entryOverhead*int(f.last-f.prev))
	}
	p.match = max(p.match, f.last)
	if f.epoch == p.epoch && f.prev == p.next-1 && p.state != StateSnapshot {
		if p.state == StateProbe {
			p.skipArrivingProbe(f)
		}
		p.become(logsMatch)
	}
	p.next = max(p.next, p.match+1)
	if f.kind == sentEntries {
		p.limit = min(2*p.limit, maxBatch)
	}
}

// refused handles a peer whose disk is full. The leader waits until the given time and then sends only one entry.
func (p *progress) refused(f inflight, again time.Time) {
	p.limit, p.retryAt = 1, again
	if p.state == StateReplicate && f.epoch == p.epoch {
		p.probe(requestLost, p.match+1)
	}
}

// accepted records a reply in which the peer accepted this node as its leader, even if the consistency check failed.
func (p *progress) accepted(now time.Time, f inflight) {
	p.contact, p.replied = now, true
	p.unanswered = 0
	p.leaseFrom = maxTime(p.leaseFrom, f.sent)
	if f.kind != sentHeartbeat {
		return
	}
	if took := now.Sub(f.sent); p.roundTrip == 0 || took < p.roundTrip {
		p.roundTrip = took
	} else {
		p.roundTrip += (took - p.roundTrip) / 8
	}
}

// repliedSince reports whether the peer has accepted this leader at or after the given time.
func (p *progress) repliedSince(since time.Time) bool { return p.replied && !p.contact.Before(since) }

// farAway is a round-trip time. At or above it, waiting for a reply costs more than sending small batches.
const farAway = 2 * time.Millisecond

// isNear reports whether the peer is in StateReplicate and its round trip is known to be below farAway.
func (p *progress) isNear() bool {
	return p.state == StateReplicate && 0 < p.roundTrip && p.roundTrip < farAway
}

// beginRound starts a round of catching up to last, the end of the log.
func (p *progress) beginRound(now time.Time, last Index) {
	p.caughtUp, p.roundEnd, p.roundBegan = false, last, now
}

// endRound ends the round if the peer has reached its end. A round that took longer than timeout is followed by another.
func (p *progress) endRound(now time.Time, last Index, timeout time.Duration) {
	if p.caughtUp || p.match < p.roundEnd {
		return
	}
	p.caughtUp = now.Sub(p.roundBegan) <= timeout
	p.roundEnd, p.roundBegan = last, now
}

type requestKind uint8

const (
	sentEntries requestKind = iota
	sentHeartbeat
	sentConfirm
	sentChunk
	sentTimeoutNow
)

// inflight is a request without a reply.
type inflight struct {
	requestID uint64
	kind      requestKind
	prev      Index  // PrevLogIndex of the request
	last      Index  // up to here the logs match if it succeeds
	round     uint64 // latest round of reads that the reply confirms
	epoch     uint64
	written   bool // the whole request was written to the connection
	bytes     int  // size of the entries' data
	sent      time.Time
}

// find returns the place of a request in inflight; -1: it is not there.
func (p *progress) find(requestID uint64) int {
	return slices.IndexFunc(p.inflight, func(f inflight) bool { return f.requestID == requestID })
}

// count returns how many requests of a kind are in flight. For sentEntries it counts only the current epoch.
func (p *progress) count(kind requestKind) int {
	count := 0
	for _, f := range p.inflight {
		if f.kind == kind && (kind != sentEntries || f.epoch == p.epoch) {
			count++
		}
	}
	return count
}

// inflightBytes returns the data size of all entries in flight, of every epoch.
func (p *progress) inflightBytes() int {
	bytes := 0
	for _, f := range p.inflight {
		bytes += f.bytes
	}
	return bytes
}

// remove takes a request out of inflight.
func (p *progress) remove(requestID uint64) (inflight, bool) {
	i := p.find(requestID)
	if i < 0 {
		return inflight{}, false
	}
	f := p.inflight[i]
	p.inflight = slices.Delete(p.inflight, i, i+1)
	return f, true
}

// lose removes a request that will get no reply. Another one must confirm the reads that it would have confirmed.
func (p *progress) lose(requestID uint64) (inflight, bool) {
	f, ok := p.remove(requestID)
	if ok {
		p.roundSent = p.roundAcked
		for _, other := range p.inflight {
			p.roundSent = max(p.roundSent, other.round)
		}
	}
	return f, ok
}
