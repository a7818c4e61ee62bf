//go:build linux && amd64

package clock

import (
	"os"
	"time"

	"golang.org/x/sys/unix"

	quick "whitewater/internal/base/monotonic"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
)

// skips is the tool's part in skipping time. A jump makes every deadline in the kernel late, and to correct them all would be slow. So the
// tool ends each wait when it is due, and corrects the others once, when the skip is over.
type skips struct {
	board  *skip.Board // nil: the node never skips
	active bool
	now    func() int64              // the true time
	listed map[*tracer.Thread]bool   // those on the board, and whether each is halted
	firing int64                     // until this true time, a timer of the kernel may be about to wake a thread
	asleep map[*tracer.Thread]string // see hidden.go
}

// expiry is when a wait or a timer ends.
type expiry struct {
	due     int64 // a deadline as on the board; skip.Never once the tool has acted on it
	skipped int64 // the offset when the kernel got it
}

func (o *tool) takeSeat(seat skip.Seat) (err error) {
	if o.files.ledger, o.skips.board, err = seat.Take(); err != nil {
		return err
	}
	b := o.skips.board
	o.skips.now = quick.NewClock()
	b.Tracer, b.Wake = skip.Thread{ID: unix.Gettid(), Process: os.Getpid()}, int(tracer.WakeSignal)
	o.loop.AroundSleep(o.post, b.Work)
	return nil
}

func (o *tool) setSkipping(active bool) error {
	if o.skips.active, o.skips.listed = active, nil; active {
		o.noteSleepers()
		o.reportGaps()
		o.searchCounters()
		return o.missed
	}
	for t, w := range o.waits {
		switch {
		case w.interrupted || o.lag(w.expiry) == 0:
		case w.onSocket:
			o.interruptAfter(o.page.setting(monotonic).kernelSpan(o.rest(w)), t, w)
		default:
			t.Interrupt(nil) // it repeats its call
		}
	}
	o.adaptTimers()
	return o.missed
}

// after returns the expiry of what the kernel will end after a span.
func (o *tool) after(span int64) expiry {
	if o.skips.board == nil {
		return expiry{}
	}
	skipped := o.page.skipped.Load()
	return expiry{kernelNow(monotonic) + skipped + min(span, longest), skipped}
}

// at is like after, for a time of the kernel as this process sees it.
func (c *call) at(kernel int64, by id) expiry {
	return c.tool.after(kernel - kernelNow(by.source()) - c.program.ahead[by.source()])
}

// lag returns how much too late the kernel would end something.
func (o *tool) lag(e expiry) int64 { return o.page.skipped.Load() - e.skipped }

// post ends what is due, and brings the board up to date.
func (o *tool) post() {
	if !o.skips.active {
		return
	}
	if b := o.skips.board; b.Search.Load() {
		b.Search.Store(!o.findHidden())
	}
	trueNow := o.skips.now()
	now := trueNow + o.page.skipped.Load()
	next := min(o.endWaits(now), o.fireTimers(now))
	if trueNow < o.skips.firing {
		next = now
	}
	o.listThreads()
	o.skips.board.Rest(next)
}

// endWaits returns the next deadline of a wait.
func (o *tool) endWaits(now int64) (next int64) {
	next = skip.Never
	for t, w := range o.waits {
		if w.interrupted {
			continue
		}
		if w.due <= now && o.lag(w.expiry) != 0 {
			if w.due = skip.Never; w.unseen {
				o.loop.DifferSlightly("a wait ran out late, because the tracer had not seen it begin")
			}
			t.Interrupt(nil)
		}
		next = min(next, w.due)
	}
	return next
}

// fireTimers returns the next deadline of a timer.
func (o *tool) fireTimers(now int64) (next int64) {
	next = skip.Never
	for d, t := range o.timers {
		if t.due <= now {
			t.due = skip.Never
			o.timers[d] = t
			o.rearm(d)
		}
		if t, runs := o.timers[d]; runs {
			next = min(next, t.due)
		}
	}
	for a, t := range o.alarms {
		if t.due <= now {
			t.due = skip.Never
			o.alarms[a] = t
			o.adaptAlarm(a)
		}
		next = min(next, t.due)
	}
	return next
}

// awaitFiring holds jumps back until the kernel has handled a timer that has just expired.
func (o *tool) awaitFiring() { o.skips.firing = kernelNow(monotonic) + int64(300*time.Microsecond) }

func (o *tool) listThreads() {
	same := o.skips.listed != nil && len(o.skips.listed) == len(o.loop.Threads)
	for _, t := range o.loop.Threads {
		halted, listed := o.skips.listed[t]
		same = same && listed && halted == t.IsHalted()
	}
	if same {
		return
	}
	var threads []skip.Thread
	o.skips.listed = map[*tracer.Thread]bool{}
	for _, t := range o.loop.Threads {
		o.skips.listed[t] = t.IsHalted()
		threads = append(threads, skip.Thread{ID: t.ID, Process: t.Process.ID, Halted: t.IsHalted()})
	}
	o.skips.board.List(threads)
}

// timeOut gives an interrupted call the result of a wait that has run out. That saves two stops. It returns false for the rarer calls,
// which the kernel must repeat with no time left.
func (c *call) timeOut() bool {
	switch c.Orig_rax {
	case unix.SYS_NANOSLEEP, unix.SYS_CLOCK_NANOSLEEP, unix.SYS_POLL, unix.SYS_PPOLL, unix.SYS_EPOLL_WAIT, unix.SYS_EPOLL_PWAIT, unix.SYS_EPOLL_PWAIT2:
		c.Rax = 0
	case unix.SYS_FUTEX:
		c.fail(unix.ETIMEDOUT)
	default:
		return false
	}
	return true
}
