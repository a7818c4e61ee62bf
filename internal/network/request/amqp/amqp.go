package amqp

import (
	"bytes"
	"encoding/binary"

	"whitewater/internal/network/request"
)

const greeting = "AMQP\x00\x00\x09\x01"

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return request.Routed }

func (Protocol) IsShared() bool { return true }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return false }

// WasTurns implements [request.FormerlyTurns].
func (Protocol) WasTurns() {}

func (Protocol) Begins(first []byte, byCaller bool) bool {
	return byCaller && bytes.HasPrefix(first, []byte(greeting))
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, channels: map[uint16]*channel{}}
}

type parser struct {
	asker    request.Asker
	channels map[uint16]*channel // 0 is the connection itself
	isOpen   bool                // the login is over, and no side has begun to close the connection

	requests *request.Stream
	told     []request.Pending // the messages without a reply in one segment
	toldIn   int               // that segment
}

func (p *parser) channel(number uint16) *channel {
	if p.channels[number] == nil {
		p.channels[number] = &channel{consumers: map[string]consumer{}}
	}
	return p.channels[number]
}

// ReadRequests takes all steps from the greeting to the choice of a virtual host for one login, and looks into none of them.
func (p *parser) ReadRequests(s *request.Stream) error {
	if _, err := s.Discard(len(greeting)); err != nil {
		return err
	}
	p.requests = s
	p.channel(0).calls = []call{{Pending: p.asker.Ask("login"), reply: connectionOpenOK}}
	return readFrames(s, p.fromClient)
}

func (p *parser) ReadReplies(s *request.Stream) error { return readFrames(s, p.fromBroker) }

// readFrames passes each method to "handle". If content follows the method, that returns a function which takes the body.
func readFrames(s *request.Stream, handle func(method, frame) func(body []byte)) error {
	begun := messages{}
	return s.Repeat(func(s *request.Stream) error {
		f, err := readFrame(s)
		if err != nil || f.kind == heartbeatFrame {
			return err
		}
		if f.kind != methodFrame {
			return begun.add(f)
		}
		m := method(f.number(4))
		whole := handle(m, f)
		if whole != nil {
			begun[f.channel] = &message{whole: whole}
		}
		return nil
	})
}

// Refusal is what a broker says when it shuts down, or when an operator closes the connection.
func (p *parser) Refusal(_ request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse || !p.isOpen {
		return request.Refusal{}
	}
	const code, text = 320, "CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'"
	payload := binary.BigEndian.AppendUint32(nil, uint32(connectionClose))
	payload = binary.BigEndian.AppendUint16(payload, code)
	payload = append(payload, byte(len(text)))
	payload = append(payload, text...)
	payload = binary.BigEndian.AppendUint32(payload, 0) // no method has caused it
	head := binary.BigEndian.AppendUint32([]byte{methodFrame, 0, 0}, uint32(len(payload)))
	return request.Refusal{Reply: string(head) + string(payload) + string([]byte{frameEnd})}
}
