package link

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"time"

	"whitewater/pkg/chaos/socket"
)

// How a connection ends by itself: each direction passes on the end of its stream after its data. The connection ends when both directions
// have ended. If one side breaks, the other one gets its remaining data and then a reset.

// isEOF reports whether the sender ended the stream.
func isEOF(end error) bool {
	return errors.Is(end, io.EOF) || errors.Is(end, io.ErrUnexpectedEOF)
}

// endOf returns the real reason why p's read ended with err. The kernel reports a reset only once. If a write got that error first, the
// read sees a normal EOF. endOf detects this case and returns ECONNRESET.
func (c *conn) endOf(p *pump, err error) error {
	if !isEOF(err) || !socket.Dead(p.src) {
		return err
	}
	c.mu.Lock()
	// A socket is also dead after both sides have closed it normally. Read c.eof after the call of socket.Dead, so that a concurrent
	// passEnd is not mistaken for a reset.
	closed := c.eof[p.dir.Opposite()]
	c.mu.Unlock()
	if closed {
		return err
	}
	return &net.OpError{Op: "read", Net: "tcp", Source: p.src.LocalAddr(), Addr: p.src.RemoteAddr(), Err: os.NewSyscallError("read", syscall.ECONNRESET)}
}

// passEnd sends the end of the stream to p's receiver.
func (c *conn) passEnd(p *pump) {
	c.mu.Lock()
	c.eof[p.dir] = true
	c.mu.Unlock()
	c.ignore(p.dst.CloseWrite())
}

// finish notes that a direction has ended: its end has been passed on, or err says that its receiver is gone. The connection ends when both
// directions have ended.
func (c *conn) finish(d direction, err error) {
	c.mu.Lock()
	c.ended[d] = true
	if err != nil {
		c.broken = err
	}
	both, broken := c.ended[upstream] && c.ended[downstream], c.broken
	c.mu.Unlock()
	switch {
	case !both:
		c.notify(d.Opposite())
	case broken != nil:
		c.fail(broken)
	default:
		c.close(false, reasonEnded)
	}
}

// discardRest reads and drops what the sender still sends to a receiver that is gone. So the sender does not block, and the proxy
// notices when the sender's stream ends.
func (c *conn) discardRest(p *pump) {
	b := make([]byte, 16<<10)
	for {
		if _, err := p.currentPolicy(); err != nil {
			return
		}
		if !p.prepareRead(time.Time{}) {
			continue
		}
		_, err := p.read(b)
		if err == nil || p.interrupted(err) {
			continue
		}
		if err = c.endOf(p, err); !isEOF(err) {
			c.fail(err)
		}
		return
	}
}

// isPointless reports whether the messages that faults hold in direction d can be discarded. This is true if one side is dead, or if
// they are requests and both directions have ended. `end` is the error that ended d, or nil if d is still open.
func (c *conn) isPointless(d direction, end error) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.broken != nil || end != nil && (!isEOF(end) || d == upstream && c.ended[downstream])
}

// fail resets both sides, because one has broken.
func (c *conn) fail(err error) {
	c.log().Debug("connection reset", "err", err)
	if !errors.Is(err, errResetByToxic) {
		c.awaitArrival()
	}
	if c.close(true, err.Error()) && !errors.Is(err, errDial) {
		c.link.metrics.reset.Inc()
	}
}

// arrivalPatience is how long awaitArrival waits without progress. After that, the reset discards the unsent data.
const arrivalPatience = time.Second

// awaitArrival waits until both sides have received what was written to them, because a reset discards what the kernel has not sent.
// The kernel does not report that moment, so awaitArrival polls.
func (c *conn) awaitArrival() {
	c.mu.Lock()
	sides := []*net.TCPConn{c.client, c.server}
	c.mu.Unlock()
	for _, side := range sides {
		left, since := 0, time.Now()
		for side != nil {
			now := socket.Unsent(side)
			if now == 0 || now == left && time.Since(since) > arrivalPatience {
				break
			}
			if now != left {
				left, since = now, time.Now()
			}
			select {
			case <-c.done:
				return
			case <-time.After(time.Millisecond):
			}
		}
	}
}
