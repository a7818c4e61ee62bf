//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"unsafe"

	"golang.org/x/sys/unix"
)

// performRare carries out the operations of the test program that few programs use.
func performRare(op, name, text string) error {
	switch op {
	case "exchange":
		return unix.Renameat2(unix.AT_FDCWD, name, unix.AT_FDCWD, text, unix.RENAME_EXCHANGE)
	case "openat2":
		_, err := unix.Openat2(unix.AT_FDCWD, name, &unix.OpenHow{Flags: unix.O_RDWR | unix.O_CREAT | unix.O_TRUNC, Mode: 0o644})
		return err
	case "tmpfile":
		fd, err := unix.Open(".", unix.O_RDWR|unix.O_TMPFILE, 0o644)
		_, writeErr := unix.Write(fd, []byte(text))
		return errors.Join(err, writeErr, unix.Linkat(unix.AT_FDCWD, fmt.Sprintf("/proc/self/fd/%d", fd), unix.AT_FDCWD, name, unix.AT_SYMLINK_FOLLOW))
	case "chmod":
		return os.Chmod(name, 0o400)
	case "under-signals":
		return underSignals(name)
	}
	fd, err := unix.Open(name, unix.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer closeFD(fd)
	_, _ = unix.Seek(fd, 0, io.SeekEnd)
	return performOn(fd, op, text)
}

func performOn(fd int, op, text string) (err error) {
	switch op {
	case "second-page-sync":
		_, err = unix.Pwritev2(fd, [][]byte{[]byte(text)}, pageSize, unix.RWF_DSYNC)
	case "second-page":
		_, err = unix.Pwrite(fd, []byte(text), pageSize)
	case "sendfile": // from the file that text names
		from, _ := unix.Open(text, unix.O_RDONLY, 0)
		_, err = unix.Sendfile(fd, from, nil, 1<<30)
	case "splice":
		var pipe [2]int
		_ = unix.Pipe(pipe[:])
		_, _ = unix.Write(pipe[1], []byte(text))
		_, err = unix.Splice(pipe[0], nil, fd, nil, len(text), 0)
	case "sync-range":
		err = unix.SyncFileRange(fd, 0, 0, unix.SYNC_FILE_RANGE_WRITE_AND_WAIT)
	case "punch":
		err = unix.Fallocate(fd, unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, 1, 1)
	case "grow":
		err = unix.Fallocate(fd, 0, 0, 2*maxMemory)
	case "swap-blocks":
		_ = unix.IoctlSetInt(fd, ext4MoveExtents, 0) // without an argument it fails
	case "protect", "msync":
		page, err := unix.Mmap(fd, 0, pageSize, unix.PROT_READ, unix.MAP_SHARED)
		if err != nil || op == "msync" {
			return errors.Join(err, unix.Msync(page, unix.MS_SYNC))
		}
		err = unix.Mprotect(page, unix.PROT_READ|unix.PROT_WRITE)
		copy(page, text)
		return err
	default:
		err = errors.New("no such operation")
	}
	return err
}

// underSignals writes to a file while its thread gets signals whose handler lacks SA_RESTART.
func underSignals(name string) error {
	const restart = 0x10000000
	runtime.LockOSThread()
	signal.Notify(make(chan os.Signal, 1), unix.SIGUSR1)
	var action [4]uint64 // handler, flags, restorer, mask
	_, _, _ = unix.RawSyscall6(unix.SYS_RT_SIGACTION, uintptr(unix.SIGUSR1), 0, uintptr(unsafe.Pointer(&action)), 8, 0, 0)
	action[1] &^= restart
	if _, _, errno := unix.Syscall6(unix.SYS_RT_SIGACTION, uintptr(unix.SIGUSR1), uintptr(unsafe.Pointer(&action)), 0, 8, 0, 0); errno != 0 {
		return errno
	}
	tid, sent := unix.Gettid(), make(chan struct{})
	go func() {
		defer close(sent)
		for range 300 {
			_ = unix.Tgkill(os.Getpid(), tid, unix.SIGUSR1)
			_ = unix.Nanosleep(&unix.Timespec{Nsec: 100_000}, nil)
		}
	}()
	fd, err := unix.Open(name, unix.O_WRONLY|unix.O_CREAT, 0o644)
	for ; err == nil; _, err = unix.Pwrite(fd, []byte("x"), 0) {
		select {
		case <-sent:
			return nil
		default:
		}
	}
	return err
}
