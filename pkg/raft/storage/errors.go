package storage

import (
	"errors"
	"fmt"
	"io/fs"

	"whitewater/pkg/raft/storage/vfs"
)

var (
	// ErrLocked means that another process has the data directory open. Stop that process, or use another directory.
	ErrLocked = vfs.ErrLocked
	// ErrForeign means that the data directory belongs to another cluster or node. Use this node's own directory, or an
	// empty one.
	ErrForeign = errors.New("data directory belongs to another node")
	// ErrVersion means that a file has a format version that this program does not know. Run the version that wrote it.
	ErrVersion = errors.New("unknown format version")
	// ErrFailed wraps the error of the first write or sync that failed. All later calls of Persist return the same
	// error. End the process: only the next Open finds out what is on disk.
	ErrFailed = errors.New("storage failed")
	// ErrClosed means that Close was called.
	ErrClosed = errors.New("storage is closed")
	// ErrNoSnapshot means that the snapshot is not stored, or not any more. Open a newer snapshot instead.
	ErrNoSnapshot = fmt.Errorf("no such snapshot: %w", fs.ErrNotExist)
	// ErrCompacted means that a snapshot has replaced an entry that ReadEntries was asked for. Read the snapshot.
	ErrCompacted = fmt.Errorf("a snapshot has replaced the entry: %w", fs.ErrNotExist)
	// ErrBatch means that Persist was given a batch that cannot follow the stored log: it leaves a gap, has an unknown
	// kind of entry, or exceeds a limit. This is a mistake in the caller. ErrFailed wraps it.
	ErrBatch = errors.New("batch does not fit the log")
)

// errOldSnapshot means that a snapshot is not newer than the newest usable one.
var errOldSnapshot = errors.New("snapshot is not newer than this node's own")

// errDamaged means that bytes do not match their checksum or format. Recovery decides from their position whether this is a torn write or
// real damage.
var errDamaged = errors.New("does not verify")

// CorruptError means that the data directory has damage that a torn write cannot explain. Open has changed nothing.
type CorruptError struct {
	File   string // path of the damaged or missing file
	Offset int64  // offset of the first damaged batch, in bytes; 0 for the whole file
	Err    error
}

func (e *CorruptError) Error() string {
	return fmt.Sprintf("%s: damaged at offset %d: %v. Nothing was changed. Move the data directory aside, and replace the member: "+
		"remove it with raftnode members --remove, start it with --join and an empty directory, and add it again. If the other "+
		"members are no majority, use raftnode recover on one of them, or raftnode restore with a backup", e.File, e.Offset, e.Err)
}

func (e *CorruptError) Unwrap() error { return e.Err }
