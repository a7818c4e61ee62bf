package vfs

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// Sync makes the file's content and length durable, but not its timestamps.
func (f diskFile) Sync() error {
	err := unix.Fdatasync(int(f.Fd()))
	for errors.Is(err, unix.EINTR) { // the call did not run, so this never repeats a sync that failed
		err = unix.Fdatasync(int(f.Fd()))
	}
	if err != nil {
		return &os.PathError{Op: "fdatasync", Path: f.Name(), Err: err}
	}
	return nil
}
