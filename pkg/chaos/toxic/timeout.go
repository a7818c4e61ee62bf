package toxic

import "time"

// timeout drops all data, but passes on the end of the stream. It closes the connection when nothing has arrived for Timeout ms; 0: never.
//
// A connection that has lost data is also closed when the toxic stops affecting it. This can happen when an update lowers the toxicity
// (the share of connections that the toxic affects).
type timeout struct {
	Timeout int64 `json:"timeout"`
}

func (a *timeout) Validate() error { return atLeastZero("timeout", a.Timeout) }

func (a *timeout) stage(now time.Time, _ *Toxic, _ Site) stage {
	return &timeoutStage{after: milliseconds(a.Timeout), silent: now}
}

type timeoutStage struct {
	queue  // holds only end markers and markers of dropped frames
	after  time.Duration
	silent time.Time // when the last chunk arrived, or when the stage was created
	lost   bool
}

func (s *timeoutStage) set(_ time.Time, a Attributes) {
	s.after = milliseconds(a.(*timeout).Timeout)
}

func (s *timeoutStage) push(now time.Time, c Chunk) {
	s.silent = now
	if c.End != EndNone {
		s.put(c)
		return
	}
	s.lost = true
	if c.Begins {
		s.put(Chunk{lost: true, Call: c.Call})
	}
}

func (s *timeoutStage) pop(now time.Time) (Chunk, bool, time.Time) {
	if len(s.chunks) > 0 {
		return s.take(), true, time.Time{}
	}
	if s.after == 0 {
		return Chunk{}, false, time.Time{}
	}
	due := s.silent.Add(s.after)
	if due.After(now) {
		return Chunk{}, false, due
	}
	return Chunk{End: EndClose}, true, time.Time{}
}

func (s *timeoutStage) drain() []Chunk {
	if s.lost {
		return []Chunk{{End: EndClose}}
	}
	return s.queue.drain()
}
