package protocol

import (
	"maps"
	"slices"
	"time"
)

// Role returns the present role.
func (n *Node) Role() Role { return n.role }

// Term returns the current term.
func (n *Node) Term() Term { return n.hard.Term }

// Leader returns the leader of the current term; empty: not known.
func (n *Node) Leader() NodeID { return n.leader }

// LastIndex returns the index of the last entry.
func (n *Node) LastIndex() Index { return n.log.last().Index }

// CommitIndex returns the highest index that is known to be committed.
func (n *Node) CommitIndex() Index { return n.commitIndex }

// AppliedIndex returns the highest index that the state machine has executed.
func (n *Node) AppliedIndex() Index { return n.lastApplied }

// Snapshot describes the newest snapshot; zero: there is none.
func (n *Node) Snapshot() SnapshotMeta { return n.snapshot }

// Configuration returns the current configuration. It is shared: do not write to it.
func (n *Node) Configuration() Configuration { return n.config() }

// TermAt returns the term of the entry at an index. ok is false if the log does not hold it.
func (n *Node) TermAt(i Index) (term Term, ok bool) { return n.log.term(i) }

// Entries returns up to count durable entries, starting at the index "from", or at the log's first entry if that is later. If the starting
// entry is no longer in memory, Entries returns only its index, in the result "stored". The caller must then read the entries from storage.
func (n *Node) Entries(from Index, count int) (entries []Entry, stored Index) {
	from = max(from, n.log.first())
	if n.log.leftMemory(from) {
		return nil, from
	}
	return n.log.slice(from, min(n.disk.durable, from+Index(count)-1)), 0
}

// Status is the state of a node at one moment.
type Status struct {
	ID           NodeID
	Role         Role
	Term         Term
	VotedFor     NodeID
	Leader       NodeID // empty: not known
	LeaderURL    string
	FirstIndex   Index // index of the log's first entry; LastIndex+1 if it has no entries
	LastIndex    Index
	LastTerm     Term
	DurableIndex Index
	CommitIndex  Index
	AppliedIndex Index
	Snapshot     SnapshotMeta

	// DueIndex is what a leader had committed up to half a second ago, as far as this node was told. Unlike CommitIndex, it can be
	// beyond this node's log. A node that keeps up has applied it.
	DueIndex Index
	// LagUnknown means that this node has neither led nor had a leader since its start, so it may be behind by any number of entries.
	LagUnknown bool

	Configuration          Configuration // the current one; shared, do not write to it
	ConfigurationIndex     Index         // index of its entry or of the snapshot that holds it; 0: the cluster started with it
	ConfigurationCommitted bool

	// ForeignPeers belong to a cluster that was founded apart from this node's. This node takes nothing from them. Ascending.
	ForeignPeers []NodeID
	// Outsiders are those ForeignPeers that this node's settings name, but whose cluster was founded with other members. Ascending.
	Outsiders []NodeID
	// Unrelated are those ForeignPeers that have shown that their cluster is not this one with lost disks. Ascending.
	Unrelated []UnrelatedPeer
	// FoundsNothing means that this node has no log yet, and elects no first leader, because of its Outsiders.
	FoundsNothing bool
	// WipedPeers are members that were last seen with another data directory than the configuration names. Ascending.
	WipedPeers []NodeID

	DiskFull      bool                  // a leader would refuse proposals, because the disk has too little space
	DiskHangs     bool                  // storage has finished nothing for DiskTimeout
	DiskWaiting   time.Time             // start of the current wait for storage to finish a batch; zero: none is pending
	LeaderContact time.Time             // when this node last accepted a leader's request, or stopped leading; zero: never
	QuorumContact time.Time             // on a leader: when a majority had last replied
	Peers         map[NodeID]PeerStatus // on a leader

	// Deprecated: Use LeaderContact and QuorumContact.
	Heard, QuorumHeard time.Time
}

// PeerStatus is what a leader knows of one peer.
type PeerStatus struct {
	MatchIndex Index
	Inflight   int // requests without a reply
	State      PeerState
	Contact    time.Time // last reply
}

// Status returns the node's state.
func (n *Node) Status() Status {
	s := Status{
		ID: n.opts.ID, Role: n.role, Term: n.hard.Term, VotedFor: n.hard.VotedFor,
		Leader: n.leader, LeaderURL: n.leaderURL,
		FirstIndex: n.log.first(), LastIndex: n.log.last().Index, LastTerm: n.log.last().Term, DurableIndex: n.disk.durable,
		CommitIndex: n.commitIndex, AppliedIndex: n.lastApplied, Snapshot: n.snapshot,
		LeaderContact: n.leaderContact, DiskHangs: n.diskHangs(), DiskFull: n.diskFull(),
		Configuration: n.config(), ConfigurationIndex: n.configIndex(), ConfigurationCommitted: n.configIndex() <= n.commitIndex,
	}
	if len(n.foreignPeers)+len(n.outsiders)+len(n.encounters) > 0 {
		s.Unrelated = n.unrelatedPeers()
		s.Outsiders, s.FoundsNothing = slices.Sorted(maps.Keys(n.outsiders)), n.foundsNothing()
		s.ForeignPeers = slices.AppendSeq(slices.Clone(s.Outsiders), maps.Keys(n.foreignPeers))
		for _, u := range s.Unrelated {
			s.ForeignPeers = append(s.ForeignPeers, u.Peer)
		}
		slices.Sort(s.ForeignPeers)
		s.ForeignPeers = slices.Compact(s.ForeignPeers)
	}
	s.WipedPeers = n.wipedIDs()
	s.DueIndex = n.clusterCommit.due(n.now)
	s.LagUnknown = n.role != Leader && n.leaderContact.IsZero()
	if len(n.disk.pending) > 0 {
		s.DiskWaiting = n.disk.waiting
	}
	if n.role == Leader {
		s.QuorumContact = n.quorumContact()
		s.Peers = make(map[NodeID]PeerStatus, len(n.progress))
		for peer, p := range n.progress {
			s.Peers[peer] = PeerStatus{MatchIndex: p.match, Inflight: len(p.inflight), State: p.state, Contact: p.contact}
		}
	}
	s.Heard, s.QuorumHeard = s.LeaderContact, s.QuorumContact
	return s
}
