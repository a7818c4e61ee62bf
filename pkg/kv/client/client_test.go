package client

import (
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"whitewater/pkg/bearer"
	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// Node answers calls with the replies that a test has prepared.
type Node struct {
	address string
	called  chan struct{} // gets a value after a call, if it has room
	mu      sync.Mutex    // guards the fields below
	replies []api.Reply
	calls   []api.Args
}

func (n *Node) answer(args *api.Args, reply *api.Reply) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.calls = append(n.calls, *args)
	select {
	case n.called <- struct{}{}:
	default:
	}
	if len(n.replies) == 0 {
		return nil
	}
	*reply, n.replies = n.replies[0], n.replies[1:]
	return nil
}

func (n *Node) Put(args *api.Args, reply *api.Reply) error { return n.answer(args, reply) }

func (n *Node) Get(args *api.Args, reply *api.Reply) error { return n.answer(args, reply) }

func (n *Node) CreateSession(args *api.Args, reply *api.Reply) error { return n.answer(args, reply) }

func startNode(t *testing.T, token bearer.Token, replies ...api.Reply) *Node {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n := &Node{address: listener.Addr().String(), called: make(chan struct{}, 1), replies: replies}
	server := wire.NewServer(wire.ServerOptions{Authenticate: api.Admit(token)})
	if err := server.Register(api.Service, n); err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // it always returns ErrServerClosed
	t.Cleanup(func() { server.Close(); serving.Wait() })
	return n
}

func startClient(t *testing.T, o Options, nodes ...*Node) (*Client, context.Context) {
	t.Helper()
	for _, n := range nodes {
		o.Addresses = append(o.Addresses, n.address)
	}
	c, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	t.Cleanup(func() { cancel(); c.Close() })
	return c, ctx
}

// A write is sent again only if it had no effect, and goes to the leader that a node names.
func TestClient_Put(t *testing.T) {
	t.Parallel()
	leader := startNode(t, "", api.Reply{Revision: 7}, api.Reply{Revision: 7})
	for name, test := range map[string]struct {
		replies []api.Reply
		err     error
		calls   int // at the first node
	}{
		"done":            {[]api.Reply{{Revision: 7}}, nil, 1},
		"no leader yet":   {[]api.Reply{{Error: "no_leader"}, {Error: "no_leader"}, {Revision: 7}}, nil, 3},
		"disk full":       {[]api.Reply{{Error: "disk_full"}, {Error: "not_leader", Leader: leader.address}}, nil, 2},
		"leader":          {[]api.Reply{{Error: "not_leader", Leader: leader.address}}, nil, 1},
		"unknown":         {[]api.Reply{{Error: "timeout", Unknown: true}}, ErrOutcomeUnknown, 1},
		"node stopped":    {[]api.Reply{{Error: "stopping", Unknown: true}}, ErrOutcomeUnknown, 1},
		"another's write": {[]api.Reply{{Error: "precondition_failed", Revision: 5}}, ErrConflict, 1},
	} {
		t.Run(name, func(t *testing.T) {
			node := startNode(t, "", test.replies...)
			c, ctx := startClient(t, Options{}, node)
			revision, err := c.Put(ctx, "k", []byte("v"))
			if !errors.Is(err, test.err) || (test.err == nil) != (revision == 7) {
				t.Errorf("revision %d, %v", revision, err)
			}
			if refused, ok := errors.AsType[*Error](err); ok && refused.Revision != test.replies[0].Revision {
				t.Errorf("the error has revision %d", refused.Revision)
			}
			if len(node.calls) != test.calls {
				t.Errorf("%d calls, want %d", len(node.calls), test.calls)
			}
		})
	}
}

// A write of a session is sent again after any failure, with the same number, so that it takes effect once.
func TestSession_Repeats(t *testing.T) {
	t.Parallel()
	node := startNode(t, "", api.Reply{Session: 3}, api.Reply{Error: "timeout", Unknown: true}, api.Reply{Revision: 9}, api.Reply{Revision: 10})
	c, ctx := startClient(t, Options{}, node)
	s, err := c.NewSession(ctx)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []uint64{9, 10} {
		if revision, err := s.Put(ctx, "k", nil); revision != want || err != nil {
			t.Errorf("revision %d, %v, want %d", revision, err, want)
		}
	}
	var sent []uint64
	for _, call := range node.calls[1:] {
		if call.Session != 3 {
			t.Errorf("session %d, want 3", call.Session)
		}
		sent = append(sent, call.Sequence)
	}
	if !slices.Equal(sent, []uint64{1, 1, 2}) {
		t.Errorf("sequence numbers %v", sent)
	}
}

