package proxy

import (
	"cmp"
	"errors"
	"net/netip"
	"slices"
	"sync"
	"time"

	"whitewater/pkg/harness/record"
)

func (n *Network) Bypasses(processes map[string][]int, since time.Time) ([]record.Bypass, error) {
	tcp, udp, readErr := readSockets(socketOwners(processes))
	first, last, err := ephemeralPorts()
	if err := errors.Join(readErr, err); err != nil {
		return nil, err
	}
	chosen := func(port uint16) bool { return port >= first && port <= last }
	found := slices.Concat(directTCP(tcp), directUDP(udp, tcp, n.ports, chosen), n.direct.since(since))
	for i, b := range found {
		found[i].Port = n.ports[b.Number].name
	}
	slices.SortFunc(found, func(a, b record.Bypass) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Number, b.Number))
	})
	return slices.Compact(found), nil
}

// namedPort is a port of the system file at one node.
type namedPort struct{ node, name string }

// namedPorts returns the ports of all nodes by their numbers, and by the numbers of the links that lead to them.
func (n *Network) namedPorts() map[uint16]namedPort {
	ports := map[uint16]namedPort{}
	add := func(address string, port namedPort) {
		if a, err := netip.ParseAddrPort(address); err == nil {
			ports[a.Port()] = port
		}
	}
	for node, listen := range n.o.Layout.Listen {
		for name, address := range listen {
			add(address, namedPort{node, name})
		}
	}
	for l, address := range n.dial {
		add(address, namedPort{l.To, n.o.Layout.PortOf(l)})
	}
	return ports
}

// receives reports whether what the socket "from" sends can arrive at s.
func (s socket) receives(from socket) bool {
	return s.local.Port() == from.remote.Port() && (s.local.Addr() == from.remote.Addr() || s.local.Addr().IsUnspecified() && from.staysHere())
}

// staysHere reports whether a connected socket leads to this machine.
func (s socket) staysHere() bool {
	return s.remote.Addr().IsLoopback() || s.remote.Addr() == s.local.Addr()
}

// directTCP returns the connections that have a node at each end.
func directTCP(sockets []socket) (found []record.Bypass) {
	byPort := map[uint16][]socket{}
	for _, s := range sockets {
		byPort[s.local.Port()] = append(byPort[s.local.Port()], s)
	}
	for _, from := range sockets {
		if slices.ContainsFunc(byPort[from.local.Port()], func(s socket) bool { return s.listens && s.node == from.node }) {
			continue // a listener, or the end that was called
		}
		for _, to := range byPort[from.remote.Port()] {
			if to.node != from.node && to.receives(from) && (to.listens || to.remote == from.local) {
				found = append(found, record.Bypass{From: from.node, To: to.node, Number: to.local.Port()})
				break
			}
		}
	}
	return found
}

// directUDP returns the UDP sockets that may carry datagrams between nodes. It leaves out those that are connected to something else, and
// those that were never bound to an address, as for metrics and name look-ups. "chosen" tells the ports that the kernel may have chosen.
func directUDP(sockets, tcp []socket, ports map[uint16]namedPort, chosen func(uint16) bool) (found []record.Bypass) {
	for _, s := range sockets {
		if number := s.remote.Port(); number != 0 {
			to := ""
			if i := slices.IndexFunc(sockets, func(other socket) bool { return other.receives(s) }); i >= 0 {
				to = sockets[i].node
			} else if s.staysHere() {
				to = ports[number].node
			}
			if to != "" && to != s.node {
				found = append(found, record.Bypass{UDP: true, From: s.node, To: to, Number: number})
			}
			continue
		}
		number := s.local.Port()
		twin := slices.ContainsFunc(tcp, func(t socket) bool { return t.listens && t.node == s.node && t.local.Port() == number })
		if twin || ports[number].node == s.node || !chosen(number) || !s.local.Addr().IsUnspecified() {
			found = append(found, record.Bypass{UDP: true, To: s.node, Number: number})
		}
	}
	return found
}

// directCalls remembers when nodes last called each other at ports that are not redirected. The zero value is usable.
type directCalls struct {
	mu   sync.Mutex // guards last
	last map[record.Bypass]time.Time
}

func (d *directCalls) add(b record.Bypass) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.last == nil {
		d.last = map[record.Bypass]time.Time{}
	}
	d.last[b] = time.Now()
}

func (d *directCalls) since(t time.Time) (found []record.Bypass) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for b, last := range d.last {
		if !last.Before(t) {
			found = append(found, b)
		}
	}
	return found
}
