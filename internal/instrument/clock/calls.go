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
	not         bool   // the masked half must differ from the value
}

func given(arg int) test               { return test{arg: arg} }
func has(arg int, bits uint32) test    { return test{arg: arg, mask: bits, value: bits} }
func lacks(arg int, bits uint32) test  { return test{arg: arg, mask: bits} }
func hasAny(arg int, bits uint32) test { return test{arg: arg, mask: bits, not: true} }
func equals(arg int, to uint32) test   { return test{arg: arg, mask: math.MaxUint32, value: to} }

func (r rule) matches(c *call) bool {
	return r.number == c.Orig_rax && !slices.ContainsFunc(r.tests, func(t test) bool {
		return *c.arg(t.arg) == 0 && t.mask == 0 || (uint32(*c.arg(t.arg))&t.mask == t.value) == t.not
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

func futexOp(op uint32) test { return test{arg: 1, mask: ^uint32(futexPrivate), value: op} }

// deadline is the rule for a wait until the timespec at an argument.
func deadline(number uint64, arg int, by id, tests ...test) rule {
	return rule{number, append(tests, given(arg)), func(c *call) { c.deadline(arg, by) }}
}

// rules returns the calls that must stop. Without drift, durations and the monotonic clock are right as they are.
func rules(config Config) []rule {
	all := []rule{
		{unix.SYS_TIME, nil, (*call).time},
		{unix.SYS_GETTIMEOFDAY, []test{given(0)}, func(c *call) { c.reading(0, realtime, time.Microsecond) }},
		{unix.SYS_ADJTIMEX, nil, func(c *call) { c.timex(0) }},
		{unix.SYS_CLOCK_ADJTIME, []test{equals(0, uint32(realtime))}, func(c *call) { c.timex(1) }},
		{unix.SYS_TIMERFD_SETTIME, nil, (*call).setTimerFD},
		{unix.SYS_TIMER_SETTIME, nil, (*call).setPOSIXTimer},
		deadline(unix.SYS_FUTEX, 3, realtime, futexOp(futexLockPI)),
		deadline(unix.SYS_MQ_TIMEDSEND, 4, realtime),
		deadline(unix.SYS_MQ_TIMEDRECEIVE, 4, realtime),
	}
	all = slices.Concat(all, futexRules(realtime, futexRealtime), fileRules(), gapRules(config), ptraceRules())
	for by := range clockIDs {
		if by.source() == unmoved || !by.isWall() && !config.Drift {
			continue
		}
		all = append(all, deadline(unix.SYS_CLOCK_NANOSLEEP, 2, by, equals(0, uint32(by)), has(1, unix.TIMER_ABSTIME)))
		if by != monotonic || !config.TrueStamps {
			all = append(all, rule{unix.SYS_CLOCK_GETTIME, []test{equals(0, uint32(by))}, func(c *call) { c.reading(1, by, time.Nanosecond) }})
		}
	}
	if config.Seat.Path != "" {
		all = append(all, tcpRules()...)
	}
	if config.Drift {
		return slices.Concat(all, futexRules(monotonic, 0), durationRules(), fragileRules(time.Millisecond))
	}
	return append(all, fragileRules(longWait)...)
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

// timespec is the rule for a wait whose length is the timespec at an argument.
func timespec(number uint64, arg int, tests ...test) rule {
	return rule{number, append(tests, given(arg)), func(c *call) { c.duration(arg, time.Nanosecond) }}
}

func durationRules() []rule {
	countdown := func(number uint64, arg int, unit time.Duration) rule {
		return rule{number, []test{given(arg)}, func(c *call) { c.countdown(arg, unit) }}
	}
	trueTimer := []test{equals(0, unix.ITIMER_REAL)}
	return []rule{
		timespec(unix.SYS_FUTEX, 3, futexOp(futexWait)), timespec(unix.SYS_IO_PGETEVENTS, 4), milliseconds(unix.SYS_POLL, 2, time.Millisecond),
		countdown(unix.SYS_SELECT, 4, time.Microsecond), countdown(unix.SYS_PSELECT6, 4, time.Nanosecond), countdown(unix.SYS_PPOLL, 2, time.Nanosecond),
		{unix.SYS_NANOSLEEP, nil, func(c *call) { c.sleep(0, monotonic) }},
		{unix.SYS_CLOCK_NANOSLEEP, []test{lacks(1, unix.TIMER_ABSTIME)}, func(c *call) { c.sleep(2, id(*c.arg(0))) }},
		{unix.SYS_ALARM, nil, (*call).setAlarm},
		{unix.SYS_SETITIMER, trueTimer, (*call).setIntervalTimer},
		{unix.SYS_GETITIMER, trueTimer, func(c *call) { c.timeLeft(1, time.Microsecond, monotonic, c.alarm(intervalTimer)) }},
		{unix.SYS_TIMER_GETTIME, nil, func(c *call) { c.timeLeft(1, time.Nanosecond, c.clockOfPOSIXTimer(), c.alarm(int32(*c.arg(0)))) }},
		{unix.SYS_TIMERFD_GETTIME, nil, func(c *call) { c.timeLeft(1, time.Nanosecond, monotonic, c.tool.timers[c.descriptor()]) }},
		{unix.SYS_SYSINFO, nil, (*call).uptime},
		{unix.SYS_TIMES, nil, (*call).ticks},
	}
}

// milliseconds is the rule for a wait whose length is an argument, and at least a power of two. A negative one means no limit.
func milliseconds(number uint64, arg int, least time.Duration) rule {
	return rule{number, []test{hasAny(arg, -uint32(least.Milliseconds())), lacks(arg, 1<<31)}, func(c *call) { c.milliseconds(arg) }}
}

// longWait is the shortest wait of an event loop that is worth two stops. If an ignored signal interrupts a shorter one, it ends late by
// less than this, as it can on any busy host.
const longWait = 128 * time.Millisecond

// fragileRules has the timed waits that Linux never resumes. They stop on every traced node, because the tool can resume one only if it
// knows when it began.
func fragileRules(least time.Duration) []rule {
	return []rule{
		milliseconds(unix.SYS_EPOLL_WAIT, 3, least), milliseconds(unix.SYS_EPOLL_PWAIT, 3, least), timespec(unix.SYS_EPOLL_PWAIT2, 3),
		timespec(unix.SYS_SEMTIMEDOP, 3), timespec(unix.SYS_RT_SIGTIMEDWAIT, 2), timespec(unix.SYS_IO_GETEVENTS, 4),
	}
}
