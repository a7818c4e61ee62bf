//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/pkg/harness/record"
)

// This file detects what the model cannot hide from a program. A difference excuses failures, so it is reported only when it is met.

func (d *Disk) report(difference record.Difference) {
	d = d.owner()
	if _, known := d.reported.LoadOrStore(difference.What, true); (!known || difference.Lasted > 0) && d.OnDifference != nil {
		difference.From = cmp.Or(difference.From, record.Monotonic())
		d.OnDifference(difference)
	}
}

func (d *Disk) differ(what string) { d.report(record.Difference{What: what}) }

func (d *Disk) differSince(t time.Time, what string) {
	d.report(record.Difference{What: what, From: record.MonotonicAt(t)})
}

// setLease handles F_SETLEASE with F_WRLCK, which needs a file that nobody else opens.
func setLease(s *session, n *notification) answer {
	if _, ok := s.file(n, 0); ok {
		s.disk.differ("the disk model opens files, which breaks a write lease (F_SETLEASE)")
	}
	return proceed
}

// addListener handles a filter of seccomp with a listener.
func addListener(s *session, _ *notification) answer {
	s.disk.differ("the disk model has the only listener of seccomp that Linux allows")
	return proceed
}

// execute returns the handler of a call that runs a program. Without CAP_SYS_ADMIN, a filter needs no_new_privs.
func execute(dir, arg int) handler {
	return func(s *session, n *notification) answer {
		f := n.stat(dir, arg)
		if !s.noNewRights || !isRegular(&f.Stat_t) {
			return proceed
		}
		size, _ := unix.Getxattr(f.link, "security.capability", nil) // most files have none
		if size <= 0 && f.Mode&(unix.S_ISUID|unix.S_ISGID) == 0 {
			return proceed
		}
		status := tableOf(n.tid, "status")
		changes := func(bit uint32, key string, id uint32) bool {
			return f.Mode&bit != 0 && status.number(key, 10) != uint64(id)
		}
		if status.number("CapEff", 16) == 0 && (size > 0 || changes(unix.S_ISUID, "Uid", f.Uid) || changes(unix.S_ISGID, "Gid", f.Gid)) {
			s.disk.differ("the disk model keeps " + filepath.Base(f.link) + " from gaining rights (set-user-ID)")
		}
		return proceed
	}
}

// readEvents are the events of inotify that this process causes.
const readEvents = unix.IN_OPEN | unix.IN_ACCESS | unix.IN_CLOSE_NOWRITE

// addWatch handles inotify_add_watch.
func addWatch(s *session, n *notification) answer {
	if f, ok := s.named(n, noArgument, 1, n.args[2]&unix.IN_DONT_FOLLOW == 0); ok {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.watches[f.id()] |= uint32(n.args[2])
	}
	return proceed
}

// noteOpening reports a watcher who will see that this process opens the file of an operation. The caller holds Disk.mu.
func (op *operation) noteOpening() {
	d := op.session.disk
	if len(d.watches) == 0 || !slices.Contains([]kind{kindWrite, kindSync, kindTruncate, kindAllocate, kindMap}, op.kind) {
		return
	}
	if (d.watches[identityAt(op.path)]|d.watches[identityAt(filepath.Dir(op.path))])&readEvents != 0 {
		d.differ("inotify reports that the disk model opens and reads files")
	}
}

// noteRemoval reports a watcher who waits for the end of what is about to be removed. A descriptor also holds the directories above its file.
// The caller holds Disk.mu.
func (d *Disk) noteRemoval(was object) {
	if was.file != nil && was.file.now().Nlink > 1 {
		return
	}
	if d.watches[was.id]&unix.IN_DELETE_SELF != 0 && len(d.held)+len(d.files) > 0 {
		d.differ("inotify reports IN_DELETE_SELF only when the disk model has made the removal durable")
	}
}
