package protocol

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

// TestIdentity_InTheConfiguration: soon after the first election, the configuration names each member's data directory and
// address. A new address replaces the old one.
func TestIdentity_InTheConfiguration(t *testing.T) {
	c, leader := newElected(t, 7, 3, 0, nil)
	moved := c.after(leader, 1)
	c.crash(moved)
	c.options = func(o *Options) { o.Identity.Address = "elsewhere" }
	c.start(moved)
	c.run(time.Second)
	for _, m := range c.nodes[leader].config().Members {
		want := Member{ID: m.ID, Suffrage: Voter, Directory: string(m.ID) + "/0", Address: "at " + string(m.ID)}
		if m.ID == moved {
			want.Address = "elsewhere"
		}
		if m != want {
			t.Errorf("the configuration has %+v, want %+v", m, want)
		}
	}
}

// TestIdentity_InvalidAddress: an address that a configuration cannot hold is ignored.
func TestIdentity_InvalidAddress(t *testing.T) {
	for _, address := range []string{strings.Repeat("a", 300) + ":1", "\xff\xfe:1"} {
		c, leader := newElected(t, 7, 3, 0, nil)
		moved := c.after(leader, 1)
		c.crash(moved)
		c.options = func(o *Options) { o.Identity.Address = address }
		c.start(moved)
		c.run(time.Second)
		if m, _ := c.nodes[leader].config().Member(moved); m.Address != "at "+string(moved) {
			t.Errorf("address %.20q: the configuration has %.20q", address, m.Address)
		}
	}
	large := configurationOf("n1")
	for i := range MaxMembers - 1 {
		large.Members = append(large.Members, Member{ID: NodeID(fmt.Sprintf("o%02d", i)), Suffrage: Voter, Directory: strings.Repeat("<", 256), Address: strings.Repeat("<", 256)})
	}
	if err := large.validate(); err == nil {
		t.Errorf("a configuration of %d bytes is valid, but cannot be read", len(large.Encode()))
	}
	if _, err := configurationOf("n1").begin(Change{Add: []Member{{ID: "n2", Address: "\xff"}}}); err == nil {
		t.Error("a member with an invalid address can be added")
	}
}

// TestWipedMember_DoesNotCount: a member that lost its disk gets no entries, and its replies commit nothing, until it is
// removed and added again.
func TestWipedMember_DoesNotCount(t *testing.T) {
	c, leader := newElected(t, 8, 3, 0, func(o *Options) { o.DisableCheckQuorum = true })
	wiped, other := c.after(leader, 1), c.after(leader, 2)
	c.wipe(wiped)
	c.crash(other)
	c.propose(leader, "x")
	before := c.nodes[leader].commitIndex
	c.run(3 * time.Second)
	if got := c.nodes[leader].commitIndex; got != before || c.nodes[wiped].log.last().Index != 0 {
		t.Fatalf("committed %d after %d, and the wiped member has entries up to %v", got, before, c.nodes[wiped].log.last())
	}
	c.start(other)
	c.awaitWipedRemoved(5 * time.Second)
	if !c.runUntil(5*time.Second, func() bool { return c.change(c.leader(), add(wiped)) }) {
		t.Fatal("it could not be added again")
	}
	c.awaitMembers(5*time.Second, "n1 n2 n3")
	c.awaitCommit(5 * time.Second)
}

// TestWipedMember_ReplacedByItself: one change can remove a member that lost its disk and add it again.
func TestWipedMember_ReplacedByItself(t *testing.T) {
	c, leader := newElected(t, 1, 3, 1, nil)
	c.change(leader, Change{Add: []Member{{ID: "n4", Suffrage: Learner}}})
	for i := range 50 {
		c.propose(leader, fmt.Sprint(i))
	}
	c.run(2 * time.Second)
	c.crash("n4")
	c.loseDisk("n4")
	c.start("n4")
	c.run(2 * time.Second)
	if !c.change(leader, Change{Remove: []NodeID{"n4"}, Add: []Member{{ID: "n4"}}}) {
		t.Fatal("the leader refused the change")
	}
	c.awaitMembers(5*time.Second, "n1 n2 n3 n4")
	c.awaitCommit(5 * time.Second)
}

// TestWipedFounder_Stops: a founder that restarts with an empty disk must stop. A request for its old data directory tells
// it. A node that waits to be added only refuses such a request.
func TestWipedFounder_Stops(t *testing.T) {
	for _, body := range []Body{
		AppendEntriesRequest{Term: 7, LeaderID: "n1", ToDirectory: "the old one"},
		RequestVoteRequest{Term: 7, CandidateID: "n1", ToDirectory: "the old one"},
		InstallSnapshotRequest{Term: 7, LeaderID: "n1", ToDirectory: "the old one"},
	} {
		m := Message{From: "n1", To: "n2", RequestID: 1, Body: body}
		founder := newTestNode(t, "n2", 3, func(o *Options) { o.Identity.Directory = "the new one" })
		if err := insist(nodeWith(t, "n1/a"), founder, body); !errors.Is(err, ErrOtherDirectory) {
			t.Errorf("%T: the founder got %v, want ErrOtherDirectory", body, err)
		}
		joiner := newTestNode(t, "n2", 3, func(o *Options) { o.Members, o.Identity.Directory = nil, "the new one" })
		out := joiner.Receive(joiner.now, m)
		if out.Err != nil || len(out.Send) != 1 || joiner.Term() != 0 {
			t.Errorf("%T: the joining node sends %+v in term %d, error %v; want one reply in term 0", body, out.Send, joiner.Term(), out.Err)
		}
	}
}

// TestWipedFounder_GivesNoMajority: a committed entry survives although one of the two nodes that had it lost its disk.
func TestWipedFounder_GivesNoMajority(t *testing.T) {
	withSeeds(t, func(t testing.TB, seed uint64) {
		if stopped := wipedFounder(t, seed); !stopped {
			t.Errorf("seed %d: the founder that lost its disk goes on", seed)
		}
	})
}

// wipedFounder commits an entry on two of three nodes. Then one of the two crashes, and the other restarts with an empty
// disk. It reports whether that one has stopped.
func wipedFounder(t testing.TB, seed uint64) (stopped bool) {
	c, leader := newElected(t, seed, 3, 0, nil)
	wiped, late := c.after(leader, 1), c.after(leader, 2)
	c.isolate(late, true)
	c.propose(leader, "x")
	c.run(time.Second)
	c.crash(leader)
	c.crash(wiped)
	c.loseDisk(wiped)
	c.start(wiped)
	c.isolate(late, false)
	c.run(10 * time.Second)
	return !c.nodes[wiped].up
}
