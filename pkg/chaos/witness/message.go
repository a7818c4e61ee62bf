package witness

import (
	"whitewater/pkg/wire"
)

// method is a method of Raft.
type method uint8

const (
	appendEntries method = iota
	requestVote
	confirmLeader
	readIndex
	installSnapshot
	timeoutNow
	methods
)

// methodNames returns the names by method.
func methodNames() [methods]string {
	return [methods]string{
		"Raft.AppendEntries", "Raft.RequestVote", "Raft.ConfirmLeader", "Raft.ReadIndex", "Raft.InstallSnapshot", "Raft.TimeoutNow",
	}
}

func methodOf(name string) (method, bool) {
	switch name {
	case "Raft.AppendEntries":
		return appendEntries, true
	case "Raft.RequestVote":
		return requestVote, true
	case "Raft.ConfirmLeader":
		return confirmLeader, true
	case "Raft.ReadIndex":
		return readIndex, true
	case "Raft.InstallSnapshot":
		return installSnapshot, true
	case "Raft.TimeoutNow":
		return timeoutNow, true
	}
	return 0, false
}

// message is the fields of a body that the rules use. It points into the body.
type message struct {
	cluster, from, to, directory []byte
	leader, candidate            []byte
	entries                      []byte // the array; nil: none
	term, commit                 uint64
	hasTerm, hasCommit           bool
	preVote, granted             bool
}

// isRefusal reports whether a reply has neither a term nor an identity. A node hides both from a sender that may belong to another
// cluster, such as a founder whose directory it has not recorded yet.
func (m *message) isRefusal() bool { return m.term == 0 && len(m.directory) == 0 }

// maxName is the longest name that is accepted.
const maxName = 256

// readMessage reads a body. ok is false if it is not a map or a field has the wrong type.
func readMessage(body []byte) (m message, ok bool) {
	pairs, rest, ok := wire.MapHead(body)
	for ; ok && pairs > 0; pairs-- {
		var name, value []byte
		if name, value, rest, ok = cutPair(rest); ok {
			ok = m.set(name, value)
		}
	}
	return m, ok
}

// set sets a field. It ignores fields that no rule uses.
func (m *message) set(name, value []byte) (ok bool) {
	if len(value) == 1 && value[0] == 0xc0 {
		return true // treat MessagePack nil as a missing field
	}
	switch string(name) {
	case "Cluster":
		return readName(&m.cluster, value)
	case "From":
		return readName(&m.from, value)
	case "To":
		return readName(&m.to, value)
	case "Directory":
		return readName(&m.directory, value)
	case "LeaderID":
		return readName(&m.leader, value)
	case "CandidateID":
		return readName(&m.candidate, value)
	case "Entries":
		m.entries = value
		_, _, ok = wire.ArrayHead(value)
	case "Term":
		m.hasTerm = true
		m.term, ok = wire.Uint(value)
	case "LeaderCommit":
		m.hasCommit = true
		m.commit, ok = wire.Uint(value)
	case "PreVote":
		m.preVote, ok = wire.Bool(value)
	case "VoteGranted":
		m.granted, ok = wire.Bool(value)
	default:
		return true
	}
	return ok
}

func readName(to *[]byte, value []byte) (ok bool) {
	*to, ok = wire.Bytes(value)
	return ok && len(*to) <= maxName
}

// cutPair reads the next key and value of a map.
func cutPair(b []byte) (name, value, rest []byte, ok bool) {
	behind, _, ok := wire.Skip(b)
	if !ok {
		return nil, nil, nil, false
	}
	name, _ = wire.Bytes(b[:len(b)-len(behind)]) // a key of another type is not a field of a message
	rest, _, ok = wire.Skip(behind)
	if !ok {
		return nil, nil, nil, false
	}
	return name, behind[:len(behind)-len(rest)], rest, true
}
