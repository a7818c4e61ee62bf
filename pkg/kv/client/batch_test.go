package client

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// Single is a node of a release without batches. A write's key is a number, which becomes its revision; multiples of 7 are refused.
type Single struct {
	held, release chan struct{} // of the write with the key "held"
	writes        atomic.Int64
}

func (n *Single) Put(args *api.Args, reply *api.Reply) error {
	if string(args.Key) == "held" {
		close(n.held)
		<-n.release
		return nil
	}
	n.writes.Add(1)
	if reply.Revision, _ = strconv.ParseUint(string(args.Key), 10, 64); reply.Revision%7 == 0 {
		reply.Error = "precondition_failed"
	}
	return nil
}

// Batching also has Batch.
type Batching struct {
	Single
	batched atomic.Int64
	fail    func() error // called before the writes of a batch; may be nil
}

func (n *Batching) Batch(args *api.BatchArgs, reply *api.BatchReply) error {
	reply.MaxWrites, reply.MaxBytes = 4, 200
	writes, err := api.ParseWrites(args.Writes, int(reply.MaxWrites))
	if err != nil || len(args.Writes) > int(reply.MaxBytes) {
		return fmt.Errorf("%d bytes: %w", len(args.Writes), err)
	}
	if n.batched.Add(int64(len(writes))); len(writes) > 0 && n.fail != nil {
		if err := n.fail(); err != nil {
			return err
		}
	}
	for _, w := range writes {
		var one api.Reply
		_ = n.Put(&w.Args, &one)
		reply.Replies = api.AppendReply(reply.Replies, &one)
	}
	return nil
}

// busyClient returns a client that has one write under way until the test ends, so that no further write is alone.
func busyClient(t *testing.T, service any, n *Single) (*Client, context.Context) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n.held, n.release = make(chan struct{}), make(chan struct{})
	server := wire.NewServer(wire.ServerOptions{})
	if err := server.Register(api.Service, service); err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() { _ = server.Serve(listener) })
	t.Cleanup(func() { close(n.release); _ = server.Close(); running.Wait() })
	c, ctx := startClient(t, Options{Addresses: []string{listener.Addr().String()}})
	running.Go(func() { _, _ = c.Put(ctx, "held", nil) })
	<-n.held
	return c, ctx
}

// untilBatched repeats a write until one has gone in a batch, and returns its error.
func untilBatched(ctx context.Context, c *Client, n *Batching) (err error) {
	for n.batched.Load() == 0 && ctx.Err() == nil {
		_, err = c.Put(ctx, "1", nil)
	}
	return err
}

func writeAtOnce(ctx context.Context, t *testing.T, c *Client, n *Single) {
	const count = 200
	before := n.writes.Load()
	var callers sync.WaitGroup
	for i := range uint64(count) {
		callers.Go(func() {
			revision, err := c.Put(ctx, fmt.Sprint(i), make([]byte, i%60))
			if i%7 == 0 && !errors.Is(err, ErrConflict) || i%7 != 0 && (err != nil || revision != i) {
				t.Errorf("write %d: revision %d, %v", i, revision, err)
			}
		})
	}
	callers.Wait()
	if got := n.writes.Load() - before; got != count {
		t.Errorf("the node got %d writes, want %d", got, count)
	}
}

func TestClient_EachWriteOfABatchGetsItsOwnReply(t *testing.T) {
	n := new(Batching)
	c, ctx := busyClient(t, n, &n.Single)
	if err := untilBatched(ctx, c, n); err != nil {
		t.Fatal(err)
	}
	writeAtOnce(ctx, t, c, &n.Single)
	if got := n.batched.Load(); got < 100 || got > 190 {
		t.Errorf("%d writes went in batches; the small ones should, and the large ones should not", got)
	}
}

func TestClient_WritesOneByOneToAnOlderNode(t *testing.T) {
	n := new(Single)
	c, ctx := busyClient(t, n, n)
	writeAtOnce(ctx, t, c, n)
	writeAtOnce(ctx, t, c, n)
}

func TestClient_FailedBatchHasAnUnknownOutcome(t *testing.T) {
	n := &Batching{fail: func() error { return errors.New("the reply is too large") }}
	c, ctx := busyClient(t, n, &n.Single)
	if err := untilBatched(ctx, c, n); !errors.Is(err, ErrOutcomeUnknown) || n.batched.Load() != 1 {
		t.Errorf("%v after %d tries", err, n.batched.Load())
	}
}

func TestClient_CallerLeavesABatch(t *testing.T) {
	n := new(Batching)
	c, ctx := busyClient(t, n, &n.Single)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	n.fail = func() error { cancel(); <-n.release; return nil }
	if err := untilBatched(ctx, c, n); !errors.Is(err, ErrOutcomeUnknown) || !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}
