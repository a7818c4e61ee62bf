package client

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// maxFrameBytes holds the largest key and value that any node can allow. A longer reply would close the connection for all callers.
const maxFrameBytes = 1<<30 + 2<<20

// node calls one node. Writes that are ready at the same time go in one call of Batch, if the node has that method.
type node struct {
	*wire.Client                    // the connection that callers share
	options      wire.ClientOptions // for a call that needs a connection of its own
	patience     time.Duration      // how long the node may send nothing
	leave        func()             // moves all callers to another node
	closed       context.Context    // ends with Close
	cancel       context.CancelCauseFunc

	begun, ended atomic.Int64  // count the calls
	called       chan struct{} // wakes watch

	writing  atomic.Int64 // writes that are under way
	received atomic.Int64 // bytes from the shared connection
	// limits belong to the present connection, because the node may come back as another release or with other settings. nil: not known.
	limits  atomic.Pointer[limits]
	silence atomic.Pointer[mark] // when the oldest unanswered call began; it is out of date once received has grown

	mu      sync.Mutex // guards the fields below, and the fields of a batch down to waiting
	open    *batch     // writes can still join it; nil: none
	probing *probe     // nil: none is under way
}

func newNode(address string, dial func(context.Context, string) (net.Conn, error), patience time.Duration, leave func()) *node {
	n := &node{patience: patience, leave: leave, called: make(chan struct{}, 1), options: wire.ClientOptions{
		Address: address, Dial: dial, BackoffMin: 5 * time.Millisecond, BackoffMax: maxPause, MaxPending: 1 << 16,
		Limits: wire.Limits{MaxFrameBytes: maxFrameBytes},
	}}
	n.closed, n.cancel = context.WithCancelCause(context.Background())
	shared := n.options
	shared.Metrics.Received = func(bytes int) { n.received.Add(int64(bytes)) }
	shared.Metrics.State = func(state wire.ConnState) {
		if state != wire.Connected {
			n.limits.Store(nil)
		}
	}
	n.Client = wire.NewClient(shared)
	return n
}

// Close ends all calls and connections.
func (n *node) Close() error {
	n.cancel(nil)
	return n.Client.Close()
}

// call sends one request, unless the node is silent or the request is above its limits. "alone" is true if the request had a connection
// of its own.
func (n *node) call(ctx context.Context, method string, args *api.Args) (reply *api.Reply, alone bool, err error) {
	n.beginCall()
	defer n.endCall()
	if n.isSilent() {
		if _, err := n.awaitProbe(ctx); err != nil {
			return nil, false, err
		}
	}
	if size := sizeOf(args); size > alwaysFits {
		limits, err := n.awaitLimits(ctx)
		if err != nil {
			return nil, false, err
		}
		if refusal := limits.refuse(args); refusal != nil {
			return refusal, false, nil
		}
		if !limits.fits(size) {
			if reply, err = n.callAlone(ctx, method, args); err == nil && reply.Error == "" {
				limits.accepted(size)
			}
			return reply, true, err
		}
	}
	reply, err = n.callShared(ctx, method, args)
	return reply, false, err
}

// callShared uses the shared connection. A write does not wait for others to fill a batch.
func (n *node) callShared(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	if write := writeMethod(method); write != 0 {
		defer n.writing.Add(-1)
		if n.writing.Add(1) > 1 {
			if b, place := n.join(write, args); b != nil {
				return n.await(ctx, b, place)
			}
		}
	}
	reply := new(api.Reply)
	return reply, n.Call(ctx, api.Service+"."+method, args, reply, nil)
}

// callAlone uses a new connection, so that no other call is delayed by the request, or fails if the node closes the connection.
func (n *node) callAlone(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	own := wire.NewClient(n.options)
	end := func() { _ = own.Close() } // it never fails
	defer end()
	defer context.AfterFunc(n.closed, end)()
	reply := new(api.Reply)
	return reply, own.Call(ctx, api.Service+"."+method, args, reply, nil)
}
