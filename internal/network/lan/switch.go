package lan

import (
	"slices"
	"time"

	"whitewater/internal/network"
)

// route is a Path as the switch sees it: by the positions of sender and receiver.
type route struct {
	from, to int
	replies  bool
}

// packet is a frame and the time at which it leaves the switch.
type packet struct {
	frame
	due time.Time
}

// maxQueueBytes is how much a fault can hold on one route. Further packets are lost, as at a router whose queue is full.
const maxQueueBytes = 32 << 20

// lane holds the faults of a route, and the packets that they delay.
type lane struct {
	route
	rules  []*rule
	queue  []packet
	queued int // bytes
	timer  *time.Timer
}

// receive handles a frame that a node has sent.
func (l *LAN) receive(from int, f frame) {
	if !f.valid() || f.destination().IsLoopback() { // the kernel brings queries to the name server
		return
	}
	l.noticeAbsence(from, f)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.forward(from, f)
}

// forward finds the receivers of a frame. The caller holds mu.
func (l *LAN) forward(from int, f frame) {
	if l.hub != nil && f.destination() == hubAlias() {
		l.hub.write(f.between(l.first.Address(from), hubAddress()))
		return
	}
	if l.nodes[from] == network.Clients {
		l.follow(f, clientsAlias())
	}
	delivered := f.toAll()
	for to := range l.ports {
		if to == from || !l.subnets.delivers(from, to, f) && !l.isForClients(to, f) {
			continue
		}
		delivered = true
		l.noteCalled(from, to, f)
		if !l.intercept(from, to, f) {
			l.pass(from, to, f)
		}
	}
	if !delivered {
		l.reject(l.ports[from], f)
	}
}

// pass leads a frame to a receiver, through the faults of its lane.
func (l *LAN) pass(from, to int, f frame) {
	l.depart(from, to, f)
	if n := l.lanes[route{from, to, l.flows.isReply(from, to, f)}]; n != nil && len(n.rules) > 0 {
		l.shape(n, f)
	} else {
		l.write(from, to, f)
	}
}

// reject answers a frame that no node gets. An address that was given up refuses it, as the next container there would. A call to the
// outside fails at once. Other frames are lost, as between two of Docker's networks.
func (l *LAN) reject(sender *port, f frame) {
	var answer frame
	if l.vacated[f.destination()] {
		answer = f.refusal()
	} else if !l.subnets.contain(f.destination()) {
		answer = f.unreachable(icmpForbiddenNetwork)
	}
	if answer != nil {
		if from := slices.Index(l.ports, sender); from >= 0 {
			l.showRejected(from, answer)
		}
		sender.write(answer)
	}
}

// shape passes a frame through the faults of its lane, and queues what is left of it.
func (l *LAN) shape(n *lane, f frame) {
	if n.queued > maxQueueBytes {
		return
	}
	packets := []packet{{slices.Clone(f), time.Now()}}
	for _, r := range n.rules {
		var next []packet
		for _, p := range packets {
			out, hit := r.Effect.shape(r, p)
			if next = append(next, out...); hit {
				l.hits[r.Name]++
			}
		}
		packets = next
	}
	for _, p := range packets {
		n.queue, n.queued = append(n.queue, p), n.queued+len(p.frame)
	}
	l.sendDue(n)
}

// sendDue sends the packets whose time has come, in order, and sets the timer for the next one.
func (l *LAN) sendDue(n *lane) {
	for len(n.queue) > 0 && !l.closed {
		p := n.queue[0]
		if wait := time.Until(p.due); wait > 0 {
			l.wake(n, wait)
			return
		}
		n.queue[0] = packet{}
		n.queue, n.queued = n.queue[1:], n.queued-len(p.frame)
		l.send(n, p.frame)
	}
}

func (l *LAN) wake(n *lane, after time.Duration) {
	if n.timer != nil {
		n.timer.Reset(after)
		return
	}
	n.timer = time.AfterFunc(after, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.sendDue(n)
	})
}

// send writes a frame to its receiver, unless a cut stops it. A silent cut also stops the answer of one that refuses.
func (l *LAN) send(n *lane, f frame) {
	cut, refused, now := false, true, time.Now()
	for _, r := range n.rules {
		c, ok := r.Effect.(Cut)
		if !ok || c.only != nil && !c.only.has(n.route, f) {
			continue
		}
		l.hits[r.Name]++
		since := now
		if f.isSegment() && (!c.Refuse || c.After > 0) {
			since = r.keep(flowOf(n.from, n.to, f), f, now)
		}
		cut, refused = true, refused && c.Refuse && now.Sub(since) >= c.After
	}
	if !cut {
		l.write(n.from, n.to, f)
		return
	}
	l.showCut(n.from, n.to, f)
	if answer := f.refusal(); refused && answer != nil {
		l.write(n.to, n.from, answer)
		if f.isSegment() && f.flags()&ack != 0 {
			l.write(n.from, n.to, f.reset())
		}
	}
}

// release sends at once what faults that have ended still hold.
func (l *LAN) release(n *lane, ended []*rule) {
	if l.closed {
		return
	}
	for _, r := range ended {
		for _, s := range r.cut {
			l.send(n, s.kept)
		}
		switch r.Effect.(type) {
		case Delay, Bandwidth, Slicer:
			for i := range n.queue {
				n.queue[i].due = time.Time{}
			}
		}
	}
	l.sendDue(n)
}
