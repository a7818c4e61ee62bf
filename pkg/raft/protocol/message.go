package protocol

// The messages are those of Figure 2 and Figure 13, one type per RPC and direction, with the fields that the text of the
// paper and the thesis add. A field has the same name on the wire (docs/raftnode/formats.md).

// Message is one request or reply. A reply carries the requestID of its request.
type Message struct {
	From, To  NodeID
	RequestID uint64
	Body      Body

	FromDirectory string // the data directory of a request's sender; empty: not known
}

// Body is one of the message types of this package.
type Body interface {
	header() (term Term, reply bool)
}

func (m AppendEntriesRequest) header() (Term, bool)   { return m.Term, false }
func (m AppendEntriesReply) header() (Term, bool)     { return m.Term, true }
func (m RequestVoteRequest) header() (Term, bool)     { return max(m.Term, m.LastLogTerm), false }
func (m RequestVoteReply) header() (Term, bool)       { return m.Term, true }
func (m ConfirmLeaderRequest) header() (Term, bool)   { return m.Term, false }
func (m ConfirmLeaderReply) header() (Term, bool)     { return m.Term, true }
func (m ReadIndexRequest) header() (Term, bool)       { return m.Term, false }
func (m ReadIndexReply) header() (Term, bool)         { return m.Term, true }
func (m InstallSnapshotRequest) header() (Term, bool) { return max(m.Term, m.LastIncludedTerm), false }
func (m InstallSnapshotReply) header() (Term, bool)   { return m.Term, true }
func (m TimeoutNowRequest) header() (Term, bool)      { return m.Term, false }
func (m TimeoutNowReply) header() (Term, bool)        { return m.Term, true }

// TermOf returns the highest term that a message contains. In a correct message this is the sender's term, or, in a pre-vote
// request, the next one.
func TermOf(b Body) Term {
	term, _ := b.header()
	return term
}

// IsReply reports whether a message is a reply, not a request.
func IsReply(b Body) bool {
	_, reply := b.header()
	return reply
}

// IsHeartbeat reports whether a message is an AppendEntries request without entries.
func IsHeartbeat(b Body) bool {
	request, ok := b.(AppendEntriesRequest)
	return ok && len(request.Entries) == 0
}

// Identity describes the sender of a reply. It distinguishes servers that use the same node id.
type Identity struct {
	Directory string // id of its data directory; empty if the cluster does not tell directories apart
	Address   string // host:port at which it can be dialled
}

// AppendEntriesRequest replicates log entries; without entries it is a heartbeat (§5.2, §5.3).
type AppendEntriesRequest struct {
	Term         Term
	LeaderID     NodeID
	LeaderURL    string // where clients reach the leader; opaque to Raft
	PrevLogIndex Index
	PrevLogTerm  Term
	Entries      []Entry
	LeaderCommit Index
	ToDirectory  string // the receiver's data directory, according to the configuration; empty: not known

	Lineage string `codec:",omitempty"` // identifies the sender's cluster; empty once the receiver is known to have ToDirectory
}

// AppendEntriesReply answers an AppendEntriesRequest.
type AppendEntriesReply struct {
	Identity
	Term    Term
	Success bool
	// After a failed consistency check: the term of the entry at PrevLogIndex and the first index with that term; or term 0
	// and the index after the follower's last entry (§5.3). ConflictIndex is always above the follower's commit index.
	ConflictTerm  Term
	ConflictIndex Index
	DiskFull      bool // the logs match, but the follower has no space for the entries

	Lineage string `codec:",omitempty"` // not empty: the request was refused as one of another cluster, and no other field is set
}

// RequestVoteRequest asks for a vote (§5.2). With PreVote it asks whether the receiver would grant one (thesis §9.6);
// Term is then the term in which the sender would campaign.
type RequestVoteRequest struct {
	Term         Term
	CandidateID  NodeID
	LastLogIndex Index
	LastLogTerm  Term
	PreVote      bool
	Transfer     bool // the leader asked for this election, so voters may vote although the leader is alive
	ToDirectory  string

	Lineage string `codec:",omitempty"` // identifies the sender's cluster
}

// RequestVoteReply answers a RequestVoteRequest. Term is the voter's.
type RequestVoteReply struct {
	Identity
	Term        Term
	VoteGranted bool

	Lineage string `codec:",omitempty"` // as in AppendEntriesReply
}

// ConfirmLeaderRequest asks whether the receiver has seen a higher term than the sender's. If a majority has not, the
// sender still leads (thesis §6.4). It is not a heartbeat: it resets no timer.
type ConfirmLeaderRequest struct {
	Term     Term
	LeaderID NodeID
}

// ConfirmLeaderReply answers a ConfirmLeaderRequest. The same Term as in the request confirms the leader.
type ConfirmLeaderReply struct {
	Identity
	Term Term
}

// ReadIndexRequest asks the leader for the index that must be applied before a linearizable read (§8, thesis §6.4).
type ReadIndexRequest struct {
	Term Term // the sender's
}

// ReadIndexReply answers a ReadIndexRequest. Success is false if the node that was asked is not the leader.
type ReadIndexReply struct {
	Term         Term
	Success      bool
	ReadIndex    Index
	LeaderCommit Index // as in AppendEntries
	LeaderURL    string
}

// InstallSnapshotRequest sends a chunk of the leader's snapshot to a follower whose next entry is not in the leader's log
// any more (Figure 13).
type InstallSnapshotRequest struct {
	Term              Term
	LeaderID          NodeID
	LeaderURL         string
	LastIncludedIndex Index
	LastIncludedTerm  Term
	Configuration     string // the encoded configuration at LastIncludedIndex
	Size              int64  // size of the whole snapshot in bytes
	Checksum          uint32 // CRC-32C of the whole snapshot
	Offset            int64
	Data              []byte
	Done              bool // the last chunk
	ToDirectory       string

	Lineage string `codec:",omitempty"` // as in AppendEntriesRequest
}

// Meta describes the snapshot that the chunk belongs to.
func (r InstallSnapshotRequest) Meta() SnapshotMeta {
	return SnapshotMeta{
		Position:      Position{Term: r.LastIncludedTerm, Index: r.LastIncludedIndex},
		Configuration: r.Configuration, Size: r.Size, Checksum: r.Checksum,
	}
}

// InstallSnapshotReply answers an InstallSnapshotRequest.
type InstallSnapshotReply struct {
	Identity
	Term Term
	// NextOffset is where the next chunk must begin. The follower keeps what it has when a chunk is lost. NextOffset equals
	// the snapshot's size when nothing is missing.
	NextOffset int64
	Installed  bool // the follower holds everything that the snapshot covers, durably
}

// TimeoutNowRequest makes a follower with a complete log start an election at once: the sender transfers its leadership
// (thesis §3.10).
type TimeoutNowRequest struct {
	Term     Term
	LeaderID NodeID
}

// TimeoutNowReply answers a TimeoutNowRequest.
type TimeoutNowReply struct {
	Identity
	Term Term
}
