package ids

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"whitewater/internal/base/reexec"

	"golang.org/x/sys/unix"
)

// GiveBack makes all that the ids of a namespace own in a folder the user's own, and opens it to that user. It follows no link, and leaves
// out other file systems.
func GiveBack(dir string) error {
	if err := Run(Command(giveBackName, dir)); err != nil {
		return fmt.Errorf("give back the files in %s: %w", dir, err)
	}
	return nil
}

// RemoveAll deletes a folder, if it exists, with all that the ids of a namespace own in it.
func RemoveAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}
	return errors.Join(GiveBack(dir), os.RemoveAll(dir))
}

// Leave ends the first process of a user and a process namespace. It ends all other processes and threads there, and then does what
// [GiveBack] does. It returns only an error.
func Leave(dir string) error {
	return syscall.Exec(reexec.Self, []string{giveBackName, dir}, os.Environ())
}

func giveBack(dir string) error {
	if os.Getpid() == 1 { // after Leave; the signal reaches only the processes of this namespace
		for err := unix.Kill(-1, unix.SIGKILL); err == nil || errors.Is(err, unix.EINTR); {
			_, err = unix.Wait4(-1, nil, unix.WALL, nil)
		}
	}
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return err
	}
	var failed error
	err = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		var st unix.Statx_t
		if err == nil {
			err = unix.Statx(unix.AT_FDCWD, path, unix.AT_SYMLINK_NOFOLLOW, unix.STATX_BASIC_STATS, &st)
		}
		if err == nil && path != dir && e.IsDir() && st.Attributes&unix.STATX_ATTR_MOUNT_ROOT != 0 {
			return fs.SkipDir
		}
		if err == nil {
			err = take(path, &st)
		}
		if failed == nil && !errors.Is(err, fs.ErrNotExist) {
			failed = err // the other files are still given back
		}
		return nil
	})
	return errors.Join(err, failed)
}

// take makes a file that of root, who is the user. It must not keep the bits with which it would run as that user.
func take(path string, st *unix.Statx_t) error {
	if st.Uid != 0 {
		if err := os.Lchown(path, 0, 0); err != nil {
			return err
		}
	}
	mode := uint32(st.Mode) & 0o7777
	want := mode
	switch st.Mode & unix.S_IFMT {
	case unix.S_IFDIR:
		want |= 0o700
	case unix.S_IFREG:
		want = mode&^(unix.S_ISUID|unix.S_ISGID) | 0o400
	}
	if want == mode {
		return nil
	}
	return os.NewSyscallError("chmod "+path, unix.Chmod(path, want))
}
