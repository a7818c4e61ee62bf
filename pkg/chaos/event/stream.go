package event

import "iter"

// Stream returns events in order, from a Hub in this process or from one behind an HTTP connection. Close may be called by any
// goroutine, the other methods by one at a time.
type Stream struct {
	next   func() (Event, string, error)
	stop   func()
	lastID string
}

// NewStream returns a stream that calls next() to get each event and its id. Calling stop() must make next() return an error. LastID
// returns `after` until Next has returned an event.
func NewStream(next func() (Event, string, error), stop func(), after string) *Stream {
	return &Stream{next: next, stop: stop, lastID: after}
}

// Next waits for the next event. An error ends the stream.
func (s *Stream) Next() (Event, error) {
	e, id, err := s.next()
	if err != nil {
		return Event{}, err
	}
	s.lastID = id
	return e, nil
}

// All yields what Next returns, up to and including its error.
func (s *Stream) All() iter.Seq2[Event, error] {
	return func(yield func(Event, error) bool) {
		for {
			e, err := s.Next()
			if !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// LastID returns the id of the last event that Next returned. To resume after that event in a new stream, set Filter.After to this id.
func (s *Stream) LastID() string { return s.lastID }

// Close ends the stream, even while Next waits. It may be called more than once.
func (s *Stream) Close() { s.stop() }
