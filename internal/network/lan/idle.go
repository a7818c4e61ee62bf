package lan

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/network/request/watch"
)

// OfferIdle shows the idle connections to the trap. No segment marks such a moment, so a step calls it again and again.
func OfferIdle(l *LAN) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.watcher == nil || l.closed {
		return
	}
	for _, c := range l.watcher.Idle() {
		k := flow{from: slices.Index(l.nodes, c.From), to: slices.Index(l.nodes, c.To), protocol: tcp, fromPort: c.Caller.Port(), toPort: c.Callee.Port()}
		if l.grips[k] != nil || !l.deliversAtOnce(k) {
			continue
		}
		if s := l.trap.Offer(c.Moment); s != nil {
			l.strikeIdle(s, k, c)
		}
	}
}

// deliversAtOnce reports whether each side of a connection has all that the other has sent.
func (l *LAN) deliversAtOnce(requests flow) bool {
	for _, n := range []*lane{l.lanes[route{requests.from, requests.to, false}], l.lanes[route{requests.to, requests.from, true}]} {
		if n != nil && len(n.queue) > 0 {
			return false
		}
	}
	return !l.isLossy(requests, false) && l.absent[requests.to] == nil
}

func (l *LAN) strikeIdle(s *trap.Strike, requests flow, c watch.Idle) {
	f := forge(c.Callee, c.Caller, c.NextReply, c.NextRequest)
	switch s.Then {
	case request.CloseIdle:
		l.closeCleanly(requests.opposite(), f, f.refusal())
	case request.ResetIdle:
		l.reset(requests.opposite(), f)
	default:
		l.seize(requests, &forgotten{strike: s})
	}
}

// forgotten is a connection whose segments vanish.
type forgotten struct {
	strike *trap.Strike
	used   time.Time // when data first vanished
}

func (g *forgotten) take(_ flow, f frame, _ []request.Moment) bool {
	if len(f.data()) == 0 {
		return true
	}
	g.strike.Count()
	if g.used.IsZero() {
		g.used = time.Now()
	}
	return true
}

// ForgottenUse returns when data last began to vanish on a forgotten connection. The zero time means never.
func ForgottenUse(l *LAN) (used time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, one := range l.grips {
		if g, is := one.(*forgotten); is {
			used = later(used, g.used)
		}
	}
	return used
}
