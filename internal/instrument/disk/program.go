//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/pkg/harness/record"
)

// openFile is a file that the program uses.
type openFile struct {
	link string // path that opens the file; usually in /proc, so it works after the file is removed
	path string // its name
	unix.Stat_t
}

// identity is the device and inode of a file.
type identity struct{ dev, ino uint64 }

func (f *openFile) id() identity { return identity{f.Dev, f.Ino} }

func identityOf(info os.FileInfo) identity {
	st := info.Sys().(*syscall.Stat_t)
	return identity{st.Dev, st.Ino}
}

func isRegular(st *unix.Stat_t) bool   { return st.Mode&unix.S_IFMT == unix.S_IFREG }
func isDirectory(st *unix.Stat_t) bool { return st.Mode&unix.S_IFMT == unix.S_IFDIR }

// descriptor returns the file or directory of the descriptor in argument arg. It does not matter how the program got the descriptor.
func (s *session) descriptor(n *notification, arg int) (f openFile, ok bool) {
	f.link = fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[arg]))
	path, err := os.Readlink(f.link)
	if err == nil && strings.HasPrefix(path, "/") { // sockets and pipes have no path
		f.path, err = s.ownName(n.tid, f.link, strings.TrimSuffix(path, " (deleted)")), unix.Stat(f.link, &f.Stat_t)
	}
	s.missed(err)
	return f, isRegular(&f.Stat_t) || isDirectory(&f.Stat_t)
}

// inside reports whether a file is in the data directory, or is another name for a file there that has unsynced changes.
func (s *session) inside(f *openFile) bool {
	if s.disk.contains(f.path) {
		return true
	}
	s.disk.mu.Lock()
	defer s.disk.mu.Unlock()
	return s.disk.files[f.id()] != nil && (f.Nlink > 1 || s.disk.held[f.id()] != nil)
}

// file is like descriptor, but only for the data directory.
func (s *session) file(n *notification, arg int) (openFile, bool) {
	f, ok := s.descriptor(n, arg)
	return f, ok && s.inside(&f)
}

// written is like file, for a call that writes. It counts the writes to files elsewhere.
func (s *session) written(n *notification, arg int) (openFile, bool) {
	f, ok := s.descriptor(n, arg)
	if !ok || !isRegular(&f.Stat_t) {
		return f, false
	}
	if s.inside(&f) {
		return f, true
	}
	holds := func(folder string) bool { return strings.HasPrefix(f.path, folder+"/") }
	if fd := int32(n.args[arg]); f.Nlink > 0 && fd != 1 && fd != 2 && !slices.ContainsFunc(s.disk.inMemory, holds) {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.outside.written(&f)
	}
	return f, false
}

// named returns the file at the path in an argument, and whether it exists in the data directory. With follow, symbolic links are followed,
// also to a name that does not exist.
func (s *session) named(n *notification, dir, arg int, follow bool) (f openFile, ok bool) {
	way, ok := s.way(n, dir, arg)
	if !ok {
		return f, false
	}
	path, ok := s.resolve(n.tid, way.followed(follow))
	if !ok {
		return f, false
	}
	f.link, f.path = path, path
	return f, s.disk.contains(path) && unix.Lstat(path, &f.Stat_t) == nil
}

// missed handles an error from inspecting the program through /proc. A permission error means that operations cannot be tracked. Other
// errors come from mistakes of the program, such as a closed descriptor, and do not matter.
func (s *session) missed(err error) {
	if errors.Is(err, unix.EACCES) || errors.Is(err, unix.EPERM) {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.unobserved = "no permission to read which files the program has open"
		if os.Geteuid() == 0 {
			s.disk.unobserved += ": root needs CAP_SYS_PTRACE for that, so start a container with --cap-add SYS_PTRACE"
		}
		s.disk.report(record.Difference{What: "the disk model had " + s.disk.unobserved, Harmless: true})
	}
}

// position returns the offset and the flags of a descriptor.
func (f *openFile) position() (offset int64, flags int) {
	words := strings.Fields(string(readStart(strings.Replace(f.link, "/fd/", "/fdinfo/", 1), make([]byte, 64)))) // "pos: 12 flags: 0100002 …"
	if len(words) < 4 {
		return 0, 0 // the program has ended
	}
	offset, _ = strconv.ParseInt(words[1], 10, 64) // the kernel wrote numbers
	bits, _ := strconv.ParseInt(words[3], 8, 64)
	return offset, int(bits)
}

// isOnlyPath reports whether a descriptor was opened with O_PATH. The kernel refuses most calls on it.
func (f *openFile) isOnlyPath() bool {
	var link unix.Stat_t
	return unix.Lstat(f.link, &link) == nil && link.Mode&0o600 == 0
}

// reached reports whether the position of a descriptor is at least offset. A write moves it last, after the file has grown.
func (f *openFile) reached(offset int64) bool {
	position, _ := f.position()
	return position >= offset
}

// read copies memory of the program. It returns fewer bytes if the rest cannot be read.
func (s *session) read(n *notification, address uint64, to []byte) int {
	got, err := n.read(address, to)
	s.missed(err)
	return got
}

// read is like session.read, for a call that changes no file.
func (n *notification) read(address uint64, to []byte) (int, error) {
	memory, err := openPlain(fmt.Sprintf("/proc/%d/mem", n.tid))
	if err != nil {
		return 0, err
	}
	defer closeFD(memory)
	got, _ := unix.Pread(memory, to, int64(address)) // a short read is normal at the end of a mapping
	return max(0, got), nil
}

// word returns eight bytes of the program's memory; 0 if they cannot be read.
func (s *session) word(n *notification, address uint64) uint64 {
	var word [8]byte
	s.read(n, address, word[:])
	return binary.NativeEndian.Uint64(word[:])
}
