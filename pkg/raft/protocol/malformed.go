package protocol

import "fmt"

// MaxTerm is the highest term that is accepted from a peer. No cluster gets that far, but a damaged message may contain a
// higher one. A node that adopted it would have no higher term left for an election.
const MaxTerm Term = 1 << 62

// maxSnapshotIndex is the highest index of a snapshot that is accepted from a peer. It keeps the indexes of later entries from overflowing.
const maxSnapshotIndex Index = 1 << 62

// faultOfHeader returns why the sender or the term of a message is invalid, or "" if a correct peer could have sent it.
func (n *Node) faultOfHeader(m Message) string {
	switch {
	case m.From == "":
		return "has no sender"
	case m.From == n.opts.ID:
		return "names this node as its sender"
	case TermOf(m.Body) > MaxTerm:
		return fmt.Sprintf("has a term above %d", MaxTerm)
	}
	return ""
}

// emptyReply returns a reply that grants nothing. Its type is that of body, or of the reply to body.
func emptyReply(body Body, who Identity, term Term) Body {
	switch body.(type) {
	case AppendEntriesRequest, AppendEntriesReply:
		return AppendEntriesReply{Identity: who, Term: term}
	case RequestVoteRequest, RequestVoteReply:
		return RequestVoteReply{Identity: who, Term: term}
	case ConfirmLeaderRequest, ConfirmLeaderReply:
		return ConfirmLeaderReply{Identity: who, Term: term}
	case ReadIndexRequest, ReadIndexReply:
		return ReadIndexReply{Term: term}
	case InstallSnapshotRequest, InstallSnapshotReply:
		return InstallSnapshotReply{Identity: who, Term: term}
	case TimeoutNowRequest, TimeoutNowReply:
		return TimeoutNowReply{Identity: who, Term: term}
	}
	return body
}
