package raft

import (
	"fmt"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// failEvent reports a failure, with the event e as its evidence.
func failEvent(r *check.Result, e observe.Event, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.FailWith(e.Mono, e.Node, fmt.Sprintf("%s %s (%s; %s)", r.Run.Offset(e.Mono), text, source(&e), r.Run.ActiveFaults(e.Mono)))
}

// origin names an event, so that a reader finds it in the node's event log.
type origin struct {
	node, event, incarnation string
	seq                      uint64 // 0: it is no event, and the field event says what it is
	mono                     int64
}

func originOf(e *observe.Event) *origin { return &origin{e.Node, e.Event, e.Inc, e.Seq, e.Mono} }

func (o *origin) String() string {
	if o.seq == 0 {
		return o.event
	}
	return fmt.Sprintf("%s event %d of incarnation %s", o.event, o.seq, o.incarnation)
}

func source(e *observe.Event) string { return originOf(e).String() }

// needEvents reports nodes without events as not observed, and returns whether there are none.
func needEvents(r *check.Result) (all bool) {
	all = true
	for _, node := range r.Run.Nodes {
		if r.Run.EventsOf(node).Len() == 0 {
			r.NotObserved("events of %s", node)
			all = false
		}
	}
	return all
}

// needWitness reports whether the run has the report of the proxy's witness. If not, the check has nothing to judge.
func needWitness(r *check.Result) bool {
	if r.Run.Witness == nil {
		r.NotObserved("the report of the proxy's witness, which is off or did not respond")
	}
	return r.Run.Witness != nil
}
