package socket

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// Dial dials addr. It needs no resolver for an IP address. Dialling needs a deep stack, so Dial does it in a goroutine of its own,
// and the stack of the caller stays small.
//
// Dial also succeeds if the server accepts the connection and resets it at once. The connection is then [Dead] and has no remote address,
// but what the server sent can be read.
func Dial(ctx context.Context, addr string) (server *net.TCPConn, err error) {
	dialled := make(chan struct{})
	go func() {
		defer close(dialled)
		var tried attempts
		defer tried.close()
		if server, err = dial(ctx, &net.Dialer{Control: tried.add}, addr); err != nil && ctx.Err() == nil {
			server, err = tried.accepted(err)
		}
	}()
	<-dialled
	return server, err
}

func dial(ctx context.Context, dialer *net.Dialer, addr string) (*net.TCPConn, error) {
	if ip, err := netip.ParseAddrPort(addr); err == nil {
		return dialer.DialTCP(ctx, "tcp", netip.AddrPort{}, ip)
	}
	c, err := dialer.DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	return c.(*net.TCPConn), nil
}

// attempts keeps the sockets of one dial open. Package net closes a socket that is reset before it looks at it, with all that has arrived.
type attempts struct {
	mu      sync.Mutex // the addresses of a host name are tried side by side, even after the dial has returned
	sockets []int
	closed  bool
}

// add sets SO_LINGER to 0, so that the connection is reset if the dial is cancelled just as it succeeds. The caller of Dial must call
// SetLinger(-1) to get a normal close again.
func (a *attempts) add(_, _ string, raw syscall.RawConn) (err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.closed {
		return net.ErrClosed
	}
	controlErr := raw.Control(func(fd uintptr) {
		err = unix.SetsockoptLinger(int(fd), unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1})
		if kept, err := unix.FcntlInt(fd, unix.F_DUPFD_CLOEXEC, 0); err == nil { // the dial itself needs no second descriptor
			a.sockets = append(a.sockets, kept)
		}
	})
	return errors.Join(controlErr, err)
}

// accepted returns the connection that the server had accepted although the dial failed, or else the failure. That is the error of the
// first attempt, so only data reveals a later one.
func (a *attempts) accepted(failure error) (*net.TCPConn, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	reset := errors.Is(failure, unix.ECONNRESET) || errors.Is(failure, unix.EPIPE) // EPIPE: a reset after the end of the stream
	for i, fd := range a.sockets {
		if n, _, _ := unix.Recvfrom(fd, make([]byte, 1), unix.MSG_PEEK); n <= 0 && !reset {
			continue
		}
		a.sockets = slices.Delete(a.sockets, i, i+1)
		file := os.NewFile(uintptr(fd), "upstream")
		c, err := net.FileConn(file)
		_ = file.Close() // c has its own descriptor
		if err != nil {
			return nil, errors.Join(failure, err)
		}
		return c.(*net.TCPConn), nil
	}
	return nil, failure
}

func (a *attempts) close() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.closed = true
	for _, fd := range a.sockets {
		_ = unix.Close(fd) // nothing was written
	}
}
