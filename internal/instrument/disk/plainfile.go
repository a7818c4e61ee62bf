//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// openPlain opens a file for reading. os.Open makes five more system calls to offer the file to the poller, which is too costly for
// something that happens at every write and sync of a program.
func openPlain(path string) (int, error) {
	for {
		fd, err := unix.Open(path, unix.O_RDONLY|unix.O_CLOEXEC|unix.O_NONBLOCK, 0) // it must not wait for a lease
		if err == nil {
			return fd, nil
		}
		if !errors.Is(err, unix.EINTR) {
			return -1, &os.PathError{Op: "open", Path: path, Err: err}
		}
	}
}

// readStart returns as much of a file in /proc as fits into a buffer; nothing if the file is gone.
func readStart(path string, buffer []byte) []byte {
	fd, err := openPlain(path)
	if err != nil {
		return nil
	}
	defer closeFD(fd)
	n, _ := unix.Read(fd, buffer) // it does not wait, so no signal interrupts it
	return buffer[:max(0, n)]
}

// openPages opens a file from which single pages will be read. Reading ahead would fill the cache with the zeros of space that is only
// reserved, and they would no longer count as a hole.
func openPages(path string) (*os.File, error) {
	fd, err := openPlain(path)
	if err != nil {
		return nil, err
	}
	_ = unix.Fadvise(fd, 0, 0, unix.FADV_RANDOM)                                        // only a hint
	if _, err := unix.FcntlInt(uintptr(fd), unix.F_SETFL, unix.O_NOATIME); err != nil { // only the owner may
		_, _ = unix.FcntlInt(uintptr(fd), unix.F_SETFL, 0) // with O_NONBLOCK it would be offered to the poller
	}
	return os.NewFile(uintptr(fd), path), nil
}
