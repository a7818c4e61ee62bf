package descriptor

import (
	"errors"
	"syscall"
)

// Use calls f with the descriptor of a file or socket. Unlike Fd, it keeps deadlines working, and is safe during Close.
func Use(file syscall.Conn, f func(fd int) error) (result error) {
	raw, err := file.SyscallConn()
	if err == nil {
		err = raw.Control(func(fd uintptr) { result = f(int(fd)) })
	}
	return errors.Join(err, result)
}
