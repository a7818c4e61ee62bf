package client

import (
	"context"
	"errors"
	"fmt"
	"runtime"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// batch is one call of Batch.
type batch struct {
	writes  []byte
	count   int
	waiting int // callers whose contexts have not ended

	abandon context.CancelFunc
	done    chan struct{} // closed when replies or err is set
	replies []api.Reply
	err     error
}

// writeMethod returns 0 for a method that no batch can hold.
func writeMethod(name string) api.WriteMethod {
	switch name {
	case "Put":
		return api.Put
	case "CompareAndSet":
		return api.CompareAndSet
	case "Append":
		return api.Append
	case "Delete":
		return api.Delete
	}
	return 0
}

// join copies a write into the open batch, or into a new one. It returns nil if the write must go alone.
func (n *node) join(method api.WriteMethod, args *api.Args) (b *batch, place int) {
	limits, size := n.knownLimits(), sizeOf(args)+api.WriteOverhead
	if limits == nil || limits.MaxWrites < 2 || size > int(limits.MaxBytes/2) {
		return nil, 0
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if b = n.open; b == nil || b.count >= int(limits.MaxWrites) || len(b.writes)+size > int(limits.MaxBytes) {
		call, abandon := context.WithCancel(context.Background())
		b = &batch{abandon: abandon, done: make(chan struct{})}
		n.open = b
		go n.send(call, b)
	}
	b.writes = api.AppendWrite(b.writes, method, args)
	b.count++
	b.waiting++
	return b, b.count - 1
}

// send closes a batch and makes its call.
func (n *node) send(ctx context.Context, b *batch) {
	defer close(b.done)
	defer b.abandon()
	runtime.Gosched() // lets runnable goroutines join
	n.mu.Lock()
	if n.open == b {
		n.open = nil
	}
	n.mu.Unlock()
	var reply api.BatchReply
	err := n.Call(ctx, api.Service+".Batch", api.BatchArgs{Writes: b.writes}, &reply, nil)
	if err == nil {
		b.replies, err = api.ParseReplies(reply.Replies, b.count)
	}
	b.err = batchError(err)
}

// batchError returns the error for each write of a batch that has failed as a whole. A node that refuses the batch has not refused its
// writes, so its answer must not be taken for theirs.
func batchError(err error) error {
	switch _, answered := errors.AsType[*wire.Error](err); {
	case errors.Is(err, wire.ErrUnknownMethod): // an older release has taken the address
		return &wire.UnreachableError{Cause: errors.New(err.Error())}
	case answered && !unauthorized(err):
		return fmt.Errorf("%w: %s", api.ErrBadBatch, err.Error())
	}
	return err
}

// await returns the reply to one write of a batch. The last caller that stops waiting abandons the call.
func (n *node) await(ctx context.Context, b *batch, place int) (*api.Reply, error) {
	select {
	case <-b.done:
		if b.err != nil {
			return nil, b.err
		}
		return &b.replies[place], nil
	case <-ctx.Done():
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if b.waiting--; b.waiting == 0 {
		if b.abandon(); n.open == b {
			n.open = nil
		}
	}
	return nil, ctx.Err()
}
