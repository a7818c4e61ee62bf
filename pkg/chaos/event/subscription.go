package event

import (
	"context"
	"encoding/json"
	"fmt"
	"time"
)

// Subscription is one reader of a Hub. Next and Take are for one goroutine at a time.
type Subscription struct {
	After string // the subscription starts after the event with this id

	hub    *Hub
	filter Filter
	wake   chan struct{} // capacity 1; signals that an event may be queued
	done   chan struct{} // closed with the hub

	// Guarded by hub.mu.
	queue queue
	lost  uint64 // number of events dropped because the queue was full, and not yet reported
	last  Event  // the last event lost
}

// Next waits for the next event.
func (s *Subscription) Next(ctx context.Context) (Event, error) {
	for {
		if e, ok := s.Take(); ok {
			return e, nil
		}
		select {
		case <-s.wake:
		case <-ctx.Done():
			return Event{}, context.Cause(ctx)
		case <-s.done:
			if e, ok := s.Take(); ok {
				return e, nil
			}
			return Event{}, ErrClosed
		}
	}
}

// Take returns the next event if there is one already.
func (s *Subscription) Take() (Event, bool) {
	s.hub.mu.Lock()
	defer s.hub.mu.Unlock()
	if e, ok := s.queue.pop(); ok {
		return e, true
	}
	if s.lost > 0 {
		return s.lossLocked(), true
	}
	return Event{}, false
}

// Close ends the subscription. It may be called more than once.
func (s *Subscription) Close() {
	s.hub.mu.Lock()
	defer s.hub.mu.Unlock()
	if _, ok := s.hub.subs[s]; ok {
		delete(s.hub.subs, s)
		s.hub.updateWantedLocked()
	}
}

// putLocked queues e. If events were lost before it, a Lost event is queued first.
func (s *Subscription) putLocked(e Event) {
	if s.lost > 0 && s.hasRoomLocked() {
		s.queue.push(s.lossLocked())
	}
	if s.lost > 0 || !s.hasRoomLocked() {
		s.lost++
		s.last = e
		s.hub.losses.Inc()
		return
	}
	s.queue.push(e)
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

func (s *Subscription) hasRoomLocked() bool {
	return len(s.queue.events) < s.hub.limits.MaxQueued && s.queue.bytes < MaxDetailBytes
}

// lossLocked returns the event that replaces the lost ones.
func (s *Subscription) lossLocked() Event {
	e := lostEvent(s.last, LostDetail{Count: s.lost})
	s.lost = 0
	return e
}

// lostEvent returns a Lost event with the number and time of the last event that was lost.
func lostEvent(last Event, detail LostDetail) Event {
	text, err := json.Marshal(detail)
	if err != nil {
		panic(fmt.Sprintf("detail of a lost event: %v", err)) // cannot happen: LostDetail has only a number and a bool
	}
	return Event{Seq: last.Seq, Time: last.Time, Mono: last.Mono, Kind: Lost, Detail: text}
}

// resumeLocked queues the events that follow the one with this id. If the hub has discarded some, a Lost event goes first.
func (s *Subscription) resumeLocked(id string) error {
	after, ours, err := s.hub.parseID(id)
	if err != nil {
		return err
	}
	loss := LostDetail{Restarted: !ours}
	if !ours {
		after = 0
	}
	from := after
	for _, r := range []*ring{&s.hub.rare, &s.hub.frequent} {
		if s.wantsAny(r) && r.gone > from {
			from = r.gone
		}
	}
	if ours {
		loss.Count = from - after
	}
	if loss != (LostDetail{}) {
		s.queue.push(lostEvent(Event{Seq: from, Time: time.Now(), Mono: monotonic()}, loss))
	}
	for e := range merged(s.hub.rare.events, s.hub.frequent.events) {
		if e.Seq > after && s.filter.matches(e) {
			s.queue.push(e)
		}
	}
	s.wake <- struct{}{}
	return nil
}

// wantsAny reports whether the filter selects any kind of event in r.
func (s *Subscription) wantsAny(r *ring) bool {
	for _, kind := range Kinds() {
		if s.filter.hasKind(kind) && (bitOf(kind) != 0) == (r == &s.hub.frequent) {
			return true
		}
	}
	return false
}
