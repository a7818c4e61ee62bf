package protocol

import (
	"fmt"
	"time"
)

// Node is the Raft state of one member. It is not safe for concurrent use: the caller's lock guards it.
type Node struct {
	opts    Options
	now     time.Time // time of the current input
	started time.Time

	isNewCluster bool // the node started in term 0, as one of the first voters

	// Persistent state (Figure 2), including changes that storage has not saved yet.
	hard           HardState
	log            raftLog
	snapshot       SnapshotMeta           // the newest; zero: none
	configurations []indexedConfiguration // ascending, never empty; the last one is current

	// Volatile state (Figure 2).
	commitIndex Index
	lastApplied Index
	restore     SnapshotMeta // must be restored before the next entry is applied; zero: none
	loaded      []Entry      // read from storage for the state machine

	role      Role
	leader    NodeID // leader of the current term; empty: not known
	leaderURL string
	deadline  time.Time // when the election timer fires; on a leader, when it next checks its quorum

	// From the current configuration.
	peers  []NodeID // all members except this node
	quorum quorum

	// To keep other clusters apart.
	lineage         lineage
	leaderDirectory string               // data directory of the last leader that was admitted, which this node's log may not name yet
	foreignPeers    map[NodeID]time.Time // when each last showed that it belongs to a second cluster
	outsiders       map[NodeID]time.Time // when each last showed that its cluster was founded with other members
	wiped           map[NodeID]string    // the recorded directory of each member that has shown another one
	encounters      map[NodeID]*encounter
	contacts        map[NodeID]contact

	// As a follower.
	leaderCommit  Index     // highest commit index that the leader has sent
	verified      Index     // up to here this log matches the leader's
	leaderContact time.Time // when this node last accepted a leader's request, or stopped leading
	suspect       bool      // the leader's connection ended
	forwarded     forwardedReads
	clusterCommit clusterCommit

	// As a candidate.
	campaign campaign

	// As a leader.
	progress      map[NodeID]*progress
	lastHeartbeat map[NodeID]time.Time // kept across terms, because the limit on heartbeats also applies across terms
	reads         reads
	transfer      transfer
	changing      bool // a change of members was started here
	pendingBytes  int  // bytes of data in uncommitted entries
	loads         uint64
	leaseOver     bool // TimeoutNow was sent in this term

	disk               disk
	space              diskSpace
	lastRequestID      uint64
	lastWrongDirectory string // the last wrong directory id in a request; kept to avoid reporting it again
	out                Output

	// Messages of the current input. They wait until the term and vote are durable, or until all changes are.
	sendWhenTermDurable []Message
	sendWhenDurable     []Message
}

// New starts a node from what its storage recovered. It is a follower that knows no leader.
func New(opts Options, state State, now time.Time) (*Node, error) {
	opts = opts.WithDefaults()
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	log, err := newLog(state.Compacted, state.Older, state.Entries)
	if err != nil {
		return nil, err
	}
	if state.Compacted.Index > state.Snapshot.Index || state.Snapshot.Index > log.last().Index {
		return nil, fmt.Errorf("the recovered log from %v to %v does not reach the snapshot at %v", state.Compacted, log.last(), state.Snapshot.Position)
	}
	if state.Term < log.last().Term {
		return nil, fmt.Errorf("the recovered term %d is below the term of the last entry, %v", state.Term, log.last())
	}
	n := &Node{
		opts:          opts,
		hard:          state.HardState,
		log:           log,
		snapshot:      state.Snapshot,
		restore:       state.Snapshot,
		commitIndex:   state.Snapshot.Index,
		now:           now,
		started:       now,
		foreignPeers:  make(map[NodeID]time.Time),
		outsiders:     make(map[NodeID]time.Time),
		wiped:         make(map[NodeID]string),
		encounters:    make(map[NodeID]*encounter),
		contacts:      make(map[NodeID]contact),
		lastHeartbeat: make(map[NodeID]time.Time),
		space:         diskSpace{free: unlimited, unknown: opts.MinFreeBytes > 0},
	}
	if err := n.recoverConfigurations(state); err != nil {
		return nil, err
	}
	n.out = Output{} // the caller reads the first configuration from Configuration
	n.disk.durable = log.last().Index
	n.resetElectionTimer()
	if n.isNewCluster = state.Term == 0 && len(opts.Members) > 0; n.isNewCluster {
		n.setFirstTimer()
	}
	return n, nil
}

// Deadline returns when Tick must be called next. Any input can change it.
func (n *Node) Deadline() time.Time { return n.deadline }

