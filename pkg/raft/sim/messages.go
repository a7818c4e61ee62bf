package sim

import "whitewater/pkg/raft/protocol"

// termOf returns the sender's term according to a message; 0: the message does not say.
func termOf(b protocol.Body) protocol.Term {
	if request, ok := b.(protocol.RequestVoteRequest); ok && request.PreVote {
		return 0
	}
	return protocol.TermOf(b)
}

// promise is what a node guarantees by accepting a request: its vote, or that its log is durable up to an index.
type promise struct {
	vote      bool
	heartbeat bool
	to        protocol.NodeID
	term      protocol.Term
	index     protocol.Index // the replying node's log is durable up to here
}

// promiseOf returns what a positive reply to a request would mean.
func promiseOf(m protocol.Message) promise {
	switch b := m.Body.(type) {
	case protocol.RequestVoteRequest:
		return promise{vote: !b.PreVote, term: b.Term, to: m.From}
	case protocol.AppendEntriesRequest:
		return promise{
			heartbeat: len(b.Entries) == 0, to: m.From,
			term: b.Term, index: b.PrevLogIndex + protocol.Index(len(b.Entries)),
		}
	case protocol.InstallSnapshotRequest:
		return promise{term: b.Term, index: b.LastIncludedIndex, to: m.From}
	}
	return promise{term: termOf(m.Body)}
}

// accepted reports whether a reply grants a vote, or acknowledges entries or a snapshot.
func accepted(b protocol.Body) bool {
	switch b := b.(type) {
	case protocol.RequestVoteReply:
		return b.VoteGranted
	case protocol.AppendEntriesReply:
		return b.Success
	case protocol.InstallSnapshotReply:
		return b.Installed
	}
	return false
}
