//go:build linux && amd64

package clock

import (
	"sort"
	"time"
	"unsafe"

	"whitewater/internal/instrument/skip"

	"golang.org/x/sys/unix"
)

// fileTimes converts the times of files. The kernel stamps them with the true time, so stat must report what the node's clock showed then.
type fileTimes struct {
	eras   []era          // oldest first; none: the wall clock has never changed
	chosen map[int64]bool // times that programs have set, which are the node's already
	began  int64
	ledger *skip.Ledger // nil: no time is skipped
}

// era is a time in which the wall clock had one setting.
type era struct {
	from    int64 // its first stamp
	setting setting
}

// mostChosen limits fileTimes.chosen to about 40 MB.
const mostChosen = 1 << 20

func (f *fileTimes) convert(stamp int64) int64 {
	i := sort.Search(len(f.eras), func(i int) bool { return f.eras[i].from > stamp })
	if stamp > kernelNow(realtime) { // the kernel has stamped no file of the future
		return stamp
	}
	if f.ledger != nil {
		stamp += f.ledger.OffsetAt(stamp)
	}
	if i == 0 {
		return stamp
	}
	return f.eras[i-1].setting.nodeTick(stamp)
}

// nextStamp waits for the kernel's next tick, and returns its time. Files get the time of the last tick, so only there can a stamp tell
// whether it was made before a change or after it.
func nextStamp() int64 {
	now := kernelNow(realtime)
	for {
		if stamp := kernelNow(realtimeCoarse); stamp > now || kernelNow(realtime) < now {
			return stamp
		}
		_ = unix.Nanosleep(&unix.Timespec{Nsec: 100_000}, nil) // a signal only shortens it
	}
}

func fileRules() []rule {
	var s unix.Stat_t
	var x unix.Statx_t
	stat := func(arg int) func(*call) {
		return func(c *call) { c.stat(arg, unsafe.Offsetof(s.Atim), unsafe.Offsetof(s.Mtim), unsafe.Offsetof(s.Ctim)) }
	}
	set := func(number uint64, arg int, unit time.Duration) rule {
		return rule{number, []test{given(arg)}, func(c *call) { c.setFileTimes(arg, unit) }}
	}
	return []rule{
		{unix.SYS_STAT, nil, stat(1)},
		{unix.SYS_FSTAT, nil, stat(1)},
		{unix.SYS_LSTAT, nil, stat(1)},
		{unix.SYS_NEWFSTATAT, nil, stat(2)},
		{unix.SYS_STATX, nil, func(c *call) {
			c.stat(4, unsafe.Offsetof(x.Atime), unsafe.Offsetof(x.Mtime), unsafe.Offsetof(x.Ctime), unsafe.Offsetof(x.Btime))
		}},
		set(unix.SYS_UTIME, 1, time.Second), set(unix.SYS_UTIMES, 1, time.Microsecond),
		set(unix.SYS_FUTIMESAT, 2, time.Microsecond), set(unix.SYS_UTIMENSAT, 2, time.Nanosecond),
	}
}

// stat converts the times at these offsets of an argument.
func (c *call) stat(arg int, offsets ...uintptr) {
	f := &c.tool.files
	if len(f.eras) == 0 && c.tool.page.skipped.Load() == 0 {
		return
	}
	c.onSuccess(func() {
		for _, offset := range offsets {
			at := *c.arg(arg) + uint64(offset)
			if stamp, ok := c.load(at, time.Nanosecond); ok && !f.chosen[stamp] {
				if moved := f.convert(stamp); moved != stamp {
					c.store(at, time.Nanosecond, moved)
				}
			}
		}
	})
}

// setFileTimes notes the two times that a program gives to a file, so that it reads them back unchanged.
func (c *call) setFileTimes(arg int, unit time.Duration) {
	f := &c.tool.files
	for i := range uint64(2) {
		chosen, ok := c.load(*c.arg(arg)+i*timeSize, unit) // it rejects UTIME_NOW and UTIME_OMIT
		if unit == time.Second {
			chosen, ok = c.word(*c.arg(arg)+i*8)*1e9, true
		}
		if len(f.chosen) == mostChosen {
			c.tool.meet(gap{what: "files got more different times than the clock can remember", matters: (*tool).isMoved})
		} else if ok && chosen >= f.began {
			f.chosen[chosen] = true
		}
	}
}
