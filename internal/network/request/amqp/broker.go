package amqp

import (
	"maps"
	"slices"
	"strconv"

	"whitewater/internal/network/request"
)

// fromBroker is as "handle" in [readFrames].
func (p *parser) fromBroker(m method, f frame) func(body []byte) {
	ch := p.channel(f.channel)
	switch m {
	case basicDeliver:
		to := ch.consumers[f.text()]
		ch.delivered(f.number(8), to.queue)
		return func(body []byte) { p.asker.Deliver(named("basic.deliver", to.queue)+to.ending, "", body) }
	case basicReturn:
		status := f.status()
		name := named("basic.return", f.route())
		return func(body []byte) { p.asker.Deliver(name, status, body) }
	case basicAck:
		tag := f.number(8)
		ch.confirm(tag, f.number(1)&1 != 0, request.OK, "")
	case basicNack:
		tag := f.number(8)
		ch.confirm(tag, f.number(1)&1 != 0, request.Error, nacked)
	case basicCancel:
		p.asker.Deliver(named("basic.cancel", ch.consumers[f.text()].queue)+byServer, "", nil)
	case connectionBlocked:
		p.asker.Deliver("connection.blocked"+byServer, "", nil)
	case channelClose:
		ch.closedWith = f.status()
		if !ch.end(request.Error, ch.closedWith) {
			p.asker.Deliver("channel.close"+byServer, ch.closedWith, nil)
		}
	case connectionClose:
		p.closedByBroker(f.status())
	default:
		return p.reply(ch, m, f.fields)
	}
	return nil
}

// status reads a reply code and its text, which may hold values.
func (f *fields) status() string {
	code := f.number(2)
	f.text()
	return strconv.FormatUint(code, 10)
}

// reply handles a method that may answer a request. It returns the same as fromBroker.
func (p *parser) reply(ch *channel, m method, f fields) func(body []byte) {
	status := ""
	if m == basicGetEmpty {
		status = request.Empty
		m = basicGetOK
	}
	i := slices.IndexFunc(ch.calls, func(c call) bool { return c.reply == m })
	if i < 0 { // a step of the login, or the end of a channel that both sides have closed at once
		return nil
	}
	c := ch.calls[i]
	ch.calls = slices.Delete(ch.calls, i, i+1)
	switch {
	case m == basicGetOK && status == "":
		ch.delivered(f.number(8), c.queue)
		return func(body []byte) {
			c.Returns(body)
			c.End(request.OK, "")
		}
	case m == basicGetOK:
		c.Has(request.ChangesNothing)
	case m == connectionOpenOK:
		p.isOpen = true
	case m == basicConsumeOK:
		ch.consumes(f.text(), c.consumer)
	case m == basicCancelOK:
		delete(ch.consumers, f.text())
	case m == channelCloseOK:
		ch.end(request.Abandoned, "")
	case m == connectionCloseOK:
		p.endAll(request.Abandoned, "")
	}
	c.End(request.OK, status)
	return nil
}

func (p *parser) closedByBroker(status string) {
	p.isOpen = false
	for _, one := range p.told { // this counts only if the broker's machine had not acknowledged them before
		one.End(request.Error, status)
	}
	if !p.endAll(request.Error, status) {
		p.asker.Deliver("connection.close"+byServer, status, nil)
	}
}

// endAll is [channel.end] for all channels.
func (p *parser) endAll(outcome request.Outcome, status string) (waited bool) {
	for _, number := range slices.Sorted(maps.Keys(p.channels)) {
		if p.channels[number].end(outcome, status) {
			waited = true
		}
	}
	return waited
}
