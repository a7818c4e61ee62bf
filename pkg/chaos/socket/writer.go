package socket

import (
	"net"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// Writer writes as many bytes as one socket accepts at once, so that the caller can count progress. net.TCPConn.Write would block until
// everything is written.
type Writer struct {
	// Set once, so that a write does not allocate.
	out     syscall.RawConn
	onWrite func(fd uintptr) bool

	data []byte // the bytes of the current write
	n    int
	err  error
}

// Write waits until some of b can be written, and returns the number of bytes written. Every call must be for the same socket.
func (w *Writer) Write(dst *net.TCPConn, b []byte) (n int, err error) {
	if w.out == nil {
		if w.out, err = dst.SyscallConn(); err != nil {
			return 0, err
		}
		w.onWrite = w.writeTo
	}
	w.data, w.n, w.err = b, 0, nil
	err = w.out.Write(w.onWrite)
	w.data = nil
	if err == nil && w.err != nil {
		err = &net.OpError{Op: "write", Net: "tcp", Source: dst.LocalAddr(), Addr: dst.RemoteAddr(), Err: os.NewSyscallError("write", w.err)}
	}
	return w.n, err
}

// writeTo writes once. It reports whether the socket took data or failed.
func (w *Writer) writeTo(fd uintptr) bool {
	for {
		n, err := unix.Write(int(fd), w.data)
		switch err {
		case unix.EINTR:
		case unix.EAGAIN:
			return false
		default:
			w.n, w.err = max(n, 0), err
			return true
		}
	}
}

// Counter counts bytes as they move.
type Counter interface{ Add(bytes int) }
