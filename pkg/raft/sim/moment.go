package sim

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// moment is one row of a diagram: a cause and what it changed at one node.
type moment struct {
	at      time.Duration
	node    protocol.NodeID
	cause   Happening   // nil: a timer
	effects []Happening // Changed, Started or Stopped
	times   int         // how many equal messages it stands for
	beats   int         // heartbeats without effect since the moment before
	rank    rank
}

// moments groups the steps of a trace into rows. A message shares a row with the changes that it caused.
func moments(steps []Step) []*moment {
	var all []*moment
	beats := 0
	for i, step := range steps {
		switch what := step.What.(type) {
		case Changed, Started, Stopped:
			if !isWorthDrawing(step) {
				continue
			}
			if m := causeOf(all, step); m != nil {
				m.effects = append(m.effects, what)
				continue
			}
			all = append(all, &moment{at: step.At, node: step.Node, effects: []Happening{what}, times: 1, beats: beats})
		case Delivery:
			last := i+1 == len(steps) || isFailure(steps[i+1])
			if isHeartbeat(what) && !last && !changesSomething(steps[i+1:], step) {
				beats++
				continue
			}
			if m := lastOf(all, step); m != nil {
				m.times++
				continue
			}
			all = append(all, &moment{at: step.At, node: step.Node, cause: what, times: 1, beats: beats})
		default:
			all = append(all, &moment{at: step.At, node: step.Node, cause: what, times: 1, beats: beats})
		}
		beats = 0
	}
	return all
}

func isFailure(s Step) bool { _, ok := s.What.(*Failure); return ok }

// isHeartbeat reports whether a message is a heartbeat or a reply to one.
func isHeartbeat(d Delivery) bool { return protocol.IsHeartbeat(d.Body) || d.promise.heartbeat }

// changesSomething reports whether step is directly followed by a change worth drawing, at the same node and instant.
func changesSomething(following []Step, step Step) bool {
	for _, next := range following {
		if next.At != step.At || next.Node != step.Node {
			return false
		}
		if _, ok := next.What.(Changed); ok && isWorthDrawing(next) {
			return true
		}
	}
	return false
}

// isWorthDrawing leaves out the first start of the nodes, and events that repeat what another one says.
func isWorthDrawing(step Step) bool {
	c, ok := step.What.(Changed)
	if !ok {
		_, start := step.What.(Started)
		return !start || step.At > 0
	}
	switch e := c.Event.(type) {
	case protocol.RoleChanged, protocol.EntriesAppended, protocol.LogTruncated, protocol.EntriesCommitted,
		protocol.SnapshotSaved, protocol.SnapshotInstalled:
		return true
	case protocol.VoteCast:
		return e.Candidate != step.Node
	case protocol.ConfigurationChanged:
		return e.Index > 0 && !e.Committed && e.Configuration.Changing()
	}
	return false
}

// causeOf returns the moment that a change belongs to: the last one at this node and time, or an earlier request that the
// node could answer only when the change was durable.
func causeOf(all []*moment, step Step) *moment {
	if n := len(all); n > 0 && all[n-1].node == step.Node && all[n-1].at == step.At {
		return all[n-1]
	}
	c, ok := step.What.(Changed)
	if !ok {
		return nil
	}
	for _, m := range slices.Backward(all) {
		if m.node != step.Node {
			continue
		}
		if d, ok := m.cause.(Delivery); ok && !d.Lost && len(m.effects) == 0 && asksFor(d, c.Event) {
			return m
		}
		if len(m.effects) > 0 {
			return nil
		}
	}
	return nil
}

// asksFor reports whether a request asks for a change.
func asksFor(d Delivery, e protocol.Event) bool {
	switch e := e.(type) {
	case protocol.VoteCast:
		request, ok := d.Body.(protocol.RequestVoteRequest)
		return ok && !request.PreVote && request.Term == e.Term && d.From == e.Candidate
	case protocol.EntriesAppended:
		request, ok := d.Body.(protocol.AppendEntriesRequest)
		return ok && len(request.Entries) > 0 && request.Entries[len(request.Entries)-1].Position() == e.Entries[len(e.Entries)-1].Position()
	}
	return false
}

// lastOf finds an earlier, equal message that had no effect, so that both can share a row. It returns nil if there is none, or if the
// sender or the recipient has changed state since.
func lastOf(all []*moment, step Step) *moment {
	d := step.What.(Delivery)
	for _, m := range slices.Backward(all) {
		if m.node != d.To && m.node != d.From {
			continue
		}
		other, ok := m.cause.(Delivery)
		switch {
		case len(m.effects) > 0:
			return nil
		case ok && other.From == d.From && other.To == d.To && other.Lost == d.Lost && other.String() == d.String():
			return m
		}
	}
	return nil
}
