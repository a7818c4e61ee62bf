package link

import (
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/wire"
)

// applyFaults drops, delays or forwards m, as the active message faults decide.
func (f *frameFlow) applyFaults(m *message) error {
	frame := m.frame // before a fault corrupts it
	f.decide(m)
	m.delayed = len(m.Waits) > 0
	f.publishMessage(m, frame, m.Lost)
	if m.Lost == fault.Drop && len(m.Copies) == 0 {
		return nil
	}
	return f.proceed(*m, m.received)
}

// decide applies each fault that selects m.
func (f *frameFlow) decide(m *message) {
	body, ordinals := m.frame.Body, f.ordinals // match each fault against the original body, even if an earlier fault corrupts m
	if m.frame.Kind == wire.Response {
		ordinals = m.ordinals
	}
	for _, active := range f.policy.Faults {
		ordinal, selected := active.OrdinalOf(m.frame.Kind, m.method, body, ordinals)
		if !selected {
			continue
		}
		d := active.Decide(ordinal, m.method, m.frame.Body)
		f.settle(&d)
		if !d.Applied {
			continue
		}
		f.metrics.matched[active.Type].Inc()
		f.metrics.affected[affectedKey{m.frame.Kind, active.Type}].Inc()
		f.publishFault(m, &d)
		if frame, ok := d.Corrupted(m.frame); ok {
			m.frame, m.owned = frame, true
		}
		if m.Add(&d) {
			return
		}
	}
}

// settle adds d to the fault's counters and passes it to the recorder, if there is one. In a replay, it first replaces d.Outcome with the
// recorded outcome, if the record has one.
func (f *frameFlow) settle(d *fault.Decision) {
	recorder := f.conn.link.net.Recorder
	if recorder == nil {
		d.Settle(false)
		return
	}
	outcome, recalled := recorder.Recall(*d)
	if recalled {
		d.Outcome = outcome
	}
	d.Settle(recalled)
	recorder.Record(*d)
}

// proceed starts the next wait in m.Waits, or forwards m if no wait is left. Delays count from `since`, which is when m's
// previous wait ended. For the first wait, it is when m was received.
func (f *frameFlow) proceed(m message, since time.Time) error {
	for len(m.Waits) > 0 {
		next := m.Waits[0]
		m.Waits = m.Waits[1:]
		switch {
		case !slices.Contains(f.policy.Faults, next.Fault): // the fault has been removed
		case next.Fault.Type != fault.Delay:
			return f.hold(m, next)
		case next.Delay > 0:
			m.own()
			f.delayed.put(m, next.Fault, since.Add(next.Delay))
			return nil
		}
	}
	// If a partition starts just as a Hold fault releases m, m must be dropped. f.policy may not show that partition yet, so
	// cutNow checks the link's newest policy.
	if f.cutNow() {
		f.countLost()
		return nil
	}
	if err := f.forward(m, since); err != nil {
		return err
	}
	return f.sendCopies(m, since)
}

// sendCopies sends the extra copies of request m that Duplicate faults asked for. A copy with a delay is queued and sent later.
func (f *frameFlow) sendCopies(m message, since time.Time) error {
	lags := m.Copies
	if len(lags) == 0 {
		return nil
	}
	m.own() // copy the frame's bytes once; all copies of the request share them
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

// forward sends m. If a Drop fault hit m, it sends nothing; if an Error fault did, it sends the client an error response instead.
// `since` is the time when m's last wait ended or, if m did not wait, when m was received.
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
			return nil // too many open calls: drop this injected copy; returning the error would close the client's connection
		}
		if err != nil {
			return err
		}
		entry = id
		put = func(dst []byte) []byte { return wire.AppendWithID(dst, m.frame, id) }
	}
	return f.emit(outgoing{call: entry, received: m.received, since: since, timing: f.timing(&m), after: m.after}, put)
}

// timing returns the histogram for the time from receiving m to writing it, or nil if m is not timed.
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
