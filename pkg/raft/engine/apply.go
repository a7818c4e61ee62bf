package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// nextApply returns the next job of the state machine. A snapshot that is due comes first, so that a long backlog of
// entries cannot delay it.
func (e *Engine) nextApply() Job {
	if e.snapshotDue() {
		e.snapshotRequested = false
		at, _ := e.node.SnapshotAt(e.node.AppliedIndex())
		return &TakeSnapshot{At: at, machine: e.parts.StateMachine}
	}
	restore, entries := e.node.Committed(e.options.MaxApply)
	if !restore.IsZero() {
		e.lastGiven = max(e.lastGiven, restore.Index)
		return &Restore{Snapshot: restore, parts: e.parts}
	}
	e.lastGiven = entries[len(entries)-1].Index
	return &Apply{Entries: entries, parts: e.parts}
}

// applied notes that the state machine holds everything up to index.
func (e *Engine) applied(index protocol.Index) {
	e.node.Applied(index)
	// Forget a request for a snapshot if none can be taken now, for example because the last snapshot covers all applied entries.
	e.snapshotRequested = e.snapshotRequested && e.snapshotDue()
}

// Apply gives committed entries to the state machine.
type Apply struct {
	Entries []protocol.Entry // at least one
	parts   Parts
}

// Run implements Job.
func (j *Apply) Run(ctx context.Context) error {
	if err := j.parts.StateMachine.Apply(ctx, j.Entries); err != nil {
		return fmt.Errorf("apply entries %d to %d: %w", j.Entries[0].Index, j.last(), err)
	}
	if j.parts.Applied != nil {
		j.parts.Applied(j.Entries[len(j.Entries)-1].Position())
	}
	return nil
}

func (j *Apply) last() protocol.Index { return j.Entries[len(j.Entries)-1].Index }

func (j *Apply) finish(e *Engine, _ time.Time) protocol.Output {
	e.sinceSnapshot += protocol.LogBytes(j.Entries)
	e.shrunk = e.shrunk || e.node.DiskLow() && slices.ContainsFunc(j.Entries, e.freesSpace)
	e.applied(j.last())
	return protocol.Output{}
}

// Restore replaces the state machine's state by a snapshot.
type Restore struct {
	Snapshot protocol.SnapshotMeta
	parts    Parts
	gone     error // the snapshot does not exist any more
}

// Run implements Job.
func (j *Restore) Run(ctx context.Context) error {
	reader, err := j.parts.Snapshots.OpenSnapshot(j.Snapshot)
	if errors.Is(err, fs.ErrNotExist) {
		j.gone = err // not an error if a newer snapshot has replaced this one; j.finish checks that
		return nil
	}
	if err != nil {
		return fmt.Errorf("open the snapshot at %v: %w", j.Snapshot.Position, err)
	}
	defer reader.Close()
	data := io.NewSectionReader(reader, 0, j.Snapshot.Size)
	if err := j.parts.StateMachine.Restore(ctx, j.Snapshot.Position, data); err != nil {
		return fmt.Errorf("restore the snapshot at %v: %w", j.Snapshot.Position, err)
	}
	return nil
}

// Restored reports whether the state machine now holds the snapshot. It returns false if a newer snapshot replaced j.Snapshot
// before Run could open it. The next job then restores the newer snapshot.
func (j *Restore) Restored() bool { return j.gone == nil }

func (j *Restore) finish(e *Engine, _ time.Time) protocol.Output {
	switch {
	case j.gone == nil:
		e.sinceSnapshot = 0
		e.applied(j.Snapshot.Index)
	case e.node.Snapshot() == j.Snapshot:
		return protocol.Output{Err: fmt.Errorf("open the snapshot at %v: %w", j.Snapshot.Position, j.gone)}
	}
	return protocol.Output{}
}
