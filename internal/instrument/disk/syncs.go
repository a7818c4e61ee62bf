//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"
)

func syncFile(s *session, n *notification) answer {
	f, ok := s.descriptor(n, 0)
	if !ok || !isRegular(&f.Stat_t) && !isDirectory(&f.Stat_t) {
		return proceed
	}
	d := s.disk
	if !s.inside(&f) {
		s.syncOutside(n, &f)
		return proceed
	}
	if f.isOnlyPath() {
		return proceed
	}
	op := s.operation(n, kindSync, f.path, f.id())
	return s.sync(op, f.link, func() *flush {
		fl := &flush{}
		d.cover(fl, f.id(), whole, n.nr == unix.SYS_FDATASYNC && isRegular(&f.Stat_t))
		return fl
	})
}

// syncOutside notes the sync of a file or directory outside the data directory.
func (s *session) syncOutside(n *notification, f *openFile) {
	d := s.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	if f.path == filepath.Dir(d.dir) { // it holds the data directory's own name
		s.operation(n, kindSync, f.path, identity{}).before()
		d.commit(d.marks[f.id()].all)
	}
	d.outside.synced(f)
}

// syncMapping handles msync, which is fdatasync for the mapped spans.
func syncMapping(s *session, n *notification) answer {
	mapped, complete := s.mappings(n)
	if len(mapped) == 0 || n.args[0]%pageSize != 0 || uint32(n.args[2])&^unix.MS_INVALIDATE != unix.MS_SYNC {
		return proceed
	}
	op := s.operation(n, kindSync, mapped[0].path, identity{})
	if !complete {
		op.refusal = unix.ENOMEM
	}
	return s.sync(op, mapped[0].link, func() *flush {
		fl := &flush{}
		for _, m := range mapped {
			s.disk.cover(fl, m.id(), m.span, true)
		}
		return fl
	})
}

// syncAll handles sync and syncfs. They do not wait for what other programs have written to the real disk.
func syncAll(s *session, n *notification) answer {
	if n.nr == unix.SYS_SYNCFS {
		if f, ok := s.descriptor(n, 0); !ok || f.isOnlyPath() || !s.disk.isOn(&f) {
			return proceed
		}
	}
	return s.sync(s.operation(n, kindSync, s.disk.dir, identity{}), s.disk.dir, s.disk.coverAll)
}

// sync carries out a sync in the program's place, because the kernel would not tell when it ends. It syncs the real file at link, so that
// it takes as long as usual. It counts only if the program lives to see its end.
func (s *session) sync(op *operation, link string, cover func() *flush) answer {
	d := s.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	op.before()
	a, fails := op.meet()
	if a.later {
		return a
	}
	d.touch(op.path)
	fl := cover()
	if oldest := d.oldest(); oldest != nil {
		d.hold.consider(fl.includes(oldest))
	}
	s.background(func() {
		defer d.close(fl)
		s.delay()
		fault, errno := d.fault, unix.EIO
		fault.SyncError = fault.SyncError || fault.WriteBackError && fl.dirty()
		if !fault.SyncError && !fails {
			d.mu.Unlock()
			errno = syncReal(link, op.call.nr)
			d.mu.Lock()
			s.wait(func() time.Duration { return 0 })
		}
		if fault.SyncError || fault.SyncLost {
			d.countHarm()
		}
		op.record = func() {
			alive := true
			if t := op.trap; op.spring(t) {
				defer close(t.done)
				s.postpone(t, func() { s.send(op.call.id, answer{errno: cmp.Or(errno, op.refusal)}) })
			} else {
				alive = s.send(op.call.id, answer{errno: cmp.Or(errno, op.refusal)})
			}
			switch {
			case alive && errno != 0:
				fl.fail()
			case alive && !fault.SyncLost:
				d.store(fl)
			}
		}
		op.after()
	})
	return later
}

func syncReal(link string, nr int32) unix.Errno {
	fd, err := openPlain(link)
	if err != nil {
		return 0 // the program has ended, or closed the descriptor
	}
	defer closeFD(fd)
	sync := unix.Fdatasync
	if nr == unix.SYS_FSYNC {
		sync = unix.Fsync
	}
	for err = unix.EINTR; errors.Is(err, unix.EINTR); {
		err = sync(fd)
	}
	errno, _ := errors.AsType[unix.Errno](err)
	return errno
}

// delay waits for Fault.SyncDelay.
func (s *session) delay() {
	d, begin, counted := s.disk, time.Now(), false
	s.wait(func() time.Duration {
		left := d.fault.SyncDelay - time.Since(begin)
		if left > 0 && !counted {
			d.hits, counted = d.hits+1, true
		}
		return left
	})
}

// wait returns when no time is left and syncs are not held, or when the program has ended. It releases Disk.mu while it waits.
func (s *session) wait(timeLeft func() time.Duration) {
	for d, ended := s.disk, false; !ended; {
		left := timeLeft()
		if d.hold != nil && d.hold.holding {
			left = Forever
		}
		if left <= 0 {
			return
		}
		changed, timer := d.changed, time.NewTimer(left)
		d.mu.Unlock()
		select {
		case <-timer.C:
		case <-changed:
		case <-s.gone:
			ended = true
		}
		timer.Stop()
		d.mu.Lock()
	}
}

// hold is a call of HoldSync.
type hold struct {
	passed  int // syncs that were let through
	holding bool
	reached chan struct{}
}

// HoldSync waits until the program begins a sync, and then lets no sync end until release is called. A power loss at that moment finds the
// most unsynced data. HoldSync lets a few syncs pass in search of one that covers the oldest unsynced change. It returns early if ctx ends.
func (d *Disk) HoldSync(ctx context.Context) (release func()) {
	h := &hold{reached: make(chan struct{})}
	d.mu.Lock()
	d.hold = h
	d.mu.Unlock()
	select {
	case <-h.reached:
	case <-ctx.Done():
	}
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.hold = nil
		d.wake()
	}
}

// consider decides whether a sync that begins is the one that HoldSync waits for.
func (h *hold) consider(coversOldest bool) {
	const mostPassed = 3
	if h == nil || h.holding {
		return
	}
	if h.passed++; coversOldest || h.passed > mostPassed {
		h.holding = true
		close(h.reached)
	}
}
