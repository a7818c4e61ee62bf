package kv

import (
	"context"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
)

// Replica is the part of *raft.Replica that the service uses. All methods may be called from any goroutine.
type Replica interface {
	// Propose appends a command to the leader's log and returns its position. The entry may still be lost. The replica
	// keeps the slice. Errors: raft.ErrNotLeader, ErrTransferring, ErrOverloaded, ErrDiskFull, ErrTooLarge,
	// ErrStopped.
	Propose(command []byte) (protocol.Position, error)
	// ReadIndex returns the index that the state machine must reach before a read is linearizable (§8).
	ReadIndex(ctx context.Context) (protocol.Index, error)
	// Leader returns the current term and its leader. It is much cheaper than Status.
	Leader() raft.Leadership
	// Status returns a consistent copy of the replica's status.
	Status() raft.Status
	// Entries returns at most count durable entries, beginning at the index "from" or at the first entry that the log still holds.
	// The caller must not change them.
	Entries(from protocol.Index, count int) []protocol.Entry
	// TakeSnapshot starts a snapshot of the applied state and returns before it is stored. Errors: raft.ErrSnapshot if
	// one is already being taken, raft.ErrStopped.
	TakeSnapshot() error
	// TransferLeadership transfers leadership to a member and returns when this node no longer leads. An empty id
	// chooses the most up-to-date member. Errors without effect: raft.ErrNotLeader, ErrTransferring, ErrTransferTarget, ErrTransferSilent.
	// After any other ErrTransferFailed, ErrStopped or the context's error, the transfer may still happen.
	TransferLeadership(ctx context.Context, to protocol.NodeID) error
	// ChangeMembers changes the members and returns when the last configuration of the change is committed. Errors
	// without effect: raft.ErrNotLeader, ErrTransferring, ErrChanging, ErrChange, ErrNoQuorum. ErrCanceled means that another call
	// canceled the change. After ErrLeadershipLost, ErrStopped or the context's error, the change may still happen.
	ChangeMembers(ctx context.Context, change protocol.Change) error
	// Done is closed when the replica has stopped. Err then returns the reason, or nil after Kill.
	Done() <-chan struct{}
	Err() error
}
