package protocol

import (
	"testing"
	"time"
)

// idleWithDeadFollower returns a cluster in which all logs are equal. The follower that comes places after the leader has crashed.
func idleWithDeadFollower(t *testing.T, places int) (c *cluster, leader, dead NodeID) {
	c = newCluster(t, 1, 3, 0, func(*Options) {})
	leader = c.awaitLeader(5*time.Second, "")
	c.awaitCommit(5 * time.Second)
	c.run(time.Second)
	dead = c.after(leader, places)
	c.crash(dead)
	c.run(time.Second)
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
		c, leader, _ := idleWithDeadFollower(t, places)
		c.transfer(leader, "")
		c.awaitLeader(c.nodes[leader].opts.ElectionTimeout/2, leader)
	}
}

// A check of the quorum during the transfer must not postpone its end.
func TestTransfer_FailsAfterOneElectionTimeout(t *testing.T) {
	c, leader, dead := idleWithDeadFollower(t, 1)
	c.transfer(leader, dead)
	c.run(c.nodes[leader].opts.ElectionTimeout + time.Millisecond)
	if err := c.proposeTo(leader); err != nil {
		t.Errorf("proposal after an election timeout: %v", err)
	}
}
