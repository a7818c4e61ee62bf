package link

import (
	"errors"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/wire"
)

// frameFlow forwards one direction of a MsgpackRPC connection, frame by frame: requests upstream, responses downstream.
//
// While a partition cuts the direction, frameFlow reads frames and drops them, and does not pass on the end of the stream.
type frameFlow struct {
	*pump
	metrics   *linkMetrics
	scanner   *wire.Scanner
	readAt    time.Time       // when the bytes in the scanner's buffer were read
	policy    *Policy         // the policy that the flow read last; a newer one may exist
	ordinals  []fault.Ordinal // the current request's ordinals, for faults on requests
	delayed   delayQueue      // messages in Delay and Duplicate faults
	held      []*heldQueue    // messages in Reorder and Hold faults
	heldBytes int             // total cost of the messages in the held queues; see message.cost
	chain     toxic.Chain
	synced    *Policy // the policy that the chain follows
	batch     batch
	counters  map[frameKey]prometheus.Counter
	observed  *observed // nil: there is no observer
	begun     bool      // a frame has been received

	frames  uint64 // number of frames that have entered the chain
	passing uint64 // the frame whose slices are being forwarded; 0: none

	end      streamEnd
	peerGone bool // the destination is gone, and the sender must not see that until the partition heals
}

// streamEnd tracks how far the end of the stream has travelled: received, in the chain, or passed on. The zero value is a stream that has
// not ended.
type streamEnd struct {
	err    error // why reading has ended
	hidden bool  // the stream ended while the direction was cut, so the destination must not see the end
	queued bool  // the end is in the chain
	passed bool  // the end has been sent to the destination
}

func newFrameFlow(p *pump) *frameFlow {
	f := &frameFlow{pump: p, metrics: p.conn.link.metrics, counters: make(map[frameKey]prometheus.Counter), observed: newObserved(p)}
	f.scanner = wire.NewScanner(readerFunc(p.read), wire.Limits{MaxFrameBytes: p.conn.link.net.Limits.MaxFrameBytes})
	return f
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }

// run moves data. It returns nil once it has passed on the end of the stream.
func (f *frameFlow) run() error {
	defer f.discardHeld()
	for {
		wake, err := f.work()
		if err != nil || f.end.passed {
			return err
		}
		if f.mustWait() || f.end.err != nil {
			f.observed.pausing(f.end.err == nil)
			f.pause(wake)
			continue
		}
		if !f.prepareRead(wake) {
			continue
		}
		if err := f.readFrames(); err != nil {
			return err
		}
	}
}

// readFrames reads one frame and any others that are already buffered, and forwards them.
func (f *frameFlow) readFrames() error {
	f.observed.reading()
	frame, err := f.scanner.Next()
	f.observed.stopped()
	f.readAt = time.Now()
	switch {
	case err == nil:
		err = f.receive(frame)
	case f.interrupted(err):
		err = nil
	default:
		f.end.err, f.end.hidden = f.conn.endOf(f.pump, err), f.cutNow()
		if f.end.hidden {
			f.conn.log().Debug("end withheld until the partition heals")
		}
	}
	for err == nil && f.end.err == nil && f.scanner.Ready() && !f.changed.Load() && !f.mustWait() {
		if frame, err = f.scanner.Next(); err == nil {
			err = f.receive(frame)
		}
	}
	if sendErr := f.sendBatch(); sendErr != nil {
		return sendErr
	}
	switch {
	case isProtocolError(err):
		if begun := f.asTLS(); begun != nil {
			return begun
		}
		return f.rejectFrame(err)
	case f.end.err != nil:
		return nil // f.work passes on the end of the stream
	}
	return err
}

// work applies a new policy, forwards what is due, and returns the time at which more is due (zero: never).
func (f *frameFlow) work() (wake time.Time, err error) {
	if f.policy, err = f.currentPolicy(); err != nil {
		return time.Time{}, err
	}
	if f.dst == nil {
		if f.policy.Cut.Any() {
			f.end.hidden = f.end.hidden || f.end.err != nil
			return time.Time{}, nil
		}
		if f.end.err == nil {
			if f.dst, err = f.conn.connect(f.policy.Upstream); f.conn.isHidden(err) {
				f.end.err, f.end.hidden = err, true
				return time.Time{}, nil
			}
			if err != nil {
				return time.Time{}, err
			}
		}
	}
	if f.peerGone && !f.policy.cuts(f.dir.Opposite()) {
		return time.Time{}, errPeerGone
	}
	if f.synced != f.policy {
		f.sync()
	}
	if f.dir == downstream {
		if err := f.sendErrorResponses(); err != nil {
			return time.Time{}, err
		}
	}
	for _, send := range []func() error{f.sendDelayed, f.sendHeld, f.sendBatch, f.queueEnd} {
		if err := send(); err != nil {
			return time.Time{}, err
		}
	}
	due, err := f.flush()
	return earlier(f.nextDue(), due), err
}

// nextDue returns the earliest time at which a delay or a Reorder window ends; zero: never.
func (f *frameFlow) nextDue() (due time.Time) {
	if f.delayed.len() > 0 {
		due = f.delayed.next()
	}
	for _, l := range f.held {
		due = earlier(due, l.due)
	}
	return due
}

func (f *frameFlow) sync() {
	started := f.chain.Sync(time.Now(), f.policy.stream[f.dir], f.site())
	for _, t := range started {
		f.metrics.matched[t.Type].Inc()
	}
	f.delayed.endDelays(time.Now(), f.policy.Faults)
	f.synced = f.policy
}

