package transport

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

const (
	megabit       = 125_000 // bytes per second
	narrowTimeout = 600 * time.Millisecond
)

// stateless is a state machine whose snapshots the test makes.
type stateless struct{ commands }

func (stateless) Apply(context.Context, []protocol.Entry) error { return nil }

func (stateless) Restore(_ context.Context, _ protocol.Position, r io.Reader) error {
	_, err := io.Copy(io.Discard, r)
	return err
}

// narrowCluster has three voters with the default timeouts, and n4, which waits to be added and knows no address.
type narrowCluster struct {
	*testing.T
	net              *narrowNet
	members          map[protocol.NodeID]*member
	leader, follower protocol.NodeID
	term             protocol.Term
}

func runNarrow(t *testing.T, rate, buffered int, test func(*narrowCluster)) {
	synctest.Test(t, func(t *testing.T) {
		n := &narrowNet{rate: rate, buffered: buffered, ports: map[string]*port{}}
		t.Cleanup(n.relays.Wait)
		c := &narrowCluster{T: t, net: n, members: map[protocol.NodeID]*member{}}
		peers := map[protocol.NodeID]string{"n1": "n1", "n2": "n2", "n3": "n3", "n4": "n4"}
		for _, id := range peers {
			n.ports[id] = &port{net: n, id: id, incoming: make(chan net.Conn), closed: make(chan struct{})}
		}
		voters := []protocol.NodeID{"n1", "n2", "n3"}
		for _, id := range voters {
			c.start(id, voters, peers)
		}
		c.start("n4", nil, nil)
		time.Sleep(3 * time.Second)
		known := c.members["n1"].replica.Leader()
		c.leader = known.Leader
		c.term = known.Term
		c.follower = otherThan(c.leader)
		test(c)
	})
}

func (c *narrowCluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *narrowCluster) start(id protocol.NodeID, voters []protocol.NodeID, peers map[protocol.NodeID]string) {
	log, found, err := storage.Open(storage.Options{Dir: c.TempDir(), NodeID: id})
	c.must(err)
	port := c.net.ports[string(id)]
	m := &member{served: make(chan error, 1)}
	m.transport = New(Options{
		ID: id, Directory: found.DirectoryID, Address: port.id, Peers: peers, Security: dialler{port},
		Timing: Timing{ElectionTimeout: narrowTimeout},
	})
	m.replica, err = raft.New(raft.Options{
		Options: protocol.Options{
			ID: id, Members: voters, Identity: protocol.Identity{Directory: found.DirectoryID},
			Rand: rand.New(rand.NewPCG(uint64(id[1]), 1)), SnapshotKeep: -1,
			DisablePreVote: true, // so that each expired timer shows in the term
		},
		Transport: m.transport, Storage: memory{}, Snapshots: log, StateMachine: stateless{},
	})
	c.must(err)
	go func() { m.served <- m.transport.Serve(port, m.replica) }()
	c.members[id] = m
	c.Cleanup(func() {
		m.stop(c.T)
		c.must(log.Close())
	})
}

func (c *narrowCluster) propose(count, size int) {
	for range count {
		_, err := c.members[c.leader].replica.Propose(make([]byte, size))
		c.must(err)
		time.Sleep(time.Millisecond)
	}
}

func (c *narrowCluster) await(what string, limit time.Duration, done func() bool) {
	c.Helper()
	for began := time.Now(); !done(); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > limit {
			c.Fatalf("%s takes longer than %v", what, limit)
		}
	}
}

// wantTransfer checks that a node gets the leader's log at nearly the link's rate, only once, and without an election.
func (c *narrowCluster) wantTransfer(to protocol.NodeID, size int) {
	c.Helper()
	leader := c.members[c.leader]
	last := leader.replica.Status().LastIndex
	needed := time.Duration(size) * time.Second / time.Duration(c.net.rate)
	c.await("the transfer", needed*6/5, func() bool { return c.members[to].replica.Status().LastIndex >= last })
	time.Sleep(time.Second)
	if sent := c.net.ports[string(to)].bytes.Load(); sent > int64(size)*6/5 {
		c.Errorf("%d bytes were sent for %d", sent, size)
	}
	if now := leader.replica.Leader(); !now.Self || now.Term != c.term {
		c.Errorf("the leader of term %d now knows %+v", c.term, now)
	}
	if _, peak := leader.replica.HeartbeatRate(); peak > 10 {
		c.Errorf("%d heartbeats in a second", peak)
	}
	if slow, found := leader.transport.SlowestPeer(); found {
		c.Errorf("needless advice: %+v", slow)
	}
}

