package protocol

import "time"

// An operator who adds names to the first voters of a running cluster adds no members. The old nodes keep their cluster, and the new ones
// would found another if they are a majority. So a founder first hears all the others that answer, and founds nothing with an outsider
// among them. Once it has a log it only reports one: a mistyped address looks the same, and must not stop a cluster.

// OutsiderAdvice tells an operator what to do about Status.Outsiders.
const OutsiderAdvice = "more names in --peers or --local add no member. " +
	"To add one, start it with --join, the old cluster's --cluster-id and an empty --data-dir, and run raftnode members --add. " +
	"To begin again, stop all nodes and delete their data directories. If an address is mistyped, correct it"

// OutsiderFound is emitted when a peer is added to Status.Outsiders.
type OutsiderFound struct {
	Peer          NodeID
	FoundsNothing bool // see Status.FoundsNothing
}

func (OutsiderFound) isEvent() {}

// RefusedByOtherCluster is Failed for a request that has reached a node with the peer's name, and another cluster id.
func (n *Node) RefusedByOtherCluster(now time.Time, to NodeID, requestID uint64) Output {
	n.now = now
	if n.lineage.awaitsFounder(to) { // a member that has taken part is no outsider: its address is wrong
		n.reportOutsider(to)
	}
	return n.Failed(now, to, requestID)
}

// CalledByOtherCluster reports a request with another cluster id, from a peer that this node's settings name.
func (n *Node) CalledByOtherCluster(now time.Time, from NodeID) Output {
	n.now = now
	if _, isMember := n.config().Member(from); !isMember && n.lineage.isFounded() {
		n.reportOutsider(from)
	}
	return n.take()
}

func (n *Node) reportOutsider(peer NodeID) {
	_, reported := n.outsiders[peer]
	if !reported && len(n.outsiders) >= MaxMembers {
		return
	}
	n.outsiders[peer] = n.now
	if !reported {
		n.emit(OutsiderFound{Peer: peer, FoundsNothing: n.foundsNothing()})
	}
}

// isFounding reports whether this node is a first voter that has not received an entry yet.
func (n *Node) isFounding() bool {
	return len(n.opts.Members) > 0 && n.log.last().Index == 0
}

func (n *Node) foundsNothing() bool { return len(n.outsiders) > 0 && n.isFounding() }

// mustNotFound reports whether this node helps to elect no first leader for now.
func (n *Node) mustNotFound() bool {
	return n.foundsNothing() || (n.isFounding() && n.awaitsEvidence())
}

// mustNotLead reports whether this node lets its own campaigns fail for now.
func (n *Node) mustNotLead() bool {
	awaitsCall := n.opts.WasAccused && (!n.hasLapsed(n.started) || n.awaitsEvidence())
	return awaitsCall || n.mustNotFound()
}

// waitsForFounders reports whether a campaign that has its majority must still wait for the other founders. A refusal may be slower
// than the votes. The wait is limited, so that a majority founds the cluster while the others hang.
func (n *Node) waitsForFounders() bool {
	isFirstRound := n.campaign.preVote || n.opts.DisablePreVote
	if !isFirstRound || !n.isFounding() || n.opts.Identity.Directory == "" || len(n.campaign.asked) == 0 {
		return false
	}
	if !n.campaign.waiting {
		n.campaign.waiting = true
		n.deadline = n.now.Add(n.opts.ElectionTimeout / 2)
	}
	return n.now.Before(n.deadline)
}
