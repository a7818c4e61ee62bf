//go:build linux && (amd64 || arm64)

package disk

import (
	"path"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// meet counts an operation's point, and applies the failpoint that waits for it. If ends is true, the operation must have no effect, and
// gets the answer. The caller holds Disk.mu.
func (op *operation) meet() (a answer, ends bool) {
	t := op.reach()
	if t == nil {
		return a, false
	}
	defer close(t.done)
	if t.point.Then == Fail {
		return answer{errno: unix.EIO}, true
	}
	op.session.postpone(t, func() { op.session.serve(op.call) })
	return later, true
}

// reach counts an operation's point, and returns the trap that acts before it, if any. The caller must then close Trap.done.
func (op *operation) reach() *Trap {
	d := op.session.disk
	if !d.contains(op.path) || d.plannedSync.Load() != nil {
		return nil
	}
	file := d.relative(op.path)
	d.guard.Lock()
	defer d.guard.Unlock()
	d.points.add(op.kind, file)
	d.traps = slices.DeleteFunc(d.traps, func(t *armed) bool { return t.spent.Load() })
	for _, t := range d.traps {
		if matches, _ := path.Match(t.point.File, file); !matches || t.point.Call != string(op.kind) { // a malformed pattern matches nothing
			continue
		}
		switch t.matched++; {
		case t.matched < t.point.Nth:
		case t.point.After && t.point.Then != Fail:
			op.trap = t.Trap
		case op.spring(t.Trap):
			if t.point.Then == Fail {
				d.failed.Add(1)
			}
			return t.Trap
		}
	}
	return nil
}

// spring reports whether an operation is the first to reach a trap, which may be nil. If so, the caller must close Trap.done.
func (op *operation) spring(t *Trap) bool {
	if t == nil || !t.spent.CompareAndSwap(false, true) {
		return false
	}
	d := op.session.disk
	t.hit = &Hit{Disk: slices.Index(t.disks, d), File: d.relative(op.path), At: time.Now()}
	if t.point.Then == Freeze {
		t.frozen.Store(true)
		for _, each := range t.disks {
			each.freezer.Store(t)
		}
	}
	return true
}

// postpone goes on with a call once a stall is over. A frozen call is never answered.
func (s *session) postpone(t *Trap, goOn func()) {
	if t.point.Then != Stall {
		return
	}
	s.pending.Go(func() {
		select {
		case <-t.released.Done():
			goOn()
		case <-s.gone:
		}
	})
}

// holds reports whether a failpoint holds all calls of the program. It has then taken care of this one.
func (s *session) holds(n *notification) bool {
	d := s.disk
	t := d.freezer.Load()
	if t == nil || !t.frozen.Load() {
		if t = s.staller.Load(); t == nil || t.released.Err() != nil {
			return false
		}
	}
	if slices.ContainsFunc(s.calls, func(c call) bool { return c.free && c.matches(n) }) {
		return false
	}
	s.postpone(t, func() { s.serve(n) })
	return true
}
