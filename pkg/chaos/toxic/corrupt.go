package toxic

import (
	"cmp"
	"errors"
	"math"
	"math/rand/v2"
	"time"
)

// corrupt flips one random bit in some bytes. It changes each byte with probability Rate, or every n-th byte, where n is Every.
type corrupt struct {
	Rate  float64 `json:"rate"`
	Every int64   `json:"every"`
}

func (a *corrupt) Validate() error {
	if a.Rate > 0 && a.Every > 0 {
		return errors.New("attributes rate and every are both set: give one, and 0 for the other")
	}
	return cmp.Or(share("rate", a.Rate), atLeastZero("every", a.Every))
}

func (a *corrupt) stage(_ time.Time, t *Toxic, at Site) stage {
	s := &corruptStage{attributes: *a, rng: at.rng(t)}
	s.next = s.gap()
	return s
}

type corruptStage struct {
	queue
	attributes corrupt
	rng        *rand.Rand
	next       int64 // distance to the next byte to change; 1 = the next byte
}

func (s *corruptStage) set(_ time.Time, a Attributes) {
	s.attributes = *a.(*corrupt)
	s.next = s.gap()
}

func (s *corruptStage) push(_ time.Time, c Chunk) {
	data := c.Data
	for s.next <= int64(len(data)) {
		data[s.next-1] ^= 1 << s.rng.IntN(8)
		data = data[s.next:]
		s.next = s.gap()
	}
	s.next -= int64(len(data))
	s.put(c)
}

// gap returns the distance to the next byte to change. With Rate, it draws the distance from a geometric distribution. That avoids drawing
// a random number for each byte.
func (s *corruptStage) gap() int64 {
	const never = math.MaxInt64
	switch {
	case s.attributes.Every > 0:
		return s.attributes.Every
	case s.attributes.Rate > 0:
		return 1 + int64(min(math.Log(1-s.rng.Float64())/math.Log1p(-s.attributes.Rate), never/2))
	}
	return never
}
