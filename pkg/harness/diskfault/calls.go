//go:build linux && (amd64 || arm64)

package diskfault

import (
	"encoding/binary"
	"slices"

	"golang.org/x/sys/unix"
)

// call is a system call that the filter intercepts.
type call struct {
	nr     int32
	when   []condition // all must hold
	refuse unix.Errno  // the kernel returns this error without a notification
	handle func(*session, *notification) answer
}

// The conditions under which a call matters.
var (
	createsOrTruncates = []condition{{arg: 2, bits: unix.O_CREAT | unix.O_TRUNC}}
	exchanges          = []condition{{arg: 4, bits: unix.RENAME_EXCHANGE | unix.RENAME_WHITEOUT}}
	sharedFileMapping  = []condition{{arg: 2, bits: unix.PROT_WRITE}, {arg: 3, bits: unix.MAP_SHARED}, {arg: 3, bits: unix.MAP_ANONYMOUS, none: true}}
	waitsForDisk       = []condition{{arg: 2, bits: unix.MS_SYNC}}
)

// intercepts lists the intercepted calls, the most frequent first. Some calls are refused, so that the program falls back to calls that
// this package can track.
var intercepts = slices.Concat([]call{
	{nr: unix.SYS_WRITE, handle: write},
	{nr: unix.SYS_PWRITE64, handle: write},
	{nr: unix.SYS_WRITEV, handle: write},
	{nr: unix.SYS_PWRITEV, handle: write},
	{nr: unix.SYS_PWRITEV2, handle: write},
	{nr: unix.SYS_SENDFILE, handle: refuseFile(0, unix.EINVAL)},
	{nr: unix.SYS_SPLICE, handle: refuseFile(2, unix.EINVAL)},
	{nr: unix.SYS_COPY_FILE_RANGE, handle: refuseFile(2, unix.EXDEV)},
	{nr: unix.SYS_FTRUNCATE, handle: ftruncate},
	{nr: unix.SYS_TRUNCATE, handle: truncate},
	{nr: unix.SYS_FALLOCATE, handle: fallocate},
	{nr: unix.SYS_MMAP, when: sharedFileMapping, handle: mapShared},
	{nr: unix.SYS_IO_URING_SETUP, refuse: unix.ENOSYS},
	{nr: unix.SYS_IO_SETUP, refuse: unix.ENOSYS},
	{nr: unix.SYS_CONNECT, handle: connect},

	{nr: unix.SYS_FSYNC, handle: syncFile},
	{nr: unix.SYS_FDATASYNC, handle: syncFile},
	{nr: unix.SYS_MSYNC, when: waitsForDisk, handle: syncMapping},
	{nr: unix.SYS_SYNCFS, handle: syncAll},
	{nr: unix.SYS_SYNC, handle: syncAll},

	{nr: unix.SYS_OPENAT, when: createsOrTruncates, handle: func(s *session, n *notification) answer { return s.open(n, 0, 1, n.args[2]) }},
	{nr: unix.SYS_OPENAT2, handle: openat2},
	{nr: unix.SYS_RENAMEAT2, when: exchanges, refuse: unix.EINVAL},
	{nr: unix.SYS_RENAMEAT2, handle: rename(0, 1, 2, 3)},
	{nr: unix.SYS_RENAMEAT, handle: rename(0, 1, 2, 3)},
	{nr: unix.SYS_UNLINKAT, handle: changeName(0, 1, (*Disk).remove)},
	{nr: unix.SYS_MKDIRAT, handle: changeName(0, 1, (*Disk).create)},
	{nr: unix.SYS_LINKAT, handle: changeName(2, 3, (*Disk).create)},
	{nr: unix.SYS_SYMLINKAT, handle: changeName(1, 2, (*Disk).create)},
}, oldCalls)

// write handles all calls that write. They differ in how they give the length and the offset.
func write(s *session, n *notification) answer {
	f, ok := s.file(n, 0)
	if !ok {
		return proceed
	}
	offset, flags := f.position()
	length := int64(n.args[2])
	if n.nr != unix.SYS_WRITE && n.nr != unix.SYS_PWRITE64 {
		length = s.vectorLength(n)
	}
	if n.nr != unix.SYS_WRITE && n.nr != unix.SYS_WRITEV && int64(n.args[3]) >= 0 { // for pwritev2, -1 means the current offset
		offset = int64(n.args[3])
	}
	if n.nr == unix.SYS_PWRITEV2 {
		if n.args[5]&(unix.RWF_DSYNC|unix.RWF_SYNC) != 0 {
			flags |= unix.O_DSYNC
		}
		if n.args[5]&unix.RWF_APPEND != 0 {
			flags |= unix.O_APPEND
		}
	}
	if flags&unix.O_APPEND != 0 {
		offset = f.Size
	}
	return s.write(n, f, offset, offset+length, flags&unix.O_DSYNC != 0)
}

