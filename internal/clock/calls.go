//go:build linux && amd64

package clock

import (
	"math"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// rule says what happens to a system call that passes all tests. Arguments count from 0.
type rule struct {
	number  uint64
	tests   []test
	convert func(*call)
}

// test looks at one argument.
type test struct {
	arg         int
	mask, value uint32 // for its low half. Without a mask, the whole argument must not be 0
}

func given(arg int) test              { return test{arg: arg} }
func has(arg int, bits uint32) test   { return test{arg, bits, bits} }
func lacks(arg int, bits uint32) test { return test{arg, bits, 0} }
func equals(arg int, to uint32) test  { return test{arg, math.MaxUint32, to} }

func (r rule) matches(c *call) bool {
	return r.number == c.Orig_rax && !slices.ContainsFunc(r.tests, func(t test) bool {
		return *c.arg(t.arg) == 0 && t.mask == 0 || uint32(*c.arg(t.arg))&t.mask != t.value
	})
}

// The operations of futex that take a time, and two flags.
const (
	futexWait          = 0
	futexLockPI        = 6
	futexWaitBitset    = 9
	futexWaitRequeuePI = 11
	futexLockPI2       = 13
	futexPrivate       = 128
	futexRealtime      = 256
)

func futexOp(op uint32) test { return test{1, ^uint32(futexPrivate), op} }

// deadline is the rule for a wait until the timespec at an argument.
func deadline(number uint64, arg int, by id, tests ...test) rule {
	return rule{number, append(tests, given(arg)), func(c *call) { c.deadline(arg, by) }}
}

// rules returns the calls that must stop. Without drift, durations and the monotonic clock are right as they are.
func rules(config Config) []rule {
	all := []rule{
		{unix.SYS_TIME, nil, (*call).time},
		{unix.SYS_GETTIMEOFDAY, []test{given(0)}, func(c *call) { c.reading(0, realtime, time.Microsecond) }},
		{unix.SYS_TIMERFD_SETTIME, nil, (*call).setTimerFD},
		{unix.SYS_TIMER_SETTIME, nil, (*call).setPOSIXTimer},
		deadline(unix.SYS_FUTEX, 3, realtime, futexOp(futexLockPI)),
		deadline(unix.SYS_MQ_TIMEDSEND, 4, realtime),
		deadline(unix.SYS_MQ_TIMEDRECEIVE, 4, realtime),
	}
	all = append(all, futexRules(realtime, futexRealtime)...)
	for by := range clockIDs {
		if by.source() == unmoved || !by.isWall() && !config.Drift {
			continue
		}
		all = append(all, deadline(unix.SYS_CLOCK_NANOSLEEP, 2, by, equals(0, uint32(by)), has(1, unix.TIMER_ABSTIME)))
		if by != monotonic || !config.TrueStamps {
			all = append(all, rule{unix.SYS_CLOCK_GETTIME, []test{equals(0, uint32(by))}, func(c *call) { c.reading(1, by, time.Nanosecond) }})
		}
	}
	if config.Drift {
		all = slices.Concat(all, futexRules(monotonic, 0), durationRules())
	}
	return all
}

func futexRules(by id, flag uint32) []rule {
	return []rule{
		deadline(unix.SYS_FUTEX, 3, by, futexOp(futexWaitBitset|flag)),
		deadline(unix.SYS_FUTEX, 3, by, futexOp(futexWaitRequeuePI|flag)),
		deadline(unix.SYS_FUTEX, 3, by, futexOp(futexLockPI2|flag)),
		deadline(unix.SYS_FUTEX_WAITV, 3, by, equals(4, uint32(by))),
		deadline(unix.SYS_FUTEX_WAIT, 4, by, equals(5, uint32(by))),
	}
}

func durationRules() []rule {
	timespec := func(number uint64, arg int, tests ...test) rule {
		return rule{number, append(tests, given(arg)), func(c *call) { c.duration(arg, time.Nanosecond) }}
	}
	countdown := func(number uint64, arg int, unit time.Duration) rule {
		return rule{number, []test{given(arg)}, func(c *call) { c.countdown(arg, unit) }}
	}
	integer := func(number uint64, arg int) rule { // a negative one means no limit
		return rule{number, []test{given(arg), lacks(arg, 1<<31)}, func(c *call) { c.integer(arg) }}
	}
	return []rule{
		timespec(unix.SYS_FUTEX, 3, futexOp(futexWait)), timespec(unix.SYS_EPOLL_PWAIT2, 3), timespec(unix.SYS_SEMTIMEDOP, 3),
		timespec(unix.SYS_RT_SIGTIMEDWAIT, 2), timespec(unix.SYS_IO_GETEVENTS, 4), timespec(unix.SYS_IO_PGETEVENTS, 4),
		countdown(unix.SYS_SELECT, 4, time.Microsecond), countdown(unix.SYS_PSELECT6, 4, time.Nanosecond), countdown(unix.SYS_PPOLL, 2, time.Nanosecond),
		integer(unix.SYS_POLL, 2), integer(unix.SYS_EPOLL_WAIT, 3), integer(unix.SYS_EPOLL_PWAIT, 3), integer(unix.SYS_ALARM, 0),
		{unix.SYS_NANOSLEEP, nil, func(c *call) { c.sleep(0, monotonic) }},
		{unix.SYS_CLOCK_NANOSLEEP, []test{lacks(1, unix.TIMER_ABSTIME)}, func(c *call) { c.sleep(2, id(*c.arg(0))) }},
		{unix.SYS_SETITIMER, []test{equals(0, unix.ITIMER_REAL), given(1)}, func(c *call) { c.setTimer(1, time.Microsecond, monotonic, false) }},
	}
}
