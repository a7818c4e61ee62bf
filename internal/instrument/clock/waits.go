//go:build linux && amd64

package clock

import (
	"errors"
	"math"
	"time"

	"whitewater/internal/instrument/skip"

	"golang.org/x/sys/unix"
)

// Results by which the kernel notes that a signal has interrupted a call. If no handler runs, the call goes on.
const (
	restartAnew   unix.Errno = 514 // ERESTARTNOHAND: from its arguments
	restartStored unix.Errno = 516 // ERESTART_RESTARTBLOCK: with the deadline that the kernel has stored
)

// timedWait is a call with a time limit. After an interruption it begins anew, so that it meets the settings of that moment.
type timedWait struct {
	expiry
	place       place
	until       int64 // of a duration: when it ends on the node's monotonic clock; 0: not known yet
	interrupted bool  // the kernel repeats it, unless a handler runs first
	fragile     bool  // Linux has ended it with EINTR, and only the tool repeats it
	unseen      bool  // it began earlier than "until" assumes
	onSocket    bool  // no filter stops it when it is repeated
}

// place tells a call that is repeated from the next one.
type place struct{ number, instruction, stack uint64 }

func (c *call) place() place { return place{c.Orig_rax, c.Rip, c.Rsp} }

// track notes that the thread waits until the call ends, and reports whether it has been in that call before.
func (c *call) track() (w *timedWait, resumed bool) {
	o := c.tool
	w = o.waits[c.thread]
	if resumed = w != nil && w.place == c.place(); !resumed {
		w = &timedWait{place: c.place()}
	}
	o.waits[c.thread], w.interrupted = w, false
	c.atEnd(func() {
		delete(o.skips.asleep, c.thread) // its next wait is younger than the skip
		if w.fragile = c.errno() == unix.EINTR; w.fragile && c.Orig_rax == unix.SYS_RT_SIGTIMEDWAIT {
			c.thread.Interrupt(nil) // another thread may have taken the signal, and without one the program would get restartAnew itself
		}
		cut := w.fragile || c.errno() == restartStored || c.errno() == restartAnew
		if w.interrupted = cut && !(w.due == skip.Never && c.timeOut()); w.interrupted {
			c.fail(restartAnew)
		} else {
			delete(o.waits, c.thread)
		}
	})
	return w, resumed
}

// deadline converts the end of a wait.
func (c *call) deadline(arg int, by id) {
	until, ok := c.load(*c.arg(arg), time.Nanosecond)
	if end := max(0, c.setting(by).kernelTime(until)); ok && c.replace(arg, time.Nanosecond, end) {
		w, _ := c.track()
		w.expiry = c.at(end, by)
	}
}

// await tracks a wait of a length, and returns how long the kernel must still wait.
func (c *call) await(length int64) (w *timedWait, left int64) {
	w, resumed := c.track()
	defer func() { w.expiry = c.tool.after(left) }()
	if w.until != 0 {
		return w, c.setting(monotonic).kernelSpan(c.tool.rest(w))
	}
	if w.until = c.tool.now(monotonic) + length; resumed && length >= int64(longWait) && !c.isFresh() {
		w.unseen = true
		c.tool.loop.After(time.Duration(length)-longWait/2, func() {
			if c.tool.waits[c.thread] == w {
				c.tool.loop.DifferSlightly("a wait ran out late, because the tracer let an ignored signal interrupt it")
			}
		})
	}
	return w, c.setting(monotonic).kernelSpan(length)
}

// rest returns how much of a wait is left on the node's clock.
func (o *tool) rest(w *timedWait) int64 { return max(0, w.until-o.now(monotonic)) }

// duration converts the length of a wait. It returns nil if the call does not wait.
func (c *call) duration(arg int, unit time.Duration) *timedWait {
	length, ok := c.load(*c.arg(arg), unit)
	if !ok || length == 0 {
		delete(c.tool.waits, c.thread) // it may have counted down to 0
		return nil
	}
	w, left := c.await(length)
	if left != length {
		c.replace(arg, unit, left)
	}
	return w
}

// countdown converts a duration that the kernel overwrites with the time that is left.
func (c *call) countdown(arg int, unit time.Duration) {
	if w := c.duration(arg, unit); w != nil {
		c.atEnd(func() { c.report(*c.arg(arg), unit, c.tool.rest(w)) })
	}
}

// sleep converts a duration. After a signal, the time that is left goes to the next argument.
func (c *call) sleep(arg int, by id) {
	if by.source() == unmoved {
		return
	}
	if w := c.duration(arg, time.Nanosecond); w != nil {
		c.atEnd(func() {
			if w.interrupted {
				c.report(*c.arg(arg + 1), time.Nanosecond, c.tool.rest(w))
			}
		})
	}
}

// report stores a time, rounded up. Like the kernel, it leaves a constant as it is.
func (c *call) report(address uint64, unit time.Duration, rest int64) {
	rest += int64(unit) - 1
	data := encode([]int64{rest / 1e9, rest % 1e9 / int64(unit)})
	from, to := []unix.Iovec{{Base: &data[0], Len: timeSize}}, []unix.RemoteIovec{{Base: uintptr(address), Len: timeSize}}
	if _, err := unix.ProcessVMWritev(c.thread.ID, from, to, 0); err != nil && !errors.Is(err, unix.EFAULT) {
		c.store(address, unit, rest) // a sandbox or the program forbids that call
	}
}

// milliseconds converts a duration that is the argument itself.
func (c *call) milliseconds(arg int) {
	const unit = int64(time.Millisecond)
	_, left := c.await(int64(int32(*c.arg(arg))) * unit)
	*c.arg(arg) = uint64(min((left+unit-1)/unit, math.MaxInt32))
}
