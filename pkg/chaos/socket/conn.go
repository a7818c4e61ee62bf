package socket

import (
	"errors"
	"net"

	"golang.org/x/sys/unix"
)

// Reset closes c so that its peer sees a reset. Errors are ignored, because c is closed in any case.
func Reset(c *net.TCPConn) {
	_ = c.SetLinger(0)
	_ = c.Close()
}

// Dead reports whether c has been reset, or closed on both sides.
func Dead(c *net.TCPConn) bool {
	dead, _ := state(c)
	return dead
}

// Unsent returns the number of bytes that were written to c and are not acknowledged yet. It returns 0 if c is dead.
func Unsent(c *net.TCPConn) int {
	_, unsent := state(c)
	return unsent
}

// state asks the kernel about c. A closed socket is dead.
func state(c *net.TCPConn) (dead bool, unsent int) {
	raw, err := c.SyscallConn()
	if err != nil {
		return true, 0
	}
	dead = true
	err = raw.Control(func(fd uintptr) { dead, unsent = tcpState(int(fd)) })
	return dead || err != nil, unsent
}

// End sends the end of the stream to c's peer, so that c can be closed next. It also discards unread input. Otherwise the kernel would turn
// the close into a reset, and the peer could lose data in flight.
func End(c *net.TCPConn) error { return errors.Join(c.CloseWrite(), discard(c)) }

func discard(c *net.TCPConn) error {
	raw, err := c.SyscallConn()
	if err != nil {
		return err
	}
	b := make([]byte, 64<<10)
	return raw.Control(func(fd uintptr) {
		for n, err := 1, error(nil); n > 0 && err == nil; {
			n, _, err = unix.Recvfrom(int(fd), b, unix.MSG_DONTWAIT)
		}
	})
}
