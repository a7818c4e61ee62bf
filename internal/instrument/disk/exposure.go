//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const interrupts = "a signal may have failed a call on a file with EINTR, which the disk model can prevent only with ptrace on amd64"

// soon is how long a program is given to react to an error.
const soon = 5 * time.Second

// exposure is about the programs that have a handler without SA_RESTART, and cannot have the tracer.
type exposure struct {
	mu       sync.Mutex
	programs map[string]bool
	latest   time.Time // of the last notification
	exposed  bool      // that came from one of the programs
	printed  time.Time // when a program last wrote to its standard error

	after, before time.Time // between them, the last call was interrupted
}

func (e *exposure) add(program string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.programs == nil {
		e.programs, e.latest = map[string]bool{}, time.Now()
	}
	e.programs[program], e.exposed = true, true
}

// noteInterruptions reports an exposed program that may have got EINTR. The kernel numbers the notifications, so one that a signal has taken
// back leaves a gap. It does not tell whose that was. But a program that has got the error soon tries again, writes a message, or exits.
func (s *session) noteInterruptions(previous, n *notification) {
	e := &s.exposure
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.programs == nil {
		return
	}
	now := time.Now()
	if n.id != previous.id+1 {
		e.after, e.before = e.latest, now
	}
	e.latest, e.exposed = now, e.programs[programOf(n.tid)] && !(s.traces.Load() && isOurs(tracerOf(n.tid)))
	if e.exposed && now.Sub(e.before) < soon {
		s.disk.differSince(e.after, interrupts)
	}
	if (n.nr == unix.SYS_WRITE || n.nr == unix.SYS_WRITEV) && int32(n.args[0]) == 2 {
		e.printed = now
	}
	if n.nr == unix.SYS_EXECVE { // that removes the handlers
		e.exposed = false
	}
}

// NoteFailure tells that a program has just exited with an error. Where signals can interrupt its calls on files, and it has not printed a
// cause, that goes to OnDifference: no later call can show whether its last one was interrupted.
func (d *Disk) NoteFailure() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range append(slices.Clip(d.sessions), d.lastEnded) {
		if s == nil || s.disk != d || !s.endedAt.IsZero() && time.Since(s.endedAt) > soon {
			continue
		}
		e := &s.exposure
		e.mu.Lock()
		if e.exposed && time.Since(e.printed) > time.Second {
			d.differSince(e.latest, interrupts)
		}
		e.mu.Unlock()
	}
}