func TestNarrowLink_CarriesEntries(t *testing.T) {
	for name, row := range map[string]struct{ rate, buffered, count, size int }{
		"large entries":             {megabit, 100, 4, 500_000},
		"many small entries":        {megabit, 100, 100, 13_000},
		"past the limits of frames": {megabit / 10, 0, 3, 450_000},
	} {
		t.Run(name, func(t *testing.T) {
			runNarrow(t, row.rate, row.buffered, func(c *narrowCluster) {
				c.propose(row.count, row.size)
				c.propose(1, 1)
				c.wantTransfer(c.follower, row.count*row.size)
			})
		})
	}
}

func TestNarrowLink_CarriesASnapshotToAJoiningNode(t *testing.T) {
	runNarrow(t, megabit, 100, func(c *narrowCluster) {
		const size = 1_000_000
		leader := c.members[c.leader].replica
		c.must(leader.Snapshot(leader.Status().CommitIndex, make([]byte, size)))
		time.Sleep(time.Second)
		add := protocol.Change{Add: []protocol.Member{{ID: "n4", Address: "n4"}}}
		go func() { _ = leader.ChangeMembers(c.Context(), add) }()
		c.wantTransfer("n4", size)
		if c.net.ports["n4"].bytes.Load() < size {
			c.Error("no snapshot was sent")
		}
	})
}

func (c *narrowCluster) stall(d time.Duration) {
	c.net.stalledUntil.Store(time.Now().Add(d).UnixNano())
}

func TestNarrowLink_OutlastsLostPackets(t *testing.T) {
	runNarrow(t, megabit, 100, func(c *narrowCluster) {
		c.propose(1, 1_000_000)
		c.propose(1, 1)
		time.Sleep(150 * time.Millisecond)
		c.stall(1400 * time.Millisecond)
		c.wantTransfer(c.follower, 1_000_000)
	})
}

func TestNarrowLink_StatusDoesNotWaitBehindEntries(t *testing.T) {
	runNarrow(t, megabit, 100, func(c *narrowCluster) {
		c.propose(1, 500_000)
		time.Sleep(time.Second)
		ctx, cancel := context.WithTimeout(c.Context(), narrowTimeout)
		defer cancel()
		_, err := c.members[c.leader].transport.Describe(ctx, c.follower)
		c.must(err)
	})
}

// The progress of a later request must not keep a lost one alive.
func TestNarrowLink_LostRequestIsRepeatedInTime(t *testing.T) {
	runNarrow(t, megabit, 100, func(c *narrowCluster) {
		port := c.net.ports[string(c.follower)]
		port.lose.Store(true)
		c.propose(1, 64<<10) // its timeout is 750 ms
		c.propose(1, 500_000)
		sent := port.bytes.Load()
		c.await("the repetition", 800*time.Millisecond, func() bool { return port.bytes.Load() > sent+64<<10 })
	})
}

// The link still delivers the old leader's data for seven seconds.
func TestNarrowLink_FailedLeaderIsReplaced(t *testing.T) {
	for name, row := range map[string]struct {
		fail  func(*narrowCluster)
		limit time.Duration
	}{
		"killed": {func(c *narrowCluster) { c.members[c.leader].stop(c.T) }, narrowTimeout / 2},
		"stuck":  {func(c *narrowCluster) { c.stall(time.Minute) }, 2 * time.Second},
		"silent": {func(c *narrowCluster) { c.net.ports[string(c.leader)].deaf.Store(true) }, 2 * narrowTimeout},
	} {
		t.Run(name, func(t *testing.T) {
			runNarrow(t, megabit, 100, func(c *narrowCluster) {
				c.propose(1, 1_000_000)
				time.Sleep(time.Second)
				row.fail(c)
				c.await("the election", row.limit, func() bool { return c.members[c.follower].replica.Leader().Term > c.term })
			})
		})
	}
}
