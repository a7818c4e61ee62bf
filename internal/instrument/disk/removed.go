//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// A power loss can bring back a file that was removed. Another name for it would show in st_nlink, by which programs tell that a file is
// gone. So a descriptor holds it. Linux gives no new name to a file that has lost its last one, so that comes back as a copy.

const cannotKeep = "a removed file cannot be kept: "

// heldFile is anything but a directory that has lost a name.
type heldFile struct {
	openFile // as it was before that; its path is where a copy goes
	disk     *Disk
	fd       int // negative once it is closed; link is then a copy in Disk.kept
	users    int
}

// holdFile keeps the file at a path. The caller must release it.
func (d *Disk) holdFile(path string) (*heldFile, error) {
	fd, err := unix.Open(path, unix.O_PATH|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: path, Err: err}
	}
	h := &heldFile{disk: d.owner(), fd: fd}
	h.link, h.path = fmt.Sprintf("/proc/self/fd/%d", fd), filepath.Join(d.keptFor(path), fmt.Sprint("copy-", d.number))
	h.Stat_t = h.now()
	if known := d.held[h.id()]; known != nil {
		closeFD(fd)
		h = known
	}
	d.held[h.id()] = h
	h.users++
	return h, nil
}

func (h *heldFile) now() (st unix.Stat_t) {
	_ = unix.Fstat(h.fd, &st) // cannot fail for an open file
	return st
}

func (h *heldFile) release() error {
	switch h.users--; {
	case h.users > 0:
	case h.fd < 0:
		return os.Remove(h.link)
	default:
		h.close()
	}
	return nil
}

func (h *heldFile) close() {
	delete(h.disk.held, h.id())
	closeFD(h.fd)
	h.fd = -1
}

// spill saves a descriptor if many are in use, and a copy is cheap and hidden from the program. h may be nil.
func (h *heldFile) spill() {
	const many, small = maxFiles / 8, 1 << 20
	if h == nil || len(h.disk.held) <= many || h.Size > small || h.Mode&0o400 == 0 || h.disk.files[h.id()] != nil || h.disk.contains(h.path) {
		return
	}
	if err := h.copyIfNameless(); err != nil {
		h.disk.unobserved = cannotKeep + err.Error()
	}
}

// nameRemoved gives each removed file that will come back its name in Disk.kept.
func (d *Disk) nameRemoved() error {
	for _, c := range d.journal {
		nc, _ := c.undo.(nameChange)
		h := nc.was.file
		if h == nil {
			continue
		}
		if err := errors.Join(h.copyIfNameless(), os.MkdirAll(filepath.Dir(nc.was.link), 0o700)); err != nil {
			return err
		}
		flags := 0
		if h.fd >= 0 {
			flags = unix.AT_SYMLINK_FOLLOW // only the link in /proc
		}
		if err := unix.Linkat(unix.AT_FDCWD, h.link, unix.AT_FDCWD, nc.was.link, flags); err != nil {
			return &os.PathError{Op: "link", Path: nc.path, Err: err}
		}
	}
	return nil
}

// copyIfNameless replaces a file that has no name left by a copy, which also takes over its unsynced changes.
func (h *heldFile) copyIfNameless() error {
	d := h.disk
	if err := os.MkdirAll(filepath.Dir(h.path), 0o700); err != nil || h.fd < 0 || h.now().Nlink > 0 {
		return err
	}
	if err := h.copyContents(); err != nil {
		return err
	}
	if f := d.files[h.id()]; f != nil {
		reader, err := openPages(h.path)
		if err != nil {
			return err
		}
		_ = f.reader.Close() // only read
		delete(d.files, f.id)
		f.id, f.reader = identityAt(h.path), reader
		d.files[f.id] = f
	}
	err := h.copyAttributes()
	h.close()
	h.link = h.path
	return err
}

func (h *heldFile) copyContents() (err error) {
	switch kind := h.Mode & unix.S_IFMT; kind {
	case unix.S_IFREG:
	case unix.S_IFLNK:
		target := make([]byte, unix.PathMax)
		n, err := unix.Readlinkat(h.fd, "", target)
		if err != nil {
			return os.NewSyscallError("readlink", err)
		}
		return os.Symlink(string(target[:n]), h.path)
	default:
		return os.NewSyscallError("mknod", unix.Mknod(h.path, kind, int(h.Rdev)))
	}
	if h.now().Mode&0o400 == 0 {
		_ = unix.Chmod(h.link, 0o400) // if it was needed, the next call fails
	}
	from, err := openPages(h.link)
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.OpenFile(h.path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(copyData(to, from), to.Truncate(h.now().Size), to.Close())
}

// copyData copies all of a file but its holes.
func copyData(to, from *os.File) error {
	for end := int64(0); ; {
		start, err := from.Seek(end, unix.SEEK_DATA)
		if errors.Is(err, unix.ENXIO) {
			return nil
		}
		if err == nil {
			end, err = from.Seek(start, unix.SEEK_HOLE)
		}
		if err == nil {
			_, err = io.CopyBuffer(io.NewOffsetWriter(to, start), io.NewSectionReader(from, start, end-start), make([]byte, min(end-start+1, 1<<20)))
		}
		if err != nil {
			return err
		}
	}
}

func (h *heldFile) copyAttributes() error {
	_ = os.Lchown(h.path, int(h.Uid), int(h.Gid)) // fails only where this process and the program are the same user
	err := unix.UtimesNanoAt(unix.AT_FDCWD, h.path, []unix.Timespec{h.Atim, h.Mtim}, unix.AT_SYMLINK_NOFOLLOW)
	if h.Mode&unix.S_IFMT == unix.S_IFLNK {
		return err
	}
	buffer := make([]byte, mostAttributeBytes)
	n, _ := unix.Listxattr(h.link, buffer) // not every file system has them
	for name := range strings.SplitSeq(string(buffer[:max(0, n)]), "\x00") {
		if n, err := unix.Getxattr(h.link, name, buffer); err == nil {
			_ = unix.Setxattr(h.path, name, buffer[:n], 0) // the kernel sets those itself that this process may not
		}
	}
	return errors.Join(err, unix.Chmod(h.path, h.Mode&0o7777))
}
