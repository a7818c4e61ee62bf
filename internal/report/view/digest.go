package view

import (
	"slices"

	"whitewater/internal/evidence/observe"
)

// digest keeps the few events of a node that tell what its log held: starts, truncations, appends of lost writes, and before each of
// them how far the log was durable and when the node last wrote an event. Its size does not depend on the number of operations.
type digest struct {
	lost          []uint64 // indexes, sorted
	kept          []observe.Event
	last, durable observe.Event
}

func (d *digest) add(e observe.Event) {
	next, _ := slices.BinarySearch(d.lost, e.First)
	holdsLost := e.Event == observe.EventAppend && next < len(d.lost) && d.lost[next] <= e.Last
	if holdsLost || e.Event == observe.EventStart || e.Event == observe.EventTruncate || e.Event == observe.EventWipe {
		d.flush()
		d.kept = append(d.kept, e)
	}
	if e.Event == observe.EventDurable || e.Event == observe.EventAppend && e.Durable {
		d.durable = observe.Event{Event: observe.EventDurable, Mono: e.Mono, Last: e.Last}
	}
	d.last = e
}

// flush keeps the newest durable index and the newest event.
func (d *digest) flush() {
	if d.durable.Event != "" {
		d.kept, d.durable = append(d.kept, d.durable), observe.Event{}
	}
	if n := len(d.kept); d.last.Seq != 0 && (n == 0 || d.kept[n-1].Seq != d.last.Seq || d.kept[n-1].Inc != d.last.Inc) {
		d.kept = append(d.kept, d.last)
	}
}
