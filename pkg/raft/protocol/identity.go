package protocol

import (
	"fmt"
	"slices"
)

// A member is identified by its data directory. A node that comes back under the same name with another directory has lost its votes
// and the entries that it acknowledged. So the leader writes a member's directory into the configuration before it counts the member's
// replies. From then on another directory under this name is rejected.

// isReplaced reports whether a member's data directory was replaced: the directory in "who" differs from the one in the configuration. A
// member whose directory is not known yet is accepted by its name, else a cluster might never elect a leader.
func (n *Node) isReplaced(id NodeID, who Identity) bool {
	m, ok := n.config().Member(id)
	return ok && m.Directory != "" && m.Directory != who.Directory
}

// recordIdentities writes new directories and addresses of members into the configuration. It skips invalid values, so that a peer's
// reply cannot make the configuration invalid.
func (n *Node) recordIdentities(known map[NodeID]Identity) {
	c, changed := n.config(), false
	for i, m := range c.Members {
		who := known[m.ID]
		if m.Directory == "" {
			m.Directory = who.Directory
		}
		if who.Address != "" {
			m.Address = who.Address
		}
		if m == c.Members[i] {
			continue
		}
		next := Configuration{Joint: c.Joint, Members: slices.Clone(c.Members)}
		next.Members[i] = m
		if next.validate() == nil {
			c, changed = next, true
		}
	}
	if changed {
		n.appendConfiguration(c)
	}
}

// directoryOf returns a peer's data directory according to the configuration.
func (n *Node) directoryOf(id NodeID) string {
	m, _ := n.config().Member(id)
	return m.Directory
}

// misdirected rejects a request that is meant for a different data directory. If this node is one of the cluster's first voters and its
// configuration names no directory for it, it may have lost its directory. A joining node keeps running until it is added.
func (n *Node) misdirected(m Message) bool {
	who, to := n.opts.Identity, addressee(m.Body)
	if to == "" || to == who.Directory {
		return false
	}
	if self, _ := n.config().Member(n.opts.ID); len(n.opts.Members) > 0 && self.Directory == "" {
		theirs, _ := lineageIn(m.Body)
		n.meet(m, theirs)
	} else if to != n.lastWrongDirectory {
		n.lastWrongDirectory = to
		n.emit(ProtocolViolated{Peer: m.From, What: fmt.Sprintf("expects this node to have data directory %q, it has %q", to, who.Directory)})
	}
	switch req := m.Body.(type) {
	case AppendEntriesRequest:
		n.sendDurable(m.From, m.RequestID, AppendEntriesReply{Identity: who, Term: n.hard.Term})
	case InstallSnapshotRequest:
		n.sendDurable(m.From, m.RequestID, InstallSnapshotReply{Identity: who, Term: n.hard.Term})
	case RequestVoteRequest:
		n.emit(VoteDecided{PreVote: req.PreVote, Candidate: m.From, Decision: NotMember})
		n.sendDurable(m.From, m.RequestID, RequestVoteReply{Identity: who, Term: n.hard.Term})
	}
	return true
}

// addressee returns the data directory that a request is for; empty: any.
func addressee(body Body) string {
	switch req := body.(type) {
	case AppendEntriesRequest:
		return req.ToDirectory
	case InstallSnapshotRequest:
		return req.ToDirectory
	case RequestVoteRequest:
		return req.ToDirectory
	}
	return ""
}

// replier returns the identity in a reply; zero if it has none.
func replier(body Body) Identity {
	if reply, ok := body.(interface{ identity() Identity }); ok {
		return reply.identity()
	}
	return Identity{}
}

func (who Identity) identity() Identity { return who }