// mustWait reports whether reading must pause because too many bytes are buffered.
func (f *frameFlow) mustWait() bool {
	held, chunks := f.delayed.bytes+f.heldBytes, f.delayed.len()
	if f.chain.Active() {
		held, chunks = held+f.chain.Held(), chunks+f.chain.Count()
	}
	if f.dir == upstream {
		held += f.conn.errorResponses.held()
	}
	return f.isFull(held, chunks)
}

// queueEnd puts the end of the stream into the chain once all delayed and held messages are gone.
func (f *frameFlow) queueEnd() error {
	if len(f.held) > 0 && f.conn.isPointless(f.dir, f.end.err) {
		f.discardHeld()
	}
	switch {
	case f.end.err == nil || f.end.queued:
		return nil
	case f.policy.cuts(f.dir):
		return nil // until the partition heals
	case f.end.hidden || f.dst == nil:
		return errPeerGone
	case f.delayed.len() > 0 || len(f.held) > 0:
		return nil
	}
	f.end.queued = true
	f.chain.Push(time.Now(), toxic.Chunk{Received: time.Now(), End: toxic.EndStream})
	return nil
}

// rejectFrame closes the connection because of a bad frame.
func (f *frameFlow) rejectFrame(err error) error {
	f.metrics.protocolErrors.Inc()
	f.conn.log().Warn("connection closed: bad frame", "direction", f.dir.String(), "peer", fmt.Sprint(f.src.RemoteAddr()), "err", err)
	f.conn.close(false, reasonBadFrame+err.Error())
	return errConnClosed
}

var (
	errWrongWay  = errors.New("received a response from the client or a request from the server")
	errUnknownID = errors.New("received a response with an unknown request id")
)

func isProtocolError(err error) bool {
	for _, bad := range []error{wire.ErrMalformed, wire.ErrFrameTooLarge, errWrongWay, errUnknownID, errTooManyCalls} {
		if errors.Is(err, bad) {
			return true
		}
	}
	return false
}

// emit sends one frame. `put` appends the frame's bytes to a buffer. The frame goes through the toxics if there are any, and
// otherwise into the batch.
func (f *frameFlow) emit(o outgoing, put func(dst []byte) []byte) error {
	if !f.chain.Active() {
		f.batch.add(o, put)
		if len(f.batch.data) >= fullBatch || o.after != nil {
			return f.sendBatch()
		}
		return nil
	}
	if err := f.sendBatch(); err != nil {
		return err
	}
	f.frames++
	f.chain.Push(time.Now(), toxic.Chunk{Data: put(nil), Received: o.since, Frame: f.frames, Begins: true, Call: o.call, With: o.after})
	_, err := f.flush()
	o.observeTime(time.Now())
	return err
}

// emitRaw is emit for a frame that the proxy has made.
func (f *frameFlow) emitRaw(frame []byte, received time.Time) error {
	return f.emit(outgoing{received: received, since: received}, func(dst []byte) []byte { return append(dst, frame...) })
}

// flush writes the chunks that have passed the toxics. It returns the time at which the next chunk is due, or zero if there is none.
func (f *frameFlow) flush() (due time.Time, err error) {
	for !f.end.passed {
		c, ok, due := f.chain.Pop(time.Now())
		for _, call := range f.chain.TakeLost() {
			f.conn.calls.end(call)
		}
		switch {
		case !ok:
			return due, nil
		case c.End == toxic.EndClose || c.End == toxic.EndReset || c.End == toxic.EndLast:
			return due, f.conn.endBy(c.End)
		case c.End == toxic.EndStream && f.policy.cuts(f.dir):
			f.end.queued = false // queueEnd waits until the partition heals
			return due, f.queueEnd()
		case c.End == toxic.EndStream:
			if err := f.sendBatch(); err != nil {
				return due, err
			}
			if !isEOF(f.end.err) {
				return due, f.end.err
			}
			f.end.passed = true
			f.conn.passEnd(f.pump)
		default:
			if err := f.deliver(c); err != nil {
				return due, err
			}
		}
	}
	return time.Time{}, nil
}

// deliver writes a frame that has passed the toxics, or a slice of one. The first slice decides for the whole frame: if a partition or a
// toxic drops it, the other slices are dropped, too.
func (f *frameFlow) deliver(c toxic.Chunk) error {
	if c.Begins {
		passes, err := f.passes()
		if err != nil {
			return err
		}
		if f.passing = c.Frame; !passes {
			f.passing = 0
			f.lose(c.Call)
		}
	}
	if f.passing != c.Frame {
		return nil
	}
	if c.Begins {
		f.observed.forwarding(f.conn.calls, c.Call)
	}
	if err := f.write(c.Data, f.reconsider); err != nil {
		return f.forgive(err)
	}
	after, _ := c.With.([]sighting)
	forwarded(after)
	return nil
}

// reconsider applies the current policy after a write was interrupted. The frame is always completed, unless the connection ends.
func (f *frameFlow) reconsider() (due time.Time, err error) {
	if f.policy, err = f.currentPolicy(); err != nil {
		return time.Time{}, err
	}
	if f.synced != f.policy {
		f.sync()
	}
	due = f.chain.Advance(time.Now())
	return due, f.conn.endBy(f.chain.Verdict())
}

// resume allows writes again after an interrupt between two frames. It marks the pump as changed, so that f.work handles the cause of the
// interrupt later.
func (f *frameFlow) resume() error {
	if _, err := f.reconsider(); err != nil {
		return err
	}
	f.allowWrites(time.Time{})
	f.markChanged()
	return nil
}

// sendErrorResponses sends the client the error responses that the upstream pump has queued.
func (f *frameFlow) sendErrorResponses() error {
	frames := f.conn.errorResponses.take()
	for _, frame := range frames {
		if err := f.emitRaw(frame, time.Now()); err != nil {
			return err
		}
	}
	if len(frames) > 0 {
		f.conn.notify(upstream)
	}
	return nil
}
