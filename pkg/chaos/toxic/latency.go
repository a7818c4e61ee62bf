package toxic

import (
	"cmp"
	"math/rand/v2"
	"time"
)

// latency delays each chunk until Latency ± Jitter ms after its receipt. The order stays the same.
type latency struct {
	Latency int64 `json:"latency"`
	Jitter  int64 `json:"jitter"`
}

func (a *latency) Validate() error {
	return cmp.Or(atLeastZero("latency", a.Latency), atLeastZero("jitter", a.Jitter))
}

func (a *latency) stage(_ time.Time, t *Toxic, at Site) stage {
	return &latencyStage{attributes: *a, rng: at.rng(t)}
}

type latencyStage struct {
	queue
	attributes latency
	rng        *rand.Rand
	units      []float64 // the jitter of each held chunk, in [-1, 1)
}

func (s *latencyStage) set(_ time.Time, a Attributes) { s.attributes = *a.(*latency) }

func (s *latencyStage) push(_ time.Time, c Chunk) {
	s.put(c)
	s.units = append(s.units, 2*s.rng.Float64()-1)
}

func (s *latencyStage) pop(now time.Time) (Chunk, bool, time.Time) {
	if len(s.chunks) == 0 {
		return Chunk{}, false, time.Time{}
	}
	jitter := time.Duration(s.units[0] * float64(milliseconds(s.attributes.Jitter)))
	due := s.chunks[0].Received.Add(milliseconds(s.attributes.Latency) + jitter)
	if due.After(now) {
		return Chunk{}, false, due
	}
	_, s.units = shift(s.units)
	c := s.take()
	c.Received = due // so that a later latency toxic adds its delay to this one
	return c, true, time.Time{}
}

func (s *latencyStage) drain() []Chunk {
	s.units = nil
	return s.queue.drain()
}
