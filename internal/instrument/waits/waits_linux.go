package waits

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Of returns the waits of all threads of a process; none if it has ended.
func Of(pid int) (all []Wait) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid)) // the pattern is valid
	for _, thread := range threads {
		all = append(all, read(thread).wait())
	}
	return all
}

// call is the system call in which a thread is blocked.
type call struct {
	thread string // its folder in /proc
	number int    // -1: none
	args   [6]uint64
}

func read(thread string) call {
	c := call{thread: thread, number: -1}
	text, _ := os.ReadFile(thread + "/syscall") // without the text, nothing is known
	words := strings.Fields(string(text))
	if len(words) <= len(c.args) {
		return c
	}
	c.number, _ = strconv.Atoi(words[0]) // the kernel writes numbers
	for i := range c.args {
		c.args[i], _ = strconv.ParseUint(words[1+i], 0, 64)
	}
	return c
}

// System calls that amd64 has, and arm64 does not.
const (
	amd64Poll      = 7
	amd64Select    = 23
	amd64Pause     = 34
	amd64EpollWait = 232
)

// Parts of the operation of futex.
const (
	futexWaitBitset    = 9
	futexCommand       = 0x7f
	futexClockRealtime = 0x100
)

func (c call) wait() Wait {
	switch c.number {
	case unix.SYS_READ, unix.SYS_WAIT4, unix.SYS_WAITID, unix.SYS_RT_SIGSUSPEND:
		return Wait{Limit: Forever}
	case unix.SYS_NANOSLEEP:
		return Wait{Limit: c.duration(0, time.Nanosecond), Sleeps: true}
	case unix.SYS_CLOCK_NANOSLEEP:
		if c.args[1]&unix.TIMER_ABSTIME != 0 {
			return Wait{Limit: c.deadline(2, int32(c.args[0])), Sleeps: true}
		}
		return Wait{Limit: c.duration(2, time.Nanosecond), Sleeps: true}
	case unix.SYS_PPOLL, unix.SYS_RT_SIGTIMEDWAIT:
		return Wait{Limit: c.duration(2, time.Nanosecond)}
	case unix.SYS_PSELECT6:
		return Wait{Limit: c.duration(4, time.Nanosecond), Sleeps: c.args[0] == 0}
	case unix.SYS_EPOLL_PWAIT:
		return Wait{Limit: c.milliseconds(3)}
	case unix.SYS_EPOLL_PWAIT2:
		return Wait{Limit: c.duration(3, time.Nanosecond)}
	case unix.SYS_FUTEX:
		return Wait{Limit: c.futexLimit()}
	}
	if runtime.GOARCH != "amd64" {
		return Wait{}
	}
	switch c.number {
	case amd64Pause:
		return Wait{Limit: Forever}
	case amd64Poll:
		return Wait{Limit: c.milliseconds(2)}
	case amd64EpollWait:
		return Wait{Limit: c.milliseconds(3)}
	case amd64Select:
		return Wait{Limit: c.duration(4, time.Microsecond), Sleeps: c.args[0] == 0}
	}
	return Wait{}
}

func (c call) futexLimit() time.Duration {
	switch operation := c.args[1]; {
	case operation&futexCommand != futexWaitBitset:
		return c.duration(3, time.Nanosecond)
	case operation&futexClockRealtime != 0:
		return c.deadline(3, unix.CLOCK_REALTIME)
	}
	return c.deadline(3, unix.CLOCK_MONOTONIC)
}

func (c call) milliseconds(arg int) time.Duration {
	if count := int32(c.args[arg]); count >= 0 {
		return time.Duration(count) * time.Millisecond
	}
	return Forever
}

// duration reads the seconds, and their fraction in some unit, that an argument points to. It returns 0 if they cannot be read.
func (c call) duration(arg int, unit time.Duration) time.Duration {
	if c.args[arg] == 0 {
		return Forever
	}
	memory, err := os.Open(c.thread + "/mem")
	if err != nil {
		return 0
	}
	defer memory.Close()
	var raw [16]byte
	if _, err := memory.ReadAt(raw[:], int64(c.args[arg])); err != nil {
		return 0
	}
	seconds := binary.NativeEndian.Uint64(raw[:8])
	if seconds >= uint64(Forever/time.Second) {
		return Forever
	}
	return time.Duration(seconds)*time.Second + time.Duration(binary.NativeEndian.Uint64(raw[8:]))*unit
}

// deadline is like duration for a moment of a clock, and returns the time until then.
func (c call) deadline(arg int, clock int32) time.Duration {
	moment := c.duration(arg, time.Nanosecond)
	if moment == Forever {
		return Forever
	}
	var now unix.Timespec
	if unix.ClockGettime(clock, &now) != nil {
		return 0
	}
	return max(0, moment-time.Duration(now.Nano()))
}
