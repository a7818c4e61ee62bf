//go:build linux && amd64

package clock

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
)

// alarm is a timer that sends a signal. Only its own process can change it, so the tool borrows a thread for that.
type alarm struct {
	process int
	id      int32 // from timer_create, or intervalTimer
}

// intervalTimer is that of setitimer and alarm. Unlike the others, it outlasts an exec.
const intervalTimer = -1

func (c *call) alarm(id int32) timer { return c.tool.alarms[alarm{c.thread.Process.ID, id}] }

func (c *call) clockOfPOSIXTimer() id {
	return c.clockOfTimer("timers", fmt.Sprintf("\nID: %d\n", int32(*c.arg(0))), "ClockID:")
}

func (c *call) setPOSIXTimer() {
	by, absolute := c.clockOfPOSIXTimer(), *c.arg(1)&unix.TIMER_ABSTIME != 0
	c.timeLeft(3, time.Nanosecond, by, c.alarm(int32(*c.arg(0))))
	e, runs := c.setTimer(2, time.Nanosecond, by, absolute)
	if !absolute || !runs {
		by = monotonic
	}
	c.noteAlarm(int32(*c.arg(0)), runs, timer{source: by.source(), setting: c.tool.page.setting(by.source()), expiry: e})
}

func (c *call) setIntervalTimer() {
	c.timeLeft(2, time.Microsecond, monotonic, c.alarm(intervalTimer))
	e, runs := c.setTimer(1, time.Microsecond, monotonic, false)
	c.noteAlarm(intervalTimer, runs, timer{expiry: e, source: monotonic, setting: c.tool.page.setting(monotonic)})
}

// setAlarm handles the call alarm. Its whole seconds are too coarse for a drift, so the timer begins at the true rate and is then adapted.
func (c *call) setAlarm() {
	now, s := kernelNow(monotonic), c.tool.page.setting(monotonic)
	length, lag := int64(uint32(*c.arg(0)))*1e9, c.tool.lag(c.alarm(intervalTimer).expiry)
	c.noteAlarm(intervalTimer, length != 0, timer{expiry: c.tool.after(length), source: monotonic, setting: setting{since: now, offset: s.nodeTime(now) - now}})
	old, known := c.tool.alarmEnds[c.thread.Process.ID]
	c.tool.alarmEnds[c.thread.Process.ID] = s.nodeTime(now) + length
	c.onSuccess(func() {
		left := s.nodeSpan(int64(c.Rax)*1e9 - lag)
		if known && old > s.nodeTime(now) {
			left = old - s.nodeTime(now)
		}
		if c.Rax != 0 && (s.drift != 0 || lag != 0) {
			c.Rax = uint64(max(1, (left+5e8)/1e9))
		}
	})
}

func (c *call) noteAlarm(id int32, runs bool, set timer) {
	o, a := c.tool, alarm{c.thread.Process.ID, id}
	c.onSuccess(func() {
		if delete(o.alarms, a); runs {
			o.alarms[a] = set
			o.adapt(a, c.thread) // the clock may have changed during the call
		}
	})
}

// adaptAlarm prefers threads that a change interrupts anyway.
func (o *tool) adaptAlarm(a alarm) {
	var chosen *tracer.Thread
	for _, t := range o.loop.Threads {
		if t.Process.ID == a.process && (chosen == nil || o.waits[t] != nil && !o.waits[t].onSocket) {
			chosen = t
		}
	}
	if chosen != nil {
		o.adapt(a, chosen)
	}
}

// adapt lets a thread set a timer of its process anew, if the settings have changed.
func (o *tool) adapt(a alarm, t *tracer.Thread) {
	stale := func() bool {
		set, runs := o.alarms[a]
		s := o.page.setting(set.source)
		return runs && (set.due == skip.Never || s.drift != set.setting.drift || s.nodeTime(s.since) != set.setting.nodeTime(s.since))
	}
	if p := o.programs[t.Process]; p != nil && stale() {
		t.Borrow(p.ownVDSO+syscallAt, func() {
			if c := o.stopped(t); c != nil && stale() {
				c.reset(a)
			}
		})
	}
}

// reset stops a timer, which tells how much was left, and starts it again with the present settings.
func (c *call) reset(a alarm) {
	o, set := c.tool, c.tool.alarms[a]
	defer o.awaitFiring()
	next, last := c.scratch(4), c.scratch(2)
	unit, read, write := time.Nanosecond, []uint64{unix.SYS_TIMER_GETTIME, uint64(a.id), last}, []uint64{unix.SYS_TIMER_SETTIME, uint64(a.id), 0, next, last}
	if a.id == intervalTimer {
		unit, read, write = time.Microsecond, []uint64{unix.SYS_GETITIMER, unix.ITIMER_REAL, last}, []uint64{unix.SYS_SETITIMER, unix.ITIMER_REAL, next, last}
	}
	var interval, left int64
	runs := func(words []uint64) bool {
		_, err := c.thread.Syscall(words[0], words[1:]...)
		interval, _ = c.load(last, unit)
		left, _ = c.load(last+timeSize, unit)
		return err == nil && interval+left > 0
	}
	if !runs(read) || !c.store(next, unit, 0, 0) || !runs(write) { // stopping one that has expired would discard its signal
		delete(o.alarms, a)
		return
	}
	old, s, now, up := set.setting, o.page.setting(set.source), kernelNow(set.source), int64(unit)-1
	interval, left = s.kernelSpan(old.nodeSpan(interval)), max(0, s.kernelTime(old.nodeTime(now+cmp.Or(left, interval)))-now)
	if o.alarms[a] = (timer{source: set.source, setting: s, expiry: o.after(cmp.Or(left, interval))}); left+interval == 0 {
		delete(o.alarms, a)
	}
	c.store(next, unit, interval+up, max(1, left)+up)
	runs(write)
}

// forgetAlarms forgets the timers of a process that has ended, or has run another program.
func (o *tool) forgetAlarms(process int) {
	_, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", process)) // a zombie has none
	lives := !errors.Is(err, os.ErrNotExist)
	delete(o.alarmEnds, process)
	maps.DeleteFunc(o.alarms, func(a alarm, _ timer) bool { return a.process == process && (a.id != intervalTimer || !lives) })
}
