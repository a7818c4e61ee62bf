package judge

import (
	"maps"
	"math"
	"slices"
	"strings"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/observe"
)

// cutToComplete reduces the evidence of a run that has not ended, because it still goes on or because the harness was killed, to the time
// for which nothing is missing. An operation is recorded when it ends, so a read may show a write that the history does not have yet.
func (r *run) cutToComplete(e *check.Run) {
	c := &r.course
	until := completeUntil(e.History, c.Clients)
	if c.End != 0 { // the clients have ended, and only final reads can follow
		until = math.MaxInt64
	} else {
		c.End = max(c.Start, until)
	}
	e.History = slices.DeleteFunc(e.History, func(op load.Operation) bool { return op.Call > until })
	for i, op := range e.History {
		if op.Return > until {
			e.History[i] = load.Operation{
				ID: op.ID, Client: op.Client, Kind: op.Kind, Key: op.Key, Input: op.Input, Expect: op.Expect, ExpectValue: op.ExpectValue,
				Call: op.Call, Return: load.Forever, Outcome: load.Unknown, Attempts: op.Attempts,
			}
		}
	}
	for node, events := range e.Events { // the logs were read one after the other, and may have grown in between
		e.Events[node] = slices.DeleteFunc(events, func(ev observe.Event) bool { return ev.Mono > c.At })
	}
	e.Witness = nil // it may have seen more than the events that are left
}

// completeUntil returns the time up to which the history has every operation that began: the earliest of the ends of the clients' last
// operations. It is 0 if a client has none.
func completeUntil(history []load.Operation, clients int) int64 {
	last := map[string]int64{}
	for _, op := range history {
		if ended := op.Ended(); !op.Final && ended != load.Forever {
			client, _, _ := strings.Cut(op.Client, ".") // the rest is its incarnation
			last[client] = max(last[client], ended)
		}
	}
	if len(last) == 0 || len(last) < clients {
		return 0
	}
	return slices.Min(slices.Collect(maps.Values(last)))
}