// Tick handles an expired timer. Before Deadline it does nothing.
func (n *Node) Tick(now time.Time) Output {
	n.now = now
	switch {
	case now.Before(n.deadline):
	case n.role == Leader:
		n.checkTransfer()
		n.checkQuorum()
		n.checkDisk()
		n.recheckSpace()
		n.resumeCommits()
	case n.campaign.waiting:
		n.decideCampaign()
	default:
		n.electionTimedOut()
	}
	return n.take()
}

// Receive handles a request or a reply. The reply to a request has the same requestID.
func (n *Node) Receive(now time.Time, m Message) Output {
	n.now = now
	if fault := n.faultOfHeader(m); fault != "" {
		n.emit(ProtocolViolated{Peer: m.From, What: fmt.Sprintf("%T %s", m.Body, fault)})
		if !IsReply(m.Body) {
			n.sendDurable(m.From, m.RequestID, emptyReply(m.Body, n.opts.Identity, n.hard.Term))
			return n.take()
		}
		m.Body = emptyReply(m.Body, Identity{}, 0) // the request that it answers must still end
	}
	if n.keepsApart(m) || n.misdirected(m) {
		return n.take()
	}
	delete(n.outsiders, m.From)
	n.noteContact(m)
	switch body := m.Body.(type) {
	case RequestVoteRequest:
		n.handleRequestVote(m, body)
	case RequestVoteReply:
		n.handleRequestVoteReply(m, body)
	case AppendEntriesRequest:
		n.handleAppendEntries(m, body)
	case AppendEntriesReply:
		n.handleAppendEntriesReply(m, body)
	case ConfirmLeaderRequest:
		n.handleConfirmLeader(m, body)
	case ConfirmLeaderReply:
		n.handleConfirmation(m, body.Term, body.Identity, sentConfirm)
	case ReadIndexRequest:
		n.handleReadIndex(m, body)
	case ReadIndexReply:
		n.handleReadIndexReply(m, body)
	case InstallSnapshotRequest:
		n.handleInstallSnapshot(m, body)
	case InstallSnapshotReply:
		n.handleInstallSnapshotReply(m, body)
	case TimeoutNowRequest:
		n.handleTimeoutNow(m, body)
	case TimeoutNowReply:
		n.handleConfirmation(m, body.Term, body.Identity, sentTimeoutNow)
	}
	return n.take()
}

// Failed reports that a request will get no reply: it was lost or rejected, or took too long.
func (n *Node) Failed(now time.Time, to NodeID, requestID uint64) Output {
	n.now = now
	delete(n.campaign.asked, requestID)
	if p := n.progress[to]; p != nil {
		n.requestFailed(p, requestID)
	}
	n.forwardFailed(requestID)
	if n.campaign.waiting {
		n.decideCampaign()
	}
	return n.take()
}

// ConnectionLost reports that the connection that carries a peer's requests has ended. If the peer is the leader, it may be dead. This
// node then campaigns soon, and grants votes without waiting for the election timeout. With LeaseReads it does nothing.
func (n *Node) ConnectionLost(now time.Time, from NodeID) Output {
	n.now = now
	// With leases, a vote before the election timeout could elect a second leader while the first still serves reads.
	if n.role == Follower && from == n.leader && !n.suspect && !n.opts.LeaseReads {
		n.suspect = true
		n.setElectionTimer(0, n.opts.ElectionTimeout/20)
	}
	return n.take()
}

// Committed returns what to apply next: either a snapshot to restore, or at most count entries that are
// committed, durable here, and after the last applied one. It returns no entries if the next one must first be read from storage; see
// NextLoad.
func (n *Node) Committed(count int) (SnapshotMeta, []Entry) {
	last := n.appliable()
	if n.restore.Index > n.lastApplied {
		if n.restore.Index > last {
			return SnapshotMeta{}, nil // it is not durable yet
		}
		return n.restore, nil
	}
	next := n.lastApplied + 1
	if n.log.leftMemory(next) {
		loaded := after(n.loaded, next)
		return SnapshotMeta{}, loaded[:min(count, len(loaded))]
	}
	n.loaded = nil
	return SnapshotMeta{}, n.log.slice(next, min(last, n.lastApplied+Index(count)))
}

// Applied reports that the state machine has executed everything up to index.
func (n *Node) Applied(index Index) {
	if index < n.lastApplied || index > n.commitIndex {
		panic(fmt.Sprintf("StateMachineSafety: applied %d after %d, with %d committed", index, n.lastApplied, n.commitIndex))
	}
	n.lastApplied = index
}
