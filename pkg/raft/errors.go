package raft

import (
	"errors"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

var (
	// ErrNotLeader: see protocol.ErrNotLeader.
	ErrNotLeader = protocol.ErrNotLeader
	// ErrNoLeader: see protocol.ErrNoLeader.
	ErrNoLeader = protocol.ErrNoLeader
	// ErrOverloaded: see protocol.ErrOverloaded.
	ErrOverloaded = protocol.ErrOverloaded
	// ErrDiskFull: see protocol.ErrDiskFull.
	ErrDiskFull = protocol.ErrDiskFull
	// ErrTransferring: see protocol.ErrTransferring.
	ErrTransferring = protocol.ErrTransferring
	// ErrWrongCluster is what a Transport returns if the node at a peer's address has the peer's name, and another cluster id.
	ErrWrongCluster = errors.New("the node at the peer's address belongs to another cluster")
	// ErrTransferFailed: see protocol.ErrTransferFailed.
	ErrTransferFailed = protocol.ErrTransferFailed
	// ErrChanging: see protocol.ErrChanging.
	ErrChanging = protocol.ErrChanging
	// ErrChange: see protocol.ErrChange.
	ErrChange = protocol.ErrChange
	// ErrNoQuorum: see protocol.ErrNoQuorum.
	ErrNoQuorum = protocol.ErrNoQuorum
	// ErrCanceled: see protocol.ErrCanceled.
	ErrCanceled = protocol.ErrCanceled
	// ErrLeadershipLost is returned by ChangeMembers when this node stopped leading before the change ended. The next leader
	// continues the change if its log contains the change.
	ErrLeadershipLost = errors.New("leadership was lost before the change of members ended")
	// ErrTransferSilent: see protocol.ErrTransferSilent.
	ErrTransferSilent = protocol.ErrTransferSilent
	// ErrTransferTarget: see protocol.ErrTransferTarget.
	ErrTransferTarget = protocol.ErrTransferTarget
	// ErrSnapshot: see engine.ErrSnapshot.
	ErrSnapshot = engine.ErrSnapshot
	// ErrTooLarge is returned by Propose for a command above Options.MaxCommandBytes. Nothing was appended.
	ErrTooLarge = errors.New("the command is too large")
	// ErrStopped is returned by all methods that need a running replica, after Kill or a fatal error.
	ErrStopped = errors.New("the replica has stopped")
)
