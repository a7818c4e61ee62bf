//go:build linux && amd64

package clock

import (
	"math"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// Linux wakes a traced thread even for a signal that it ignores, such as SIGCHLD. Most calls then go on, but some end with EINTR: see BUGS
// in ptrace(2). The tracer's own interruptions do the same. So the tool has the kernel repeat these calls, with the time that is left.

func (o *tool) Signal(t *tracer.Thread, signal unix.Signal) bool {
	c, w := o.stopped(t), o.waits[t]
	if c == nil || int64(c.Orig_rax) < 0 {
		return false
	}
	short := signal != unix.SIGPIPE && c.isCutShort()
	if w == nil && c.errno() != unix.EINTR && !short {
		return false
	}
	switch does := t.Disposition(signal); {
	case does == tracer.Handled: // the program sees EINTR, as it should
		delete(o.waits, t)
	case does != tracer.Ignored:
	case short:
		o.loop.Differ("a read or write was cut short, because the tracer let an ignored signal interrupt it")
	case w == nil || w.fragile:
		c.resume()
	}
	return false
}

// resume repeats a call that has ended with EINTR. The filter may not stop it, so the tool asks for its beginning.
func (c *call) resume() {
	o, t := c.tool, c.thread
	if c.Orig_rax == unix.SYS_IO_URING_ENTER { // its time limit is out of reach
		o.loop.Differ("the tracer let an ignored signal interrupt a wait for io_uring")
		return
	}
	rules := append(fragileRules(time.Millisecond), socketRules()...)
	if c.Orig_rax != unix.SYS_SEMOP && !slices.ContainsFunc(rules, func(r rule) bool { return r.number == c.Orig_rax }) {
		return
	}
	if o.waits[t] == nil {
		o.waits[t] = &timedWait{place: c.place(), interrupted: true, fragile: true}
	}
	c.fail(restartAnew)
	_ = t.SetRegisters(&c.PtraceRegs) // fails only if the thread was killed
	t.AfterCall(func() {
		if w := o.waits[t]; w != nil {
			if o.convert(t, rules); w.interrupted && o.waits[t] == w { // it has no time limit
				delete(o.waits, t)
			}
		}
	})
}

// Pause lets these calls end with EINTR after SIGSTOP, as on Linux.
func (o *tool) Pause(t *tracer.Thread) {
	c, w := o.stopped(t), o.waits[t]
	if c == nil || int64(c.Orig_rax) < 0 {
		return
	}
	if c.errno() == unix.EINTR || c.errno() == restartAnew && w != nil && w.fragile {
		delete(o.waits, t)
		c.fail(unix.EINTR)
	} else if int64(c.Rax) < 0 {
		return
	}
	c.Orig_rax = math.MaxUint64       // the result is final, so SIGCONT finds no call to resume
	_ = t.SetRegisters(&c.PtraceRegs) // fails only if the thread was killed
}

// socketCalls has the calls that end with EINTR if their socket has a time limit, by the option that sets it. They are in no filter.
func socketCalls() map[int][]uint64 {
	return map[int][]uint64{
		unix.SO_RCVTIMEO: {unix.SYS_READ, unix.SYS_READV, unix.SYS_RECVFROM, unix.SYS_RECVMSG, unix.SYS_RECVMMSG, unix.SYS_ACCEPT, unix.SYS_ACCEPT4},
		unix.SO_SNDTIMEO: {unix.SYS_WRITE, unix.SYS_WRITEV, unix.SYS_SENDTO, unix.SYS_SENDMSG, unix.SYS_SENDMMSG, unix.SYS_SENDFILE, unix.SYS_CONNECT},
	}
}

func socketRules() (all []rule) {
	for option, numbers := range socketCalls() {
		for _, number := range numbers {
			all = append(all, rule{number, nil, func(c *call) { c.socketWait(option) }})
		}
	}
	return all
}

// timeLimit returns one of a socket; 0 for other files.
func (d descriptor) timeLimit(option int) (time.Duration, error) {
	fd, err := d.duplicate()
	if err != nil {
		return 0, err
	}
	defer unix.Close(fd)
	limit, _ := unix.GetsockoptTimeval(fd, unix.SOL_SOCKET, option)
	return time.Duration(limit.Nano()), nil
}

func (o *tool) interruptAfter(span int64, t *tracer.Thread, w *timedWait) {
	o.loop.After(time.Duration(span), func() {
		if o.waits[t] == w {
			t.Interrupt(nil)
		}
	})
}

// socketWait ends a repeated call when its time is over. The kernel would give it the whole time again.
func (c *call) socketWait(option int) {
	o := c.tool
	limit, err := c.descriptor().timeLimit(option)
	if err != nil {
		o.loop.DifferSlightly("the tracer let an ignored signal interrupt a wait for a socket")
	}
	if limit == 0 {
		return
	}
	w, left := c.await(int64(limit))
	w.onSocket = true
	o.interruptAfter(left, c.thread, w)
	c.atEnd(func() {
		if w.interrupted && o.rest(w) == 0 || c.errno() == unix.EALREADY {
			delete(o.waits, c.thread)
			if c.fail(unix.EAGAIN); c.Orig_rax == unix.SYS_CONNECT {
				c.fail(unix.EINPROGRESS)
			}
		}
	})
}
