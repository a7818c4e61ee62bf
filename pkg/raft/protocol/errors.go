package protocol

import (
	"errors"
	"fmt"
)

var (
	// ErrNotLeader is returned by Propose, Transfer, Change and by reads when this node does not lead, or has stopped leading
	// meanwhile. Ask the leader instead.
	ErrNotLeader = errors.New("not the leader")
	// ErrNoLeader is returned by reads when this node knows no leader. Try again later.
	ErrNoLeader = errors.New("no leader is known")
	// ErrOverloaded is returned by Propose when Options.MaxPending or MaxPendingBytes would be exceeded. Nothing was appended;
	// try again later.
	ErrOverloaded = errors.New("too many proposals wait for a majority")
	// ErrDiskFull is returned by Propose when the free space is below Options.MinFreeBytes plus the size of the newest snapshot.
	// Nothing was appended; free some space, or try again later at the next leader.
	ErrDiskFull = errors.New("the leader's disk is nearly full")
	// ErrTransferring is returned by Propose, Transfer and Change while leadership is being transferred. Try again at the new
	// leader.
	ErrTransferring = errors.New("leadership is being transferred")
	// ErrTransferFailed is the result of a transfer if the target did not take over within an election timeout. This node
	// still leads.
	ErrTransferFailed = errors.New("leadership transfer timed out")
	// ErrTransferSilent is returned by Transfer if the target has not replied for an election timeout. No transfer has begun.
	// It also matches ErrTransferFailed, with which the transfer would have ended.
	ErrTransferSilent error = silentTargetError{}
	// ErrTransferTarget is returned by Transfer if the target is not another voter, or is being removed.
	ErrTransferTarget = errors.New("leadership can only be transferred to another voter")
	// ErrChanging is returned by Change while another change of members is running. Try again later.
	ErrChanging = errors.New("another change of members is running")
	// ErrCanceled is the result of a change of members that another change canceled.
	ErrCanceled = errors.New("the change of members was canceled")
	// ErrChange is returned by Change if the change is not possible. Nothing was appended.
	ErrChange = errors.New("invalid change of members")
	// ErrNoQuorum is returned by Change if too few of the remaining voters reply: see Change.AliveSince. Nothing was appended.
	ErrNoQuorum = errors.New("the change would leave no live majority")
	// ErrOtherDirectory is an Output's Err if the cluster knows this node by another data directory. The node has lost its
	// votes and the entries that it acknowledged, so it must not continue under its old name.
	ErrOtherDirectory = errors.New("the cluster has recorded a different data directory for this node")
	// ErrDiverged is an Output's Err if a leader contradicts an entry that is committed here. A safety property of Raft is broken
	// already, so the node must stop.
	ErrDiverged = errors.New("the leader's log contradicts a committed entry")
)

type silentTargetError struct{}

func (silentTargetError) Error() string {
	return "the target of the transfer has not replied for an election timeout"
}

func (silentTargetError) Unwrap() error { return ErrTransferFailed }

// OtherDirectoryError is an [ErrOtherDirectory], with what is known of the cluster that has recorded the other directory.
type OtherDirectoryError struct {
	Peer        NodeID
	PeerAddress string // the one that the peer advertises in its cluster; empty: not known
	Expected    string // the directory that the peer's cluster has recorded
	Directory   string // this node's

	// IsCertain means that this node holds entries of that cluster. Otherwise the cluster may be an unrelated one with the same names.
	IsCertain bool
	// Called has the peers for which this node's own addresses lead to that cluster. It is empty if only that cluster has called.
	Called []NodeID
}

func (e *OtherDirectoryError) Error() string {
	peer := string(e.Peer)
	if e.PeerAddress != "" {
		peer += fmt.Sprintf(" at %.256q", e.PeerAddress)
	}
	return fmt.Sprintf("%v: %s expects %.256q, this is %q", ErrOtherDirectory, peer, e.Expected, e.Directory)
}

// Unwrap returns [ErrOtherDirectory].
func (e *OtherDirectoryError) Unwrap() error { return ErrOtherDirectory }
