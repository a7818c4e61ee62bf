package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"whitewater/pkg/raft/protocol"
)

// ErrSnapshot is returned when no snapshot can be taken: at this index, or while another one is being taken, or without
// Parts.Snapshots. Nothing was changed.
var ErrSnapshot = errors.New("cannot take a snapshot")

// snapshotDue reports whether the Applier must take a snapshot before it applies more.
func (e *Engine) snapshotDue() bool {
	applied, last := e.node.AppliedIndex(), e.node.Snapshot().Index
	if applied <= last || e.parts.Snapshots == nil || e.takesSnapshot() {
		return false
	}
	if !e.snapshotRequested && !e.logIsLong(applied-last) && !e.canReclaim() {
		return false
	}
	_, ok := e.node.SnapshotAt(applied)
	return ok
}

// snapshotRatio limits how often snapshots are taken: the log must first grow by this many times the size of the last snapshot. So if the
// state's size is steady, snapshots make up less than a tenth of all bytes written. The cost is that the log takes up to ten times the
// space of the state.
const snapshotRatio = 10

// logIsLong reports whether the log has grown enough for a new snapshot. "applied" counts the entries applied since the last snapshot.
func (e *Engine) logIsLong(applied protocol.Index) bool {
	o, last := e.options, int(e.node.Snapshot().Size)
	// Take the snapshot before the disk is full. A full disk stops the log from growing, so no later snapshot would become due.
	if e.node.DiskLow() && e.sinceSnapshot >= max(o.MinFreeBytes/4, min(last, int(e.node.SpareBytes()))) {
		return true
	}
	return o.SnapshotEntries > 0 && applied >= protocol.Index(o.SnapshotEntries) ||
		o.SnapshotBytes > 0 && e.sinceSnapshot >= max(o.SnapshotBytes, snapshotRatio*last)
}

// canReclaim reports whether the disk is full and the state has become smaller. Only a snapshot gives that space back to the disk.
func (e *Engine) canReclaim() bool { return e.shrunk && !e.spaceStale && e.node.SpareBytes() < 0 }

// freesSpace reports whether an entry makes the state smaller.
func (e *Engine) freesSpace(entry protocol.Entry) bool {
	return entry.Kind == protocol.EntryCommand && e.options.FreesSpace != nil && e.options.FreesSpace(entry.Data)
}

// takesSnapshot reports whether a snapshot of this member is being taken or stored.
func (e *Engine) takesSnapshot() bool {
	_, taking := e.running[Applier].(*TakeSnapshot)
	return taking || e.nextSave != nil || e.running[SnapshotWriter] != nil
}

// RequestSnapshot makes the Applier take a snapshot next, however few entries were applied since the last one. It does
// nothing if the last one covers everything. Errors: ErrSnapshot.
func (e *Engine) RequestSnapshot() error {
	switch {
	case e.parts.Snapshots == nil:
		return fmt.Errorf("%w: Options.Snapshots is nil", ErrSnapshot)
	case e.snapshotRequested || e.takesSnapshot():
		return fmt.Errorf("%w: another one is being taken", ErrSnapshot)
	}
	e.snapshotRequested = e.running[Applier] != nil || e.node.AppliedIndex() > e.node.Snapshot().Index
	return nil
}

// BeginSnapshot returns a job that stores a snapshot that the caller took at index. The state machine must have been given the
// entry at index. Errors: ErrSnapshot.
func (e *Engine) BeginSnapshot(index protocol.Index, write func(io.Writer) error) (Job, error) {
	at, ok := e.node.SnapshotAt(index)
	if !ok || index > e.lastGiven || e.takesSnapshot() || e.parts.Snapshots == nil {
		return nil, fmt.Errorf("%w at index %d", ErrSnapshot, index)
	}
	job := &SaveSnapshot{At: at, write: write, snapshots: e.parts.Snapshots}
	e.running[SnapshotWriter], e.sinceSnapshot = job, 0
	return job, nil
}

// TakeSnapshot captures a snapshot in memory. SaveSnapshot then writes it to disk while entries are applied.
type TakeSnapshot struct {
	At      protocol.SnapshotMeta
	machine StateMachine
	write   func(io.Writer) error
}

// Run implements Job.
func (j *TakeSnapshot) Run(context.Context) error {
	write, err := j.machine.Snapshot()
	if err != nil {
		return fmt.Errorf("take a snapshot at %v: %w", j.At.Position, err)
	}
	j.write = write
	return nil
}

func (j *TakeSnapshot) finish(e *Engine, _ time.Time) protocol.Output {
	e.nextSave = &SaveSnapshot{At: j.At, write: j.write, snapshots: e.parts.Snapshots}
	e.sinceSnapshot, e.shrunk = 0, false
	return protocol.Output{}
}

// SaveSnapshot stores a snapshot of this member. The log is compacted afterwards.
type SaveSnapshot struct {
	At        protocol.SnapshotMeta
	write     func(io.Writer) error
	snapshots Snapshots
	stored    protocol.SnapshotMeta
	noSpace   error
}

// Run implements Job.
func (j *SaveSnapshot) Run(context.Context) error {
	stored, err := j.snapshots.SaveSnapshot(j.At, j.write)
	if errors.Is(err, syscall.ENOSPC) {
		j.noSpace = err
		return nil
	}
	if err != nil {
		return fmt.Errorf("save a snapshot at %v: %w", j.At.Position, err)
	}
	j.stored = stored
	return nil
}

// NoSpace returns an error if the disk was too full to store the snapshot, otherwise nil. The member continues without the snapshot, and
// takes the next one when the log has grown again.
func (j *SaveSnapshot) NoSpace() error { return j.noSpace }

func (j *SaveSnapshot) finish(e *Engine, _ time.Time) protocol.Output {
	if j.noSpace != nil {
		return protocol.Output{}
	}
	e.spaceStale = true // the compaction follows, and then a measurement
	return e.node.SnapshotStored(j.stored)
}

// ReceiveChunk stores a chunk of a leader's snapshot.
type ReceiveChunk struct {
	Chunk     protocol.Chunk
	snapshots Snapshots
	next      int64
	complete  bool
}

func (e *Engine) nextChunk() Job {
	job := &ReceiveChunk{Chunk: e.chunks[0], snapshots: e.parts.Snapshots}
	e.chunks = e.chunks[1:]
	return job
}

// Run implements Job.
func (j *ReceiveChunk) Run(context.Context) error {
	meta := j.Chunk.Meta
	if j.snapshots == nil {
		return fmt.Errorf("%w: the leader sends one at %v, and Options.Snapshots is nil", ErrSnapshot, meta.Position)
	}
	next, complete, err := j.snapshots.ReceiveSnapshot(meta, j.Chunk.Offset, j.Chunk.Data)
	if err != nil {
		return fmt.Errorf("store a chunk of the snapshot at %v: %w", meta.Position, err)
	}
	j.next, j.complete = next, complete
	return nil
}

func (j *ReceiveChunk) finish(e *Engine, _ time.Time) protocol.Output {
	return e.node.ChunkStored(j.Chunk, j.next, j.complete)
}
