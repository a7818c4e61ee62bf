//go:build linux && amd64

package clock

import (
	"fmt"
	"math"
	"os"
	"slices"

	"golang.org/x/sys/unix"
)

// gap is a way to the true time that the tool cannot close.
type gap struct {
	what    string
	matters func(*tool) bool
	hides   bool // see hidden.go
	slight  bool // see [tracer.Difference]
}

// meet notes that a program uses a gap. That is reported as soon as it makes a difference.
func (o *tool) meet(g gap) {
	if !slices.ContainsFunc(o.gaps, func(old gap) bool { return old.what == g.what }) {
		o.gaps = append(o.gaps, g)
	}
	o.reportGaps()
}

func (o *tool) reportGaps() {
	for _, g := range o.gaps {
		switch {
		case !g.matters(o):
		case g.slight:
			o.loop.DifferSlightly(g.what)
		default:
			o.loop.Differ(g.what)
		}
	}
}

func (o *tool) isMoved() bool {
	s := o.page.setting(realtime)
	return s.offset != 0 || s.drift != 0 || o.skips.active
}

func (o *tool) hasDrifted() bool {
	s := o.page.setting(boottime)
	return s.offset != 0 || s.drift != 0 || o.skips.active
}

// isFaulty reports whether a fault has moved a clock, apart from any skip.
func (o *tool) isFaulty() bool {
	s := o.page.clocks[realtime].load()
	return s.offset != 0 || s.drift != 0
}

// lags reports whether a timer that keeps the true time can end early.
func (o *tool) lags() bool {
	s := o.page.setting(boottime)
	return s.offset < 0 || s.drift < 0
}

// outrunsSockets reports whether the time limits of sockets end early, or later than Linux lets them: by an eighth.
func (o *tool) outrunsSockets() bool {
	drift := o.page.setting(monotonic).drift
	return drift < 0 || drift > driftOf(1+1.0/8)
}

func gapRules(config Config) []rule {
	options := func(g gap, size uint64, names ...uint32) (all []rule) {
		for _, name := range names {
			all = append(all, rule{unix.SYS_SETSOCKOPT, []test{equals(1, unix.SOL_SOCKET), equals(2, name)}, func(c *call) {
				if value := make([]byte, size); c.thread.Process.Read(*c.arg(3), value) == nil && slices.Max(value) != 0 {
					c.meet(g)
				}
			}})
		}
		return all
	}
	all := options(gap{what: "the time stamps of packets keep real time", matters: (*tool).isMoved}, 4,
		unix.SO_TIMESTAMP, unix.SO_TIMESTAMPNS, unix.SO_TIMESTAMPING, unix.SO_TIMESTAMP_NEW, unix.SO_TIMESTAMPNS_NEW, unix.SO_TIMESTAMPING_NEW)
	all = append(all, rule{unix.SYS_IO_URING_SETUP, nil, (*call).setUpRing})
	all = append(all, rule{unix.SYS_CLOCK_SETTIME, []test{equals(0, uint32(realtime))}, (*call).setClock}, rule{unix.SYS_SETTIMEOFDAY, []test{given(0)}, (*call).setClock})
	if !config.Drift {
		return all
	}
	sockets := gap{what: "the time limits of sockets keep real time", matters: (*tool).outrunsSockets, slight: true, hides: true}
	all = append(all, options(sockets, timeSize, unix.SO_RCVTIMEO, unix.SO_SNDTIMEO, unix.SO_RCVTIMEO_NEW, unix.SO_SNDTIMEO_NEW)...)
	return append(all, rule{unix.SYS_OPEN, nil, func(c *call) { c.open(0) }}, rule{unix.SYS_OPENAT, nil, func(c *call) { c.open(1) }})
}

func (c *call) meet(g gap) {
	if c.onSuccess(func() { c.tool.meet(g) }); g.hides {
		c.hide()
	}
}

// setUpRing handles io_uring. Runtimes such as Node.js make a ring at every start, and a jump alone misses only its rarest timers.
// Under a fast clock its timers only end late.
func (c *call) setUpRing() {
	c.meet(gap{what: "the timers of io_uring keep real time", matters: (*tool).lags})
	c.meet(gap{what: "the timers of io_uring end late", matters: func(o *tool) bool { return o.isFaulty() && o.hasDrifted() && !o.lags() }, slight: true})
	c.meet(gap{what: "the wall-clock timers of io_uring keep real time", matters: (*tool).isFaulty, slight: true})
	if program, err := os.Open(fmt.Sprintf("/proc/%d/exe", c.thread.ID)); err == nil {
		defer program.Close()
		if hasPlainTimers(program) {
			return
		}
	}
	c.meet(gap{what: "the timers of io_uring miss the skipped time", matters: func(o *tool) bool { return o.skips.active }})
}

// ptraceRules reports a program that wants to trace a part of its node. A thread can have only one tracer.
func ptraceRules() (all []rule) {
	for _, request := range []uint32{unix.PTRACE_TRACEME, unix.PTRACE_ATTACH, unix.PTRACE_SEIZE} {
		all = append(all, rule{unix.SYS_PTRACE, []test{equals(0, request)}, func(c *call) {
			c.atEnd(func() {
				if c.errno() == unix.EPERM {
					c.tool.loop.Differ("a program cannot use ptrace while the harness traces it")
				}
			})
		}})
	}
	return all
}

func (c *call) open(arg int) {
	const uptime = "/proc/uptime\x00"
	if path := make([]byte, len(uptime)); c.thread.Process.Read(*c.arg(arg), path) == nil && string(path) == uptime {
		c.meet(gap{what: "/proc/uptime keeps real time", matters: (*tool).hasDrifted})
	}
}

// setClock refuses to set the wall clock, as a container does. A program of root would give the node's wrong time to the host.
func (c *call) setClock() {
	c.Orig_rax = math.MaxUint64 // the kernel skips the call
	c.atEnd(func() { c.fail(unix.EPERM) })
	c.tool.loop.Differ("a program was not allowed to set the clock")
}
