//go:build linux && (amd64 || arm64)

package diskfault

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// openFile is an open file of the program.
type openFile struct {
	link string // path that opens the file; usually in /proc, so it works after the file is removed
	unix.Stat_t
}

// identity is the device and inode of a file.
type identity struct{ dev, ino uint64 }

func (f *openFile) id() identity { return identity{f.Dev, f.Ino} }

func isRegular(st *unix.Stat_t) bool { return st.Mode&unix.S_IFMT == unix.S_IFREG }

// file returns the file or directory of the descriptor in argument arg. ok is false if it is outside the data directory, or if it has no
// name (its link count is 0).
func (s *session) file(n *notification, arg int) (f openFile, ok bool) {
	f.link = fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[arg]))
	if err := unix.Stat(f.link, &f.Stat_t); err != nil {
		s.missed(err)
		return f, false
	}
	if !isRegular(&f.Stat_t) && f.Mode&unix.S_IFMT != unix.S_IFDIR || f.Nlink == 0 {
		return f, false
	}
	path, err := os.Readlink(f.link)
	return f, err == nil && s.disk.contains(path)
}

// missed handles an error from inspecting the program through /proc. A permission error means that operations cannot be tracked. Other
// errors come from mistakes of the program, such as a closed descriptor, and do not matter.
func (s *session) missed(err error) {
	if errors.Is(err, unix.EACCES) || errors.Is(err, unix.EPERM) {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.unobserved = "no permission to read which files the program has open"
	}
}

// position returns the offset and the flags of a descriptor.
func (f *openFile) position() (offset int64, flags int) {
	text, err := os.ReadFile(strings.Replace(f.link, "/fd/", "/fdinfo/", 1))
	if err == nil {
		_, err = fmt.Sscanf(string(text), "pos:\t%d\nflags:\t%o", &offset, &flags)
	}
	if err != nil {
		return 0, 0 // the program has ended
	}
	return offset, flags
}

// read copies memory of the program. It returns fewer bytes if the rest cannot be read.
func (s *session) read(n *notification, address uint64, to []byte) int {
	memory, err := os.Open(fmt.Sprintf("/proc/%d/mem", n.tid))
	if err != nil {
		s.missed(err)
		return 0
	}
	defer memory.Close()
	got, _ := memory.ReadAt(to, int64(address)) // a short read is normal at the end of a mapping
	return got
}

// noDirectory replaces the index of the dirfd argument for system calls that have no such argument.
const noDirectory = -1

// path returns the path in an argument. Symbolic links in it are resolved, except for the last name.
func (s *session) path(n *notification, dir, arg int) (path string, ok bool) {
	text := make([]byte, unix.PathMax)
	text, _, ok = bytes.Cut(text[:s.read(n, n.args[arg], text)], []byte{0})
	if !ok {
		return "", false
	}
	path = strings.TrimRight(string(text), "/")
	switch {
	case strings.HasPrefix(path, "/"):
	case dir == noDirectory || int32(n.args[dir]) == unix.AT_FDCWD:
		path = fmt.Sprintf("/proc/%d/cwd/%s", n.tid, path)
	default:
		path = fmt.Sprintf("/proc/%d/fd/%d/%s", n.tid, int32(n.args[dir]), path)
	}
	parent, name := filepath.Split(path)
	parent, err := filepath.EvalSymlinks(parent)
	return filepath.Join(parent, name), err == nil && name != "" && name != "." && name != ".."
}
