package link

import (
	"errors"
	"fmt"
	"net"
	"os"
	"sync/atomic"
	"time"

	"whitewater/pkg/chaos/socket"
	"whitewater/pkg/chaos/toxic"
)

// pump is one direction of a connection: its two sockets, and the means to interrupt the goroutine that uses them. Other
// goroutines may only call interrupt.
type pump struct {
	conn     *conn
	dir      direction
	src, dst *net.TCPConn  // dst is nil until the upstream is dialled
	writer   socket.Writer // to dst

	received, sent byteCounter
	waiting        atomic.Int64 // bytes in faults, when the pump last counted them
	crowded        bool         // MaxBufferedTotal is reached, and this direction holds more than fairBytes

	changed  atomic.Bool
	notified chan struct{} // capacity 1
	deadline time.Time     // the read deadline of src
	stale    bool          // another goroutine has changed the deadlines
}

func newPump(c *conn, dir direction, src, dst *net.TCPConn) *pump {
	p := &pump{conn: c, dir: dir, src: src, dst: dst, notified: make(chan struct{}, 1)}
	p.received.link, p.sent.link = &c.link.metrics.received[dir], &c.link.metrics.sent[dir]
	return p
}

// interrupt makes the pump look at the current policy and for new work. It makes a blocked read return. If dst is not nil, a blocked write
// to dst returns too. interrupt does not wait.
func (p *pump) interrupt(dst *net.TCPConn) {
	p.markChanged()
	past := time.Unix(1, 0)
	p.conn.ignore(p.src.SetReadDeadline(past))
	if dst != nil {
		p.conn.ignore(dst.SetWriteDeadline(past))
	}
}

// markChanged makes the pump look for changes before it waits again.
func (p *pump) markChanged() {
	p.changed.Store(true)
	select {
	case p.notified <- struct{}{}:
	default:
	}
}

// currentPolicy returns the current policy, or errConnClosed if the connection must end. It clears p.changed. An interrupt after this call
// is not lost: prepareRead and pause detect it.
func (p *pump) currentPolicy() (*Policy, error) {
	p.changed.Store(false)
	policy := p.conn.link.policy()
	if policy == nil || policy.Epoch != p.conn.acceptedUnder.Epoch || p.conn.isClosed() {
		return nil, errConnClosed
	}
	return policy, nil
}

// prepareRead sets the time at which the next read ends; zero: never. It returns false if the pump was interrupted. The caller must then
// call currentPolicy again before it reads.
func (p *pump) prepareRead(wake time.Time) bool {
	if p.stale && p.dst != nil {
		p.conn.ignore(p.dst.SetWriteDeadline(time.Time{}))
	}
	if p.stale || !p.deadline.Equal(wake) {
		p.conn.ignore(p.src.SetReadDeadline(wake))
		p.deadline, p.stale = wake, false
	}
	if p.changed.Load() {
		p.stale = true
		return false
	}
	return true
}

// interrupted reports whether err means that an interrupt or a deadline ended a read or write. No data is lost then.
func (p *pump) interrupted(err error) bool {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		p.stale = true
		return true
	}
	return false
}

// crowdedPause is the polling interval of a pump that MaxBufferedTotal has stopped. Connections that free memory do not wake it.
const crowdedPause = 50 * time.Millisecond

// pause waits for an interrupt, the end of the connection, or the time `wake` (zero: never). It does not read.
func (p *pump) pause(wake time.Time) {
	if p.crowded {
		wake = earlier(wake, time.Now().Add(crowdedPause))
	}
	var due <-chan time.Time
	if !wake.IsZero() {
		timer := time.NewTimer(time.Until(wake))
		defer timer.Stop()
		due = timer.C
	}
	select {
	case <-p.notified:
	case <-due:
	case <-p.conn.done:
	}
}

const (
	chunkBytes = 128     // a chunk counts as at least this size, because even one byte needs memory for its bookkeeping
	fairBytes  = 1 << 20 // one direction may always hold this many bytes, even if MaxBufferedTotal is reached
)

// isFull records how much data waits in this direction, and reports whether the pump must stop reading.
func (p *pump) isFull(bytes, chunks int) bool {
	net := p.conn.link.net
	if before := p.waiting.Swap(int64(bytes)); before != int64(bytes) {
		net.waiting.Add(int64(bytes) - before)
	}
	cost, limits := max(bytes, chunks*chunkBytes), &net.Limits
	p.crowded = cost >= fairBytes && net.waiting.Load() >= int64(limits.MaxBufferedTotal)
	return p.crowded || cost >= limits.MaxBufferedBytes
}

// site describes this direction of the connection to its toxics.
func (p *pump) site() toxic.Site {
	at := p.conn.link.site(p.dir, p.conn.number)
	at.Born = p.conn.acceptedUnder.stream[p.dir]
	at.Framed = at.Framed && !p.conn.encrypted.Load()
	return at
}

// write sends b, however long the receiver takes. It calls reconsider after an interrupt. If reconsider returns an error, the write ends.
// Otherwise the write continues. reconsider also returns the time at which a toxic is due, and is called again then.
func (p *pump) write(b []byte, reconsider func() (time.Time, error)) error {
	again := false
	for {
		n, err := p.writeUntilInterrupted(b)
		b = b[n:]
		if !p.interrupted(err) {
			if again {
				p.markChanged() // reconsider cleared p.changed, but the caller must still see the interrupt
			}
			return err
		}
		again = true
		due, err := reconsider()
		if err != nil {
			return err
		}
		p.allowWrites(due)
	}
}

// errReceiverGone ends one direction. The data of the other one still arrives.
var errReceiverGone = errors.New("the receiver is gone")

func receiverGone(err error) error { return fmt.Errorf("%w: %w", errReceiverGone, err) }

// writeUntilInterrupted sends b. It stops early at an interrupt, or at the time given to allowWrites.
func (p *pump) writeUntilInterrupted(b []byte) (written int, err error) {
	for err == nil && written < len(b) {
		var n int
		n, err = p.writer.Write(p.dst, b[written:])
		p.sent.Add(n)
		written += n
	}
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		err = receiverGone(err)
	}
	return written, err
}

// allowWrites allows writes after an interruption, until due (zero: no limit).
func (p *pump) allowWrites(due time.Time) {
	p.conn.ignore(p.dst.SetWriteDeadline(due))
	if p.changed.Load() { // an interrupt came after currentPolicy, and the line above may have overwritten its deadline
		p.conn.ignore(p.dst.SetWriteDeadline(time.Unix(1, 0)))
	}
}

// read reads once.
func (p *pump) read(b []byte) (int, error) {
	n, err := p.src.Read(b)
	p.received.Add(n)
	return n, err
}

// earlier returns the earlier of two times. The zero time means never.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
