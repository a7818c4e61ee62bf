package diskfault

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
	SyncError  bool          // syncs fail with EIO
	SyncLost   bool          // syncs report success, but make nothing durable
	WriteError bool          // writes fail with EIO
	Full       bool          // writes fail with ENOSPC once the files have grown by Fault.Space bytes
	Space      int64
}

// Forever is a SyncDelay without an end. The program can still be killed.
const Forever = time.Duration(math.MaxInt64)

// Fails reports whether the fault makes operations return errors. A program is allowed to exit after such an error.
func (f Fault) Fails() bool { return f.SyncError || f.WriteError || f.Full }

// Loss is what a power loss undid. All paths are absolute.
type Loss struct {
	Bytes       int64    // bytes that were written but not synced
	Files       []string // files whose older contents were restored
	Names       []string // paths that were created, replaced or removed after the last sync
	NotObserved []string // files whose changes could not be tracked and were not undone, each with the reason
}
