package protocol

import "time"

// A leader with a lease serves reads without asking anybody (thesis §6.4.1). A follower that accepts a request from its
// leader does not vote for another node within an election timeout. So once a majority has accepted requests, no other
// leader can exist for one election timeout after the leader sent those requests.
//
// The lease is a tenth shorter than an election timeout: it assumes that the rates of all clocks differ by less than
// that, and that all members have the same ElectionTimeout. If that is wrong, reads can be stale.

// lease returns how long a lease lasts.
func (o Options) lease() time.Duration { return o.ElectionTimeout - o.ElectionTimeout/10 }

// holdsLease reports whether reads may be served without a confirmation. A leader that has sent TimeoutNow has no lease for the rest of its
// term: voters can elect the target of the transfer without waiting for the election timeout.
func (n *Node) holdsLease() bool {
	if !n.opts.LeaseReads || n.role != Leader || n.leaseOver {
		return false
	}
	since := reachedBy(n.quorum, func(id NodeID) time.Time {
		if id == n.opts.ID {
			return n.now
		}
		return n.progress[id].leaseFrom
	}, time.Time.Compare)
	return n.now.Before(since.Add(n.opts.lease()))
}

// mayHavePromisedLease reports whether a leader may still hold a lease that this node granted before a restart. This node has forgotten
// when it last accepted a request, so it does not vote until every such lease is over.
func (n *Node) mayHavePromisedLease() bool {
	return n.opts.LeaseReads && !n.isNewCluster && n.now.Before(n.started.Add(2*n.opts.ElectionTimeout))
}
