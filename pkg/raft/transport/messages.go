package transport

import (
	"errors"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/wire"
)

// The methods that a node serves.
const (
	appendEntries   = "Raft.AppendEntries"
	requestVote     = "Raft.RequestVote"
	confirmLeader   = "Raft.ConfirmLeader"
	readIndex       = "Raft.ReadIndex"
	installSnapshot = "Raft.InstallSnapshot"
	timeoutNow      = "Raft.TimeoutNow"
	describe        = "Node.Describe"
	progress        = "Node.Progress"
)

var (
	// ErrNoAddress means that neither Options.Peers nor SetMembers has an address for the peer.
	ErrNoAddress = errors.New("the peer's address is not known")
	// ErrWrongCluster means that the node at the peer's address belongs to another cluster.
	ErrWrongCluster = raft.ErrWrongCluster
	// ErrWrongReceiver means that the node at the peer's address has another id.
	ErrWrongReceiver = errors.New("the node at the peer's address is another member")
	// ErrWrongSender means that a request names another sender than the certificate of its connection.
	ErrWrongSender = errors.New("the sender's id does not match its certificate")
	// ErrStopping means that the peer is shutting down.
	ErrStopping = errors.New("peer is stopping")
)

// codes are the codes of the errors above in responses.
var codes = wire.Codes{
	{Name: "wrong_cluster", Err: ErrWrongCluster},
	{Name: "wrong_receiver", Err: ErrWrongReceiver},
	{Name: "wrong_sender", Err: ErrWrongSender},
	{Name: "stopping", Err: ErrStopping},
}

// Header has the fields that all requests share.
type Header struct {
	Cluster   string
	From, To  protocol.NodeID
	Directory string // id of the sender's data directory
	Address   string // host:port that the sender advertises; empty: not known

	// The sender's Timing, with durations in nanoseconds. All are zero if it is not known.
	ElectionTimeout, HeartbeatInterval uint64
	ReadMode                           string

	conn *wire.Conn // the connection over which the request arrived
	seq  uint64     // the request's sequence number on conn
}

// Arrived implements wire.Arriver.
func (h *Header) Arrived(conn *wire.Conn, seq uint64) { h.conn, h.seq = conn, seq }

// The arguments of the methods. Each is encoded as one map with the fields of both structs.
type (
	// AppendEntriesArgs is the argument of Raft.AppendEntries.
	AppendEntriesArgs struct {
		Header
		protocol.AppendEntriesRequest
	}
	// RequestVoteArgs is the argument of Raft.RequestVote.
	RequestVoteArgs struct {
		Header
		protocol.RequestVoteRequest
	}
	// ConfirmLeaderArgs is the argument of Raft.ConfirmLeader.
	ConfirmLeaderArgs struct {
		Header
		protocol.ConfirmLeaderRequest
	}
	// ReadIndexArgs is the argument of Raft.ReadIndex.
	ReadIndexArgs struct {
		Header
		protocol.ReadIndexRequest
	}
	// InstallSnapshotArgs is the argument of Raft.InstallSnapshot.
	InstallSnapshotArgs struct {
		Header
		protocol.InstallSnapshotRequest
	}
	// TimeoutNowArgs is the argument of Raft.TimeoutNow.
	TimeoutNowArgs struct {
		Header
		protocol.TimeoutNowRequest
	}
)
