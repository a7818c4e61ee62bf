//go:build linux && !portable

package socket

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/plural"
)

// Splicer copies from socket to socket through a pipe, inside the kernel (splice(2)).
//
// io.Copy does the same, but it counts bytes only at the end, and loses the bytes in its pipe when a write is interrupted. A Splicer
// counts bytes as they move, and keeps them in the pipe after an interruption.
type Splicer struct {
	Pipes *Pipes
	pipe  *pipe // nil while it is empty, so that an idle connection uses none

	// Set once, so that a copy does not allocate.
	in, out       syscall.RawConn
	onFill, onDry func(fd uintptr) bool

	n   int // bytes that the last splice moved
	err error
}

type pipe struct {
	r, w int
	held int // bytes in the pipe
}

// PipeBytes is the capacity of a pipe.
const PipeBytes = 1 << 20

// Copy copies until src ends (io.EOF), one side fails, a deadline passes, or stop returns true. It adds the bytes to the two counters as
// they move. At most one of the errors is set. Bytes that have been received and not sent stay in the pipe. Every call must be for the same
// sockets.
func (s *Splicer) Copy(dst, src *net.TCPConn, received, sent Counter, stop func() bool) (srcErr, dstErr error) {
	if err := s.bind(dst, src); err != nil {
		return err, nil
	}
	for {
		if s.pipe == nil || s.pipe.held == 0 {
			n, err := s.fill()
			received.Add(n)
			if err != nil {
				return err, nil
			}
		}
		for s.pipe.held > 0 {
			if stop() {
				return nil, nil
			}
			n, err := s.empty()
			sent.Add(n)
			if err != nil {
				return nil, err
			}
		}
	}
}

func (s *Splicer) bind(dst, src *net.TCPConn) (err error) {
	if s.in != nil {
		return nil
	}
	s.onFill, s.onDry = s.fillFrom, s.emptyTo
	if s.out, err = dst.SyscallConn(); err != nil {
		return err
	}
	s.in, err = src.SyscallConn()
	return err
}

// fill moves data from the socket into the pipe. It waits for the first byte.
func (s *Splicer) fill() (int, error) {
	s.n, s.err = 0, nil
	if err := s.result(s.in.Read(s.onFill)); err != nil {
		return 0, err
	}
	if s.n == 0 {
		return 0, io.EOF
	}
	s.pipe.held += s.n
	return s.n, nil
}

// fillFrom fills the pipe once. It reports whether there was data, an end or an error.
func (s *Splicer) fillFrom(fd uintptr) bool {
	if s.pipe == nil {
		if s.pipe, s.err = s.Pipes.get(); s.err != nil {
			return true
		}
	}
	s.n, s.err = splice(int(fd), s.pipe.w, PipeBytes)
	if s.err == unix.EAGAIN {
		s.Release()
		return false
	}
	return true
}

// empty moves data from the pipe into the socket. It waits for room.
func (s *Splicer) empty() (int, error) {
	s.n, s.err = 0, nil
	if err := s.result(s.out.Write(s.onDry)); err != nil {
		return 0, err
	}
	s.pipe.held -= s.n
	return s.n, nil
}

func (s *Splicer) emptyTo(fd uintptr) bool {
	s.n, s.err = splice(s.pipe.r, int(fd), s.pipe.held)
	return s.err != unix.EAGAIN
}

// result returns the error of waiting for the socket, or that of the splice itself.
func (s *Splicer) result(waiting error) error {
	if waiting == nil && s.err != nil {
		return &net.OpError{Op: "splice", Net: "tcp", Err: os.NewSyscallError("splice", s.err)}
	}
	return waiting
}

func splice(from, to, most int) (int, error) {
	for {
		n, err := unix.Splice(from, nil, to, nil, most, unix.SPLICE_F_MOVE|unix.SPLICE_F_NONBLOCK)
		if err != unix.EINTR {
			return int(max(n, 0)), err
		}
	}
}

// TakeBack empties the pipe, and returns its bytes.
func (s *Splicer) TakeBack() ([]byte, error) {
	if s.pipe == nil || s.pipe.held == 0 {
		return nil, nil
	}
	rest := make([]byte, s.pipe.held)
	for got := 0; got < len(rest); {
		n, err := unix.Read(s.pipe.r, rest[got:])
		switch {
		case errors.Is(err, unix.EINTR):
		case err != nil:
			return nil, fmt.Errorf("take %s back from a pipe: %w", plural.Count(s.pipe.held, "byte"), err)
		default:
			got += n
		}
	}
	s.pipe.held = 0
	s.Release()
	return rest, nil
}

// Release returns the pipe to Pipes.
func (s *Splicer) Release() {
	if s.pipe != nil {
		s.Pipes.put(s.pipe)
		s.pipe = nil
	}
}

// Pipes keeps some empty pipes for later use.
type Pipes struct {
	mu     sync.Mutex // guards idle, closed
	idle   []*pipe
	closed bool
}

// MaxIdlePipes is the number of pipes that Pipes keeps.
const MaxIdlePipes = 32

func (p *Pipes) get() (*pipe, error) {
	p.mu.Lock()
	if n := len(p.idle); n > 0 {
		last := p.idle[n-1]
		p.idle = p.idle[:n-1]
		p.mu.Unlock()
		return last, nil
	}
	p.mu.Unlock()
	var fds [2]int
	if err := unix.Pipe2(fds[:], unix.O_CLOEXEC|unix.O_NONBLOCK); err != nil {
		return nil, err
	}
	// If the system does not allow this size, a smaller pipe works, too.
	_, _ = unix.FcntlInt(uintptr(fds[0]), unix.F_SETPIPE_SZ, PipeBytes)
	return &pipe{r: fds[0], w: fds[1]}, nil
}

func (p *Pipes) put(x *pipe) {
	p.mu.Lock()
	keep := x.held == 0 && !p.closed && len(p.idle) < MaxIdlePipes
	if keep {
		p.idle = append(p.idle, x)
	}
	p.mu.Unlock()
	if !keep {
		x.close()
	}
}

// Close closes all pipes, also those that are returned later.
func (p *Pipes) Close() {
	p.mu.Lock()
	idle := p.idle
	p.idle, p.closed = nil, true
	p.mu.Unlock()
	for _, x := range idle {
		x.close()
	}
}

// close ignores errors, because the pipe is closed in any case.
func (x *pipe) close() {
	_ = unix.Close(x.r)
	_ = unix.Close(x.w)
}
