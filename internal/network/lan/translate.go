package lan

import (
	"net/netip"

	"whitewater/internal/network"
)

// A translated packet comes from an alias of its sender. So the switch knows which replies it must translate, and keeps no state.
func hubAlias() netip.Addr     { return host(2) }
func clientsAlias() netip.Addr { return host(3) }

// follow translates a frame for the first address of a node that now has another, and returns that node. For other frames it returns -1.
func (l *LAN) follow(f frame, alias netip.Addr) int {
	if !l.vacated[f.destination()] {
		return -1
	}
	for i := range l.nodes {
		if l.first.Address(i) == f.destination() {
			f.between(alias, l.subnets.Address(i))
			return i
		}
	}
	return -1
}

// receiveFromHub handles a frame that the caller has sent to an address which was given up. No fault hits it.
func (l *LAN) receiveFromHub(f frame) {
	if !f.valid() {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if to := l.follow(f, hubAlias()); to >= 0 {
		l.ports[to].write(f)
	} else {
		l.reject(l.hub, f)
	}
}

// isForClients reports whether a machine is that of the clients, and a frame is a reply to their translated packets.
func (l *LAN) isForClients(to int, f frame) bool {
	return f.destination() == clientsAlias() && l.nodes[to] == network.Clients
}

// write passes a frame from one machine to another.
func (l *LAN) write(from, to int, f frame) {
	if l.withhold(from, to, f) {
		return
	}
	if l.isForClients(to, f) {
		f = f.between(l.first.Address(from), l.first.Address(to))
	}
	l.showWritten(from, to, f)
	l.arrive(from, to, f)
	l.ports[to].write(l.asCalleeCounts(from, to, f))
}
