package link

import (
	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/wire"
)

// Why connections are closed or refused, as their events say.
const (
	reasonEnded       = "both streams ended"
	reasonDeleted     = "the link was deleted"
	reasonDisabled    = "the link is disabled"
	reasonMoved       = "the link's address or upstream changed, or a timeout toxic was removed"
	reasonUpstream    = "the upstream is not known yet"
	reasonPartition   = "a partition refuses connections"
	reasonToxic       = "a toxic closed it"
	reasonSource      = "the process that opened it has a link of its own now"
	reasonReset       = "all of the link's connections were reset"
	reasonLimit       = "the link has reached its connection limit"
	reasonBadFrame    = "bad frame: "
	reasonToxicRefuse = "refused by toxic "
)

func (c *conn) publish(kind string, d event.ConnectionDetail) {
	d.Client, d.Caller = c.client.RemoteAddr().String(), c.caller
	c.link.net.Events.Publish(event.Event{Kind: kind, Link: c.link.Name, Connection: c.number}, d)
}

func (c *conn) publishOpened() { c.publish(event.ConnectionOpened, event.ConnectionDetail{}) }

func (c *conn) publishClosed(byReset bool, reason string) {
	c.publish(event.ConnectionClosed, event.ConnectionDetail{Reason: reason, Reset: byReset})
}

// fateDiscarded appears in event.MessageDetail.Fate when the proxy discards the response to a copy of a request.
const fateDiscarded = "discarded"

// publishMessage publishes a Message event for m, if a subscriber wants one. frame is m's frame before any corruption. `last` says what
// dropped m, or is "" if m is forwarded.
func (f *frameFlow) publishMessage(m *message, frame wire.Frame, last string) {
	events := f.conn.link.net.Events
	if !events.Wants(event.Message) {
		return
	}
	detail := event.MessageDetail{
		Direction: f.dir.String(), Kind: frame.Kind.String(), Method: m.method, ID: m.clientID, Bytes: len(frame.Raw), Fields: match.Summary(frame.Body),
	}
	for _, s := range m.Waits {
		detail.Fate = append(detail.Fate, s.Fault.Type)
	}
	if len(m.Copies) > 0 {
		detail.Fate = append(detail.Fate, fault.Duplicate)
	}
	if last != "" {
		detail.Fate = append(detail.Fate, last)
	}
	events.Publish(event.Event{Kind: event.Message, Link: f.conn.link.Name, Connection: f.conn.number}, detail)
}

// publishFault publishes that a fault was applied to m, if a reader asks for such events.
func (f *frameFlow) publishFault(m *message, d *fault.Decision) {
	events := f.conn.link.net.Events
	if !events.Wants(event.Fault) {
		return
	}
	events.Publish(event.Event{Kind: event.Fault, Link: f.conn.link.Name, Connection: f.conn.number}, event.FaultDetail{
		Fault: d.Fault.Name, Type: d.Fault.Type, Kind: m.frame.Kind.String(), Method: m.method, ID: m.clientID, N: d.N,
		DelayMS: float64(d.Delay.Microseconds()) / 1000,
	})
}
