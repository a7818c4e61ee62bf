package toxic

import "time"

// bandwidth limits the rate to Rate KB/s (1 KB = 1000 bytes). It cuts the data into slices that take at most 100 ms each. Rate 0 blocks all
// data, and also an end of stream that waits behind data.
type bandwidth struct {
	Rate int64 `json:"rate"`
}

func (a *bandwidth) Validate() error { return atLeastZero("rate", a.Rate) }

func (a *bandwidth) stage(now time.Time, _ *Toxic, _ Site) stage {
	return &bandwidthStage{rate: a.bytesPerSecond(), free: now}
}

// bytesPerSecond converts Rate. It caps Rate first, so that the conversion does not overflow.
func (a *bandwidth) bytesPerSecond() int64 { return 1000 * min(a.Rate, 1e12) }

const bandwidthSlice = 100 * time.Millisecond

type bandwidthStage struct {
	queue
	rate int64     // bytes per second
	free time.Time // when the slices so far have been transmitted
}

func (s *bandwidthStage) set(now time.Time, a Attributes) {
	s.rate, s.free = a.(*bandwidth).bytesPerSecond(), now
}

func (s *bandwidthStage) push(now time.Time, c Chunk) {
	if len(s.chunks) == 0 && s.free.Before(now) {
		s.free = now // unused bandwidth is not saved for later
	}
	s.put(c)
}

// pop returns a slice once its transmission time at s.rate has passed.
func (s *bandwidthStage) pop(now time.Time) (Chunk, bool, time.Time) {
	switch {
	case len(s.chunks) == 0:
		return Chunk{}, false, time.Time{}
	case len(s.chunks[0].Data) == 0:
		return s.take(), true, time.Time{}
	case s.rate == 0:
		return Chunk{}, false, time.Time{}
	}
	size := min(int64(len(s.chunks[0].Data)), max(1, s.rate/int64(time.Second/bandwidthSlice)))
	carried := s.free.Add(time.Duration(float64(size) / float64(s.rate) * float64(time.Second)))
	if carried.After(now) {
		return Chunk{}, false, carried
	}
	s.free = carried
	return s.cut(int(size)), true, time.Time{}
}
