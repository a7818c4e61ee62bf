package wire

import (
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"time"
)

// errInterrupted is returned by a read after a call to frameReader.interrupt. No byte is lost.
var errInterrupted = errors.New("read interrupted")

// frameReader reads frames from a connection. The connection may be idle for any time, but a frame that has
// begun must be complete within frameTimeout. Another goroutine can interrupt a read.
type frameReader struct {
	conn         net.Conn
	scanner      *Scanner
	frameTimeout time.Duration
	received     func(bytes int) // may be nil

	mu          sync.Mutex // guards the fields below and the connection's read deadline
	interrupted bool
	deadline    time.Time // when the current frame must be complete; zero between frames
	frame       uint64    // the number of that frame
}

func newFrameReader(conn net.Conn, limits Limits, frameTimeout time.Duration, received func(int)) *frameReader {
	r := &frameReader{conn: conn, frameTimeout: frameTimeout, received: received}
	r.scanner = NewScanner(r, limits)
	return r
}

// next returns the next frame, errInterrupted, or the error that ended the stream.
func (r *frameReader) next() (Frame, error) { return r.scanner.Next() }

// Read implements io.Reader for the scanner.
func (r *frameReader) Read(b []byte) (int, error) {
	if err := r.updateDeadline(); err != nil {
		return 0, err
	}
	n, err := r.conn.Read(b)
	if n > 0 && r.received != nil {
		r.received(n)
	}
	if !errors.Is(err, os.ErrDeadlineExceeded) {
		return n, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.interrupted {
		return n, errInterrupted
	}
	return n, malformed(len(r.scanner.Partial())+n, fmt.Sprintf("the rest of the frame did not arrive within %v", r.frameTimeout))
}

// updateDeadline sets the read deadline when a new frame has begun, and removes it between frames.
func (r *frameReader) updateDeadline() error {
	partial := len(r.scanner.Partial()) > 0
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case partial && (r.deadline.IsZero() || r.frame != r.scanner.taken):
		r.deadline, r.frame = time.Now().Add(r.frameTimeout), r.scanner.taken
	case !partial && !r.deadline.IsZero():
		r.deadline = time.Time{}
	default:
		return nil
	}
	return r.setDeadlineLocked()
}

// extend gives the current frame its whole timeout again, counted from the given time.
func (r *frameReader) extend(from time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.deadline = from.Add(r.frameTimeout)
	_ = r.setDeadlineLocked() // fails only on a closed connection, where reads fail anyway
}

// interrupt makes the current and all later reads return errInterrupted, until resume is called.
func (r *frameReader) interrupt() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.interrupted = true
	_ = r.setDeadlineLocked() // fails only on a closed connection, where reads fail anyway
}

// resume allows reads to block again. The reading goroutine calls it before it looks for the reason of the interrupt,
// so that no later interrupt is lost.
func (r *frameReader) resume() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.interrupted = false
	_ = r.setDeadlineLocked()
}

func (r *frameReader) setDeadlineLocked() error {
	if r.interrupted {
		return r.conn.SetReadDeadline(time.Unix(1, 0))
	}
	return r.conn.SetReadDeadline(r.deadline)
}