// vectorLength adds up the lengths in an array of struct iovec.
func (s *session) vectorLength(n *notification) (total int64) {
	const size, most = 16, 1024 // bytes of one iovec, and the kernel's limit on their number
	vector := make([]byte, size*min(n.args[2], most))
	vector = vector[:s.read(n, n.args[1], vector)]
	for ; len(vector) >= size; vector = vector[size:] {
		total += int64(binary.NativeEndian.Uint64(vector[8:]))
	}
	return total
}

// write handles a write of the bytes from start to end. A synchronous write also counts as a sync of the file.
func (s *session) write(n *notification, f openFile, start, end int64, synchronous bool) answer {
	d := s.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.fault.WriteError {
		d.hits++
		return answer{errno: unix.EIO}
	}
	if !d.room(&f, start, end) {
		return answer{errno: unix.ENOSPC}
	}
	notDurable := func() answer {
		d.save(&f, start, end).written += end - start
		return proceed
	}
	if synchronous {
		return s.sync(n, func() { d.syncFile(f.id()) }, notDurable)
	}
	return notDurable()
}

// refuseFile returns a handler that fails a copy into a file of the data directory, so that the program falls back to write(2).
func refuseFile(arg int, errno unix.Errno) func(*session, *notification) answer {
	return func(s *session, n *notification) answer {
		if _, ok := s.file(n, arg); ok {
			return answer{errno: errno}
		}
		return proceed
	}
}

func ftruncate(s *session, n *notification) answer {
	if f, ok := s.file(n, 0); ok {
		s.disk.truncate(&f, int64(n.args[1]))
	}
	return proceed
}

func truncate(s *session, n *notification) answer {
	path, ok := s.path(n, noDirectory, 0)
	f := openFile{link: path}
	if ok && s.disk.contains(path) && unix.Stat(path, &f.Stat_t) == nil && isRegular(&f.Stat_t) {
		s.disk.truncate(&f, int64(n.args[1]))
	}
	return proceed
}

func (d *Disk) truncate(f *openFile, size int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	old := d.save(f, max(0, size), toEnd)
	old.least = min(old.least, size)
}

func fallocate(s *session, n *notification) answer {
	f, ok := s.file(n, 0)
	start, length := int64(n.args[2]), int64(n.args[3])
	if !ok || start < 0 || length < 0 {
		return proceed
	}
	d := s.disk
	d.mu.Lock()
	defer d.mu.Unlock()
	if n.args[1]&^unix.FALLOC_FL_KEEP_SIZE != 0 {
		d.save(&f, start, toEnd) // the other modes can move or remove contents
		return proceed
	}
	if !d.room(&f, start, start+length) {
		return answer{errno: unix.ENOSPC}
	}
	d.save(&f, start, start) // only the size changes
	return proceed
}

func mapShared(s *session, n *notification) answer {
	if f, ok := s.file(n, 4); ok {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.stopObserving(&f, "the program changes it through a shared mapping")
	}
	return proceed
}

// lostSync reports success for a sync that is not carried out.
func lostSync() answer { return answer{} }

func syncFile(s *session, n *notification) answer {
	f, ok := s.file(n, 0)
	if !ok {
		return proceed
	}
	return s.sync(n, func() { s.disk.syncFile(f.id()) }, lostSync)
}

// syncMapping handles msync. The contents of the file are not observed, but the sync makes its name durable.
func syncMapping(s *session, n *notification) answer { return s.sync(n, s.disk.syncNames, lostSync) }

func syncAll(s *session, n *notification) answer { return s.sync(n, s.disk.syncAll, lostSync) }

func openat2(s *session, n *notification) answer {
	var flags [8]byte // the first field of struct open_how
	s.read(n, n.args[2], flags[:])
	return s.open(n, 0, 1, binary.NativeEndian.Uint64(flags[:]))
}

// open handles the system calls that open a file. It records the change if the call will create or truncate the file.
func (s *session) open(n *notification, dir, arg int, flags uint64) answer {
	path, ok := s.path(n, dir, arg)
	if !ok || !s.disk.contains(path) {
		return proceed
	}
	f := openFile{link: path}
	switch err := unix.Stat(path, &f.Stat_t); {
	case err == unix.ENOENT && flags&unix.O_CREAT != 0:
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.create(path)
	case err == nil && flags&unix.O_TRUNC != 0 && flags&unix.O_EXCL == 0 && isRegular(&f.Stat_t):
		s.disk.truncate(&f, 0)
	}
	return proceed
}

func changeName(dir, arg int, change func(*Disk, string)) func(*session, *notification) answer {
	return func(s *session, n *notification) answer {
		if path, ok := s.path(n, dir, arg); ok && s.disk.contains(path) {
			s.disk.mu.Lock()
			defer s.disk.mu.Unlock()
			change(s.disk, path)
		}
		return proceed
	}
}

func rename(fromDir, from, toDir, to int) func(*session, *notification) answer {
	return func(s *session, n *notification) answer {
		oldPath, ok := s.path(n, fromDir, from)
		newPath, ok2 := s.path(n, toDir, to)
		if ok && ok2 && (s.disk.contains(oldPath) || s.disk.contains(newPath)) {
			s.disk.mu.Lock()
			defer s.disk.mu.Unlock()
			s.disk.rename(oldPath, newPath)
		}
		return proceed
	}
}
