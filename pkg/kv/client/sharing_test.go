package client

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// Limited is a node that closes a connection after a call far above its limits, as raftnode does. A write to the key "held" waits.
type Limited struct {
	keyBytes, valueBytes int
	older                bool // it does not report the limits of keys and values
	held, release        chan struct{}
	dials                atomic.Int64
}

func (n *Limited) Put(args *api.Args, _ *api.Reply) error {
	if string(args.Key) == "held" {
		n.held <- struct{}{}
		<-n.release
	}
	return nil
}

func (n *Limited) Get(_ *api.Args, reply *api.Reply) error {
	reply.Value = make([]byte, n.valueBytes)
	return nil
}

func (n *Limited) Batch(_ *api.BatchArgs, reply *api.BatchReply) error {
	if !n.older {
		reply.MaxKeyBytes, reply.MaxValueBytes = uint32(n.keyBytes), uint32(n.valueBytes)
	}
	return nil
}

// share returns a client of the node, and of a second one that must never be called. Another caller has a write under way. It must
// succeed at the end of the test.
func share(t *testing.T, n *Limited) (*Client, context.Context) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n.held, n.release = make(chan struct{}, 8), make(chan struct{})
	server := wire.NewServer(wire.ServerOptions{Limits: wire.Limits{MaxFrameBytes: n.keyBytes + n.valueBytes + 4<<10}})
	if err := server.Register(api.Service, n); err != nil {
		t.Fatal(err)
	}
	var serving, writing sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) })
	t.Cleanup(func() { _ = server.Close(); serving.Wait() })
	first := listener.Addr().String()
	c, ctx := startClient(t, Options{Addresses: []string{first, "follower:1"}, RetryAfter: time.Hour})
	c.search = func(context.Context, *node) {} // its dials would count below
	c.dial = func(ctx context.Context, address string) (net.Conn, error) {
		if n.dials.Add(1); address != first {
			t.Error("the client has left a healthy node")
			return nil, net.ErrClosed
		}
		return c.dialTCP(ctx, address)
	}
	writing.Go(func() {
		if _, err := c.Put(ctx, "held", nil); err != nil {
			t.Errorf("the write of another caller: %v", err)
		}
	})
	<-n.held
	t.Cleanup(func() {
		if _, err := c.Put(ctx, "k", nil); err != nil {
			t.Errorf("a later write: %v", err)
		}
		close(n.release)
		writing.Wait()
	})
	return c, ctx
}

func TestShared_EndedContext(t *testing.T) {
	t.Parallel()
	n := &Limited{keyBytes: 8, valueBytes: 8}
	c, ctx := share(t, n)
	expired, cancel := context.WithDeadline(ctx, time.Unix(1, 0))
	defer cancel()
	if _, err := c.Put(expired, "k", nil); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, ErrOutcomeUnknown) {
		t.Errorf("a write that was never sent: %v", err)
	}
	cancelled, cancel := context.WithCancel(ctx)
	go func() { <-n.held; cancel() }()
	if _, err := c.Put(cancelled, "held", nil); !errors.Is(err, context.Canceled) || !errors.Is(err, ErrOutcomeUnknown) {
		t.Errorf("a write that was sent: %v", err)
	}
	if _, err := c.Get(cancelled, "k"); !errors.Is(err, context.Canceled) {
		t.Errorf("a read: %v", err)
	}
}

func TestShared_TooLarge(t *testing.T) {
	t.Parallel()
	n := &Limited{keyBytes: 8, valueBytes: 8 << 10}
	c, ctx := share(t, n)
	large := make([]byte, 64<<10)
	_, value := c.Put(ctx, "k", large)
	_, read := c.Get(ctx, string(large))
	for _, err := range []error{value, read, c.Delete(ctx, string(large), 0)} {
		if refused, ok := errors.AsType[*Error](err); !ok || refused.Code != "too_large" || errors.Is(err, ErrOutcomeUnknown) {
			t.Errorf("got %v, want a refusal", err)
		}
	}
	if _, err := c.Put(ctx, "12345678", large[:n.valueBytes]); err != nil || n.dials.Load() != 1 {
		t.Errorf("the largest write: %v, after %d dials", err, n.dials.Load())
	}
}

func TestShared_TooLargeForAnOlderNode(t *testing.T) {
	t.Parallel()
	n := &Limited{keyBytes: 8, valueBytes: 8 << 10, older: true}
	c, ctx := share(t, n)
	for range 3 {
		if _, err := c.Put(ctx, "k", make([]byte, n.valueBytes)); err != nil || n.dials.Load() != 2 {
			t.Errorf("only the first large write needs its own connection: %v, after %d dials", err, n.dials.Load())
		}
	}
	if _, err := c.Put(ctx, "k", make([]byte, 64<<10)); !errors.Is(err, ErrOutcomeUnknown) {
		t.Errorf("the node has closed the connection: %v", err)
	}
}

func TestShared_ValueAboveTheUsualFrame(t *testing.T) {
	t.Parallel()
	n := &Limited{keyBytes: 8, valueBytes: wire.Limits{}.WithDefaults().MaxFrameBytes + 1}
	c, ctx := share(t, n)
	item, err := c.Get(ctx, "k")
	if err != nil || len(item.Value) != n.valueBytes {
		t.Fatalf("read %d bytes: %v", len(item.Value), err)
	}
	if _, err := c.Put(ctx, "k", item.Value); err != nil {
		t.Error(err)
	}
}

