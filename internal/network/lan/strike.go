package lan

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
)

// This file does to a connection what a fault at a request means. hold.go has the faults that make something wait.

// grip is a connection that the switch has taken over.
type grip interface {
	// take returns false if a segment in the direction k, which has these moments, goes its usual way. The caller holds mu.
	take(k flow, f frame, moments []request.Moment) bool
}

// Trap returns what chooses the requests at which faults act. It sees them only after [Watch].
func (l *LAN) Trap() *trap.Trap { return &l.trap }

// intercept shows a frame to the watcher and the trap. It reports whether a fault at a request has taken the frame.
func (l *LAN) intercept(from, to int, f frame) bool {
	if l.watcher == nil || !f.isSegment() {
		return false
	}
	k := flowOf(from, to, f)
	if l.respliced(k, f) {
		return true
	}
	moments := l.showSent(from, to, f)
	if g := l.grips[k]; g != nil && f.opens() { // the ports are used again
		l.letGo(k)
	} else if g != nil {
		return g.take(k, f, moments)
	}
	if len(moments) == 0 || l.isLossy(k, moments[0].Reply) {
		return false
	}
	for _, m := range moments {
		if s := l.trap.Offer(m); s != nil {
			l.strike(s, m, k, f)
			return true
		}
	}
	return false
}

// isLossy reports whether a fault loses packets of a connection. Forged segments would cross a cut, and acknowledge what was lost.
func (l *LAN) isLossy(k flow, replies bool) bool {
	loses := func(r *rule) bool {
		switch r.Effect.(type) {
		case Cut, Loss:
			return true
		}
		return false
	}
	for _, n := range []*lane{l.lanes[route{k.from, k.to, replies}], l.lanes[route{k.to, k.from, !replies}]} {
		if n != nil && slices.ContainsFunc(n.rules, loses) {
			return true
		}
	}
	return false
}

func (l *LAN) strike(s *trap.Strike, m request.Moment, k flow, f frame) {
	arrives := m.Offset
	if s.Then == request.CutReply {
		arrives = m.Cut
	}
	if 0 < arrives && arrives < len(f.data()) && !s.Then.Answers() {
		l.write(k.from, k.to, f.slice(0, arrives))
		f = f.slice(arrives, len(f.data()))
	}
	if s.Then.Breaks() && s.Then != request.Abort {
		s.EndsOthers(l.watcher.Beside(l.watchedFlow(k), m))
	}
	switch s.Then {
	case request.Lose, request.LoseReply:
		l.reset(k, f)
	case request.Close:
		l.closeAtRequest(k, f)
	case request.CloseReply, request.CutReply:
		l.closeCleanly(k, f, f.refusal())
	case request.Abort:
		l.splice(s, m.Answer(s.Then), k, f)
	case request.LeaveDead: // the caller must know that its request has arrived, or its kernel would ask again
		l.seize(k, dead{broken{l}, k.opposite(), f.acked()})
		l.write(k.to, k.from, f.refusal())
		l.write(k.from, k.to, f.withoutData())
	case request.Refuse, request.Throttle:
		l.refuse(m.Answer(s.Then), k, f)
	default:
		l.hold(s, k, f)
	}
}

// refuse answers a request in the name of its callee, and ends the connection.
func (l *LAN) refuse(r request.Refusal, k flow, f frame) {
	if r.Restarts {
		l.closeAtRequest(k, f)
		return
	}
	reply := f.acknowledgement(f.acked(), fin, r.Reply)
	l.seize(k, refused{broken{l}, k, reply.seq() + reply.span(), time.Now()})
	l.showSent(k.to, k.from, reply)
	l.write(k.from, k.to, f.reset())
	l.write(k.to, k.from, reply)
}

func (l *LAN) closeAtRequest(k flow, f frame) {
	l.closeCleanly(k.opposite(), f.acknowledgement(f.acked(), 0, ""), f.reset())
}

// reset ends a connection at both sides, in place of a segment.
func (l *LAN) reset(k flow, f frame) {
	l.seize(k, broken{l})
	l.write(k.to, k.from, f.refusal())
	l.write(k.from, k.to, f.reset())
}

// closeCleanly ends a connection as a proxy does. The caller gets the end of the stream in place of a segment of the replies.
func (l *LAN) closeCleanly(replies flow, f, forCallee frame) {
	end := f.with(f.seq(), f.acked(), fin, "")
	l.seize(replies, refused{broken{l}, replies.opposite(), end.seq() + end.span(), time.Now()})
	l.write(replies.to, replies.from, forCallee)
	l.write(replies.from, replies.to, end)
	l.watcher.Reset(l.watchedFlow(replies))
}

func (l *LAN) seize(k flow, g grip) { l.grips[k], l.grips[k.opposite()] = g, g }

func (l *LAN) letGo(k flow) {
	delete(l.grips, k)
	delete(l.grips, k.opposite())
}

// broken is a connection of which each side finds the other gone, as soon as it sends anything. That includes the probes of keep-alive.
type broken struct{ lan *LAN }

func (b broken) take(k flow, f frame, _ []request.Moment) bool {
	if answer := f.refusal(); answer != nil {
		b.lan.write(k.to, k.from, answer)
	}
	return true
}

// dead is a broken connection on which the caller waits. A late acknowledgement or a retransmission may still be under way, and a reset
// for that would end the wait at once.
type dead struct {
	broken
	requests flow
	arrived  uint32 // the sequence number up to which the callee has them
}

func (d dead) take(k flow, f frame, _ []request.Moment) bool {
	isProbe := f.span() == 0 && f.seq() == d.arrived-1
	hasNews := int32(f.seq()+f.span()-d.arrived) > 0
	if k != d.requests || isProbe || hasNews {
		return d.broken.take(k, f, nil)
	}
	return true
}

// linger is how long a refused connection accepts data. Only a reset tells a caller that never reads that its data is lost.
const linger = time.Second

// refused is a connection on which the switch has answered or closed for the callee. It swallows the rest of the request, because a reset would
// keep the caller from reading the answer.
type refused struct {
	broken
	requests flow
	next     uint32 // the sequence number after the answer
	answered time.Time
}

func (r refused) take(k flow, f frame, _ []request.Moment) bool {
	if k != r.requests || time.Since(r.answered) > linger {
		return r.broken.take(k, f, nil)
	}
	if f.span() > 0 {
		r.lan.write(k.to, k.from, f.acknowledgement(r.next, 0, ""))
	}
	return true
}
