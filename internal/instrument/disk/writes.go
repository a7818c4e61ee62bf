//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"errors"
	"io/fs"
	"slices"

	"golang.org/x/sys/unix"
)

// mostWritten is how many bytes Linux writes in one call.
const mostWritten = 1<<31 - pageSize

// writing is a call that writes to a file.
type writing struct {
	offset int64 // negative: the descriptor's position
	length uint64
	flags  int // as for open; they add to those of the descriptor
	ignore int // flags of the descriptor that do not apply

	to    int // the argument with the descriptor
	short shortWrite
	ready func() int64 // for a source that may hold less than length: how much it holds now; 0: unknown
}

func write(s *session, n *notification) answer {
	f, ok := s.written(n, 0)
	if !ok {
		return proceed
	}
	w, parts, rwFlags := writing{offset: -1}, []span{spanOf(int64(n.args[1]), n.args[2])}, 0
	if n.nr != unix.SYS_WRITE && n.nr != unix.SYS_PWRITE64 {
		parts = s.vector(n)
	}
	for _, part := range parts {
		w.length += uint64(min(part.length(), mostWritten))
	}
	if n.nr != unix.SYS_WRITE && n.nr != unix.SYS_WRITEV {
		w.offset = int64(n.args[3])
	}
	if n.nr == unix.SYS_PWRITEV2 {
		w.flags = openFlagsOf(n.args[5])
		if n.args[5]&unix.RWF_NOAPPEND != 0 {
			w.ignore = unix.O_APPEND
		}
		rwFlags = int(n.args[5])
	}
	w.short = shortFromMemory(parts, w.offset, rwFlags)
	return s.write(n, &f, w)
}

// openFlagsOf returns the flags of open that mean the same as those of one write.
func openFlagsOf(rwFlags uint64) (flags int) {
	for bit, flag := range map[uint64]int{unix.RWF_DSYNC: unix.O_DSYNC, unix.RWF_SYNC: unix.O_SYNC, unix.RWF_APPEND: unix.O_APPEND} {
		if rwFlags&bit != 0 {
			flags |= flag
		}
	}
	return flags
}

// vector returns the addresses in an array of struct iovec.
func (s *session) vector(n *notification) (parts []span) {
	const size, most = 16, 1024 // bytes of one iovec, and the kernel's limit on their number
	vector := make([]byte, size*min(n.args[2], most))
	vector = vector[:s.read(n, n.args[1], vector)]
	for ; len(vector) >= size; vector = vector[size:] {
		parts = append(parts, spanOf(int64(binary.NativeEndian.Uint64(vector)), binary.NativeEndian.Uint64(vector[8:])))
	}
	return parts
}

// noArgument replaces the index of an argument for system calls that do not have it.
const noArgument = -1

// copyInto returns the handler of a call that copies between descriptors. Its parameters are the indexes of that call's arguments.
func copyInto(from, fromOffset, to, toOffset, length int) handler {
	return func(s *session, n *notification) answer {
		f, ok := s.written(n, to)
		if !ok {
			return proceed
		}
		offset := func(arg int) int64 {
			if arg == noArgument || n.args[arg] == 0 {
				return -1
			}
			return int64(s.word(n, n.args[arg]))
		}
		w := writing{offset: offset(toOffset), length: n.args[length], to: to, short: shortCopy(n, from, fromOffset, toOffset)}
		if source, ok := s.descriptor(n, from); ok && isRegular(&source.Stat_t) {
			start := offset(fromOffset)
			if start < 0 {
				start, _ = source.position()
			}
			w.length = min(w.length, uint64(span{start, source.Size}.length()))
		} else if n.nr == unix.SYS_SPLICE {
			w.ready = func() int64 { return inPipe(n, from) }
		}
		return s.write(n, &f, w)
	}
}

