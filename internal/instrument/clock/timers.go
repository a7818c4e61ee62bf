//go:build linux && amd64

package clock

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
)

// descriptor is an open file of a process.
type descriptor struct {
	process *tracer.Process
	fd      int
}

// timer is a timerfd that was set.
type timer struct {
	source  id
	flags   int
	setting setting // with which its times were converted
	expiry
}

// setTimer converts an interval and a first expiry, which lie at an argument. It is false if the call leaves no timer running.
func (c *call) setTimer(arg int, unit time.Duration, by id, absolute bool) (_ expiry, runs bool) {
	interval, intervalOK := c.load(*c.arg(arg), unit)
	first, firstOK := c.load(*c.arg(arg)+timeSize, unit)
	if !intervalOK || !firstOK || first == 0 || by.source() == unmoved {
		return expiry{}, false
	}
	s := c.setting(by)
	end, e := s.kernelSpan(first), c.tool.after(s.kernelSpan(first))
	if absolute {
		end = s.kernelTime(first)
		e = c.at(end, by)
	}
	return e, c.replace(arg, unit, s.kernelSpan(interval), max(1, end)) // 0 would stop it
}

// timeLeft converts an interval and the time until the next expiry, which the kernel writes to an argument. "of" is zero
// if the timer is not known.
func (c *call) timeLeft(arg int, unit time.Duration, by id, of timer) {
	s, lag := c.setting(monotonic), int64(0)
	if of.due != 0 {
		lag = c.tool.lag(of.expiry)
	}
	if s.drift == 0 && lag == 0 || by.source() == unmoved || *c.arg(arg) == 0 {
		return
	}
	c.onSuccess(func() {
		for at, lag := range map[uint64]int64{*c.arg(arg): 0, *c.arg(arg) + timeSize: lag} {
			if length, ok := c.load(at, unit); ok && length > 0 {
				c.store(at, unit, max(int64(unit), s.nodeSpan(length-lag)))
			}
		}
	})
}

// clockOfTimer reads the clock of a timer from a file of /proc, which a kernel may lack, and a program may hide.
func (c *call) clockOfTimer(file string, labels ...string) id {
	by := id(numberAfter(fmt.Sprintf("/proc/%d/%s", c.thread.ID, file), labels...))
	if by == unmoved {
		c.meet(hiddenTimer())
	}
	return by
}

func hiddenTimer() gap {
	return gap{what: "a timer that the tracer cannot reach keeps real time", matters: (*tool).isMoved}
}

func (c *call) descriptor() descriptor { return descriptor{c.thread.Process, int(int32(*c.arg(0)))} }

func (c *call) setTimerFD() {
	o, d, flags := c.tool, c.descriptor(), int(int32(*c.arg(1)))
	by := c.clockOfTimer(fmt.Sprint("fdinfo/", d.fd), "clockid:")
	c.timeLeft(3, time.Nanosecond, by, o.timers[d])
	if delete(o.timers, d); flags&unix.TFD_TIMER_CANCEL_ON_SET != 0 {
		jumps := o.jumps
		c.meet(gap{what: "TFD_TIMER_CANCEL_ON_SET reports no jump", matters: func(o *tool) bool { return o.jumps > jumps }})
	}
	e, runs := c.setTimer(2, time.Nanosecond, by, flags&unix.TFD_TIMER_ABSTIME != 0)
	if !runs {
		return
	}
	set := timer{by.source(), flags, o.page.setting(by.source()), e}
	c.onSuccess(func() {
		o.timers[d] = set
		o.rearm(d) // the clock may have changed during the call
	})
}

// rearm adapts a timer to the present settings.
func (o *tool) rearm(d descriptor) {
	t := o.timers[d]
	old, s, absolute := t.setting, o.page.setting(t.source), t.flags&unix.TFD_TIMER_ABSTIME != 0
	if t.due != skip.Never && o.lag(t.expiry) == 0 && s.drift == old.drift && (!absolute || s.nodeTime(s.since) == old.nodeTime(s.since)) {
		return
	}
	delete(o.timers, d)
	fd, err := d.duplicate()
	if err != nil {
		if !errors.Is(err, unix.EBADF) && !errors.Is(err, unix.ESRCH) { // a sandbox may forbid pidfd_getfd
			o.meet(hiddenTimer())
		}
		return
	}
	defer unix.Close(fd)
	var times unix.ItimerSpec
	if unix.TimerfdGettime(fd, &times) != nil || times.Value.Nano() == 0 { // it was closed, or has expired
		o.awaitFiring()
		return
	}
	var from int64
	left, interval := s.kernelSpan(old.nodeSpan(times.Value.Nano()-o.lag(t.expiry))), s.kernelSpan(old.nodeSpan(times.Interval.Nano()))
	if absolute {
		from = kernelNow(t.source)
		left = s.kernelTime(old.nodeTime(from+times.Value.Nano())) - from
	}
	unread := max(0, numberAfter(fmt.Sprintf("/proc/self/fdinfo/%d", fd), "ticks:")) // setting a timer clears them
	if left <= 0 && interval > 0 && setTicks(fd, 0) == unix.EINVAL {                 // another error means that the kernel cannot
		missed := 1 - left/interval
		unread, left = unread+missed, left+missed*interval
	}
	times.Value, times.Interval = unix.NsecToTimespec(max(1, from+left)), unix.NsecToTimespec(interval)
	if unix.TimerfdSettime(fd, t.flags, &times, nil) != nil {
		return
	}
	if o.timers[d] = (timer{t.source, t.flags, s, o.after(left)}); unread > 0 {
		_ = setTicks(fd, unread)
	}
}

// setTicks sets how often a timerfd has expired, and wakes its readers.
func setTicks(fd int, ticks int64) unix.Errno {
	const request = 0x40085400 // TFD_IOC_SET_TICKS
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(fd), request, uintptr(unsafe.Pointer(&ticks)))
	return errno
}

func (d descriptor) duplicate() (int, error) {
	process, err := unix.PidfdOpen(d.process.ID, 0)
	if err != nil {
		return 0, err
	}
	defer unix.Close(process)
	return unix.PidfdGetfd(process, d.fd, 0)
}

// numberAfter returns the number that follows some labels in a file of /proc; -1 if there is none.
func numberAfter(path string, labels ...string) int64 {
	data, _ := os.ReadFile(path)
	text, number := "\n"+string(data), int64(-1)
	for _, label := range labels {
		_, text, _ = strings.Cut(text, label)
	}
	_, _ = fmt.Sscan(text, &number)
	return number
}
