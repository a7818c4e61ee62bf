package link

import (
	"container/heap"
	"slices"
	"time"

	"whitewater/pkg/chaos/fault"
)

// delayQueue holds delayed messages, sorted by due time, then by order of arrival.
type delayQueue struct {
	items []*delayedMessage
	bytes int
	count uint64
}

type delayedMessage struct {
	message
	fault  *fault.Active
	due    time.Time
	number uint64
}

// put adds m, which waits until due, or until the fault that delays it is removed.
func (q *delayQueue) put(m message, fault *fault.Active, due time.Time) {
	q.count++
	q.bytes += m.cost()
	heap.Push((*delayHeap)(q), &delayedMessage{m, fault, due, q.count})
}

// endDelays ends the delay of messages whose fault has been removed. The argument lists the faults that are still active.
func (q *delayQueue) endDelays(now time.Time, faults []*fault.Active) {
	for _, m := range q.items {
		if m.due.After(now) && !slices.Contains(faults, m.fault) {
			m.due = now
		}
	}
	heap.Init((*delayHeap)(q))
}

func (q *delayQueue) take() message {
	m := heap.Pop((*delayHeap)(q)).(*delayedMessage).message
	q.bytes -= m.cost()
	return m
}

func (q *delayQueue) len() int { return len(q.items) }

func (q *delayQueue) next() time.Time { return q.items[0].due }

// delayHeap gives delayQueue the methods that container/heap needs.
type delayHeap delayQueue

func (h *delayHeap) Len() int { return len(h.items) }

func (h *delayHeap) Less(i, j int) bool {
	a, b := h.items[i], h.items[j]
	if a.due.Equal(b.due) {
		return a.number < b.number
	}
	return a.due.Before(b.due)
}

func (h *delayHeap) Swap(i, j int) { h.items[i], h.items[j] = h.items[j], h.items[i] }

func (h *delayHeap) Push(x any) { h.items = append(h.items, x.(*delayedMessage)) }

func (h *delayHeap) Pop() any {
	last := len(h.items) - 1
	x := h.items[last]
	h.items[last] = nil
	h.items = h.items[:last]
	return x
}

// sendDelayed forwards the messages whose delay is over.
func (f *frameFlow) sendDelayed() error {
	for f.delayed.len() > 0 {
		due := f.delayed.next()
		if due.After(time.Now()) {
			break
		}
		if err := f.proceed(f.delayed.take(), due); err != nil {
			return err
		}
	}
	return nil
}
