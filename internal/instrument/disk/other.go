//go:build !linux || !(amd64 || arm64)

package disk

import (
	"context"
	"fmt"
	"os/exec"
	"runtime"
	"time"

	"whitewater/pkg/harness/record"
)

var errSystem = fmt.Errorf("%w: they need Linux on amd64 or arm64, and this is %s on %s", ErrUnsupported, runtime.GOOS, runtime.GOARCH)

// Disk is not supported on this system.
type Disk struct {
	OnConnect    func(port uint16)       // never called
	OnRefuse     func(call string)       // never called
	OnDifference func(record.Difference) // never called
	Interrupted  <-chan struct{}         // never read

	failpoints
}

// Main does nothing.
func Main() {}

// New returns ErrUnsupported.
func New(string) (*Disk, error) { return nil, errSystem }

// Start returns ErrUnsupported.
func (*Disk) Start(*exec.Cmd) error { return errSystem }

// Redirect does nothing.
func (*Disk) Redirect(map[uint16]uint16) {}

// Set does nothing.
func (*Disk) Set(Fault) {}

// SetClockRate does nothing.
func (*Disk) SetClockRate(float64) {}

// NoteFailure does nothing.
func (*Disk) NoteFailure() {}

// Sync does nothing.
func (*Disk) Sync() {}

// FirstHarm returns the zero time.
func (*Disk) FirstHarm() time.Time { return time.Time{} }

// Hits returns 0.
func (*Disk) Hits() int64 { return 0 }

// Forget does nothing.
func (*Disk) Forget() error { return nil }

// Lose returns ErrUnsupported.
func (*Disk) Lose(context.Context) (Loss, error) { return Loss{}, errSystem }

// LoseSome returns ErrUnsupported.
func (*Disk) LoseSome(context.Context, Outcome, uint64) (Loss, error) { return Loss{}, errSystem }

// HoldSync does nothing.
func (*Disk) HoldSync(context.Context) (release func()) { return func() {} }

func (*Disk) PlanSync(func() bool) {}
func (*Disk) SyncIfPlanned()       {}

// Mount returns ErrUnsupported.
func (*Disk) Mount(Volume) error { return errSystem }

// InMemory does nothing.
func (*Disk) InMemory(string) {}

// Join does nothing.
func (*Disk) Join(*Disk) {}

// WritesWith returns false.
func (*Disk) WritesWith(*Disk) bool { return false }

// IsReadBy returns false.
func (*Disk) IsReadBy([]int) bool { return false }

// LoseWith returns ErrUnsupported.
func (*Disk) LoseWith(_ context.Context, others []*Disk, _ Outcome, _ uint64) ([]Loss, error) {
	return make([]Loss, 1+len(others)), errSystem
}

// GuestChanges returns 0.
func (*Disk) GuestChanges() int { return 0 }

// Guest returns d.
func (d *Disk) Guest() *Disk { return d }

// FollowSkips does nothing.
func (*Disk) FollowSkips(func() time.Duration) {}

// IdleFor returns Forever.
func (*Disk) IdleFor() time.Duration { return Forever }
