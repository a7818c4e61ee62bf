package protocol

import "time"

// Event describes one thing that happened to a node.
type Event interface{ isEvent() }

// RoleChanged is emitted when the node's role changes.
type RoleChanged struct {
	From, To Role
	Trigger  Trigger
	Term     Term // after the change
}

// LeaderChanged is emitted when the known leader changes. Leader is empty if no leader is known.
type LeaderChanged struct {
	Term   Term
	Leader NodeID
}

// ElectionStarted is emitted when an election or its pre-vote starts.
type ElectionStarted struct {
	PreVote bool
	Reason  string // timeout, leader_lost, transfer
}

// ElectionFinished is emitted when an election or its pre-vote ends.
type ElectionFinished struct {
	PreVote bool
	Outcome string        // won, lost, superseded, timed_out
	Took    time.Duration // since it started
}

// VoteDecided is emitted for each vote request that arrives.
type VoteDecided struct {
	PreVote   bool
	Candidate NodeID
	Decision  VoteDecision
}

// VoteCast is emitted when a vote is durable, before the reply that grants it is sent.
type VoteCast struct {
	Term      Term
	Candidate NodeID
}

// EntriesAppended is emitted when entries are added to the log: on a leader at once, on a follower once they are durable.
type EntriesAppended struct {
	Term    Term
	Entries []Entry
	Durable bool
}

// EntriesDurable is emitted when entries that a leader appended are on its own disk.
type EntriesDurable struct {
	Term        Term
	First, Last Index
}

// LogTruncated is emitted when the log lost the entry at From and all after it. The entries that replace them follow in a
// later event.
type LogTruncated struct {
	Term Term
	From Index
}

// EntriesCommitted is emitted when the commit index moves from First-1 to Last.
type EntriesCommitted struct {
	Term    Term
	Role    Role
	First   Index
	Last    Position
	Entries []Entry // the newly committed entries that are in memory; after a restart, the first ones or all may be missing
}

// DiskFull is emitted when this node starts or stops refusing proposals because its disk is nearly full.
type DiskFull struct {
	Full          bool
	Free, Reserve int64 // in bytes; the node refuses proposals while Free is less than Reserve
}

// HeartbeatMerged is emitted when a new commit index must wait for the next heartbeat, because of the limit on heartbeats.
type HeartbeatMerged struct{ Peer NodeID }

// ProtocolViolated is emitted when a peer sent a message that breaks the protocol. The message was rejected.
type ProtocolViolated struct {
	Peer NodeID
	What string
}

// SnapshotSaved is emitted when a snapshot of this node is stored. The log now begins after Compacted.
type SnapshotSaved struct {
	Term      Term
	Compacted Position
	Meta      SnapshotMeta
}

// SnapshotInstalled is emitted when a leader's snapshot has replaced the log, durably.
type SnapshotInstalled struct {
	Term Term
	Meta SnapshotMeta
}

// SnapshotSent is emitted on a leader when Peer has installed a snapshot.
type SnapshotSent struct {
	Peer NodeID
	Meta SnapshotMeta
}

// ConfigurationChanged is emitted when a configuration takes effect, and again when it is committed.
type ConfigurationChanged struct {
	Term          Term
	Index         Index // index of the entry or snapshot that holds the configuration; 0: the cluster started with it
	Configuration Configuration
	Committed     bool
}

func (RoleChanged) isEvent()          {}
func (LeaderChanged) isEvent()        {}
func (ElectionStarted) isEvent()      {}
func (ElectionFinished) isEvent()     {}
func (VoteDecided) isEvent()          {}
func (VoteCast) isEvent()             {}
func (EntriesAppended) isEvent()      {}
func (EntriesDurable) isEvent()       {}
func (LogTruncated) isEvent()         {}
func (EntriesCommitted) isEvent()     {}
func (DiskFull) isEvent()             {}
func (HeartbeatMerged) isEvent()      {}
func (ProtocolViolated) isEvent()     {}
func (SnapshotSaved) isEvent()        {}
func (SnapshotInstalled) isEvent()    {}
func (SnapshotSent) isEvent()         {}
func (ConfigurationChanged) isEvent() {}
