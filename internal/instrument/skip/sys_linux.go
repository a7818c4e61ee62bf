package skip

import (
	"os"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

func newMemory() (*os.File, error) {
	fd, err := unix.MemfdCreate("skips", unix.MFD_CLOEXEC)
	return os.NewFile(uintptr(fd), "skips"), os.NewSyscallError("memfd_create", err)
}

// nap sleeps for less than the millisecond that Go's timers need. A signal only shortens it.
func nap(d time.Duration) {
	long := unix.NsecToTimespec(int64(d))
	if d > 4*firstPause || runtime.GOMAXPROCS(0) == 1 { // other goroutines may need this processor
		_ = unix.Nanosleep(&long, nil)
		return
	}
	_, _, _ = unix.RawSyscall(unix.SYS_NANOSLEEP, uintptr(unsafe.Pointer(&long)), 0, 0) // to hand the processor over costs more than the nap
}

func lastTick() int64 { return read(unix.CLOCK_REALTIME_COARSE) }

// wake may come just before the tracer sleeps, so it must be repeated until the board changes.
func (b *Board) wake() {
	_ = unix.Tgkill(b.Tracer.Process, b.Tracer.ID, unix.Signal(b.Wake)) // the end of a tracer is reported elsewhere
}
