package protocol

// MaxTerm is the highest term that is accepted from a peer. No cluster gets that far, but a damaged message may contain a
// higher one. A node that adopted it would have no higher term left for an election.
const MaxTerm Term = 1 << 62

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