// A call moves on from a node that does not answer. A write that may have had its effect does not, but the next call does.
func TestClient_OtherNodes(t *testing.T) {
	t.Parallel()
	silent, err := net.Listen("tcp", "127.0.0.1:0") // it accepts connections, and reads nothing
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	node := startNode(t, "", slices.Repeat([]api.Reply{{Value: []byte("v"), Revision: 2}}, 1000)...) // a slow answer is asked for again
	c, ctx := startClient(t, Options{Addresses: []string{silent.Addr().String()}, RetryAfter: 20 * time.Millisecond}, node)
	if item, err := c.Get(ctx, "k"); err != nil || string(item.Value) != "v" || item.Revision != 2 {
		t.Errorf("%+v, %v", item, err)
	}

	c, ctx = startClient(t, Options{Addresses: []string{silent.Addr().String()}}, node)
	short, cancel := context.WithTimeout(ctx, 20*time.Millisecond)
	defer cancel()
	if _, err := c.Put(short, "k", nil); err == nil {
		t.Error("a write without an answer succeeded")
	}
	if _, err := c.Put(ctx, "k", nil); err != nil {
		t.Errorf("the write after it: %v", err)
	}
}

func TestClient_Token(t *testing.T) {
	t.Parallel()
	const secret = bearer.Token("0123456789abcdef")
	node := startNode(t, secret, api.Reply{Revision: 1})
	for token, want := range map[bearer.Token]error{secret: nil, secret + "0": api.ErrUnauthorized} {
		c, ctx := startClient(t, Options{Token: token}, node)
		if _, err := c.Put(ctx, "k", nil); !errors.Is(err, want) {
			t.Errorf("with %q: %v, want %v", token, err, want)
		}
	}
	c, ctx := startClient(t, Options{}, node)
	if _, err := c.Put(ctx, "k", nil); err == nil || !strings.Contains(err.Error(), "token") {
		t.Errorf("without a token: %v", err)
	}
	if len(node.calls) != 1 {
		t.Errorf("%d calls reached the node, want 1", len(node.calls))
	}
}

func TestNew_Invalid(t *testing.T) {
	t.Parallel()
	for text, addresses := range map[string][]string{"at least one node": nil, `"n1"`: {"127.0.0.1:1", "n1"}} {
		if _, err := New(Options{Addresses: addresses}); err == nil || !strings.Contains(err.Error(), text) {
			t.Errorf("%q: %v", addresses, err)
		}
	}
}

// A write that Close interrupts may still be applied.
func TestClient_CloseDuringWrite(t *testing.T) {
	t.Parallel()
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	c, ctx := startClient(t, Options{Addresses: []string{silent.Addr().String()}})
	result := make(chan error, 1)
	go func() {
		_, err := c.Put(ctx, "k", nil)
		result <- err
	}()
	conn, err := silent.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := conn.Read(make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	if err := <-result; !errors.Is(err, ErrOutcomeUnknown) {
		t.Errorf("got %v, want ErrOutcomeUnknown", err)
	}
}

// A write that waits for the session's previous write ends with its own context, and is not sent.
func TestSession_WaitEndsWithContext(t *testing.T) {
	t.Parallel()
	replies := append([]api.Reply{{Session: 3}}, slices.Repeat([]api.Reply{{Error: "no_leader"}}, 5000)...)
	node := startNode(t, "", replies...)
	c, ctx := startClient(t, Options{RetryAfter: time.Minute}, node)
	s, err := c.NewSession(ctx)
	if err != nil {
		t.Fatal(err)
	}
	<-node.called
	var first sync.WaitGroup
	first.Go(func() { _, _ = s.Put(t.Context(), "first", nil) }) // it retries until the test ends
	t.Cleanup(first.Wait)
	<-node.called

	short, cancel := context.WithTimeout(ctx, time.Millisecond)
	defer cancel()
	if _, err := s.Put(short, "second", nil); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, ErrOutcomeUnknown) || ctx.Err() != nil {
		t.Errorf("got %v, want DeadlineExceeded at once (the test's context: %v)", err, ctx.Err())
	}
}
