package disk

import (
	"errors"
	"math"
	"time"
)

// ErrUnsupported is returned by New, Start and Lose if system calls cannot be intercepted here. The text says what is missing.
var ErrUnsupported = errors.New("disk faults, power losses and redirected calls are not available here")

// ErrIncomplete is returned by Lose if it has undone only a part of the changes. A program must not use the data directory then.
var ErrIncomplete = errors.New("the power loss is incomplete")

// Fault says how the disk fails. Its parts can be combined. The zero value is a healthy disk.
type Fault struct {
	SyncDelay  time.Duration // each sync takes this much longer; Forever: it hangs until the fault changes
	SyncError  bool          // syncs fail with EIO, and their pages do not reach the disk unless they are written again
	SyncLost   bool          // syncs report success, but make nothing durable
	WriteError bool          // writes fail with EIO
	Full       bool          // only Space bytes are free: a write that partly fits is short, and one that does not fails with ENOSPC
	Space      int64         // files take it in blocks of 4,096 bytes, and give it back when they shrink or are removed

	// WriteBackError is SyncError only for syncs that have pages to write. Linux gives up the pages of a failed sync, so the next one succeeds.
	WriteBackError bool
}

// Forever is a SyncDelay without an end. The program can still be killed.
const Forever = time.Duration(math.MaxInt64)

// Fails reports whether the fault makes operations return errors. A program is allowed to exit after such an error.
func (f Fault) Fails() bool { return f.SyncError || f.WriteBackError || f.WriteError || f.Full }

// Loss is what a power loss undid. All paths are absolute.
type Loss struct {
	Bytes       int64    // bytes that were written but not synced
	Files       []string // files whose older contents were restored
	Names       []string // paths that were created, replaced or removed after the last sync
	NotObserved []string // files whose changes could not be tracked and were not undone, each with the reason

	Outcome Outcome  // "" if nothing was unsynced
	Details []string // what each file lost, as in "wal: lost 80 written bytes at 4096-4176"; these paths are relative to the data directory
	Changes []Change // the same as Details, in parts
	Unused  bool     // no program has written to the data directory
	Outside []string // files outside the data directory that look like the program's data
}

// Change is what one file lost. Path is relative to the data directory.
type Change struct{ Path, What string }

// Outcome says which of the unsynced changes survive a power loss.
type Outcome string

// The outcomes. ext4 or XFS can leave each of them.
const (
	KeepNothing   Outcome = "nothing"
	KeepPrefix    Outcome = "prefix"    // all changes up to some moment
	KeepTorn      Outcome = "torn"      // all changes before a write, and the first sectors of that write
	KeepReordered Outcome = "reordered" // all changes but those to the pages of one write, from that write on
	KeepZeros     Outcome = "zeros"     // names and sizes but no data, so that a file has zeros after its old end
)

// Outcomes returns all outcomes.
func Outcomes() []Outcome {
	return []Outcome{KeepNothing, KeepPrefix, KeepTorn, KeepReordered, KeepZeros}
}

// Volume is a folder or a file that a disk holds, inside or outside its data directory.
type Volume struct {
	Path    string // absolute; it need not exist yet
	Name    string // stands for it where paths are relative to the data directory
	Overlay string // the root of the overlay file system that has it, without symbolic links; "": it is on none
}
