package sim

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// rank says how important a moment is in a diagram.
type rank int

const (
	noise     rank = iota // it had no effect
	aside                 // a change that did not lead to the end
	related               // a minor change that may have led to the end
	decisive              // a fault, or a vote, leader or entry that may have led to the end
	essential             // what the failure names, and the failure itself
)

// rankAll ranks each moment, walking back from the end of the run. It starts at the nodes that the failure names, and follows the
// messages that changed them back to their senders (happens-before).
func rankAll(all []*moment) {
	if len(all) == 0 {
		return
	}
	end := all[len(all)-1]
	failure, _ := end.cause.(*Failure)
	if failure == nil {
		failure = &Failure{}
	}
	past := map[protocol.NodeID]time.Duration{} // a node's moments up to this time may have led to the end
	concerns := func(node protocol.NodeID) bool {
		return len(failure.Nodes) == 0 || slices.Contains(failure.Nodes, node)
	}
	for _, m := range all {
		if concerns(m.node) {
			past[m.node] = end.at
		}
	}
	next := map[protocol.NodeID]Happening{} // each node's next effect in time; the walk goes backwards
	for _, m := range slices.Backward(all) {
		reach, ok := past[m.node]
		m.rank = m.rankBy(failure, ok && m.at <= reach, next[m.node])
		if d, isMessage := m.cause.(Delivery); isMessage && !d.Lost && m.rank >= related {
			past[d.From] = max(past[d.From], d.Sent)
		}
		if len(m.effects) > 0 {
			next[m.node] = m.effects[0]
		}
	}
	for _, m := range slices.Backward(all[:len(all)-1]) {
		if concerns(m.node) && !m.isClients() {
			m.rank = essential // the last thing before the failure
			break
		}
	}
	if m := lastPromise(all, failure.Nodes); m != nil && failure.Check == Durability {
		m.rank = essential // what the node has lost
	}
}

// lastPromise returns the last vote or acknowledgement of entries that one of the nodes sent; nil: there is none.
func lastPromise(all []*moment, nodes []protocol.NodeID) (last *moment) {
	var sent time.Duration
	for _, m := range all {
		d, ok := m.cause.(Delivery)
		if ok && accepted(d.Body) && (d.promise.vote || d.promise.index > 0) && slices.Contains(nodes, d.From) && d.Sent >= sent {
			last, sent = m, d.Sent
		}
	}
	return last
}

func (m *moment) rankBy(failure *Failure, inPast bool, next Happening) rank {
	switch cause := m.cause.(type) {
	case *Failure:
		return essential
	case Faulted, Phase:
		return decisive
	case Asked:
		return operationRank(failure, cause.ID, len(m.effects) > 0)
	case Answered:
		return operationRank(failure, cause.ID, false)
	case Delivery:
		if len(m.effects) == 0 && (!inPast || !cause.contributesTo(next)) {
			if inPast && cause.Lost && !isHeartbeat(cause) {
				return related
			}
			return noise
		}
	}
	important := len(m.effects) == 0 || slices.ContainsFunc(m.effects, isDecisive)
	named, others := m.entriesNamedBy(failure)
	switch {
	case important && named:
		return decisive
	case !inPast && important:
		return aside
	case !inPast:
		return noise
	case important && !others:
		return decisive
	}
	return related
}

func operationRank(failure *Failure, id uint64, changed bool) rank {
	switch {
	case slices.Contains(failure.Operations, id):
		return essential
	case changed:
		return related
	}
	return noise
}

// contributesTo reports whether a reply with no immediate effect helped its receiver to win an election or to commit. "next" is the
// receiver's next change.
func (d Delivery) contributesTo(next Happening) bool {
	c, ok := next.(Changed)
	if !ok || !accepted(d.Body) {
		return false
	}
	switch e := c.Event.(type) {
	case protocol.RoleChanged:
		return d.promise.vote && e.To == protocol.Leader && d.promise.term == e.Term
	case protocol.EntriesCommitted:
		return !d.promise.vote && d.promise.index >= e.Last.Index
	}
	return false
}

// isDecisive reports whether a change can decide what a cluster agrees on.
func isDecisive(what Happening) bool {
	c, ok := what.(Changed)
	if !ok {
		return true // a start or a stop
	}
	switch e := c.Event.(type) {
	case protocol.RoleChanged:
		return e.To >= protocol.Candidate || e.From == protocol.Leader
	case protocol.EntriesCommitted:
		return e.Role == protocol.Leader
	case protocol.SnapshotSaved:
		return false
	}
	return true
}

// entriesNamedBy reports whether a moment appended or committed an entry that the failure names. "others" is true if the failure names
// entries and the moment concerns only different ones.
func (m *moment) entriesNamedBy(failure *Failure) (named, others bool) {
	others = len(failure.Indexes) > 0 && len(m.effects) > 0
	for _, effect := range m.effects {
		var entries []protocol.Entry
		if c, ok := effect.(Changed); ok {
			switch e := c.Event.(type) {
			case protocol.EntriesAppended:
				entries = e.Entries
			case protocol.EntriesCommitted:
				entries = e.Entries
			}
		}
		others = others && len(entries) > 0
		named = named || slices.ContainsFunc(entries, func(e protocol.Entry) bool { return slices.Contains(failure.Indexes, e.Index) })
	}
	return named, others && !named
}
