package watch

import (
	"bytes"
	"slices"
)

// maxEarly is how many segments may wait for one that they have overtaken.
const maxEarly = 32

// direction puts the segments of one side into order, and drops those that are repeated.
type direction struct {
	first       uint32 // the sequence number of the first byte
	sent, acked int64  // bytes; the end counts as one
	delivered   int64  // likewise: what the receiver has got without a gap
	isCut       bool   // a cut has stopped the last segment
	ended       bool
	early       []Segment
	reader      *reader // nil without a parser
	repeated    int     // bytes at the beginning of the present segment; -1: an earlier segment that had overtaken it is being read
	reading     int     // the new bytes of the present segment, while they are passed on
}

// position returns which byte a sequence number means. Those wrap around after 4 GiB.
func (d *direction) position(seq uint32) int64 {
	return d.sent + int64(int32(seq-d.first-uint32(d.sent)))
}

// next returns the sequence number of the next byte.
func (d *direction) next() uint32 { return d.first + uint32(d.sent) }

func (d *direction) acknowledge(s Segment) {
	if s.ACK {
		d.acked = max(d.acked, d.position(s.Acked))
	}
}

// deliver does not count the bytes behind a gap. Their receiver acknowledges them as soon as the gap is filled.
func (d *direction) deliver(seq, span uint32) {
	d.isCut = false
	if at := d.position(seq); at <= d.arrived() {
		d.delivered = max(d.delivered, at+int64(span))
	}
}

// arrived returns how many bytes the other side is known to have.
func (d *direction) arrived() int64 { return max(d.acked, d.delivered) }

// hasClosed reports whether the other side knows of the end.
func (d *direction) hasClosed() bool { return d.ended && d.acked >= d.sent }

// offset returns where the message that the parser reads begins in the present segment, or 0.
func (d *direction) offset() int {
	if d.reader == nil || d.repeated < 0 {
		return 0
	}
	return d.inSegment(d.reader.stream.Begun())
}

// inSegment returns where a position of the parser's stream is in the present segment. An earlier one counts as its first new byte.
func (d *direction) inSegment(position int64) int {
	return d.repeated + int(max(0, position-d.reader.fed))
}

// add passes on the bytes that are new, and nil for the end. It calls "gap" if it has to leave some out.
func (d *direction) add(s Segment, pass func([]byte), gap func()) {
	if d.ended || len(s.Data) == 0 && !s.FIN {
		return
	}
	if at := d.position(s.Seq); at > d.sent && len(d.early) < maxEarly {
		s.Data = bytes.Clone(s.Data)
		d.early = append(d.early, s)
		return
	} else if at > d.sent {
		d.sent, d.early = at, nil
		gap()
	}
	d.repeated = int(d.sent - d.position(s.Seq))
	for !d.ended {
		if known := d.sent - d.position(s.Seq); known < int64(len(s.Data)) {
			d.sent += int64(len(s.Data)) - known
			d.reading = len(s.Data) - int(known)
			pass(s.Data[known:])
			d.reading = 0
		}
		if s.FIN {
			d.sent, d.ended = d.sent+1, true
			pass(nil)
		}
		next := slices.IndexFunc(d.early, func(e Segment) bool { return d.position(e.Seq) <= d.sent })
		if next < 0 {
			return
		}
		s = d.early[next]
		d.repeated = -1
		d.early = slices.Delete(d.early, next, next+1)
	}
}
