package link

import (
	"time"

	"whitewater/pkg/chaos/socket"
	"whitewater/pkg/chaos/toxic"
)

// byteFlow forwards one direction of a connection as raw bytes. Without toxics, the kernel copies them. Otherwise they pass through a chain
// of toxics. While a partition cuts the direction, byteFlow neither reads nor writes.
type byteFlow struct {
	*pump
	splicer socket.Splicer
	synced  *Policy // the policy that the chain follows
	first   []byte  // bytes that a frameFlow read before it detected TLS; nil once they are in the chain
	chain   toxic.Chain
	reader  socket.Reader
	end     bool  // the stream has ended; its end is in the chain
	broken  error // the error that ended the stream; nil if the sender closed it normally
	done    bool
	held    bool  // a partition blocks this direction
	dialErr error // the dial failed while the link was cut: to be reported when the partition heals
}

func newByteFlow(p *pump, first []byte) *byteFlow {
	net := p.conn.link.net
	return &byteFlow{pump: p, first: first, splicer: socket.Splicer{Pipes: &net.pipes}, reader: socket.Reader{Buffers: &net.buffers}}
}

// run moves data. It returns nil once it has passed on the end of the stream.
func (f *byteFlow) run() error {
	defer f.splicer.Release()
	for !f.done {
		policy, err := f.currentPolicy()
		if err != nil {
			return err
		}
		if f.isHeld(policy) {
			f.pause(time.Time{})
			continue
		}
		if f.dialErr != nil {
			return f.dialErr
		}
		if f.dst == nil {
			if f.dst, err = f.conn.connect(policy.Upstream); f.conn.isHidden(err) {
				f.dialErr = err
				continue
			}
			if err != nil {
				return err
			}
		}
		if err := f.step(policy); err != nil {
			return err
		}
	}
	return nil
}

// isHeld reports whether a partition blocks this direction. Until the upstream is dialled, a cut in either direction blocks it.
func (f *byteFlow) isHeld(p *Policy) bool {
	held := p.Cut.Lost[f.dir] || f.dst == nil && p.Cut.Any()
	if held && !f.held {
		f.conn.link.metrics.matched[BlackHole].Inc()
	}
	f.held = held
	return held
}

// step moves data until the next interruption.
func (f *byteFlow) step(policy *Policy) error {
	if f.synced != policy {
		if err := f.sync(policy); err != nil {
			return err
		}
	}
	f.isFull(f.chain.Held(), f.chain.Count())
	due, err := f.flush()
	switch {
	case err != nil || f.done:
		return err
	case f.isFull(f.chain.Held(), f.chain.Count()) || f.end:
		f.pause(due)
		return nil
	case !f.prepareRead(due):
		return nil
	case f.chain.Active():
		return f.readOnce()
	}
	return f.splice()
}

// sync makes the chain follow the policy. Bytes in the pipe of the splicer enter the chain first.
func (f *byteFlow) sync(policy *Policy) error {
	now := time.Now()
	for _, t := range f.chain.Sync(now, policy.stream[f.dir], f.site()) {
		f.conn.link.metrics.matched[t.Type].Inc()
	}
	f.synced = policy
	if len(f.first) > 0 {
		f.chain.Push(now, toxic.Chunk{Data: f.first, Received: now})
		f.first = nil
	}
	if !f.chain.Active() {
		return nil
	}
	rest, err := f.splicer.TakeBack()
	if len(rest) > 0 {
		f.chain.Push(now, toxic.Chunk{Data: rest, Received: now})
	}
	return err
}

// flush writes the chunks that have passed the toxics. It returns the time at which the next chunk is due, or zero if there is none.
func (f *byteFlow) flush() (due time.Time, err error) {
	for !f.done {
		if f.cutNow() {
			return time.Time{}, nil // run waits until the partition heals
		}
		c, ok, due := f.chain.Pop(time.Now())
		switch {
		case !ok:
			return due, nil
		case c.End == toxic.EndClose || c.End == toxic.EndReset || c.End == toxic.EndLast:
			return due, f.conn.endBy(c.End)
		case c.End == toxic.EndStream && f.broken != nil:
			return due, f.broken
		case c.End == toxic.EndStream:
			f.done = true
			f.conn.passEnd(f.pump)
		default:
			if err := f.write(c.Data, f.reconsider); err != nil {
				return due, err
			}
			if b, ok := c.With.(*socket.Buffer); ok {
				f.reader.Recycle(b, c.Data)
			}
		}
	}
	return time.Time{}, nil
}

// reconsider applies the current policy after a write was interrupted. The write continues, unless the connection ends.
func (f *byteFlow) reconsider() (due time.Time, err error) {
	policy, err := f.currentPolicy()
	if err != nil {
		return time.Time{}, err
	}
	if f.synced != policy {
		if err := f.sync(policy); err != nil {
			return time.Time{}, err
		}
	}
	due = f.chain.Advance(time.Now())
	return due, f.conn.endBy(f.chain.Verdict())
}

// readOnce reads once, into the chain.
func (f *byteFlow) readOnce() error {
	data, buffer, err := f.reader.Read(f.src, f.conn.link.net.Limits.MaxBufferedBytes)
	f.received.Add(len(data))
	if p := f.conn.link.policy(); p != nil && p != f.synced { // the change must affect everything that is read after it
		if err := f.sync(p); err != nil {
			return err
		}
	}
	if len(data) > 0 {
		now := time.Now()
		f.chain.Push(now, toxic.Chunk{Data: data, Received: now, With: buffer})
	}
	f.noteEnd(err)
	return nil
}

// splice lets the kernel copy until an interruption.
func (f *byteFlow) splice() error {
	srcErr, dstErr := f.splicer.Copy(f.dst, f.src, &f.received, &f.sent, f.changed.Load)
	if dstErr != nil && !f.interrupted(dstErr) {
		return receiverGone(dstErr)
	}
	f.noteEnd(srcErr)
	return nil
}

// noteEnd puts the end of the stream into the chain, unless err is nil or comes from an interrupt or a deadline.
func (f *byteFlow) noteEnd(err error) {
	if err == nil || f.interrupted(err) {
		return
	}
	f.end = true
	if err = f.conn.endOf(f.pump, err); !isEOF(err) {
		f.broken = err
	}
	f.chain.Push(time.Now(), toxic.Chunk{Received: time.Now(), End: toxic.EndStream})
}
