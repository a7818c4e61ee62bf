package container

import (
	"errors"
	"fmt"
	"os"
	"path"

	"golang.org/x/sys/unix"
)

func mountTerminals(dir string) error {
	return unix.Mount("devpts", dir, "devpts", unix.MS_NOSUID|unix.MS_NOEXEC, "newinstance,ptmxmode=0666,mode=0666")
}

// connectStreams sets the input and the outputs of the program. The root must have changed.
func (e entry) connectStreams() error {
	if e.OpenInput { // a reader of a pipe that it can write to never sees its end
		var pipe [2]int
		if err := unix.Pipe2(pipe[:], unix.O_CLOEXEC); err != nil {
			return wrap("make the input", err)
		}
		return errors.Join(unix.Fchmod(pipe[0], 0o666), reopen(fmt.Sprint("/proc/self/fd/", pipe[0]), 0))
	}
	if e.OnTerminal {
		modes, err := unix.IoctlGetTermios(0, unix.TCGETS)
		if err == nil {
			modes.Oflag &^= unix.ONLCR // the output goes to a log
			err = errors.Join(unix.IoctlSetTermios(0, unix.TCSETS, modes), unix.Dup3(0, 1, 0), unix.Dup3(0, 2, 0))
		}
		if err != nil {
			return wrap("write to the terminal", err)
		}
	}
	for fd := range 3 { // ttyname needs the name that a terminal has inside
		if name, _ := os.Readlink(fmt.Sprint("/proc/self/fd/", fd)); path.Dir(name) == e.Terminals {
			if err := reopen("/dev/pts/"+path.Base(name), fd); err != nil {
				return err
			}
		}
	}
	return nil
}

// reopen makes a descriptor read and write a file.
func reopen(name string, fd int) error {
	opened, err := unix.Open(name, unix.O_RDWR|unix.O_NOCTTY|unix.O_CLOEXEC, 0)
	if err == nil {
		err = unix.Dup3(opened, fd, 0)
	}
	return wrap("open "+name, err)
}
