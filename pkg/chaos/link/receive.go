package link

import (
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/wire"
)

// receive handles a frame that has been received completely. The frame is valid during the call only.
func (f *frameFlow) receive(frame wire.Frame) error {
	policy := f.conn.link.policy()
	if policy == nil {
		return errConnClosed
	}
	f.policy, f.begun = policy, true
	m := message{frame: frame, received: f.readAt, call: call{method: frame.Method, clientID: frame.ID}}
	switch {
	case frame.Kind == wire.Notification:
	case (frame.Kind == wire.Request) != (f.dir == upstream):
		return errWrongWay
	case f.dir == upstream:
	default:
		c, known := f.conn.calls.end(frame.ID)
		if !known {
			return errUnknownID
		}
		m.call = c
	}
	f.count(&m)
	m.note = f.observed.received(&m)
	if m.isCopy {
		f.metrics.affected[affectedKey{wire.Response, fault.Duplicate}].Inc() // dropped: the client gets the original's response
		f.publishMessage(&m, frame, fateDiscarded)
		return nil
	}
	if len(policy.Triggers) > 0 {
		if err := f.sendBatch(); err != nil { // the changes of the triggers must not affect earlier frames
			return err
		}
		f.trigger(&m)
		var err error
		if policy, err = f.currentPolicy(); err != nil {
			return err
		}
		f.policy = policy
	}
	if frame.Kind == wire.Request {
		f.ordinals, m.ordinals = fault.AssignOrdinals(policy.Faults, m.method, frame.Body, f.ordinals[:0], m.ordinals)
	}
	if policy.cuts(f.dir) || f.dst == nil || f.peerGone {
		f.countLost()
		f.publishMessage(&m, frame, BlackHole)
		return nil
	}
	if f.synced != policy {
		f.sync()
	}
	return f.applyFaults(&m)
}

// count counts a frame as it was received.
func (f *frameFlow) count(m *message) {
	key := frameKey{m.frame.Kind, m.method}
	counter := f.counters[key]
	if counter == nil {
		counter = f.metrics.frameCounter(m.frame.Kind, m.method)
		f.metrics.markSeen(m.method)
		if len(f.counters) < 2*f.metrics.maxMethods {
			f.counters[key] = counter
		}
	}
	counter.Inc()
	for _, w := range f.policy.Watches {
		if w.matches(m.frame, m.method) {
			w.counter.Inc()
		}
	}
}
