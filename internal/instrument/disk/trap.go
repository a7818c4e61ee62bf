package disk

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"
)

// Failpoint selects one call of a program, and says what becomes of it.
type Failpoint struct {
	Call, File string // as in [Point]
	Nth        int    // which of a disk's matching calls; 0 means the first
	Then       Effect

	// After lets the call take effect first. A sync is then held before it returns. The kernel does not report the end of other calls, so
	// they return, and every later call that the filter intercepts is held instead. Fail ignores After.
	After bool
}

// Effect is what a failpoint does.
type Effect int

// The effects.
const (
	Freeze Effect = iota // no intercepted call on any of the trap's disks ends any more; kill the programs, and then call Release
	Stall                // the call waits for Release
	Fail                 // the call fails with EIO
)

// Hit is the call that has reached a failpoint.
type Hit struct {
	Disk int    // its position among the arguments of [Arm]
	File string // relative to the data directory
	At   time.Time
}

// Trap is an armed failpoint. It acts once, on the first of its disks that reaches it. Several goroutines may call its methods.
type Trap struct {
	point Failpoint
	disks []*Disk

	spent  atomic.Bool   // it was reached or disarmed
	frozen atomic.Bool   // see Freeze
	done   chan struct{} // closed some time after spent is set
	hit    *Hit          // read it only after done is closed

	released context.Context
	release  context.CancelFunc
}

// Arm sets a failpoint on disks. It also applies to programs that are started later.
func Arm(f Failpoint, disks ...*Disk) *Trap {
	t := &Trap{point: f, disks: disks, done: make(chan struct{})}
	t.released, t.release = context.WithCancel(context.Background())
	for _, d := range disks {
		d.arm(t)
	}
	return t
}

// NewTrap returns a trap for a failpoint that is not a call on a disk. Each Release calls release. spring reports whether a hit has made
// the trap act, which only the first does.
func NewTrap(release func()) (t *Trap, spring func(Hit) bool) {
	t = &Trap{done: make(chan struct{}), release: release}
	return t, func(hit Hit) bool {
		first := t.spent.CompareAndSwap(false, true)
		if first {
			t.hit = &hit
			close(t.done)
		}
		return first
	}
}

// Done returns a channel that is closed when the failpoint has acted or was disarmed.
func (t *Trap) Done() <-chan struct{} { return t.done }

// Disarm returns the call that has reached the failpoint. If it returns nil, none ever will.
func (t *Trap) Disarm() *Hit {
	if t.spent.CompareAndSwap(false, true) {
		close(t.done)
	}
	<-t.done
	return t.hit
}

// Release disarms the failpoint, and ends its effect. Programs that it has frozen stay so.
func (t *Trap) Release() {
	t.Disarm()
	t.frozen.Store(false)
	t.release()
}

// Until returns a context that ends when the failpoint has acted.
func (t *Trap) Until(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-t.done:
			if t.hit != nil {
				cancel()
			}
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// failpoints is the part of a [Disk] that counts points and holds traps.
type failpoints struct {
	freezer atomic.Pointer[Trap] // the last trap that has frozen the disk
	failed  atomic.Int64

	guard  sync.Mutex // guards all below
	points points
	traps  []*armed
}

// armed is a trap on one disk.
type armed struct {
	*Trap
	matched int
}

func (f *failpoints) arm(t *Trap) {
	f.guard.Lock()
	defer f.guard.Unlock()
	f.traps = append(f.traps, &armed{Trap: t})
}

// Label says what the program is doing from now on, for [Point.During].
func (f *failpoints) Label(during string) {
	f.guard.Lock()
	defer f.guard.Unlock()
	f.points.during = during
}

// Points returns how often the programs have passed each point.
func (f *failpoints) Points() map[Point]int {
	f.guard.Lock()
	defer f.guard.Unlock()
	return maps.Clone(f.points.counts)
}

// Failed returns the number of calls that failpoints have failed. It rises before the program sees the error.
func (f *failpoints) Failed() int64 { return f.failed.Load() }
