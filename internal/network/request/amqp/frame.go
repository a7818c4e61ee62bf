package amqp

import (
	"encoding/binary"

	"whitewater/internal/network/request"
)

// The types of frames.
const (
	methodFrame    = 1
	headerFrame    = 2 // of a message
	bodyFrame      = 3
	heartbeatFrame = 8
)

const frameEnd = 0xce

type frame struct {
	kind    byte
	channel uint16
	size    int
	fields  // the beginning of the payload
}

func readFrame(s *request.Stream) (frame, error) {
	const headSize = 7
	const longestMethod = 2048 // up to its last field that matters
	head, err := s.Head(headSize, headSize)
	if err != nil {
		return frame{}, err
	}
	f := frame{kind: head[0], channel: binary.BigEndian.Uint16(head[1:]), size: int(binary.BigEndian.Uint32(head[3:]))}
	keep := longestMethod
	switch f.kind {
	case bodyFrame:
		keep = request.MaxScanned
	case methodFrame, headerFrame, heartbeatFrame:
	default:
		return f, request.ErrOpaque
	}
	f.fields, err = s.Head(f.size, keep)
	if err != nil {
		return f, err
	}
	end, err := s.ReadByte()
	if err == nil && end != frameEnd {
		return f, request.ErrOpaque
	}
	return f, err
}

// fields is the rest of a payload. A field that lies beyond its end is zero.
type fields []byte

func (f *fields) take(size int) []byte {
	size = min(size, len(*f))
	taken := (*f)[:size]
	*f = (*f)[size:]
	return taken
}

func (f *fields) number(size int) (n uint64) {
	for _, b := range f.take(size) {
		n = n<<8 | uint64(b)
	}
	return n
}

func (f *fields) text() string { return string(f.take(int(f.number(1)))) }

// message is one whose content is being read. Frames of other channels may come in between.
type message struct {
	left  uint64 // bytes of the body
	body  []byte // its beginning
	whole func(body []byte)
}

// messages has those of one direction, by channel.
type messages map[uint16]*message

// add takes a frame of content.
func (all messages) add(f frame) error {
	m := all[f.channel]
	switch {
	case m == nil:
		return request.ErrOpaque
	case f.kind == headerFrame: // its properties may hold a credential
		f.take(4)
		m.left = f.number(8)
	case uint64(f.size) > m.left:
		return request.ErrOpaque
	default:
		m.left -= uint64(f.size)
		m.body = append(m.body, f.take(request.MaxScanned-len(m.body))...)
	}
	if m.left == 0 {
		delete(all, f.channel)
		m.whole(m.body)
	}
	return nil
}
