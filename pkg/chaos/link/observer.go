package link

import (
	"time"

	"whitewater/pkg/wire"
)

// Observer sees the frames of msgpack-rpc links as they are received, before any fault.
type Observer interface {
	// Open is called for each connection that such a link accepts. It must not change the proxy. If it returns nil, the connection
	// is not observed.
	Open(ObservedConnection) ConnectionObserver
}

// ObservedConnection describes the connection that a ConnectionObserver observes.
type ObservedConnection struct {
	Link, Source, Target string
	Number               uint64 // counts the connections of the link, from 1
	Opened               time.Time
}

// ConnectionObserver observes one connection. Its methods are called by the two goroutines that move the data, so two calls can run
// at the same time. A slow method delays the data.
type ConnectionObserver interface {
	// Received is called with each frame, which is valid during the call only. The note that it returns for a request is given to
	// Forwarding, and to Received with the response.
	Received(*ObservedFrame) (note any)

	// Forwarding is called before the first byte of a request is written to the upstream, once for each copy. It is not called for a
	// request that a fault loses.
	Forwarding(note any)

	// Stalled is called when the proxy reads a direction again, if the pause lasted over 50 ms or a buffer limit caused it.
	Stalled(Stall)

	// Closed is called once. Other methods can still be running at that time.
	Closed()
}

// ObservedFrame is a frame as it was received.
type ObservedFrame struct {
	wire.Frame
	Direction string // "upstream" from the client, "downstream" from the upstream
	Method    string // a response has the method of its request
	ClientID  uint32 // the client's id of the call
	At        time.Time
	Note      any // set in a response: the note that Received returned for its request
}

// Stall is a time in which the proxy did not read one direction. Frames that arrived during it were received late.
type Stall struct {
	Direction string
	From, To  time.Time
	PushBack  bool // the proxy stopped reading because of Limits.MaxBufferedBytes or Limits.MaxBufferedTotal
}

// stallAfter is the time between two reads after which a Stall is reported. With PushBack, every pause is reported.
const stallAfter = 50 * time.Millisecond

// observed reports one direction of a connection to the observer. The nil *observed does nothing.
type observed struct {
	to       ConnectionObserver
	frame    ObservedFrame // reused for each frame
	left     time.Time     // when the last read ended
	pushBack bool          // a buffer limit has stopped reading since the last read
}

// observe returns the observer of connection c, or nil if the connection is not observed.
func (l *Link) observe(c *conn) ConnectionObserver {
	if l.net.Observer == nil || l.Protocol != MsgpackRPC {
		return nil
	}
	return l.net.Observer.Open(ObservedConnection{Link: l.Name, Source: l.Source, Target: l.Target, Number: c.number, Opened: time.Now()})
}

func newObserved(p *pump) *observed {
	if p.conn.observer == nil {
		return nil
	}
	left := time.Now()
	if p.dir == upstream {
		left = p.conn.since // an accept delay may have kept the client waiting
	}
	return &observed{to: p.conn.observer, frame: ObservedFrame{Direction: p.dir.String()}, left: left}
}

// received reports m.
func (o *observed) received(m *message) (note any) {
	if o == nil {
		return nil
	}
	f := &o.frame
	f.Frame, f.Method, f.ClientID, f.At, f.Note = m.frame, m.method, m.clientID, m.received, m.note
	note = o.to.Received(f)
	f.Frame, f.Note = wire.Frame{}, nil
	return note
}

// forwarding tells the observer that a request is about to be written. entry is the request's id in calls. With 0, nothing is reported.
func (o *observed) forwarding(calls *calls, entry uint32) {
	if o != nil && entry != 0 {
		o.to.Forwarding(calls.note(entry))
	}
}

// pausing notes that the proxy stops reading this direction. `full` means that a buffer limit is the cause.
func (o *observed) pausing(full bool) {
	if o != nil && full {
		o.pushBack = true
	}
}

// reading is called before a read.
func (o *observed) reading() {
	if o == nil {
		return
	}
	now := time.Now()
	if o.pushBack || now.Sub(o.left) > stallAfter {
		o.to.Stalled(Stall{Direction: o.frame.Direction, From: o.left, To: now, PushBack: o.pushBack})
		o.pushBack = false
	}
}

// stopped is called after a read.
func (o *observed) stopped() {
	if o != nil {
		o.left = time.Now()
	}
}
