package judge

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// knownUntil returns up to when a run that has not ended is known. After its last state, the journal lacks exits, new nodes and trouble
// of the machine.
func (fs *facts) knownUntil() int64 { return fs.course.At - int64(writeDelay) }

// isAheadOfJournal reports whether a program has said something so late that the journal may lack its excuse.
func (fs *facts) isAheadOfJournal(f check.Finding) bool {
	return fs.course.Ending == "" && f.Place.File != "" && f.When > fs.course.At
}

// cutToComplete reduces the evidence of a run that has not ended, because it still goes on or because the harness was killed, to the time
// for which nothing is missing. An operation is recorded when it ends, so a read may show a write that the history does not have yet.
func (r *evidenceReader) cutToComplete(e *check.Run) {
	c := &r.course
	known := r.knownUntil()
	until := known
	if !r.plan.Load.Off && !slices.ContainsFunc(e.History, func(op load.Operation) bool { return op.Final }) { // final reads follow all others
		until = min(known, completeUntil(e.History, c.Clients))
	}
	c.End = max(c.Start, min(cmp.Or(c.End, until), until))
	e.History = slices.DeleteFunc(e.History, func(op load.Operation) bool { return op.Call > until })
	for i, op := range e.History {
		if op.Return > until {
			e.History[i] = load.Operation{
				ID: op.ID, Client: op.Client, Kind: op.Kind, Key: op.Key, Input: op.Input, Expect: op.Expect, ExpectValue: op.ExpectValue,
				Call: op.Call, Return: load.Forever, Outcome: load.Unknown, Attempts: op.Attempts,
				Micro: withoutResults(op.Micro), ReadOnly: op.ReadOnly, Setup: op.Setup,
			}
		}
	}
	for node, samples := range e.Samples {
		e.Samples[node] = slices.DeleteFunc(samples, func(s observe.Sample) bool { return s.Mono > known })
	}
	e.Proxy = slices.DeleteFunc(e.Proxy, func(s observe.Sample) bool { return s.Mono > known })
	e.Witness, e.Logs = nil, nil // they may have more than the events that are left
}

// withoutResults returns the parts of a transaction as they were before it returned.
func withoutResults(parts []load.Micro) []load.Micro {
	parts = slices.Clone(parts)
	for i, m := range parts {
		if m.Kind == load.MicroRead {
			parts[i] = load.Micro{Kind: m.Kind, Key: m.Key}
		}
	}
	return parts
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
