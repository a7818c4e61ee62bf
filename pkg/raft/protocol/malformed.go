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

// emptyBody returns an empty message of the same type, which grants nothing and changes no term. A ReadIndexRequest is returned
// unchanged: its term is never adopted, and a leader rejects the request if the term is higher than its own.
func emptyBody(body Body) Body {
	switch body.(type) {
	case AppendEntriesRequest:
		return AppendEntriesRequest{}
	case AppendEntriesReply:
		return AppendEntriesReply{}
	case RequestVoteRequest:
		return RequestVoteRequest{}
	case RequestVoteReply:
		return RequestVoteReply{}
	case ConfirmLeaderRequest:
		return ConfirmLeaderRequest{}
	case ConfirmLeaderReply:
		return ConfirmLeaderReply{}
	case ReadIndexReply:
		return ReadIndexReply{}
	case InstallSnapshotRequest:
		return InstallSnapshotRequest{}
	case InstallSnapshotReply:
		return InstallSnapshotReply{}
	case TimeoutNowRequest:
		return TimeoutNowRequest{}
	case TimeoutNowReply:
		return TimeoutNowReply{}
	}
	return body
}
