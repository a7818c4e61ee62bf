package amqp

import "whitewater/internal/network/request"

// fromClient is as "handle" in [readFrames].
func (p *parser) fromClient(m method, f frame) func(body []byte) {
	ch := p.channel(f.channel)
	switch m {
	case basicPublish:
		f.take(2)
		name := named("basic.publish", f.route())
		return func(body []byte) { p.publish(ch, name, body) }
	case basicAck:
		p.tell(ch, named("basic.ack", ch.queueOf(f.number(8))), nil)
	case basicNack:
		p.reject(ch, "basic.nack", nackRequeue, f.fields)
	case basicReject:
		p.reject(ch, "basic.reject", rejectRequeue, f.fields)
	case channelOpen: // its number may have been used before
		delete(p.channels, f.channel)
		p.request(p.channel(f.channel), m, f.fields)
	default:
		p.request(ch, m, f.fields)
	}
	return nil
}

func (p *parser) reject(ch *channel, verb string, requeueFlag uint64, f fields) {
	name := named(verb, ch.queueOf(f.number(8)))
	if f.number(1)&requeueFlag != 0 {
		name += requeue
	}
	p.tell(ch, name, nil)
}

func (p *parser) publish(ch *channel, name string, body []byte) {
	if !ch.confirms {
		p.tell(ch, name, body)
		return
	}
	ch.published++
	one := p.ask(ch, name+confirmed, body)
	if one != nil {
		ch.unconfirmed = append(ch.unconfirmed, publication{one, ch.published})
	}
}

// request handles a method that usually has a reply.
func (p *parser) request(ch *channel, m method, f fields) {
	l, known := layouts[m]
	if !known {
		return
	}
	var texts [3]string
	if l.texts > 0 {
		f.take(2)
	}
	for i := range l.texts {
		texts[i] = f.text()
	}
	subject := general(texts[0])
	switch m {
	case connectionClose:
		p.isOpen = false
	case confirmSelect:
		ch.confirms = true
	case basicCancel:
		f.text() // the tag stays known, because deliveries may be under way
	}
	name := named(l.name, subject)
	flags := f.number(1)
	taker := consumer{queue: subject}
	if m == basicConsume && flags&consumeNoAck != 0 {
		taker.ending = noAck
	}
	if flags&l.noWait != 0 {
		if m == basicConsume {
			ch.consumes(texts[1], taker)
		}
		p.tell(ch, name+noWait, nil)
		return
	}
	one := p.ask(ch, name, nil)
	if one != nil {
		ch.calls = append(ch.calls, call{one, m.reply(), taker})
	}
}

// ask returns nil if no reply will come: a broker ignores what arrives on a channel that it has closed.
func (p *parser) ask(ch *channel, name string, body []byte) request.Pending {
	one := p.asker.Ask(name)
	one.Carries(body)
	if ch.closedWith != "" {
		one.End(request.Closed, ch.closedWith)
		return nil
	}
	return one
}

func (p *parser) tell(ch *channel, name string, body []byte) {
	one := p.asker.Tell(name, body)
	if ch.closedWith != "" { // the broker ignores it
		one.End(request.Error, ch.closedWith)
		return
	}
	if p.toldIn != p.requests.Segment {
		p.toldIn = p.requests.Segment
		p.told = nil
	}
	p.told = append(p.told, one)
}
