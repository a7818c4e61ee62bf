package protocol

import (
	"errors"
	"testing"
	"time"
)

// notYetSilent is a few heartbeats, and less than an election timeout.
const notYetSilent = 350 * time.Millisecond

// idleWithDeadFollower returns a cluster in which all logs are equal. The follower that comes places after the leader crashed some time ago.
func idleWithDeadFollower(t testing.TB, places int, ago time.Duration) (c *cluster, leader, dead NodeID) {
	c = newCluster(t, 1, 3, 0, func(*Options) {})
	leader = c.awaitLeader(5*time.Second, "")
	c.awaitCommit(5 * time.Second)
	c.run(time.Second)
	dead = c.after(leader, places)
	c.crash(dead)
	c.run(ago)
	return c, leader, dead
}

func (c *cluster) transfer(from, to NodeID) {
	c.input(from, func(n *Node) Output {
		out, err := n.Transfer(c.now, to)
		if err != nil {
			c.fail("transfer from %s to %q: %v", from, to, err)
		}
		return out
	})
}

func TestTransfer_AvoidsDeadFollower(t *testing.T) {
	for _, places := range []int{1, 2} {
		c, leader, _ := idleWithDeadFollower(t, places, notYetSilent)
		c.transfer(leader, "")
		c.awaitLeader(c.nodes[leader].opts.ElectionTimeout/2, leader)
	}
}

// A check of the quorum during the transfer must not postpone its end.
func TestTransfer_FailsAfterOneElectionTimeout(t *testing.T) { failedTransfer(t) }

func failedTransfer(t testing.TB) {
	c, leader, dead := idleWithDeadFollower(t, 1, notYetSilent)
	c.transfer(leader, dead)
	c.run(c.nodes[leader].opts.ElectionTimeout + time.Millisecond)
	if err := c.proposeTo(leader); err != nil {
		c.fail("proposal after an election timeout: %v", err)
	}
}

func TestTransfer_RefusesASilentTarget(t *testing.T) {
	c, leader, dead := idleWithDeadFollower(t, 1, time.Second)
	c.input(leader, func(n *Node) Output {
		out, err := n.Transfer(c.now, dead)
		if !errors.Is(err, ErrTransferSilent) || !errors.Is(err, ErrTransferFailed) {
			t.Errorf("the transfer: %v", err)
		}
		return out
	})
	if err := c.proposeTo(leader); err != nil {
		t.Errorf("a proposal right after the refusal: %v", err)
	}
}

func TestTransfer_PrefersAPeerThatRepliesToALongerLog(t *testing.T) {
	c, leader, dead := idleWithDeadFollower(t, 1, time.Second)
	n, alive := c.nodes[leader], c.after(leader, 2)
	n.progress[alive].match--
	if got := n.mostCaughtUp(); got != alive {
		t.Errorf("%s was chosen; %s is dead", got, dead)
	}
}

func TestTransfer_BeforeTheTargetHasRepliedToANewLeader(t *testing.T) {
	c, old, _ := idleWithDeadFollower(t, 1, time.Second)
	c.transfer(old, "")
	leader := c.awaitLeader(time.Second, old)
	dead := c.after(old, 1)
	c.transfer(leader, dead) // only the old leader knew that it is silent
}
