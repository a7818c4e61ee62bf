package image

import (
	"archive/tar"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"

	"golang.org/x/sys/unix"
)

// The names by which a layer removes what earlier layers have: one entry, or all in a folder.
const (
	whiteoutPrefix = ".wh."
	opaqueWhiteout = ".wh..wh..opq"
)

// unpack applies a layer to a folder, which becomes the root of this process. After the last layer, it makes the folder durable.
//
// Whiteouts act only on earlier layers, wherever they stand in theirs. So they get a pass of their own, and no names are kept in memory.
func unpack(layer io.ReadSeeker, root string, last bool) error {
	if err := unix.Chroot(root); err != nil {
		return os.NewSyscallError("chroot", err)
	}
	unix.Umask(0)
	if err := errors.Join(os.Chdir("/"), os.Chmod("/", 0o755)); err != nil {
		return err
	}
	if err := eachEntry(layer, remove); err != nil {
		return err
	}
	buffer := make([]byte, 256<<10)
	if err := eachEntry(layer, func(h *tar.Header, contents io.Reader) error { return create(h, contents, buffer) }); err != nil || !last {
		return err
	}
	dir, err := os.Open("/")
	if err != nil {
		return err
	}
	return errors.Join(os.NewSyscallError("syncfs", unix.Syncfs(int(dir.Fd()))), dir.Close())
}

// remove carries out an entry if it is a whiteout.
func remove(h *tar.Header, _ io.Reader) error {
	dir, name := path.Split(path.Clean("/" + h.Name))
	hidden, ok := strings.CutPrefix(name, whiteoutPrefix)
	if info, err := os.Stat(dir); !ok || err != nil || !info.IsDir() {
		return nil
	}
	if hidden == "" || hidden == "." || hidden == ".." {
		return errors.New("this whiteout names no file")
	}
	if name != opaqueWhiteout {
		return os.RemoveAll(dir + hidden)
	}
	if info, err := os.Lstat(path.Clean(dir)); err != nil || !info.IsDir() {
		return err // a link, which the layer's folder will replace
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(dir+e.Name()))
	}
	return err
}

// create carries out any other entry. Devices are left out: a user namespace cannot make them, and a node gets its own /dev.
func create(h *tar.Header, contents io.Reader, buffer []byte) error {
	name := path.Clean("/" + h.Name)
	if strings.Contains(name, "/"+whiteoutPrefix) || h.Typeflag == tar.TypeXGlobalHeader {
		return nil
	}
	if name == "/" && h.Typeflag != tar.TypeDir {
		return errors.New("the root must be a folder")
	}
	err := makeRoom(name, h.Typeflag == tar.TypeDir)
	switch {
	case err != nil || h.Typeflag == tar.TypeChar || h.Typeflag == tar.TypeBlock:
		return err
	case h.Typeflag == tar.TypeLink:
		return os.Link(path.Clean("/"+h.Linkname), name)
	case h.Typeflag == tar.TypeDir:
		err = os.MkdirAll(name, 0o755)
	case h.Typeflag == tar.TypeSymlink:
		err = os.Symlink(h.Linkname, name)
	case h.Typeflag == tar.TypeFifo:
		err = unix.Mkfifo(name, 0o600)
	default:
		err = write(name, contents, buffer)
	}
	if err != nil {
		return err
	}
	return setAttributes(name, h)
}

// makeRoom makes the folders above a name, and removes what has that name, unless a folder meets a folder.
func makeRoom(name string, isDir bool) error {
	switch info, err := os.Lstat(name); {
	case errors.Is(err, fs.ErrNotExist):
		return os.MkdirAll(path.Dir(name), 0o755)
	case err != nil || isDir && info.IsDir():
		return err
	}
	return os.RemoveAll(name)
}

func write(name string, contents io.Reader, buffer []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.CopyBuffer(struct{ io.Writer }{file}, contents, buffer) // without its ReadFrom, which would allocate a buffer for each file
	return errors.Join(err, file.Close())
}

func setAttributes(name string, h *tar.Header) error {
	if err := os.Lchown(name, h.Uid, h.Gid); err != nil && !errors.Is(err, unix.EINVAL) { // an id that the namespace lacks becomes root
		return err
	}
	if h.Typeflag != tar.TypeSymlink {
		if err := unix.Chmod(name, uint32(h.Mode)&0o7777); err != nil {
			return os.NewSyscallError("chmod", err)
		}
	}
	when := unix.NsecToTimespec(max(0, h.ModTime.UnixNano()))
	return os.NewSyscallError("utimensat", unix.UtimesNanoAt(unix.AT_FDCWD, name, []unix.Timespec{when, when}, unix.AT_SYMLINK_NOFOLLOW))
}
