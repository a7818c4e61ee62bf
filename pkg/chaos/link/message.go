package link

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/wire"
)

// message is a frame on its way through the faults.
type message struct {
	frame    wire.Frame
	owned    bool // the frame's bytes belong to the message and not to the scanner
	received time.Time
	call     // of a response: that of its request
	fault.Effect
	delayed bool       // a fault delays it, or has delayed it
	after   []sighting // of triggers that fire once the message has been written
}

// messageOverhead is the approximate memory that a waiting message needs besides its bytes.
const messageOverhead = 256

// cost returns how many bytes m counts towards the buffer limits while it waits.
func (m *message) cost() int { return len(m.frame.Raw) + messageOverhead }

// own copies the frame out of the scanner's buffer, so that m can wait.
func (m *message) own() {
	if !m.owned {
		m.frame.Raw, m.owned = append([]byte(nil), m.frame.Raw...), true
	}
	m.frame.Body, m.frame.Err = nil, nil
}

// proceed begins the next wait of m, or forwards m after the last one. since is when the previous wait ended or m was received.
func (f *frameFlow) proceed(m message, since time.Time) error {
	for len(m.Waits) > 0 {
		next := m.Waits[0]
		m.Waits = m.Waits[1:]
		switch {
		case !slices.Contains(f.policy.Faults, next.Fault): // it has been removed
		case next.Fault.Type != fault.Delay:
			return f.hold(m, next)
		case next.Delay > 0:
			m.own()
			f.delayed.put(m, next.Fault, since.Add(next.Delay))
			return nil
		}
	}
	if f.cutNow() { // f.policy can be older than the step that released m
		f.countLost()
		return nil
	}
	if err := f.forward(m, since); err != nil {
		return err
	}
	return f.sendCopies(m, since)
}

// sendCopies sends the copies of a request, or delays them.
func (f *frameFlow) sendCopies(m message, since time.Time) error {
	lags := m.Copies
	if len(lags) == 0 {
		return nil
	}
	m.own() // once for all of them
	m.Copies, m.Lost, m.ordinals, m.requestMatched, m.after, m.isCopy = nil, "", nil, nil, nil, true
	for _, lag := range lags {
		if lag.Delay > 0 && slices.Contains(f.policy.Faults, lag.Fault) {
			f.delayed.put(m, lag.Fault, since.Add(lag.Delay))
		} else if err := f.forward(m, since); err != nil {
			return err
		}
	}
	return nil
}

// forward sends m, or the error response in its place. since is when its last wait ended or it was received.
func (f *frameFlow) forward(m message, since time.Time) error {
	var entry uint32
	put := func(dst []byte) []byte { return wire.AppendWithID(dst, m.frame, m.clientID) }
	switch {
	case m.Lost == fault.Drop:
		return nil
	case m.Lost == fault.Error:
		return f.sendError(m, since)
	case m.frame.Kind == wire.Notification:
		put = func(dst []byte) []byte { return append(dst, m.frame.Raw...) }
	case m.frame.Kind == wire.Request:
		id, err := f.conn.calls.add(m.call)
		if err != nil && m.isCopy {
			return nil // the proxy made this copy, so it must not end the client's connection
		}
		if err != nil {
			return err
		}
		entry = id
		put = func(dst []byte) []byte { return wire.AppendWithID(dst, m.frame, id) }
	}
	return f.emit(outgoing{call: entry, received: m.received, since: since, timing: f.timing(&m), after: m.after}, put)
}

// timing returns the metric for the time that m takes; nil: none.
func (f *frameFlow) timing(m *message) prometheus.Observer {
	switch {
	case m.isCopy || m.frame.Kind == wire.Notification:
		return nil
	case m.delayed:
		return f.metrics.delay
	}
	return f.metrics.forward
}

// sendError sends the client an error response in place of m.
func (f *frameFlow) sendError(m message, since time.Time) error {
	text := "injected: the " + m.frame.Kind.String() + " was lost to fault " + m.By
	frame := wire.AppendErrorResponse(nil, m.clientID, text)
	if f.dir == downstream {
		return f.emitRaw(frame, since)
	}
	f.conn.errorResponses.put(frame)
	f.conn.notify(downstream)
	return nil
}

// sendDelayed forwards the messages whose delay is over.
func (f *frameFlow) sendDelayed() error {
	for f.delayed.len() > 0 {
		due := f.delayed.next()
		if due.After(time.Now()) {
			break
		}
		if err := f.proceed(f.delayed.take(), due); err != nil {
			return err
		}
	}
	return nil
}
