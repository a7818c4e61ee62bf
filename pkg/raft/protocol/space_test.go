package protocol

import (
	"errors"
	"testing"
	"time"
)

const (
	testReserve = 1000 // MinFreeBytes in the tests of this file
	plenty      = 10 * testReserve
)

func newSmallDisks(t testing.TB) *cluster {
	c := newCluster(t, 1, 3, 0, func(o *Options) { o.MinFreeBytes = testReserve })
	c.free = map[NodeID]int64{}
	for _, id := range c.ids {
		c.setFree(id, plenty)
	}
	c.awaitLeader(5*time.Second, "")
	c.awaitCommit(5 * time.Second)
	return c
}

// setFree changes the free space of a node's disk. The node measures it with its next write.
func (c *cluster) setFree(id NodeID, free int64) {
	c.free[id] = free
	c.measure(id)
}

func (c *cluster) measure(id NodeID) {
	if free, ok := c.free[id]; ok && c.nodes[id].up {
		c.nodes[id].SetFreeSpace(free)
	}
}

// proposeTo returns the error of a proposal.
func (c *cluster) proposeTo(id NodeID) (err error) {
	c.input(id, func(n *Node) (out Output) {
		_, out, err = n.Propose(c.now, []byte("x"))
		return out
	})
	return err
}

// TestSpace_FullFollower: a follower without space does not stop the others, gets few requests, and catches up when it has space.
func TestSpace_FullFollower(t *testing.T) { fullFollower(t) }

func fullFollower(t testing.TB) {
	c := newSmallDisks(t)
	leader := c.leader()
	full, other := c.after(leader, 1), c.after(leader, 2)
	c.setFree(full, testReserve/4)
	before := c.nodes[full].LastIndex()
	for range 20 {
		if err := c.proposeTo(leader); err != nil {
			t.Fatal(err)
		}
		c.run(100 * time.Millisecond)
	}
	if got, want := c.nodes[other].CommitIndex(), before+20; got != want || c.leader() != leader {
		t.Errorf("%s has committed %d, want %d; %s leads after %s", other, got, want, c.leader(), leader)
	}
	if got := c.nodes[full].LastIndex(); got != before {
		t.Fatalf("the full node has %d entries, want %d", got, before)
	}
	if c.refusals == 0 || c.refusals > 2*20 {
		t.Errorf("%d refusals in 2 s", c.refusals)
	}
	c.setFree(full, plenty)
	c.awaitCommit(5 * time.Second)
}

// TestSpace_FullLeader: a leader without space refuses proposals and hands over.
func TestSpace_FullLeader(t *testing.T) { fullLeader(t) }

func fullLeader(t testing.TB) {
	c := newSmallDisks(t)
	leader := c.leader()
	c.setFree(leader, testReserve-1)
	if err := c.proposeTo(leader); !errors.Is(err, ErrDiskFull) {
		t.Fatalf("got %v, want ErrDiskFull", err)
	}
	next := c.awaitLeader(time.Second, leader)
	if err := c.proposeTo(next); err != nil {
		t.Fatal(err)
	}
	c.awaitCommit(5 * time.Second) // the old leader still stores what others accept
}

// TestSpace_AllFull: when all disks are nearly full, no proposal is accepted, and leaders can still be elected.
func TestSpace_AllFull(t *testing.T) {
	c := newSmallDisks(t)
	for _, id := range c.ids {
		c.setFree(id, testReserve-1)
	}
	leader := c.leader()
	for range 50 {
		if err := c.proposeTo(leader); !errors.Is(err, ErrDiskFull) && !errors.Is(err, ErrTransferring) {
			t.Fatalf("got %v, want ErrDiskFull", err)
		}
		c.run(50 * time.Millisecond)
	}
	if c.leader() != leader {
		t.Errorf("%s leads after %s, although it has no space either", c.leader(), leader)
	}
	c.crash(leader)
	next := c.awaitLeader(5*time.Second, leader)
	c.awaitCommit(5 * time.Second)
	for _, id := range c.ids {
		c.setFree(id, plenty)
	}
	if err := c.proposeTo(next); err != nil {
		t.Errorf("with space again: %v", err)
	}
}

// TestSpace_ReturnsWhileIdle: all nodes notice new space without a write, so the leader accepts the first proposal.
func TestSpace_ReturnsWhileIdle(t *testing.T) {
	c := newSmallDisks(t)
	for _, id := range c.ids {
		c.setFree(id, testReserve-1)
		c.free[id] = plenty
	}
	c.run(2 * time.Second)
	for _, id := range c.ids {
		if c.nodes[id].diskFull() {
			t.Errorf("%s still reports a full disk", id)
		}
	}
	if err := c.proposeTo(c.leader()); err != nil {
		t.Errorf("first proposal: %v", err)
	}
}

// TestSpace_Deletes: when all disks are full, even below the half of the reserve that followers use, a new leader commits commands that
// free space. Those do not take the last bytes.
func TestSpace_Deletes(t *testing.T) {
	c := newCluster(t, 1, 3, 0, func(o *Options) {
		o.MinFreeBytes, o.FreesSpace = 10*testReserve, func(command []byte) bool { return string(command) == "delete" }
	})
	c.free = map[NodeID]int64{}
	for _, id := range c.ids {
		c.setFree(id, 4*testReserve)
	}
	leader := c.awaitLeader(5*time.Second, "")
	remove := func() (at Position, err error) {
		c.input(leader, func(n *Node) (out Output) {
			at, out, err = n.Propose(c.now, []byte("delete"))
			return out
		})
		return at, err
	}
	at, err := remove()
	c.run(time.Second)
	for _, id := range c.ids {
		if got := c.nodes[id].CommitIndex(); err != nil || got < at.Index {
			t.Errorf("%s has committed %d, want the delete at %v (%v)", id, got, at, err)
		}
	}
	if err := c.proposeTo(leader); !errors.Is(err, ErrDiskFull) {
		t.Errorf("another command: got %v, want ErrDiskFull", err)
	}
	c.run(2 * time.Second) // the leader gives up the transfer
	c.setFree(leader, testReserve)
	if _, err := remove(); !errors.Is(err, ErrDiskFull) {
		t.Errorf("a delete into the last bytes: got %v, want ErrDiskFull", err)
	}
}
