package client

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// Member is a node that says who leads. Its writes wait until thawed is closed.
type Member struct {
	says   api.LeaderReply
	frozen bool // Leader waits too
	thawed chan struct{}
	writes atomic.Int64
	asked  atomic.Int64
}

func (m *Member) Leader(args *api.LeaderArgs, reply *api.LeaderReply) error {
	if m.frozen {
		<-m.thawed
	}
	if args.After >= m.says.Term {
		time.Sleep(10 * time.Millisecond) // a real node waits for a later leader
	}
	m.asked.Add(1)
	*reply = m.says
	return nil
}

func (m *Member) Put(*api.Args, *api.Reply) error {
	m.writes.Add(1)
	<-m.thawed
	return nil
}

func (m *Member) CreateSession(_ *api.Args, reply *api.Reply) error {
	reply.Session = 1
	return nil
}

// serve returns a new address of the member.
func (m *Member) serve(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := wire.NewServer(wire.ServerOptions{})
	if err := server.Register(api.Service, m); err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // it always returns ErrServerClosed
	t.Cleanup(func() { server.Close(); serving.Wait() })
	return listener.Addr().String()
}

// afterElection returns a client that calls a frozen node. Only a follower knows the address of the new leader.
func afterElection(t *testing.T) (c *Client, ctx context.Context, leader *Member) {
	old := &Member{frozen: true, thawed: make(chan struct{})}
	leader = &Member{says: api.LeaderReply{Node: "n2", Leads: true, Term: 2}, thawed: make(chan struct{})}
	close(leader.thawed)
	follower := &Member{says: api.LeaderReply{Node: "n3", Leader: leader.serve(t), Term: 2}}
	c, ctx = startClient(t, Options{Addresses: []string{old.serve(t), follower.serve(t)}, RetryAfter: time.Hour})
	t.Cleanup(func() { close(old.thawed) })
	return c, ctx, leader
}

func TestClient_APlainWriteEndsWhenAnotherNodeLeads(t *testing.T) {
	t.Parallel()
	c, ctx, leader := afterElection(t)
	_, err := c.Put(ctx, "k", nil)
	if !errors.Is(err, ErrOutcomeUnknown) || !strings.Contains(err.Error(), " leads") || leader.writes.Load() != 0 {
		t.Fatalf("the write ended with %v, and the new leader got it %d times", err, leader.writes.Load())
	}
	if _, err := c.Put(ctx, "k", nil); err != nil {
		t.Errorf("the next write: %v", err)
	}
}

func TestSession_AWriteFollowsTheNewLeader(t *testing.T) {
	t.Parallel()
	c, ctx, leader := afterElection(t)
	session, err := c.NewSession(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := session.Put(ctx, "k", nil); err != nil || leader.writes.Load() != 1 {
		t.Errorf("the write ended with %v, and the new leader got it %d times", err, leader.writes.Load())
	}
}

func TestClient_ASlowLeaderKeepsItsWrite_AlsoUnderTwoAddresses(t *testing.T) {
	t.Parallel()
	slow := &Member{says: api.LeaderReply{Node: "n1", Leads: true, Term: 1}, thawed: make(chan struct{})}
	c, ctx := startClient(t, Options{Addresses: []string{slow.serve(t), slow.serve(t)}})
	go func() {
		for slow.asked.Load() < 5 && pause(ctx, time.Millisecond) {
		}
		close(slow.thawed)
	}()
	if _, err := c.Put(ctx, "k", nil); err != nil {
		t.Error(err)
	}
}

// A large value on a narrow link keeps a follower silent for as long as it takes to arrive.
func TestClient_ASlowFollowerKeepsItsWrite(t *testing.T) {
	t.Parallel()
	leader := &Member{says: api.LeaderReply{Node: "n1", Leads: true, Term: 1}}
	follower := &Member{says: api.LeaderReply{Node: "n2", Leader: leader.serve(t), Term: 1}, thawed: make(chan struct{})}
	c, ctx := startClient(t, Options{Addresses: []string{follower.serve(t)}})
	c.search = func(ctx context.Context, silent *node) {
		s := &search{client: c, silent: silent, asked: map[string]bool{}}
		s.keepAsking(ctx, silent.options.Address) // first, because the machine may be busy
		s.include(ctx, follower.says.Leader)
		for leader.asked.Load() < 3 && pause(ctx, time.Millisecond) {
		}
		close(follower.thawed)
	}
	if _, err := c.Put(ctx, "k", nil); err != nil {
		t.Error(err)
	}
}
