package view

import (
	"fmt"

	"whitewater/internal/evidence/observe"
)

// labEvent takes an event of a lab's node. Such a node sees Raft from outside: it knows neither the log nor the reason for a role, and
// only its events about roles and leaders have a term.
func (b *laneBuilder) labEvent(e observe.Event) {
	at, term := b.since(e.Mono), uint64(0)
	if n := len(b.node.Spans); n > 0 {
		term = b.node.Spans[n-1].Term
	}
	switch e.Event {
	case observe.EventStart:
		b.become(at, "follower", term)
		b.list(e, "starts")
	case observe.EventRole:
		b.become(at, e.Role, e.Term)
		b.list(e, fmt.Sprintf("is %s of term %d", e.Role, e.Term))
	case observe.EventApply, observe.EventInstall:
		b.node.Commit = b.point(b.node.Commit, Point{at, int64(e.Last)})
		b.node.Applied = b.point(b.node.Applied, Point{at, int64(e.Last)})
		b.list(e, describe(e))
	case observe.EventLeader:
		b.list(e, describe(e))
	}
}
