package lan

import (
	"math/rand/v2"
	"slices"
	"time"
)

// Cut loses all packets.
//
// TCP doubles its pause after each lost retransmission, so a connection could stay idle after a cut for as long as the cut has lasted.
// The system is not to blame for that. When a cut ends, it therefore delivers the last retransmission of each connection, late.
type Cut struct {
	Refuse bool          // answer as a closed port does, with a TCP reset or an ICMP error
	After  time.Duration // with Refuse: a TCP connection is reset only by a packet that comes this long after its first lost one

	only *oneFlow // nil: all packets
}

// oneFlow is the first direction of a TCP connection that has sent data. So a busy connection is the most likely.
type oneFlow struct{ chosen *flow }

func (o *oneFlow) has(at route, f frame) bool {
	if !f.isSegment() {
		return false
	}
	k := flowOf(at.from, at.to, f)
	if o.chosen == nil && len(f.data()) > 0 {
		o.chosen = &k
	}
	return o.chosen != nil && *o.chosen == k
}

// A cut acts when a packet leaves the switch, so that it also stops those that a delay has held.
func (Cut) shape(_ *rule, p packet) ([]packet, bool) { return []packet{p}, false }

// stream is one direction of a TCP connection under a cut.
type stream struct {
	since time.Time
	kept  frame // the segment that lets the connection go on
}

// maxStreams bounds the segments that one rule keeps. Further connections wait for their own next retransmission.
const maxStreams = 4096

// keep remembers a lost segment if it is the best one to deliver later. It returns when the connection lost its first one.
func (r *rule) keep(k flow, f frame, now time.Time) time.Time {
	s := r.cut[k]
	switch {
	case s == nil && len(r.cut) >= maxStreams:
		return time.Time{}
	case s == nil:
		if r.cut == nil {
			r.cut = map[flow]*stream{}
		}
		r.cut[k] = &stream{now, slices.Clone(f)}
		return now
	case s.kept.span() == 0 || f.flags()&(syn|rst) != 0 || f.span() > 0 && int32(f.seq()-s.kept.seq()) <= 0:
		s.kept = append(s.kept[:0], f...)
	}
	return s.since
}

// Loss loses a packet with the probability Rate, plus Correlation if the one before it was lost.
type Loss struct{ Rate, Correlation float64 }

func (e Loss) shape(r *rule, p packet) ([]packet, bool) {
	chance := e.Rate
	if r.losing {
		chance += e.Correlation
	}
	if r.losing = r.rand.Float64() < chance; r.losing {
		return nil, true
	}
	return []packet{p}, false
}

// Delay holds each packet for the time that it draws. The order stays the same.
type Delay func(*rand.Rand) time.Duration

func (e Delay) shape(r *rule, p packet) ([]packet, bool) {
	by := max(0, e(r.rand))
	p.due = p.due.Add(by)
	return []packet{p}, by > 0
}

// Bandwidth carries this many bytes a second, IP headers included. It must be above 0.
type Bandwidth float64

func (e Bandwidth) shape(r *rule, p packet) ([]packet, bool) {
	p.due = later(p.due, r.free).Add(time.Duration(float64(len(p.frame)-ipStart) / float64(e) * float64(time.Second)))
	r.free = p.due
	return []packet{p}, true
}

// Slicer divides the data of TCP segments into segments of Size ± Variation bytes, with a Pause after each. Size 0 divides nothing.
type Slicer struct {
	Size, Variation int
	Pause           time.Duration
}

func (e Slicer) shape(r *rule, p packet) (parts []packet, hit bool) {
	if !p.isSegment() || len(p.data()) == 0 || p.flags()&(syn|rst) != 0 {
		return []packet{p}, false
	}
	for from, end := 0, len(p.data()); from < end; {
		to := end
		if e.Size > 0 {
			to = min(end, from+max(1, e.Size-e.Variation+r.rand.IntN(2*e.Variation+1)))
		}
		due := later(p.due, r.free)
		parts, r.free, from = append(parts, packet{p.slice(from, to), due}), due.Add(e.Pause), to
	}
	return parts, len(parts) > 1 || e.Pause > 0
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
