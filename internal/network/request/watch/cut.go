package watch

import "whitewater/internal/network/request"

// This file finds the place at which a reply can be cut short. That is in the first segment with some of its data.

// cut is what is known about that place.
type cut struct {
	from, to  int  // the part of the present segment that belongs to the reply
	isNoted   bool // the call is in Watcher.cuttable
	isOffered bool // in an earlier segment
	byBody    bool // see [request.Pending.HasBody]
}

func (one *call) Returns(values []byte) {
	one.Content.Returns(values)
	if len(values) > 0 {
		one.noteMessage()
	}
}

func (one *call) HasBody(from, to int64) {
	one.cut.byBody = true
	if d := &one.on.replies; from < to {
		one.notePart(d.inSegment(from), d.inSegment(to))
	}
}

// noteMessage notes that the message which has just been read belongs to the reply. In a turn, that is the whole segment.
func (one *call) noteMessage() {
	d := &one.on.replies
	switch {
	case one.cut.byBody:
	case d.reader == nil:
		one.notePart(d.repeated, d.repeated+d.reading)
	default:
		one.notePart(d.inSegment(d.reader.stream.Begun()), d.inSegment(d.reader.stream.Position()))
	}
}

func (one *call) notePart(from, to int) {
	c, d := &one.cut, &one.on.replies
	if c.isOffered || d.reading == 0 || d.repeated < 0 || from == to {
		return
	}
	c.to = to
	if !c.isNoted {
		c.isNoted = true
		c.from = from
		one.on.watcher.cuttable = append(one.on.watcher.cuttable, one)
	}
}

// offerCut adds the middle of the reply's part to its moment. If it has none in the present segment, it gets one.
func (one *call) offerCut() {
	c, w := &one.cut, one.on.watcher
	c.isNoted = false
	middle := (c.from + c.to) / 2
	if middle == c.from { // a single byte cannot be cut
		return
	}
	c.isOffered = true
	one.Allows = append(one.Allows, request.CutReply)
	if at := one.lastMoment; at < len(w.moments) && w.moments[at].Reply && w.moments[at].Answerer == request.Answerer(one) {
		w.moments[at].Cut = middle
		return
	}
	m := one.moment()
	m.Reply = true
	m.Cut = middle
	m.OnlyCut = true
	w.moments = append(w.moments, m)
}
