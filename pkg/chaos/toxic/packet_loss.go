package toxic

import (
	"cmp"
	"math/rand/v2"
	"time"
)

// packetLoss drops chunks with probability LossRate, plus Correlation if the previous chunk was dropped. A chunk is the bytes of one read,
// or a frame on msgpack-rpc links. With LossRate 0 it drops nothing.
type packetLoss struct {
	LossRate    float64 `json:"loss_rate"`
	Correlation float64 `json:"correlation"`
}

func (a *packetLoss) Validate() error {
	return cmp.Or(share("loss_rate", a.LossRate), share("correlation", a.Correlation))
}

func (a *packetLoss) stage(_ time.Time, t *Toxic, at Site) stage {
	return &packetLossStage{attributes: *a, rng: at.rng(t), framed: at.Framed}
}

type packetLossStage struct {
	queue
	attributes packetLoss
	rng        *rand.Rand
	framed     bool
	losing     bool
}

func (s *packetLossStage) set(_ time.Time, a Attributes) { s.attributes = *a.(*packetLoss) }

func (s *packetLossStage) push(_ time.Time, c Chunk) {
	if c.End == EndNone && (c.Begins || !s.framed) { // a frame is lost as a whole
		s.losing = s.decide()
	}
	if c.End == EndNone && s.losing {
		c = Chunk{lost: true, Begins: c.Begins, Call: c.Call}
	}
	s.put(c)
}

func (s *packetLossStage) decide() bool {
	p := s.attributes.LossRate
	if s.losing && p > 0 {
		p += s.attributes.Correlation
	}
	return s.rng.Float64() < p
}