// A refusal of one write by the leader is no reason to try another node.
func TestClient_StaysWithTheLeader(t *testing.T) {
	t.Parallel()
	leader := startNode(t, "", api.Reply{Error: "overloaded"}, api.Reply{Error: "disk_full"}, api.Reply{Error: "transferring"})
	follower := startNode(t, "")
	c, ctx := startClient(t, Options{}, leader, follower)
	if _, err := c.Put(ctx, "k", nil); err != nil || len(follower.calls) > 0 {
		t.Errorf("%v, after %d calls of the follower", err, len(follower.calls))
	}
}

// Callers with short deadlines leave a frozen node, although none of them waits for as long as RetryAfter.
func TestClient_ImpatientCallersLeaveAFrozenNode(t *testing.T) {
	t.Parallel()
	frozen, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer frozen.Close()
	node := startNode(t, "")
	c, ctx := startClient(t, Options{Addresses: []string{frozen.Addr().String()}, RetryAfter: 200 * time.Millisecond}, node)
	for len(node.called) == 0 && ctx.Err() == nil {
		short, cancel := context.WithTimeout(ctx, 10*time.Millisecond)
		_, _ = c.Put(short, "k", nil)
		cancel()
	}
	if ctx.Err() != nil {
		t.Error("no write has reached the second node")
	}
}

func TestSession_Outcome(t *testing.T) {
	t.Parallel()
	lost := api.Reply{Error: "leadership_lost", Unknown: true}
	expired := api.Reply{Error: "session_expired", Unknown: true, Index: 9}
	for name, test := range map[string]struct {
		replies []api.Reply
		unknown bool
	}{
		"expired before the first try": {[]api.Reply{expired}, false},
		"expired after a lost try":     {[]api.Reply{lost, expired}, true},
		"refused after a lost try":     {[]api.Reply{lost, {Error: "too_large"}}, true},
		"stored result":                {[]api.Reply{lost, {Error: "precondition_failed", Index: 9}}, false},
		"a code of a later release":    {[]api.Reply{{Error: "new", Unknown: true}}, true},
	} {
		c, ctx := startClient(t, Options{RetryAfter: time.Hour}, startNode(t, "", append([]api.Reply{{Session: 3}}, test.replies...)...))
		s, err := c.NewSession(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := s.Put(ctx, "k", nil); err == nil || errors.Is(err, ErrOutcomeUnknown) != test.unknown {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Whatever a node sends in place of the reply, the write may have been executed, unless the node says that it was not.
func TestClient_OutcomeOfBadResponses(t *testing.T) {
	t.Parallel()
	failure := func(text string) func(uint32) []byte {
		return func(id uint32) []byte { return wire.AppendErrorResponse(nil, id, text) }
	}
	raw := func(text string) func(uint32) []byte { return func(uint32) []byte { return []byte(text) } }
	for name, test := range map[string]struct {
		response func(id uint32) []byte
		unknown  bool
	}{
		"another reply is too long": {raw("\x94\x01\x07\xc0\xdb\xff\xff\xff\xff"), true},
		"no frame":                  {raw("HTTP/1.1 400 Bad Request\r\n\r\n"), true},
		"the reply is too long":     {failure("too_large: reply"), true},
		"the method has failed":     {failure("error: any"), true},
		"no such method":            {failure("unknown_method: KV.Put"), false},
		"no token":                  {failure("unauthorized: send one"), false},
	} {
		c, ctx := startClient(t, Options{Addresses: []string{"n1:1"}})
		c.dial = func(context.Context, string) (net.Conn, error) {
			near, far := net.Pipe()
			go func() {
				if request, err := wire.NewScanner(far, wire.Limits{}).Next(); err == nil {
					_, _ = far.Write(test.response(request.ID)) // an error fails the call
				}
			}()
			return near, nil
		}
		if _, err := c.Put(ctx, "k", nil); err == nil || errors.Is(err, ErrOutcomeUnknown) != test.unknown || ctx.Err() != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Close does not hide the outcome of any write, whether it is queued or sent.
func TestClient_CloseAmongWrites(t *testing.T) {
	t.Parallel()
	node := startNode(t, "")
	c, ctx := startClient(t, Options{}, node)
	var refused sync.Map
	var callers sync.WaitGroup
	for caller := range 16 {
		callers.Go(func() {
			for i := 0; ; i++ {
				key := fmt.Sprint(caller, ".", i)
				if _, err := c.Put(ctx, key, nil); err != nil {
					refused.Store(key, !errors.Is(err, ErrOutcomeUnknown))
					return
				}
			}
		})
	}
	<-node.called
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	callers.Wait()
	node.mu.Lock()
	defer node.mu.Unlock()
	for _, call := range node.calls {
		if definite, _ := refused.Load(string(call.Key)); definite == true {
			t.Errorf("the write of %s has reached the node, but its error says that it has no effect", call.Key)
		}
	}
}
