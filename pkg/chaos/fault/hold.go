package fault

import (
	"slices"
	"sync"
	"sync/atomic"
)

// hold makes the message wait until a Hold fault is released, or until the window of a Reorder fault ends.
func (e *Effect) hold(d *Decision) {
	e.Waits = append(e.Waits, Wait{Fault: d.Fault, Order: d.Draw})
}

// held tracks the messages that a Hold fault keeps. Each message has a ticket, a number from a counter that all Hold faults share. So a
// lower ticket means that the message was held earlier, even on another link.
type held struct {
	released atomic.Uint64 // messages up to this ticket may go

	mu       sync.Mutex // guards the fields below
	tickets  []uint64   // ascending
	promised uint64     // the messages up to this ticket are released or about to be; see Promise
}

// Add registers a held message and returns its ticket. It gets the ticket by incrementing the shared counter "last".
func (h *held) Add(last *atomic.Uint64) uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	ticket := last.Add(1)
	h.tickets = append(h.tickets, ticket)
	return ticket
}

// Abandon takes back the ticket of a message whose connection has ended.
func (h *held) Abandon(ticket uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if i, found := slices.BinarySearch(h.tickets, ticket); found {
		h.tickets = slices.Delete(h.tickets, i, i+1)
	}
}

// Promise reserves the tickets up to "last" for a coming Release, so that Tickets omits them. To undo it, call Promise with the result.
func (h *held) Promise(last uint64) (before uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	before, h.promised = h.promised, last
	return before
}

// Release releases the messages whose tickets are less than or equal to "last".
func (h *held) Release(last uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.released.Store(max(last, h.released.Load()))
	h.tickets = slices.DeleteFunc(h.tickets, func(t uint64) bool { return t <= last })
}

// IsReleased reports whether the message with this ticket may go.
func (h *held) IsReleased(ticket uint64) bool { return ticket <= h.released.Load() }

// Tickets returns the tickets of the held messages, except those that Promise has reserved.
func (h *held) Tickets() []uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(h.tickets), func(t uint64) bool { return t <= h.promised })
}

func (h *held) count() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.tickets)
}
