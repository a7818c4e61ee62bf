//go:build linux || darwin

package vfs

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

type disk struct{}

// Disk returns the real file system.
func Disk() FS { return disk{} }

func (disk) Mkdir(dir string) error { return os.Mkdir(dir, 0o750) }

func (disk) ReadDir(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	names := make([]string, 0, len(entries))
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names, err
}

func (disk) Create(name string) (File, error) {
	return openDiskFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL)
}

func (disk) Open(name string) (File, error) { return openDiskFile(name, os.O_RDWR) }

func openDiskFile(name string, flags int) (File, error) {
	f, err := os.OpenFile(name, flags, 0o640)
	if err != nil {
		return nil, err
	}
	return diskFile{f}, nil
}

func (disk) Rename(from, to string) error { return os.Rename(from, to) }

func (disk) Remove(name string) error { return os.Remove(name) }

func (disk) SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

func (disk) Free(dir string) (int64, error) {
	var stat unix.Statfs_t
	if err := unix.Statfs(dir, &stat); err != nil {
		return 0, &os.PathError{Op: "statfs", Path: dir, Err: err}
	}
	return int64(min(stat.Bavail, math.MaxInt64/uint64(stat.Bsize))) * int64(stat.Bsize), nil
}

// Lock implements FS. It writes the process id to the file, so that ErrLocked in another process can name the holder.
func (disk) Lock(name string) (io.Closer, error) {
	f, err := flock(name, os.O_RDWR, unix.LOCK_EX)
	if err != nil {
		return nil, err
	}
	// The lock does not need the process id, so errors are ignored.
	if f.Truncate(0) == nil {
		_, _ = f.WriteAt([]byte(strconv.Itoa(os.Getpid())+"\n"), 0)
	}
	return f, nil
}

type readOnlyDisk struct{ disk }

// ReadOnlyDisk returns the real file system for reading. Open opens files read-only, and Lock takes a shared lock.
func ReadOnlyDisk() FS { return readOnlyDisk{} }

func (readOnlyDisk) Open(name string) (File, error) { return openDiskFile(name, os.O_RDONLY) }

func (readOnlyDisk) Lock(name string) (io.Closer, error) {
	f, err := flock(name, os.O_RDONLY, unix.LOCK_SH)
	if err != nil {
		return nil, err
	}
	return f, nil
}

// flock opens and locks a file. It returns ErrLocked at once if another process has a conflicting lock.
func flock(name string, flags, how int) (*os.File, error) {
	f, err := os.OpenFile(name, flags, 0)
	if err != nil {
		return nil, err
	}
	err = unix.Flock(int(f.Fd()), how|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		err = fmt.Errorf("%w%s", ErrLocked, lockHolder(f))
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// lockHolder returns the end of the error text, with the process id that Lock wrote.
func lockHolder(f io.ReaderAt) string {
	var text [20]byte
	n, _ := f.ReadAt(text[:], 0)
	pid, err := strconv.Atoi(strings.TrimSpace(string(text[:n])))
	if err != nil || pid <= 0 {
		return " by another process"
	}
	return fmt.Sprintf(" by process %d", pid)
}

// diskFile has its own Sync on Linux. On macOS it uses that of os.File, as SyncDir does, which calls fcntl with F_FULLFSYNC. A plain
// fsync would leave the data in the drive's cache there.
type diskFile struct{ *os.File }

func (f diskFile) Size() (int64, error) {
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}
