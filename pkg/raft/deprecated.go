package raft

import (
	"context"
	"fmt"
	"io"
	"io/fs"

	"whitewater/pkg/raft/protocol"
)

// ErrNoSnapshot is what Snapshots.OpenSnapshot returns for a snapshot that is gone.
//
// Deprecated: Use [fs.ErrNotExist].
var ErrNoSnapshot = fs.ErrNotExist

// ApplyChannel is a StateMachine that sends committed commands and restored snapshots to a channel, in order. It does not send no-ops,
// so the indexes have gaps. It cannot take snapshots: make Options.SnapshotEntries negative, and call Replica.Snapshot.
//
// Deprecated: Use package lab, or implement [StateMachine].
type ApplyChannel chan ApplyMsg

// ApplyMsg is a committed command or a snapshot.
//
// Deprecated: Use package lab, or implement [StateMachine].
type ApplyMsg struct {
	CommandValid bool
	Command      []byte
	CommandIndex protocol.Index
	CommandTerm  protocol.Term

	SnapshotValid bool
	Snapshot      []byte
	SnapshotIndex protocol.Index
	SnapshotTerm  protocol.Term
}

// Apply implements StateMachine.
func (ch ApplyChannel) Apply(ctx context.Context, entries []protocol.Entry) error {
	for _, e := range entries {
		if e.Kind == protocol.EntryCommand {
			ch.send(ctx, ApplyMsg{CommandValid: true, Command: e.Data, CommandIndex: e.Index, CommandTerm: e.Term})
		}
	}
	return nil
}

// Snapshot implements StateMachine.
func (ch ApplyChannel) Snapshot() (func(io.Writer) error, error) {
	return nil, fmt.Errorf("%w: the receiver of an ApplyChannel must call Replica.Snapshot; make SnapshotEntries negative", ErrSnapshot)
}

// Restore implements StateMachine.
func (ch ApplyChannel) Restore(ctx context.Context, at protocol.Position, snapshot io.Reader) error {
	data, err := io.ReadAll(snapshot)
	if err != nil {
		return err
	}
	ch.send(ctx, ApplyMsg{SnapshotValid: true, Snapshot: data, SnapshotIndex: at.Index, SnapshotTerm: at.Term})
	return nil
}

// send waits until the message is received or the replica stops.
func (ch ApplyChannel) send(ctx context.Context, m ApplyMsg) {
	select {
	case ch <- m:
	case <-ctx.Done():
	}
}
