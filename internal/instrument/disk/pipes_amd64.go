//go:build linux

package disk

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

// topUp carries out a write to a pipe that poll calls full. Linux adds the bytes beyond whole pages to the last page if they fit there, and
// only an attempt tells that. If the signal is handled, it ends the wait for the rest.
// done is false if the write must wait, and for any other call.
func topUp(n *notification, handled bool) (written int, done bool, err error) {
	link := fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[0]))
	data, whole := oddBytes(n)
	if info, gone := os.Stat(link); !whole && (!handled || len(data) == 0) || gone != nil || info.Mode().Type() != os.ModeNamedPipe {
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

// oddBytes returns the start of a write, up to where only whole pages are left, and whether that is all of it.
func oddBytes(n *notification) (data []byte, whole bool) {
	parts := writtenParts(n)
	var total uint64
	for _, part := range parts {
		total += part.length
	}
	data = make([]byte, total%uint64(pageSize))
	rest := data
	for _, part := range parts {
		if size := int(min(part.length, uint64(len(rest)))); size > 0 {
			if got, _ := n.read(part.address, rest[:size]); got != size { // an error leaves it short
				return nil, false
			}
			rest = rest[size:]
		}
	}
	return data, len(parts) > 0 && total < uint64(pageSize)
}

// writtenPart is a struct iovec.
type writtenPart struct{ address, length uint64 }

// writtenParts returns where the data of a write is; nothing for a call that cannot write to a pipe from memory.
func writtenParts(n *notification) (parts []writtenPart) {
	const mostParts, partSize = 1024, 16 // IOV_MAX, struct iovec
	if n.nr == unix.SYS_WRITE {
		return []writtenPart{{n.args[1], n.args[2]}}
	}
	if n.nr != unix.SYS_WRITEV && (n.nr != unix.SYS_PWRITEV2 || int64(n.args[3]) != -1) || n.args[2] == 0 || n.args[2] > mostParts {
		return nil
	}
	list := make([]byte, n.args[2]*partSize)
	if got, _ := n.read(n.args[1], list); got != len(list) { // an error leaves it short
		return nil
	}
	for part := range slices.Chunk(list, partSize) {
		parts = append(parts, writtenPart{binary.NativeEndian.Uint64(part), binary.NativeEndian.Uint64(part[8:])})
	}
	return parts
}
