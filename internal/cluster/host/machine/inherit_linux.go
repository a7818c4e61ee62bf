package machine

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"
)

// inheritance gives a machine what the host has in one entry of /run. Small things are copied, so that the machine can change them. The
// rest is mounted read-only, so that a boot stays quick.
type inheritance struct {
	mentioned []string
	entries   int   // that may still be copied below the layout
	bytes     int64 // likewise
}

func newInheritance(mentioned []string) *inheritance {
	return &inheritance{mentioned: mentioned, entries: mostEntries, bytes: 1 << 20}
}

// mostEntries limits each folder of the layout, and all deeper ones together.
const mostEntries = 100

// layoutDepth is the depth of the folders that a boot makes for the installed servers, as /run/postgresql.
const layoutDepth = 2

// claim matches the files by which a server of the host shows that it runs. They would keep the same server from starting on a machine.
var claim = regexp.MustCompile(`(?i)[./-](pid|lock|lck)$|^/run/lock/`)

// take leaves out what cannot be read.
func (h *inheritance) take(from, to string, depth int) error {
	if target, err := os.Readlink(from); err == nil {
		return os.Symlink(target, to)
	}
	info, err := os.Lstat(from)
	switch {
	case err != nil:
	case info.IsDir():
		return h.takeFolder(from, to, info, depth)
	case claim.MatchString(to):
	case info.Mode().IsRegular() && info.Size() > h.bytes:
		return show(from, to, false)
	case info.Mode().IsRegular():
		if content, err := os.ReadFile(from); err == nil {
			h.bytes -= info.Size()
			return errors.Join(os.WriteFile(to, content, 0o600), os.Chmod(to, info.Mode().Perm()), os.Chtimes(to, info.ModTime(), info.ModTime()), keepOwner(to, info))
		}
	case slices.Contains(h.mentioned, to): // through a link, which a server can replace with a socket of its own
		hidden := filepath.Join(filepath.Dir(to), ".host-"+filepath.Base(to))
		if err := share(from, hidden, false); err != nil {
			return err
		}
		return os.Symlink(hidden, to)
	}
	return nil
}

func (h *inheritance) takeFolder(from, to string, info fs.FileInfo, depth int) error {
	if depth > layoutDepth && isMountPoint(from) { // such as the root of a container, or a remote share that is slow to list
		return show(from, to, true)
	}
	entries, _ := os.ReadDir(from) // that of another user may be closed
	switch {
	case leadsTo(to, h.mentioned): // the node may want to write there
	case depth == layoutDepth && len(entries) > mostEntries, depth > layoutDepth && len(entries) > h.entries:
		return show(from, to, true)
	case depth > layoutDepth:
		h.entries -= len(entries)
	}
	mode := fs.FileMode(0o700)
	if info.Mode()&0o001 != 0 { // the machine may have only one owner of files, so a folder that all may enter is open to all
		mode = 0o777 | fs.ModeSticky
	}
	if err := errors.Join(os.Mkdir(to, mode), os.Chmod(to, mode), keepOwner(to, info)); err != nil {
		return err
	}
	for _, e := range entries {
		if err := h.take(from+"/"+e.Name(), to+"/"+e.Name(), depth+1); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// keepOwner gives a copy the owner of its original, if the machine has that user.
func keepOwner(path string, original fs.FileInfo) error {
	const unmapped = 65534
	owner := original.Sys().(*syscall.Stat_t)
	if owner.Uid == unmapped {
		return nil
	}
	if err := os.Lchown(path, int(owner.Uid), int(owner.Gid)); !errors.Is(err, unix.EINVAL) && !errors.Is(err, unix.EPERM) {
		return err
	}
	return nil
}

// show mounts a file or folder of the host read-only. Before Linux 5.12 it stays writable.
func show(from, to string, isDir bool) error {
	if share(from, to, isDir) != nil {
		return os.Remove(to) // the host does not allow it
	}
	_ = unix.MountSetattr(unix.AT_FDCWD, to, unix.AT_RECURSIVE, &unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY})
	return nil
}

// isMountPoint reports whether a folder is on another file system than its parent.
func isMountPoint(path string) bool {
	var own, parent unix.Stat_t
	return unix.Stat(path, &own) != nil || unix.Stat(filepath.Dir(path), &parent) != nil || own.Dev != parent.Dev
}
