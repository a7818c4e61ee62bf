package link

import (
	"cmp"
	"slices"
	"time"

	"whitewater/pkg/chaos/fault"
)

// heldQueue holds the messages that wait in one Reorder or Hold, for one direction of one connection.
type heldQueue struct {
	fault    *fault.Active
	messages []heldMessage // in order of arrival
	due      time.Time     // when a Reorder fault stops collecting and sends the messages
}

type heldMessage struct {
	message
	order  float64 // the sort key in a Reorder fault
	ticket uint64  // the message's ticket in a Hold fault; 0 in a Reorder fault
}

// hold queues m in the Hold or Reorder fault of s. If m fills the window of a Reorder fault, all messages in the window are sent.
func (f *frameFlow) hold(m message, s fault.Wait) error {
	m.own()
	i := slices.IndexFunc(f.held, func(q *heldQueue) bool { return q.fault == s.Fault })
	if i < 0 {
		i = len(f.held)
		f.held = append(f.held, &heldQueue{fault: s.Fault})
	}
	q, h := f.held[i], heldMessage{message: m, order: s.Order}
	switch {
	case s.Fault.Type == fault.Hold:
		h.ticket = s.Fault.Held.Add(&f.conn.link.net.tickets)
	case len(q.messages) == 0:
		q.due = time.Now().Add(s.Fault.WindowTime())
	}
	q.messages = append(q.messages, h)
	f.heldBytes += m.cost()
	if s.Fault.Type == fault.Reorder && len(q.messages) >= s.Fault.Window {
		return f.release(q, len(q.messages), time.Now())
	}
	return nil
}

// sendHeld forwards the messages that need not wait any longer.
func (f *frameFlow) sendHeld() error {
	ended := f.end.err != nil && f.delayed.len() == 0
	for moved := len(f.held) > 0; moved; {
		moved = false
		now := time.Now()
		for _, q := range f.held { // a message released from one queue can enter another
			if n := q.free(now, f.policy, ended); n > 0 {
				moved = true
				if err := f.release(q, n, now); err != nil {
					return err
				}
			}
		}
	}
	f.held = slices.DeleteFunc(f.held, func(q *heldQueue) bool { return len(q.messages) == 0 })
	return nil
}

// free returns how many messages at the front of q can be released. `ended` means that no more messages will arrive.
func (q *heldQueue) free(now time.Time, p *Policy, ended bool) int {
	switch {
	case len(q.messages) == 0:
		return 0
	case !slices.Contains(p.Faults, q.fault):
		return len(q.messages)
	case q.fault.Type == fault.Hold:
		i := slices.IndexFunc(q.messages, func(h heldMessage) bool { return !q.fault.Held.IsReleased(h.ticket) })
		if i < 0 {
			return len(q.messages)
		}
		return i
	case ended || !q.due.After(now):
		return len(q.messages)
	}
	return 0
}

// release forwards the first n messages of q.
func (f *frameFlow) release(q *heldQueue, n int, now time.Time) error {
	leaving := slices.Clone(q.messages[:n])
	q.messages = slices.Delete(q.messages, 0, n)
	if q.fault.Type == fault.Reorder {
		slices.SortStableFunc(leaving, func(a, b heldMessage) int { return cmp.Compare(a.order, b.order) })
	}
	for _, h := range leaving {
		f.heldBytes -= h.cost()
		if err := f.proceed(h.message, now); err != nil {
			return err
		}
	}
	return nil
}

// discardHeld drops all messages that wait in queues.
func (f *frameFlow) discardHeld() {
	for _, q := range f.held {
		for _, h := range q.messages {
			if h.ticket > 0 {
				q.fault.Held.Abandon(h.ticket)
			}
		}
	}
	f.held, f.heldBytes = nil, 0
}
