package client

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// node calls one node. Writes that are ready at the same time go in one call of Batch, if the node has that method.
type node struct {
	*wire.Client
	writing atomic.Int64 // writes that are under way
	// limits belong to the present connection, because the node may come back as another release or with other settings. nil: not asked
	// yet. Zero limits allow no batch.
	limits atomic.Pointer[api.BatchReply]

	mu   sync.Mutex // guards open, and the fields of a batch down to waiting
	open *batch     // writes can still join it; nil: none
}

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

func newNode(options wire.ClientOptions) *node {
	n := new(node)
	options.Metrics.State = func(state wire.ConnState) {
		if state != wire.Connected {
			n.limits.Store(nil)
		}
	}
	n.Client = wire.NewClient(options)
	return n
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

// call sends one request. A write that is alone does not wait for others.
func (n *node) call(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	if write := writeMethod(method); write != 0 && ctx.Err() == nil {
		defer n.writing.Add(-1)
		if n.writing.Add(1) > 1 {
			if b, place := n.join(ctx, write, args); b != nil {
				return n.await(ctx, b, place)
			}
		}
	}
	reply := new(api.Reply)
	return reply, n.Call(ctx, api.Service+"."+method, args, reply, nil)
}

// join copies a write into the open batch, or into a new one. It returns nil if the write must go alone.
func (n *node) join(ctx context.Context, method api.WriteMethod, args *api.Args) (b *batch, place int) {
	limits, size := n.knownLimits(ctx), len(args.Key)+len(args.Value)+api.WriteOverhead
	if limits.MaxWrites < 2 || size > int(limits.MaxBytes/2) {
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

// knownLimits returns the node's limits for batches. The first caller on a connection starts to ask for them; until the answer is there,
// they are zero.
func (n *node) knownLimits(ctx context.Context) *api.BatchReply {
	if limits := n.limits.Load(); limits != nil {
		return limits
	}
	none := new(api.BatchReply)
	if n.limits.CompareAndSwap(nil, none) {
		go func() { // it ends with the connection at the latest
			var limits api.BatchReply
			if err := n.Call(context.WithoutCancel(ctx), api.Service+".Batch", api.BatchArgs{}, &limits, nil); err == nil {
				n.limits.CompareAndSwap(none, &limits)
			} else if _, answered := errors.AsType[*wire.Error](err); !answered {
				n.limits.CompareAndSwap(none, nil)
			}
		}()
	}
	return none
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
	case answered || errors.Is(err, wire.ErrFrameTooLarge):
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
