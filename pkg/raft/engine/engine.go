package engine

import (
	"context"
	"io"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Parts are a node's recovered state, its storage and its state machine.
type Parts struct {
	State        protocol.State // what storage recovered; zero: a new member
	Storage      Storage
	Log          Log       // nil: the whole log stays in memory
	Snapshots    Snapshots // nil: the member neither takes nor receives snapshots, and never compacts its log
	StateMachine StateMachine
	// Applied is called with the position of the last applied entry. Storage can save the position for the next start; see
	// protocol.Node.Recommit. Applied must not block. It can be nil.
	Applied func(protocol.Position)
}

// Engine is one member's protocol state and the work that it has queued.
type Engine struct {
	options protocol.Options
	parts   Parts
	node    *protocol.Node

	running           [WorkerCount]Job
	unsaved           []protocol.Persist // for the DiskWriter
	chunks            []protocol.Chunk   // for the SnapshotReceiver
	nextSave          *SaveSnapshot      // for the SnapshotWriter; nil: none
	lastGiven         protocol.Index     // last entry that the state machine was given
	sinceSnapshot     int                // protocol.LogBytes of the entries that were applied since the last snapshot
	snapshotRequested bool
	shrunk            bool // since the last snapshot, a command has freed space while the disk was low
	spaceStale        bool // the free space was last measured before the last snapshot ended
}

// New starts from what storage recovered.
func New(options protocol.Options, parts Parts, now time.Time) (*Engine, error) {
	if parts.Log == nil {
		options.LogMemoryBytes, options.MinFreeBytes = -1, -1
	}
	node, err := protocol.New(options, parts.State, now)
	if err != nil {
		return nil, err
	}
	return &Engine{options: options.WithDefaults(), parts: parts, node: node}, nil
}

// Node returns the protocol's state, to read it. Call methods that return an Output only through Step.
func (e *Engine) Node() *protocol.Node { return e.node }

// Unsaved returns how many batches wait for the DiskWriter.
func (e *Engine) Unsaved() int { return len(e.unsaved) }

// Input is one input of the protocol, for example (*protocol.Node).Tick.
type Input func(node *protocol.Node, now time.Time) protocol.Output

// Step gives the protocol one input and queues the work that follows from it. The driver delivers the rest of the
// output; Persist and Chunks are queued already.
func (e *Engine) Step(now time.Time, input Input) protocol.Output {
	out := input(e.node, now)
	if out.Persist != nil {
		e.unsaved = append(e.unsaved, *out.Persist)
	}
	e.chunks = append(e.chunks, out.Chunks...)
	return out
}

// Worker runs one kind of jobs, one at a time.
type Worker int

// The workers.
const (
	DiskWriter Worker = iota
	Applier
	SnapshotWriter
	SnapshotReceiver
	LogReader
	WorkerCount
)

// Job is work that may block.
type Job interface {
	// Run does the work. Call it without the lock that guards the Engine. An error is fatal for the member.
	Run(ctx context.Context) error
	// finish tells the protocol that the work is done.
	finish(e *Engine, now time.Time) protocol.Output
}

// Ready reports whether Begin would return a job.
func (e *Engine) Ready(w Worker) bool {
	if e.running[w] != nil {
		return false
	}
	switch w {
	case DiskWriter:
		return len(e.unsaved) > 0 || e.node.AwaitsSpace()
	case Applier:
		restore, entries := e.node.Committed(1)
		return !restore.IsZero() || len(entries) > 0 || e.snapshotDue()
	case SnapshotWriter:
		return e.nextSave != nil
	case LogReader:
		_, needed := e.node.NextLoad()
		return needed
	default:
		return len(e.chunks) > 0 && !e.node.Installing()
	}
}

// Begin returns the worker's next job, or nil if there is none or one is running.
func (e *Engine) Begin(w Worker) Job {
	if !e.Ready(w) {
		return nil
	}
	switch w {
	case DiskWriter:
		e.running[w] = e.nextPersist()
	case Applier:
		e.running[w] = e.nextApply()
	case SnapshotWriter:
		e.running[w] = e.nextSave
		e.nextSave = nil
	case SnapshotReceiver:
		e.running[w] = e.nextChunk()
	case LogReader:
		e.running[w] = e.nextRead()
	}
	return e.running[w]
}

// Finish reports that the worker's job ran without an error.
func (e *Engine) Finish(now time.Time, w Worker) protocol.Output {
	job := e.running[w]
	e.running[w] = nil
	return e.Step(now, func(_ *protocol.Node, now time.Time) protocol.Output { return job.finish(e, now) })
}

// Storage makes the log, the term and the vote durable.
type Storage interface {
	// Persist returns once the batches, and all before them, would survive a loss of power. One goroutine calls it. An
	// error is fatal for the member.
	Persist(batches ...protocol.Persist) error
}

// Log reads the log that Storage has stored. Its methods run concurrently with Storage.Persist.
type Log interface {
	// ReadEntries returns durable entries starting at the index "first". It reads at least one, and continues until it has size bytes of
	// data or more. It returns none if the log ends before that index. The error wraps fs.ErrNotExist if a snapshot has replaced the first
	// one. Any other error is fatal for the member.
	ReadEntries(first protocol.Index, size int) ([]protocol.Entry, error)
	// FreeSpace removes what the log does not need any more, and returns how many bytes the disk has left. It is not called
	// during Storage.Persist. An error is fatal for the member.
	FreeSpace() (int64, error)
}

// StateMachine executes committed entries. Its methods are called one after another.
type StateMachine interface {
	// Apply executes committed entries of every kind, in order, without a gap or a repetition within one process. It must
	// return when ctx ends. An error is fatal for the member.
	Apply(ctx context.Context, entries []protocol.Entry) error
	// Snapshot captures the state after the last Apply and returns at once. The returned function is called later, in another goroutine,
	// while Apply goes on. An error from Snapshot or from that function is fatal for the member.
	Snapshot() (write func(io.Writer) error, err error)
	// Restore replaces the whole state by a snapshot that some member took after it applied the entry at that position. An
	// error is fatal for the member.
	Restore(ctx context.Context, at protocol.Position, snapshot io.Reader) error
}

// Snapshots stores snapshots. Its methods run concurrently with each other and with Storage.Persist.
type Snapshots interface {
	// SaveSnapshot stores the data that "write" produces. Once the snapshot is durable, it returns the metadata with size and checksum
	// filled in. An error is fatal for the member, unless it wraps syscall.ENOSPC: then nothing was stored.
	SaveSnapshot(at protocol.SnapshotMeta, write func(io.Writer) error) (protocol.SnapshotMeta, error)
	// ReceiveSnapshot stores a chunk of a leader's snapshot if it directly follows the part already stored. It returns the offset of the
	// next chunk, and whether the whole snapshot is durable and matches its checksum. An error is fatal for the member.
	ReceiveSnapshot(meta protocol.SnapshotMeta, offset int64, data []byte) (next int64, complete bool, err error)
	// OpenSnapshot opens a stored snapshot, which stays readable until it is closed. The error wraps fs.ErrNotExist if a
	// newer snapshot has replaced it.
	OpenSnapshot(meta protocol.SnapshotMeta) (SnapshotReader, error)
}

// SnapshotReader reads the data of one snapshot. It is an alias so that storage can return it without importing this
// package.
type SnapshotReader = interface {
	io.ReaderAt
	io.Closer
	Size() int64 // bytes
}
