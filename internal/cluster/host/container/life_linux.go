package container

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/descriptor"
)

// enter gives the namespaces to the children of this thread, and calls start. The first call makes them. The thread must end afterwards.
func (l *life) enter(start func() error) error {
	for _, file := range l.namespaces {
		if err := descriptor.Use(file, func(fd int) error { return unix.Setns(fd, 0) }); err != nil {
			return wrap("enter the container", err)
		}
	}
	if len(l.namespaces) > 0 {
		return start()
	}
	if err := unix.Unshare(unix.CLONE_NEWPID | unix.CLONE_NEWIPC); err != nil {
		return wrap("make the namespaces of the container", err)
	}
	if err := start(); err != nil {
		return err
	}
	for _, kind := range []string{"pid_for_children", "ipc"} { // the first can be opened only once it has had a process
		file, err := os.Open("/proc/thread-self/ns/" + kind)
		if err != nil {
			return err
		}
		l.namespaces = append(l.namespaces, file)
	}
	return nil
}

// awaitExit returns when a process has ended that is not a child.
func awaitExit(pid int) {
	fd, err := unix.PidfdOpen(pid, 0)
	for again := err == nil; again; again = errors.Is(err, unix.EINTR) {
		_, err = unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, -1)
	}
}
