package protocol

import (
	"maps"
	"slices"
	"time"
)

// A peer that knows this node by another data directory is either a survivor of this node's cluster, whose founders have lost their disks,
// or a node of an unrelated cluster at a mistyped address. Names, cluster ids and addresses can be the same in both cases. But a lost disk
// does not answer: if the peer still hears from a directory that one of our nodes would have replaced, its cluster is unrelated.

// Times of an encounter, in election timeouts.
const (
	staleTimeouts  = 2 // a message of a process that has ended can still arrive this late
	proofTimeouts  = 4 // a cluster that has just started needs this long to elect a leader and hear from it
	lapseTimeouts  = 5 // a founder calls its peers more often, so a peer that is silent for this long is gone
	recentTimeouts = 2 // a lineage tells whom its node has heard from within this time
)

// UnrelatedAdvice tells an operator what to do about Status.Unrelated.
const UnrelatedAdvice = "an address is mistyped: correct it in --peers of the cluster that calls the other, and give each cluster its own --cluster-id"

// UnrelatedPeer is a node of an unrelated cluster that has the same cluster id, and the name of a member.
type UnrelatedPeer struct {
	Peer    NodeID `json:"peer"`
	Address string `json:"address"` // the one that it advertises in its own cluster; empty: not known
}

// UnrelatedPeerFound is emitted when a peer is added to Status.Unrelated.
type UnrelatedPeerFound struct{ UnrelatedPeer }

func (UnrelatedPeerFound) isEvent() {}

// relation is what another node's cluster is to this node. docs/raftnode/raft.md has the same table.
type relation uint8

const (
	apart      relation = iota // refuse the peer, and go on
	unrelated                  // the same, and name its address
	exclusive                  // it has other members: found no cluster beside it
	undecided                  // it may be unrelated: wait for evidence, and neither found a cluster nor commit meanwhile
	maybeLost                  // it is probably this node's own cluster, from before its disk was lost: stop
	surelyLost                 // it certainly is: stop for good
)

// encounter is what this node has learnt of a peer that refuses it, or that it refuses.
type encounter struct {
	relation    relation
	expected    string // the directory that the peer's cluster has for this node; empty: none
	address     string // of the peer, in its own cluster
	since, last time.Time
	wasCalled   bool // the peer has answered a call of this node, so this node's address for it leads there
}

// contact is the last message that this node has taken from a member.
type contact struct {
	directory string
	at        time.Time
}

// relationTo decides what a peer's cluster is to this node. The first case that applies counts.
func (n *Node) relationTo(e *encounter, theirs lineage) relation {
	isFounder := len(n.opts.Members) > 0
	isKnownAsOther := e.expected != "" && e.expected != n.opts.Identity.Directory
	sharesHistory := n.lineage.isFounded() && theirs.isFounded() && !n.lineage.isApartFrom(theirs)
	_, isTheirMember := theirs.Member(n.opts.ID)
	hasWaited := n.now.Sub(e.since) >= proofTimeouts*n.opts.ElectionTimeout
	switch {
	case sharesHistory && isKnownAsOther && isFounder && n.directoryOf(n.opts.ID) == "":
		return surelyLost
	case sharesHistory:
		return apart
	case e.relation == unrelated, n.hasLiveNamesake(e, theirs, isKnownAsOther):
		return unrelated
	case n.isFounding() && theirs.isFounded() && !isTheirMember:
		return exclusive
	case !isKnownAsOther, !isFounder, n.lineage.isFounded() && n.isEstablished():
		return apart // if an established cluster stopped, a stray node could stop it
	case !hasWaited && n.mayLearnMore(e, theirs):
		return undecided
	}
	return maybeLost
}

// hasLiveNamesake reports whether a member's name stands for two directories, and the one that would have been lost still answers.
func (n *Node) hasLiveNamesake(e *encounter, theirs lineage, isKnownAsOther bool) bool {
	fresh := e.since.Add(staleTimeouts * n.opts.ElectionTimeout)
	if !isKnownAsOther { // this node would be the survivor
		for id, c := range n.contacts {
			_, isAliveThere := theirs.Heard[id]
			if c.at.After(fresh) && isAliveThere && theirs.contradicts(id, c.directory) {
				return true
			}
		}
		return false
	}
	for id, silence := range theirs.Heard {
		if n.now.Add(-silence).After(fresh) && theirs.contradicts(id, n.knownDirectory(id)) {
			return true
		}
	}
	return false
}

// mayLearnMore reports whether waiting can show that a peer's cluster is unrelated, or that this node's own calls reach it.
func (n *Node) mayLearnMore(e *encounter, theirs lineage) bool {
	if !e.wasCalled || !theirs.HasLeader {
		return true
	}
	for id := range theirs.Heard {
		isCalledToo := n.encounters[id] != nil && n.encounters[id].wasCalled // so this node has no other peer of that name
		if slices.Contains(n.opts.Members, id) && !isCalledToo {
			return true
		}
	}
	return false
}

