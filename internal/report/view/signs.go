package view

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// signs puts into words what is suspicious about the requests.
func (r *reader) signs(summary request.Summary) (notes []string) {
	for _, one := range summary.Dead {
		notes = append(notes, fmt.Sprintf("At the end, %s was still waiting on a dead connection to %s: %s had had no reply for %s.",
			one.From, one.To, one.Name, seconds(time.Duration(one.Ended-one.Sent))))
	}
	notes = slices.Compact(slices.Sorted(slices.Values(notes)))
	for _, s := range summary.Signs {
		if text := r.sign(s); text != "" && s.Count > 1 {
			notes = append(notes, fmt.Sprintf("%s That happened %d times.", text, s.Count))
		} else if text != "" {
			notes = append(notes, text)
		}
	}
	return notes
}

// sign returns "" for one that a fault explains.
func (r *reader) sign(s request.Sign) string {
	at := r.since(s.At)
	sender, receiver := s.From, s.To
	if protocols.Purpose(s.Kind).ByServer {
		sender, receiver = receiver, sender
	}
	sent := fmt.Sprintf("At %s, %s sent %s to %s", seconds(at), sender, s.Name, receiver)
	switch {
	case s.Pattern == request.Twice:
		return sent + ". The same request arrived twice, without an idempotency key."
	case s.Pattern == request.GivenUp:
		return sent + ". It failed, and was never repeated with success."
	case s.Pattern == request.Reused:
		return fmt.Sprintf("%s on a connection that had owed another reply for %s.", sent, seconds(s.Time))
	case s.Pattern == request.Spins:
		return fmt.Sprintf("%s in vain, at least %d times in a second.", sent, request.SpinRate)
	case s.Pattern == request.Stopped && !r.run.endsHalted(s.From) && !r.run.endsHalted(sender):
		return fmt.Sprintf("%s for the last time. It had done so every %d ms.", sent, s.Time.Milliseconds())
	}
	return ""
}

// endsHalted reports whether a node was down or under a fault when the load ended.
func (r *Run) endsHalted(node string) bool {
	runs := func(s Span) bool { return s.Role != Down && s.To >= r.End }
	return slices.ContainsFunc(r.Faults, func(f Fault) bool { return f.To >= r.End && slices.Contains(f.Nodes, node) }) ||
		slices.ContainsFunc(r.Nodes, func(n Node) bool { return n.ID == node && !slices.ContainsFunc(n.Spans, runs) })
}
