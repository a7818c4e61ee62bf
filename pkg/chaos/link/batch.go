package link

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// batch collects the frames that came with one read, so that they are sent with one write.
type batch struct {
	data   []byte
	frames []outgoing
}

// outgoing is a frame that is about to be written.
type outgoing struct {
	end      int    // where its bytes end in the batch
	call     uint32 // the id of a request in conn.calls; 0 for other frames
	received time.Time
	since    time.Time           // when the frame's last wait in a message fault ended; latency toxics count from then
	timing   prometheus.Observer // records the time from receiving the frame to writing it; nil: none
	after    []sighting          // trigger matches that are counted once the frame has been written
}

// observeTime reports how long the frame took.
func (o *outgoing) observeTime(now time.Time) {
	if o.timing != nil {
		o.timing.Observe(now.Sub(o.received).Seconds())
	}
}

const (
	fullBatch = 64 << 10      // bytes at which a batch is sent without waiting for more frames
	keptBatch = 2 * fullBatch // largest buffer that is kept for the next batch
)

func (b *batch) add(o outgoing, put func(dst []byte) []byte) {
	b.data = put(b.data)
	o.end = len(b.data)
	b.frames = append(b.frames, o)
}

func (b *batch) reset() {
	if cap(b.data) > keptBatch {
		b.data = nil
	}
	b.data = b.data[:0]
	clear(b.frames)
	b.frames = b.frames[:0]
}

// begins returns where the bytes of frame i begin.
func (b *batch) begins(i int) int {
	if i == 0 {
		return 0
	}
	return b.frames[i-1].end
}

// sendBatch writes the batch. If pump.interrupt stops the write, sendBatch completes the current frame. Then it checks again whether a
// partition drops the remaining frames.
func (f *frameFlow) sendBatch() error {
	b := &f.batch
	if len(b.frames) == 0 {
		return nil
	}
	defer b.reset()
	observed := 0
	for next := 0; next < len(b.frames); {
		passes, err := f.passes()
		if err != nil {
			return err
		}
		if !passes {
			for _, o := range b.frames[next:] {
				f.lose(o.call)
			}
			break
		}
		for ; observed < len(b.frames); observed++ {
			f.observed.forwarding(f.conn.calls, b.frames[observed].call)
		}
		next, err = f.writeFrames(next)
		if err = f.forgive(err); err != nil {
			return err
		}
	}
	return nil
}

// writeFrames writes the frames of the batch from index `first` on, until it is interrupted. It returns the index of the first frame that
// it has not begun.
func (f *frameFlow) writeFrames(first int) (next int, err error) {
	b := &f.batch
	at := b.begins(first)
	n, err := f.writeUntilInterrupted(b.data[at:])
	at += n
	for next = first; next < len(b.frames) && b.frames[next].end <= at; next++ {
	}
	interrupted := f.interrupted(err)
	if interrupted && at > b.begins(next) {
		if err = f.write(b.data[at:b.frames[next].end], f.reconsider); err == nil {
			next++
		}
	} else if interrupted {
		err = f.resume()
	}
	now := time.Now()
	for i := first; i < next; i++ {
		b.frames[i].observeTime(now)
		forwarded(b.frames[i].after)
	}
	return next, err
}
