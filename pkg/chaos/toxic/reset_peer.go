package toxic

import "time"

// resetPeer waits for the first chunk or the end of the stream, and resets the connection Timeout ms later. If the connection is older than
// the toxic, the time counts from when the toxic was added. Until the reset, nothing is forwarded.
type resetPeer struct {
	Timeout int64 `json:"timeout"`
}

func (a *resetPeer) Validate() error { return atLeastZero("timeout", a.Timeout) }

func (a *resetPeer) stage(now time.Time, t *Toxic, at Site) stage {
	s := &resetPeerStage{after: milliseconds(a.Timeout)}
	if at.isOlderThan(t) {
		s.since = now
	}
	return s
}

type resetPeerStage struct {
	queue
	after time.Duration
	since time.Time // when the timeout started; zero: no chunk has arrived yet
}

func (s *resetPeerStage) set(_ time.Time, a Attributes) {
	s.after = milliseconds(a.(*resetPeer).Timeout)
}

func (s *resetPeerStage) push(now time.Time, c Chunk) {
	if s.since.IsZero() {
		s.since = now
	}
	s.put(c)
}

func (s *resetPeerStage) pop(now time.Time) (Chunk, bool, time.Time) {
	if s.since.IsZero() {
		return Chunk{}, false, time.Time{}
	}
	due := s.since.Add(s.after)
	if !due.After(now) {
		return Chunk{End: EndReset}, true, time.Time{}
	}
	return Chunk{}, false, due
}
