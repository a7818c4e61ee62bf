package protocol

import "time"

// commitGrace is the least time that a follower in contact with its leader gets to apply what the leader has committed. Under load, a
// sound follower is thousands of entries behind whenever its disk or its processor stalls for a moment.
const commitGrace = 250 * time.Millisecond

// clusterCommit remembers the commit indexes that leaders have announced, even if this node's log does not reach them. Raft decides
// nothing by it. A committed entry stays committed, so it is kept across terms.
type clusterCommit struct {
	latest   Index
	latestAt time.Time // zero: no leader has announced anything
	next     Index     // becomes overdue commitGrace after nextAt
	nextAt   time.Time
	overdue  Index
}

// announce records a leader's commit index. After a silence the index is overdue at once, because it may be of any age.
func (c *clusterCommit) announce(now time.Time, commit Index) {
	c.latest = max(c.latest, commit)
	if c.isSilent(now) {
		c.next = c.latest
	}
	if now.Sub(c.nextAt) >= commitGrace {
		c.overdue = c.next
		c.next = c.latest
		c.nextAt = now
	}
	c.latestAt = now
}

// due returns the index that a node has applied by now if it keeps up.
func (c *clusterCommit) due(now time.Time) Index {
	if c.isSilent(now) {
		return c.latest
	}
	return c.overdue
}

func (c *clusterCommit) isSilent(now time.Time) bool { return now.Sub(c.latestAt) >= commitGrace }