// knownDirectory returns the directory that a name stands for in this node's cluster; empty: it is not known.
func (n *Node) knownDirectory(id NodeID) string {
	if id == n.opts.ID {
		return n.opts.Identity.Directory
	}
	if recorded := n.directoryOf(id); recorded != "" {
		return recorded
	}
	return n.contacts[id].directory
}

// meet acts on a message that one of the two nodes refuses. "theirs" is empty if the message has no lineage.
func (n *Node) meet(m Message, theirs lineage) {
	e := n.noteEncounter(m, theirs)
	if e == nil {
		return
	}
	before := e.relation
	e.relation = n.relationTo(e, theirs)
	switch e.relation {
	case unrelated:
		delete(n.wiped, m.From)
		if before != unrelated {
			n.emit(UnrelatedPeerFound{UnrelatedPeer{Peer: m.From, Address: e.address}})
		}
	case exclusive:
		n.reportOutsider(m.From)
	case maybeLost, surelyLost:
		n.out.Err = &OtherDirectoryError{
			Peer: m.From, PeerAddress: e.address, Expected: e.expected, Directory: n.opts.Identity.Directory,
			IsCertain: e.relation == surelyLost, Called: n.calledAccusers(),
		}
	}
}

// noteEncounter returns the encounter with a message's sender, or nil if there are too many.
func (n *Node) noteEncounter(m Message, theirs lineage) *encounter {
	n.forgetEncounters()
	self, _ := theirs.Member(n.opts.ID)
	expected := self.Directory
	if !theirs.isFounded() {
		expected = addressee(m.Body)
	}
	e := n.encounters[m.From]
	if e == nil && len(n.encounters) >= MaxMembers {
		return nil
	}
	if e == nil || e.expected != expected {
		e = &encounter{expected: expected, since: n.now}
		n.encounters[m.From] = e
	}
	if peer, _ := theirs.Member(m.From); peer.Address != "" {
		e.address = peer.Address
	}
	e.last = n.now
	e.wasCalled = e.wasCalled || IsReply(m.Body)
	return e
}

// forgetEncounters drops the peers that are gone. An unrelated cluster stays known: once its nodes stop, it can no longer show what it is.
func (n *Node) forgetEncounters() {
	maps.DeleteFunc(n.encounters, func(_ NodeID, e *encounter) bool { return e.relation != unrelated && n.hasLapsed(e.last) })
}

func (n *Node) hasLapsed(last time.Time) bool {
	return n.now.Sub(last) > lapseTimeouts*n.opts.ElectionTimeout
}

// calledAccusers returns the peers that have answered a call of this node, and know it by another directory.
func (n *Node) calledAccusers() []NodeID {
	var ids []NodeID
	for id, e := range n.encounters {
		if e.wasCalled && (e.relation == undecided || e.relation == maybeLost) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// awaitsEvidence reports whether this node may have lost its disk.
func (n *Node) awaitsEvidence() bool {
	for _, e := range n.encounters {
		if e.relation == undecided && !n.hasLapsed(e.last) {
			return true
		}
	}
	return false
}

// resumeCommits commits what has waited for evidence. A leader without followers gets no reply that would do so.
func (n *Node) resumeCommits() {
	if n.role == Leader && len(n.encounters) > 0 {
		n.advanceCommit()
	}
}

func (n *Node) isUnrelated(peer NodeID) bool {
	e := n.encounters[peer]
	return e != nil && e.relation == unrelated && !n.hasLapsed(e.last)
}

// unrelatedPeers returns Status.Unrelated.
func (n *Node) unrelatedPeers() []UnrelatedPeer {
	var peers []UnrelatedPeer
	for _, id := range slices.Sorted(maps.Keys(n.encounters)) {
		if n.isUnrelated(id) {
			peers = append(peers, UnrelatedPeer{Peer: id, Address: n.encounters[id].address})
		}
	}
	return peers
}

// noteContact remembers that a member's directory is alive. Call it for each message that this node takes.
func (n *Node) noteContact(m Message) {
	directory := m.FromDirectory
	if IsReply(m.Body) {
		directory = replier(m.Body).Directory
	}
	if _, isMember := n.lineage.Member(m.From); isMember && directory != "" {
		n.contacts[m.From] = contact{directory: directory, at: n.now}
	}
}

// recentContacts returns for how long this node has not heard from each recorded member that is alive, itself among them.
func (n *Node) recentContacts() map[NodeID]time.Duration {
	heard := map[NodeID]time.Duration{n.opts.ID: 0}
	for id, c := range n.contacts {
		silence := n.now.Sub(c.at)
		if silence <= recentTimeouts*n.opts.ElectionTimeout && c.directory == n.directoryOf(id) {
			heard[id] = silence
		}
	}
	return heard
}
