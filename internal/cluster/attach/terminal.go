package attach

import (
	"io"
	"os"
	"os/signal"

	"golang.org/x/sys/unix"
	"golang.org/x/term"

	"whitewater/internal/base/descriptor"
)

// Size is the size of a terminal.
type Size unix.Winsize

// SizeOf returns the size of a reader or writer that is a terminal; nil for any other.
func SizeOf(stream any) (size *Size) {
	if file, ok := stream.(*os.File); ok {
		_ = descriptor.Use(file, func(fd int) error {
			found, err := unix.IoctlGetWinsize(fd, unix.TIOCGWINSZ)
			if err == nil {
				size = (*Size)(found)
			}
			return err
		})
	}
	return size
}

func (s *Size) apply(terminal *os.File) error {
	return descriptor.Use(terminal, func(fd int) error { return unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, (*unix.Winsize)(s)) })
}

// attach makes the user's terminal pass on every key, such as Ctrl-C, and gives its size to that of the node, until detach is called.
func attach(in io.Reader, nodes *os.File) (detach func()) {
	users, ok := in.(*os.File)
	if !ok {
		return func() {}
	}
	fd := int(users.Fd())
	before, err := term.MakeRaw(fd)
	if err != nil { // it is no terminal
		return func() {}
	}
	resized := make(chan os.Signal, 1)
	signal.Notify(resized, unix.SIGWINCH)
	go func() {
		for range resized {
			if size := SizeOf(users); size != nil {
				_ = size.apply(nodes) // the command may have ended
			}
		}
	}()
	return func() {
		signal.Stop(resized)
		close(resized)
		_ = term.Restore(fd, before) // the terminal may have been closed
	}
}
