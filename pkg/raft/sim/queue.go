package sim

import (
	"container/heap"
	"time"
)

// queue holds future events, ordered by time and then by when they were added.
type queue struct {
	now    time.Duration // since the run began
	events events
	count  uint64
}

type event struct {
	due time.Duration
	seq uint64
	do  func()
}

type events []*event

func (e events) Len() int { return len(e) }

func (e events) Less(i, j int) bool {
	return e[i].due < e[j].due || e[i].due == e[j].due && e[i].seq < e[j].seq
}

func (e events) Swap(i, j int) { e[i], e[j] = e[j], e[i] }

func (e *events) Push(x any) { *e = append(*e, x.(*event)) }

func (e *events) Pop() any {
	last := len(*e) - 1
	x := (*e)[last]
	(*e)[last] = nil
	*e = (*e)[:last]
	return x
}

// after calls the function "do" when d has passed.
func (q *queue) after(d time.Duration, do func()) { q.at(q.now+max(0, d), do) }

// at schedules the function "do" for the time "due", or for now if that time has passed.
func (q *queue) at(due time.Duration, do func()) {
	q.count++
	heap.Push(&q.events, &event{max(due, q.now), q.count, do})
}

// next runs the next event if it is due by end, and reports whether there was one.
func (q *queue) next(end time.Duration) bool {
	if len(q.events) == 0 || q.events[0].due > end {
		q.now = end
		return false
	}
	e := heap.Pop(&q.events).(*event)
	q.now = e.due
	e.do()
	return true
}