func (s *session) write(n *notification, o *openFile, w writing) answer {
	d, op := s.disk, s.operation(n, kindWrite, o.path, o.id())
	d.mu.Lock()
	defer d.mu.Unlock()
	op.before()
	position, flags := o.position()
	w.flags |= flags &^ w.ignore
	if w.length == 0 || flags&unix.O_ACCMODE == unix.O_RDONLY {
		return proceed
	}
	switch a, ends := op.meet(); {
	case ends:
		return a
	case d.fault.WriteError:
		d.countHarm()
		return answer{errno: unix.EIO}
	case w.flags&unix.O_DSYNC == 0:
		op.proceed(op.prepareWrite(o, w, position))
		return later
	}
	d.hold.consider(d.oldest() == nil)
	s.background(func() {
		s.delay()
		fails := d.fault.SyncError || d.fault.WriteBackError
		if fails || d.fault.SyncLost {
			d.countHarm()
			w.flags &^= unix.O_SYNC
		}
		if fails {
			op.proceed(unix.EIO)
			return
		}
		op.before() // other calls may have begun meanwhile
		position, _ := o.position()
		op.proceed(op.prepareWrite(o, w, position))
	})
	return later
}

func (op *operation) prepareWrite(o *openFile, w writing, position int64) unix.Errno {
	d := op.session.disk
	f, ok := d.trackOrReport(o)
	if !ok {
		return 0
	}
	size, atPosition := f.length(), w.offset < 0 && w.flags&unix.O_APPEND == 0
	if w.flags&unix.O_APPEND != 0 {
		w.offset = size
	} else if atPosition {
		w.offset = position
	}
	s := op.fit(f, w)
	if s.length() == 0 {
		d.release(f)
		return unix.ENOSPC
	}
	book := d.meter(f, s)
	c, before, saved := d.begin(f, s, false)
	if !saved {
		d.awaitAll() // they are written back with this one
	}
	if s.end > size && w.flags&unix.O_DSYNC == 0 {
		op.visible = func() bool { return f.length() >= s.end && (!atPosition || o.reached(s.end)) }
	}
	op.record = func() {
		defer d.release(f)
		book()
		if c.span = s.within(span{0, f.length()}); c.length() == 0 {
			return
		}
		d.recordWrite(c, before, size)
		if !saved {
			d.writeBack(c.number)
		} else if w.flags&unix.O_DSYNC != 0 {
			fl := &flush{}
			d.cover(fl, f.id, c.span, w.flags&unix.O_SYNC != unix.O_SYNC)
			fl.journal = min(fl.journal, c.number)
			d.store(fl)
			d.close(fl)
		}
	}
	return 0
}

// fit returns the span that a write may change. On a full disk that is only the part that fits, and this process then writes it.
func (op *operation) fit(f *file, w writing) span {
	d, s := op.session.disk, spanOf(w.offset, min(w.length, mostWritten))
	if d.space == nil {
		return s
	}
	wanted := s
	if w.ready != nil {
		ready := w.ready()
		if wanted.end = s.start + min(s.length(), max(1, ready)); ready == 0 {
			if fits := d.room(f, wanted); fits != wanted {
				return fits
			}
			return s // only the program's thread can wait for the source, so this one call may take more than is free
		}
	}
	fits := d.roomForWrite(f, wanted, w.flags)
	if fits != s {
		op.instead = func() answer { return writeShort(op.call, w, fits.length()) }
	}
	return fits
}

// recordWrite enters a write. before has the pages as they were, and size is the file's size then.
func (u *unsynced) recordWrite(c *change, before image, size int64) {
	f := c.file
	for at := c.pages().start; at < c.end; at += pageSize {
		if before[at] == nil || c.end > size { // a page of zeros may be a hole
			f.allocated = c.number
		}
		u.addEdit(c, c.within(span{at, at + pageSize}), before[at])
	}
	c.scratch = c.length()
	u.add(c)
	u.refresh(f, c.span)
}

// begin returns a change of a span, and its pages as they are. saved is false if they are too many; the change must be written back then.
func (u *unsynced) begin(f *file, s span, journaled bool) (c *change, before image, saved bool) {
	u.compare(f, s, u.now())
	before, err := f.copyPages(s, maxMemory)
	if err != nil && !errors.Is(err, errTooLarge) {
		u.blind(f.path, err.Error())
	}
	return u.newChange(f, s, journaled), before, err == nil
}

// trackOrReport is like track, for a file that d's program changes. It reports a file that cannot be read, unless it is gone.
func (d *Disk) trackOrReport(o *openFile) (*file, bool) {
	f, err := d.track(o)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, unix.ESRCH) {
			d.blind(o.path, "its old contents cannot be read: "+err.Error())
		}
		return nil, false
	}
	if d.touch(o.path); !slices.Contains(f.writers, d.owner()) {
		f.writers = append(f.writers, d.owner())
	}
	return f, true
}
