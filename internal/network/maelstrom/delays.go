package maelstrom

import (
	"cmp"
	"container/heap"
	"time"
)

// delays holds the messages that are under way. Those that are due at the same time keep their order.
type delays struct {
	heap  byDue
	added uint64
}

type delayed struct {
	Message
	due    time.Time
	number uint64
}

// add reports whether the message is now the next.
func (d *delays) add(m Message, due time.Time) bool {
	d.added++
	heap.Push(&d.heap, delayed{m, due, d.added})
	return d.heap[0].number == d.added
}

func (d *delays) next() delayed {
	first := d.heap[0]
	heap.Pop(&d.heap)
	return first
}

// byDue implements heap.Interface.
type byDue []delayed

func (h byDue) Len() int      { return len(h) }
func (h byDue) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h byDue) Less(i, j int) bool {
	return cmp.Or(h[i].due.Compare(h[j].due), cmp.Compare(h[i].number, h[j].number)) < 0
}

func (h *byDue) Push(x any) {
	if d, ok := x.(delayed); ok {
		*h = append(*h, d)
	}
}

func (h *byDue) Pop() any {
	last := len(*h) - 1
	(*h)[last], *h = delayed{}, (*h)[:last]
	return nil // delays.next has it already
}
