package check

import (
	"iter"
	"slices"

	"whitewater/internal/evidence/observe"
)

// Events is the event log of one node, in about a tenth of the memory of a slice of events. The zero value is empty.
//
// Almost all events of a long run are frequent ones: append, durable, commit and apply. They differ from their neighbours only in a few
// numbers, and they repeat each other's entries. So the rest of an event is stored once, and so are the entries.
type Events struct {
	packed  []packedEvent
	heads   []firstEvent // each rare event whole, and what frequent events have in common
	headOf  map[head]uint32
	entries []observe.Entry
	shift   int64 // position in entries minus log index, for the entries that were stored last
}

type packedEvent struct {
	mono          int64
	first, last   uint32 // the lower halves
	head, entries uint32 // positions in Events.heads and Events.entries
}

// firstEvent is the first event with some head.
type firstEvent struct {
	observe.Event
	position uint64
}

// head is what frequent events have in common.
type head struct {
	inc, node, event, role string
	term                   uint64
	seq                    uint64 // minus the event's position
	first, last            uint64 // the upper halves
	entries                int
	durable                bool
}

func frequent(event string) bool {
	return event == observe.EventAppend || event == observe.EventDurable || event == observe.EventCommit || event == observe.EventApply
}

// Add appends an event.
func (l *Events) Add(e observe.Event) {
	position := uint64(len(l.packed))
	h := head{e.Inc, e.Node, e.Event, e.Role, e.Term, e.Seq - position, e.First >> 32, e.Last >> 32, len(e.Entries), e.Durable}
	i, known := l.headOf[h]
	if !known {
		i, l.heads = uint32(len(l.heads)), append(l.heads, firstEvent{e, position})
		if l.headOf == nil {
			l.headOf = map[head]uint32{}
		}
		if frequent(e.Event) {
			l.headOf[h] = i
		}
	}
	l.packed = append(l.packed, packedEvent{e.Mono, uint32(e.First), uint32(e.Last), i, l.store(e)})
}

// store returns the position of the event's entries. It adds them unless they are there already.
func (l *Events) store(e observe.Event) uint32 {
	at, n := l.shift+int64(e.First), int64(len(e.Entries))
	if n == 0 {
		return 0
	}
	if at < 0 || at > int64(len(l.entries))-n || !slices.Equal(l.entries[at:at+n], e.Entries) {
		at = int64(len(l.entries))
		l.entries = append(l.entries, e.Entries...)
		if e.Event == observe.EventAppend {
			l.shift = at - int64(e.First)
		}
	}
	return uint32(at)
}

// Len returns the number of events.
func (l *Events) Len() int { return len(l.packed) }

// Mono returns the time of the event at a position.
func (l *Events) Mono(i int) int64 { return l.packed[i].mono }

// At returns the event at a position. Its entries must not be changed.
func (l *Events) At(i int) observe.Event {
	p := &l.packed[i]
	e := l.heads[p.head].Event
	count := uint32(len(e.Entries))
	e.Seq += uint64(i) - l.heads[p.head].position
	e.First, e.Last, e.Mono, e.Entries = e.First>>32<<32|uint64(p.first), e.Last>>32<<32|uint64(p.last), p.mono, nil
	if end := p.entries + count; count > 0 {
		e.Entries = l.entries[p.entries:end:end]
	}
	return e
}

// All yields the events in order.
func (l *Events) All() iter.Seq[observe.Event] { return l.Between(0, l.Len()) }

// Between yields the events from one position up to another, without that one.
func (l *Events) Between(from, to int) iter.Seq[observe.Event] {
	return func(yield func(observe.Event) bool) {
		for i := from; i < to; i++ {
			if !yield(l.At(i)) {
				return
			}
		}
	}
}

// Rare yields all events but append, durable, commit and apply, in order. Its time does not grow with the load.
func (l *Events) Rare() iter.Seq[observe.Event] {
	return func(yield func(observe.Event) bool) {
		for _, h := range l.heads {
			if !frequent(h.Event.Event) && !yield(h.Event) {
				return
			}
		}
	}
}

// EventsOf returns the events of a node, from Packed or else from Events.
func (r *Run) EventsOf(node string) *Events {
	if l := r.Packed[node]; l != nil {
		return l
	}
	l := &Events{}
	for _, e := range r.Events[node] {
		l.Add(e)
	}
	return l
}
