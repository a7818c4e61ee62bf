package event

import "iter"

// queue is first in, first out.
type queue struct {
	events []Event
	bytes  int // total size of the events' details
}

func (q *queue) push(e Event) {
	q.events = append(q.events, e)
	q.bytes += len(e.Detail)
}

func (q *queue) pop() (Event, bool) {
	if len(q.events) == 0 {
		return Event{}, false
	}
	e := q.events[0]
	q.events[0] = Event{} // so that its detail can be collected
	q.events = q.events[1:]
	q.bytes -= len(e.Detail)
	return e, true
}

// ring keeps the last events.
type ring struct {
	queue
	most int    // maximum number of events; MaxDetailBytes limits the size of their details
	gone uint64 // the number of the last event that it has removed
}

func (r *ring) put(e Event) {
	r.push(e)
	for len(r.events) > r.most || r.bytes > MaxDetailBytes {
		old, _ := r.pop()
		r.gone = old.Seq
	}
}

// merged yields the events of two sorted queues in the order of Event.Seq.
func merged(a, b []Event) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		for len(a)+len(b) > 0 {
			from := &a
			if len(a) == 0 || len(b) > 0 && b[0].Seq < a[0].Seq {
				from = &b
			}
			if !yield((*from)[0]) {
				return
			}
			*from = (*from)[1:]
		}
	}
}
