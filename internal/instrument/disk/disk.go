//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/harness/record"
)

// Disk simulates the disk that holds a program's data directory. Use one Disk for as long as the directory exists. Several goroutines may
// call its methods.
type Disk struct {
	// OnConnect gets the original port of each TCP connection, if any port is redirected. The connection waits for it. Set it before the
	// first Start.
	OnConnect func(port uint16)

	// OnRefuse gets the name of each call that fails because its effects could not be seen, such as io_uring_setup. The call waits for it.
	// Set it before the first Start.
	OnRefuse func(call string)

	// OnDifference gets, once each, what a program has met that it would not meet on a plain disk. Node is empty. It must not call the
	// Disk. Only a stall, which has Lasted, can come repeatedly. Set it before the first Start.
	OnDifference func(record.Difference)

	// Interrupted is closed when the user wants the programs to end. A tracer that hangs is then killed within seconds. Set it before the
	// first Start.
	Interrupted <-chan struct{}

	dir   string // without symbolic links
	kept  string // a folder for removed files, on the same filesystem
	roots []root // the volumes and the data directory, inner ones first

	inMemory []string // see InMemory
	visits   *Disk    // see Guest; nil for any other disk
	byGuests int      // see GuestChanges; mu guards it

	failpoints
	reported    sync.Map                // the text of each difference
	clockRate   atomic.Pointer[float64] // nil: 1
	plannedSync atomic.Pointer[func() bool]

	*fileSystem // its mutex guards all below
	starts      int
	endedAfter  int64           // the number of the last change when a session last ended
	touched     map[string]bool // the roots that its programs have changed or synced since they were installed
	sessions    []*session
	lastEnded   *session
	fault       Fault
	space       *space        // nil without Fault.Full
	changed     chan struct{} // closed and replaced when the fault changes
	hits        int64
	harmed      time.Time // see FirstHarm
	hold        *hold
	written     int64 // calls that wrote to the data directory, or mapped a file of it for writing
	outside     outside
	skips       bool              // see FollowSkips
	redirect    map[uint16]uint16 // for the program's TCP connections: maps a destination port to its replacement (see Redirect)
}

// fileSystem is the page cache and the journal. Disks that have joined each other have the same.
type fileSystem struct {
	mu       sync.Mutex // guards all below
	disks    []*Disk
	reserved map[identity]int64  // for each file, the end of what fallocate has reserved
	watches  map[identity]uint32 // the events of inotify that programs have asked for
	running  []*operation        // the kernel was told to carry them out, and their effects are not recorded yet
	compared time.Time           // when all mapped files were last compared with their shadows
	unsynced
}

// unsynced is all that a power loss can undo.
type unsynced struct {
	now        func() time.Time
	number     int64  // of the last change
	unobserved string // why some operations were not observed; "": all were

	files   map[identity]*file
	held    map[identity]*heldFile
	writes  []*change // oldest first
	journal []*change // oldest first
	marks   map[identity]mark
	blinded map[string]string // why the changes of a path are not known

	leftMounts map[uint64]bool // files were changed through them: see leaveMount

	memory, scratch, shadows int64 // bytes in use; see maxMemory, maxScratch and maxShadows
}

func nothingUnsynced(now func() time.Time) unsynced {
	return unsynced{
		now: now, files: map[identity]*file{}, held: map[identity]*heldFile{}, marks: map[identity]mark{},
		blinded: map[string]string{}, leftMounts: map[uint64]bool{},
	}
}

// blind notes that the changes of a path are not known.
func (u *unsynced) blind(path, why string) {
	const most = 20
	if len(u.blinded) < most {
		u.blinded[path] = why
	}
}

// New returns a healthy disk for a data directory, which need not exist yet. What is in it counts as durable.
func New(dir string) (*Disk, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	real, err := filepath.EvalSymlinks(dir)
	existing := real
	if errors.Is(err, os.ErrNotExist) {
		existing, err = filepath.EvalSymlinks(filepath.Dir(dir))
		real = filepath.Join(existing, filepath.Base(dir))
	}
	if err != nil {
		return nil, err
	}
	d := &Disk{dir: real, kept: real + ".removed", changed: make(chan struct{}), outside: outside{}, touched: map[string]bool{}}
	d.roots = []root{{Volume{Path: real}, placeOf(existing, real)}}
	d.fileSystem = &fileSystem{disks: []*Disk{d}, reserved: map[identity]int64{}, watches: map[identity]uint32{}, unsynced: nothingUnsynced(time.Now)}
	return d, nil
}

// Set replaces the current fault. It also applies to syncs that are already waiting.
func (d *Disk) Set(f Fault) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.age()
	d.fault, d.space, d.harmed = f, nil, time.Time{}
	if f.Full {
		d.space = &space{free: f.Space}
	}
	d.wake()
}

// wake makes the syncs that wait look again.
func (d *Disk) wake() {
	close(d.changed)
	d.changed = make(chan struct{})
}

// countHarm counts an operation that was lost or rejected. The caller holds mu.
func (d *Disk) countHarm() {
	if d.hits++; d.harmed.IsZero() {
		d.harmed = time.Now()
	}
}

// FirstHarm returns when the current fault first lost or rejected an operation; zero if it has not.
func (d *Disk) FirstHarm() time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.harmed
}

// Hits returns the number of operations that were delayed, lost or rejected because of a fault.
func (d *Disk) Hits() int64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.hits
}

// Sync makes all that its programs have written durable, as the kernel does by itself after a while.
func (d *Disk) Sync() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.storeOwn()
}

// Forget treats the present state of the directory as durable, and removes the copies that Lose would need. Call it after other programs
// have changed the directory, and when the Disk is no longer used.
func (d *Disk) Forget() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.disks) > 1 && areUsed(d.disks) { // the others still need the shadows of their mapped files
		d.storeAll()
		return nil
	}
	return d.forget(d.disks)
}

// forget drops all records, which must be those of the given disks.
func (d *Disk) forget(disks []*Disk) error {
	d.awaitAll()
	for _, f := range d.files {
		_ = f.reader.Close() // only read
	}
	for _, h := range d.held {
		h.close()
	}
	number := d.number // a sync that is under way refers to it
	d.unsynced = nothingUnsynced(d.now)
	d.number = number
	var errs []error
	for _, one := range disks {
		for _, r := range one.roots {
			errs = append(errs, os.RemoveAll(one.keptFor(r.Path)))
		}
	}
	return errors.Join(errs...)
}
