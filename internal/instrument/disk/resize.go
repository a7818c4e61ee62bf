//go:build linux && (amd64 || arm64)

package disk

import "golang.org/x/sys/unix"

func ftruncate(s *session, n *notification) answer {
	if f, ok := s.file(n, 0); ok && isRegular(&f.Stat_t) {
		return s.truncate(n, &f, int64(n.args[1]))
	}
	return proceed
}

func truncate(s *session, n *notification) answer {
	if f, ok := s.named(n, noArgument, 0, true); ok && isRegular(&f.Stat_t) {
		return s.truncate(n, &f, int64(n.args[1]))
	}
	return proceed
}

func (s *session) truncate(n *notification, f *openFile, size int64) answer {
	return s.reshape(n, kindTruncate, f, span{max(0, size), toEnd}, span{})
}

func fallocate(s *session, n *notification) answer {
	f, ok := s.file(n, 0)
	if !ok || !isRegular(&f.Stat_t) {
		return proceed
	}
	part := spanOf(int64(n.args[2]), n.args[3])
	switch n.args[1] &^ unix.FALLOC_FL_KEEP_SIZE {
	case 0, unix.FALLOC_FL_UNSHARE_RANGE:
		return s.reshape(n, kindAllocate, &f, span{}, part)
	case unix.FALLOC_FL_PUNCH_HOLE:
		return s.reshape(n, kindAllocate, &f, part, span{})
	case unix.FALLOC_FL_ZERO_RANGE:
		return s.reshape(n, kindAllocate, &f, part, part)
	}
	return s.reshape(n, kindAllocate, &f, span{part.start, toEnd}, span{}) // the other modes can move contents
}

// clone handles the requests of ioctl that give a file the blocks of another.
func clone(s *session, n *notification) answer {
	f, ok := s.written(n, 0)
	if !ok {
		return proceed
	}
	part := whole
	if uint32(n.args[1]) == unix.FICLONERANGE { // struct file_clone_range: source, its offset, length, offset
		if part.start = max(0, int64(s.word(n, n.args[2]+24))); s.word(n, n.args[2]+16) > 0 {
			part = spanOf(part.start, s.word(n, n.args[2]+16))
		}
	}
	return s.reshape(n, kindWrite, &f, part, span{})
}

// swapBlocks handles the requests of ioctl with which two files exchange blocks.
func swapBlocks(s *session, n *notification) answer {
	if f, ok := s.file(n, 0); ok {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.blind(f.path, "it exchanged blocks with another file through ioctl")
	}
	return proceed
}

// reshape passes a call that changes the size or the blocks of a file, which is an entry in the journal. The call may replace the contents
// of one span, and needs space for the other.
func (s *session) reshape(n *notification, k kind, o *openFile, replaced, needed span) answer {
	d, op := s.disk, s.operation(n, k, o.path, identity{})
	if d.settle(o.link) {
		_ = unix.Stat(o.link, &o.Stat_t) // if it is gone, it is not tracked
	}
	return op.run(func() unix.Errno {
		f, ok := d.trackOrReport(o)
		if !ok {
			return 0
		}
		if d.room(f, needed) != needed {
			d.release(f)
			return unix.ENOSPC
		}
		size, book := f.length(), d.meter(f, whole)
		c, before, saved := d.begin(f, replaced, true)
		op.record = func() {
			defer d.release(f)
			if now := f.length(); now != size {
				c.size = now
			}
			if needed.length() > 0 {
				d.reserved[f.id] = max(d.reserved[f.id], needed.end)
			}
			book()
			after, err := f.copyPages(replaced, maxMemory)
			if saved = saved && err == nil; saved {
				d.addDifferences(c, replaced, before, after)
			}
			d.add(c)
			d.refresh(f, replaced)
			if !saved {
				d.writeBack(c.number)
			}
		}
		return 0
	})
}
