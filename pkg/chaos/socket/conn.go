package socket

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"syscall"

	"golang.org/x/sys/unix"
)

// Dial dials addr. It needs no resolver for an IP address. Dialling needs a deep stack, so Dial does it in a goroutine of its own,
// and the stack of the caller stays small.
func Dial(ctx context.Context, addr string) (server *net.TCPConn, err error) {
	dialer := net.Dialer{Control: resetUnlessKept}
	dialled := make(chan struct{})
	go func() {
		defer close(dialled)
		if ip, parseErr := netip.ParseAddrPort(addr); parseErr == nil {
			server, err = dialer.DialTCP(ctx, "tcp", netip.AddrPort{}, ip)
			return
		}
		var nc net.Conn
		if nc, err = dialer.DialContext(ctx, "tcp", addr); err == nil {
			server = nc.(*net.TCPConn)
		}
	}()
	<-dialled
	return server, err
}

// resetUnlessKept sets SO_LINGER to 0, so that the connection is reset if the dial is cancelled just as it succeeds. The caller of Dial
// must call SetLinger(-1) to get a normal close again.
func resetUnlessKept(_, _ string, raw syscall.RawConn) error {
	var err error
	controlErr := raw.Control(func(fd uintptr) {
		err = unix.SetsockoptLinger(int(fd), unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1})
	})
	return errors.Join(controlErr, err)
}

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
