package lan

import (
	"net/netip"
	"slices"
	"time"

	"whitewater/internal/instrument/skip"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
)

// This file tells a skip what is under way between the nodes. The timers by which TCP repeats a segment keep the true time.

// flight is the data of a flow that its receiver has not acknowledged.
type flight struct {
	next        uint32    // the sequence number after it
	first, last time.Time // when its segments were sent
}

// isAbandoned reports whether the sender would have repeated it by now. The pause doubles, and begins with at most a second.
func (f flight) isAbandoned() bool { return time.Since(f.last) > 2*f.last.Sub(f.first)+2*time.Second }

// TrackFlights enables InFlight, Strands and Fate. Call it before any node starts.
func (l *LAN) TrackFlights() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.flights, l.orphans = map[flow]flight{}, map[flow]bool{}
}

// depart takes a frame before it meets the faults.
func (l *LAN) depart(from, to int, f frame) {
	if l.flights == nil || !f.isSegment() || f.span() == 0 {
		return
	}
	k, next, now := flowOf(from, to, f), f.seq()+f.span(), time.Now()
	if f.opens() {
		delete(l.orphans, k)
		delete(l.orphans, k.opposite())
	}
	if old, known := l.flights[k]; known && int32(next-old.next) <= 0 && !old.isAbandoned() {
		l.flights[k] = flight{old.next, old.first, now}
	} else if known && !old.isAbandoned() {
		l.flights[k] = flight{next, old.first, now}
	} else if known || len(l.flights) < maxFlows {
		l.flights[k] = flight{next, now, now}
	}
}

// arrive takes a frame that reaches its receiver.
func (l *LAN) arrive(from, to int, f frame) {
	if len(l.flights) == 0 || !f.isSegment() {
		return
	}
	k := flowOf(from, to, f)
	if f.flags()&rst != 0 {
		delete(l.flights, k)
	}
	if f.flags()&rst != 0 || f.flags()&ack != 0 && int32(f.acked()-l.flights[k.opposite()].next) >= 0 {
		delete(l.flights, k.opposite())
	}
}

// orphan notes that the i-th node has forgotten its connections.
func (l *LAN) orphan(i int) {
	if l.orphans == nil {
		return
	}
	for _, known := range []map[flow]bool{l.flows.recent, l.flows.older} {
		for k := range known {
			if k.to == i {
				l.orphans[k] = true
				delete(l.flights, k.opposite())
			}
		}
	}
}

// InFlight returns a node whose packets are on their way, or will be sent again; "": none. Paused nodes may refuse data for ever.
func (l *LAN) InFlight(paused []string) string {
	l.mu.Lock() // so no frame is being written, to which a kernel would reply
	defer l.mu.Unlock()
	if i := slices.IndexFunc(l.ports, (*port).hasFrames); i >= 0 {
		return l.nodes[i]
	}
	for _, n := range l.lanes {
		if len(n.queue) > 0 {
			return l.nodes[n.from]
		}
	}
	for _, g := range l.grips {
		if h, ok := g.(*held); ok && h.sends == 0 && !h.strike.Then.Is(request.Late, request.LateReply) { // those wait for a time-out
			return l.nodes[h.way.from]
		}
	}
	for k, f := range l.flights {
		if f.isAbandoned() {
			delete(l.flights, k)
		} else if !l.isSilent(k) && !slices.Contains(paused, l.nodes[k.to]) {
			return l.nodes[k.from]
		}
	}
	return ""
}

// isSilent reports whether a fault keeps all acknowledgements from the sender of a flow.
func (l *LAN) isSilent(k flow) bool {
	isCut := func(k flow) bool {
		replies, _ := l.flows.get(k)
		n := l.lanes[route{k.from, k.to, replies}]
		return n != nil && slices.ContainsFunc(n.rules, func(r *rule) bool {
			c, cuts := r.Effect.(Cut)
			return cuts && (c.only == nil || c.only.chosen != nil && *c.only.chosen == k)
		})
	}
	_, isForgotten := l.grips[k].(*forgotten)
	return isForgotten || l.absent[k.to] != nil || isCut(k) || isCut(k.opposite())
}

// Strands is a part of [skip.Surroundings].
func (l *LAN) Strands() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.lanes)+len(l.absent)+len(l.grips)+len(l.orphans) > 0
}

// Fate is a part of [skip.Surroundings].
func (l *LAN) Fate(local, remote netip.AddrPort) skip.Fate {
	l.mu.Lock()
	defer l.mu.Unlock()
	holder := func(a netip.AddrPort) int { return l.subnets.Holder(a.Addr(), len(l.nodes)) }
	k := flow{from: holder(local), to: holder(remote), protocol: tcp, fromPort: local.Port(), toPort: remote.Port()}
	switch _, isBroken := l.grips[k].(broken); {
	case k.from >= 0 && l.isSilent(k):
		return skip.Silent
	case isBroken || l.orphans[k] || l.vacated[remote.Addr()] && k.from >= 0 && l.nodes[k.from] != network.Clients:
		return skip.Gone
	}
	return skip.Alive
}
