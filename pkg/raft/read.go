package raft

import (
	"context"
	"runtime"
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// readBatch groups the ReadIndex calls that share one call of protocol.Node.Read. Replica.mu guards it until done is closed.
type readBatch struct {
	id      uint64      // id of the protocol's read; 0: it has not begun
	callers []time.Time // start times of the calls that are still waiting
	result  protocol.ReadResult
	done    chan struct{} // closed when result is set
}

// reads holds the waiting ReadIndex calls. A new call always joins the next batch, never the one in flight. A write may have completed
// since the batch in flight got its read index, and the new call must see that write.
type reads struct {
	inflight *readBatch // nil: none
	next     *readBatch // begins when no batch is in flight; nil: none
}

// ready reports whether the next batch can begin.
func (r reads) ready() bool { return r.next != nil && r.inflight == nil }

// waiting returns the number of calls.
func (r reads) waiting() int {
	count := 0
	for _, batch := range []*readBatch{r.inflight, r.next} {
		if batch != nil {
			count += len(batch.callers)
		}
	}
	return count
}

// ReadIndex begins a linearizable read (§8, thesis §6.4) on any member. Serve the read once the state machine has applied the returned
// index. Errors: ErrNoLeader, ErrNotLeader if leadership was lost meanwhile, ErrStopped, the context's error.
func (r *Replica) ReadIndex(ctx context.Context) (protocol.Index, error) {
	began := time.Now()
	batch, err := r.joinReads(began)
	if err != nil {
		return 0, err
	}
	if _, err := await(ctx, r, batch.done); err != nil {
		r.leaveReads(batch, began, err)
		return 0, err
	}
	return batch.result.Index, batch.result.Err
}

// joinReads adds a call to the next batch. Errors: ErrStopped.
func (r *Replica) joinReads(began time.Time) (*readBatch, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return nil, ErrStopped
	}
	if r.reads.next == nil {
		r.reads.next = &readBatch{done: make(chan struct{})}
		r.wakeReader()
	}
	batch := r.reads.next
	batch.callers = append(batch.callers, began)
	return batch, nil
}

// leaveReads removes a call that stopped waiting. If no call is left, it discards the batch and cancels its read if that has begun.
func (r *Replica) leaveReads(batch *readBatch, began time.Time, cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if batch != r.reads.inflight && batch != r.reads.next {
		return // the batch has just ended
	}
	i := slices.IndexFunc(batch.callers, began.Equal)
	batch.callers = slices.Delete(batch.callers, i, i+1)
	r.stats.readsEnded(protocol.ReadResult{Err: cause}, time.Now(), began)
	switch {
	case len(batch.callers) > 0:
	case batch == r.reads.next:
		r.reads.next = nil
	default:
		r.node.CancelRead(batch.id)
		r.reads.inflight = nil
		r.wakeReader()
	}
}

// wakeReader signals runReader if a batch can begin.
func (r *Replica) wakeReader() {
	if r.reads.ready() {
		r.readsReady.raise()
	}
}

// runReader gives one batch after another to the protocol.
func (r *Replica) runReader() {
	for {
		select {
		case <-r.readsReady:
			runtime.Gosched()        // lets runnable goroutines add their reads to the same batch
			_ = r.step(r.beginReads) // fails only with ErrStopped, which the waiting calls detect themselves
		case <-r.ctx.Done():
			return
		}
	}
}

// beginReads begins the next batch, unless all its callers have stopped waiting.
func (r *Replica) beginReads(n *protocol.Node, now time.Time) protocol.Output {
	if !r.reads.ready() {
		return protocol.Output{}
	}
	r.lastRequestID++
	r.reads.next.id = r.lastRequestID
	r.reads = reads{inflight: r.reads.next}
	return n.Read(now, r.lastRequestID)
}

// endReads gives a result of the protocol to the batch in flight.
func (r *Replica) endReads(now time.Time, result protocol.ReadResult) {
	batch := r.reads.inflight
	if batch == nil || batch.id != result.ID {
		return
	}
	r.stats.readsEnded(result, now, batch.callers...)
	batch.result, r.reads.inflight = result, nil
	close(batch.done)
	r.wakeReader()
}
