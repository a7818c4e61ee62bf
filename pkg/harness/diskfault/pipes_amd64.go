//go:build linux

package diskfault

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/sys/unix"
)

// opening returns the file and the flags of a call that opens one. The file is zero for any other call.
func opening(n *notification) (f openFile, flags uint64) {
	switch n.nr {
	case unix.SYS_CREAT:
		return n.stat(noArgument, 0), unix.O_WRONLY
	case unix.SYS_OPEN:
		return n.stat(noArgument, 0), n.args[1]
	case unix.SYS_OPENAT:
		return n.stat(0, 1), n.args[2]
	case unix.SYS_OPENAT2:
		return n.stat(0, 1), pointedTo(n, 2)
	}
	return f, 0
}

// waitsForPartner reports whether a call opens one end of a named pipe, and nobody has the other.
func waitsForPartner(f openFile, flags uint64) bool {
	var system unix.Statfs_t
	return f.Mode&unix.S_IFMT == unix.S_IFIFO && flags&(unix.O_NONBLOCK|unix.O_RDWR|unix.O_PATH|unix.O_EXCL) == 0 &&
		unix.Statfs(f.link, &system) == nil && system.Type != unix.PIPEFS_MAGIC && !hasPartner(&f, flags)
}

// hasPartner reports whether a process has the other end of a named pipe, or waits to open it. To try an open would wake that process.
func hasPartner(pipe *openFile, flags uint64) bool {
	isOther := func(other uint64) bool { return other&unix.O_PATH == 0 && (other^flags)&unix.O_ACCMODE != 0 }
	holds := func(link string) bool {
		var pid, fd uint32
		var st unix.Statx_t
		_, err := fmt.Sscanf(link, "/proc/%d/fd/%d", &pid, &fd)
		return err == nil && unix.Statx(unix.AT_FDCWD, link, unix.AT_STATX_DONT_SYNC, unix.STATX_INO, &st) == nil &&
			pipe.id() == identity{unix.Mkdev(st.Dev_major, st.Dev_minor), st.Ino} && isOther(tableOf(pid, fmt.Sprint("fdinfo/", fd)).number("flags", 8))
	}
	opens := func(thread string) bool {
		if place := string(readStart(thread+"/wchan", make([]byte, 32))); place != "wait_for_partner" && place != "fifo_open" {
			return false
		}
		var n notification
		call := filepath.Base(thread) + " " + string(readStart(thread+"/syscall", make([]byte, 256)))
		_, err := fmt.Sscan(call, &n.tid, &n.nr, &n.args[0], &n.args[1], &n.args[2])
		f, other := opening(&n)
		return err == nil && f.id() == pipe.id() && isOther(other)
	}
	links, _ := filepath.Glob("/proc/[0-9]*/fd/*") // the patterns are valid
	if slices.ContainsFunc(links, holds) {
		return true
	}
	threads, _ := filepath.Glob("/proc/[0-9]*/task/*")
	return slices.ContainsFunc(threads, opens)
}

// topUp carries out a small write to a pipe that poll calls full. Linux adds it to the last page if it fits there, and only an attempt tells
// that. done is false if the write must wait, and for any other call.
func topUp(n *notification) (written int, done bool, err error) {
	link := fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[0]))
	data, small := smallWrite(n)
	if info, gone := os.Stat(link); !small || gone != nil || info.Mode().Type() != os.ModeNamedPipe {
		return 0, false, nil
	}
	flags := int(tableOf(n.tid, fmt.Sprint("fdinfo/", int32(n.args[0]))).number("flags", 8))
	own, err := unix.Open(link, flags&unix.O_ACCMODE|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err == nil {
		defer closeFD(own)
		_, _ = unix.FcntlInt(uintptr(own), unix.F_SETFL, flags&unix.O_DIRECT|unix.O_NONBLOCK) // every pipe allows both
		written, err = unix.Write(own, data)
	}
	if errors.Is(err, unix.EACCES) {
		return 0, false, err
	}
	return written, err == nil, nil
}

// smallWrite returns the data of a call that writes less than a page, which a pipe takes whole or not at all.
func smallWrite(n *notification) (data []byte, ok bool) {
	const mostParts, partSize = 1024, 16 // IOV_MAX, struct iovec
	add := func(address, length uint64) bool {
		if length == 0 || length >= uint64(pageSize-len(data)) {
			return length == 0
		}
		part := make([]byte, length)
		got, _ := n.read(address, part) // an error leaves it short
		data = append(data, part...)
		return got == len(part)
	}
	if n.nr == unix.SYS_WRITE {
		ok = add(n.args[1], n.args[2])
		return data, ok
	}
	if n.nr != unix.SYS_WRITEV && (n.nr != unix.SYS_PWRITEV2 || int64(n.args[3]) != -1) || n.args[2] == 0 || n.args[2] > mostParts {
		return nil, false
	}
	parts := make([]byte, n.args[2]*partSize)
	got, _ := n.read(n.args[1], parts) // likewise
	ok = got == len(parts)
	for part := range slices.Chunk(parts, partSize) {
		ok = ok && add(binary.NativeEndian.Uint64(part), binary.NativeEndian.Uint64(part[8:]))
	}
	return data, ok
}
