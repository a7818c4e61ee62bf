package chaos

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/process"
	"whitewater/pkg/chaos/socket"
)

// address is a port on which one or more links accept connections. Links that share it have different sources and the same target. The
// process that opened a connection determines which link gets it. Server.mu guards port and linkPort.listening.
type address struct {
	port   *socket.Port
	server *Server

	mu     sync.Mutex // guards the fields below
	users  []*linkPort
	shared bool // set when a second link joins; it stays set, so that the last link does not get a deleted link's connections
}

// linkPort is the part of an address that belongs to one link. A link keeps its linkPort while it is disabled.
type linkPort struct {
	*address
	link      *link.Link
	listening bool
}

// bind returns a port for l at addr. It shares an existing address if the links there allow that.
func (st *step) bind(l *managedLink, addr *net.TCPAddr) (*linkPort, error) {
	a, err := st.addressFor(l.Spec, addr)
	switch {
	case a != nil:
		err = needsLinux("sharing the address "+addr.String(), "give each link its own listen address")
	case err == nil && l.Follows:
		err = needsLinux("follow_upstream", "leave it out, and disable the link while its upstream is down")
	}
	if err != nil {
		return nil, err
	}
	if a == nil {
		port, err := socket.Bind(addr)
		if err != nil {
			return nil, err
		}
		a = &address{port: port, server: st.server}
	}
	p := &linkPort{address: a, link: l.Link}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.users = append(a.users, p)
	if len(a.users) > 1 {
		st.finish = append(st.finish, a.share)
		st.after = append(st.after, a.resetMoved)
	}
	return p, nil
}

// addressFor returns the existing address at addr that l can share. It returns nil if no other link uses addr, or if neither l nor the
// other link has a source.
func (s *state) addressFor(l link.Spec, addr *net.TCPAddr) (*address, error) {
	var found *address
	for _, other := range s.sortedLinks() {
		switch {
		case other.Name == l.Name || addr.Port == 0 || other.port.Addr().String() != addr.String():
		case other.Source == "" && l.Source == "":
			return nil, nil // the bind will fail with "address in use"
		case other.Source == l.Source:
			return nil, invalidf("listen %s: link %q has source %q there; links at one address need different sources", addr, other.Name, other.Source)
		case other.Target != l.Target:
			return nil, invalidf("listen %s: link %q has target %q there, and not %q; links at one address need the same target", addr, other.Name, other.Target, l.Target)
		default:
			found = other.port.address
		}
	}
	return found, nil
}

// share marks the address as shared. From now on the link for a connection depends on the process that opened it, even if only one link
// remains.
func (a *address) share() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.shared = true
	return nil
}

// Addr returns the address with the real port.
func (a *address) Addr() *net.TCPAddr { return a.port.Addr() }

// current returns the links of the address, and whether the link for a connection depends on the process that opened it.
func (a *address) current() (links []*link.Link, shared bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, p := range a.users {
		links = append(links, p.link)
	}
	return links, a.shared || len(links) > 1
}

// Listening reports whether the link accepts connections.
func (p *linkPort) Listening() bool { return p.listening }

// Listen makes the link accept connections.
func (p *linkPort) Listen() error {
	err := p.open()
	p.listening = err == nil
	return err
}

// open makes the port listen, unless it does.
func (a *address) open() error {
	if a.port.Listening() {
		return nil
	}
	ln, err := a.port.Listen()
	if err == nil {
		a.server.network.Serve(ln, a.accept)
	}
	return err
}

// Unlisten makes the link refuse connections. If other links still listen at the address, the port stays open, and this link resets each
// new connection that it gets.
func (p *linkPort) Unlisten() error {
	p.listening = false
	if slices.ContainsFunc(p.users, (*linkPort).Listening) {
		return nil
	}
	return p.port.Unlisten()
}

// yield frees the port so that another socket can bind an overlapping address. Call yield only if no other link uses the address.
func (p *linkPort) yield() error {
	p.listening = false
	return p.port.Yield()
}

// Close removes the link from the address. It frees the port if no other link uses it.
func (p *linkPort) Close() error {
	err := p.Unlisten()
	p.mu.Lock()
	p.users = slices.DeleteFunc(p.users, func(q *linkPort) bool { return q == p })
	last := len(p.users) == 0
	p.mu.Unlock()
	if !last {
		return err
	}
	return errors.Join(err, p.port.Close())
}

// accept gives a connection to the link of its source. If the calling process has just started and is not a source yet, the connection
// waits in another goroutine (see registrationTime).
func (a *address) accept(client *net.TCPConn) {
	links, shared := a.current()
	if !shared && len(links) > 0 {
		links[0].Accept(client, nil)
		return
	}
	who := a.server.callers.identify(client)
	if !who.mayBecomeSource() {
		a.dispatch(client, who)
		return
	}
	a.server.network.Go(a.server.callers.awaitSource(who, func(who caller) { a.dispatch(client, who) }))
}

// dispatch gives a connection to the link of its source. If there is no such link, it uses the link without a source. If that does not
// exist either, it resets the connection.
func (a *address) dispatch(client *net.TCPConn, who caller) {
	var own, others *link.Link
	links, _ := a.current()
	for _, l := range links {
		switch l.Source {
		case "":
			others = l
		case who.source:
			own = l
		}
	}
	switch {
	case own != nil:
		own.Accept(client, who.shown())
	case others != nil:
		a.server.metrics.unknownCallers.WithLabelValues("forwarded").Inc()
		others.Accept(client, who.shown())
	default:
		a.server.metrics.unknownCallers.WithLabelValues("refused").Inc()
		reason := fmt.Sprintf("%s; a link without source at %s would accept it", who, a.Addr())
		a.server.log.Warn("connection refused", "address", a.Addr(), "client", client.RemoteAddr(), "reason", reason)
		a.server.network.Refuse(client, who.shown(), reason)
	}
}

// resetMoved resets connections that are on the wrong link after a change of sources or links.
func (a *address) resetMoved() {
	links, _ := a.current()
	sources := make(map[int]string)
	for _, l := range links {
		l.ResetMoved(func(c event.Caller) bool {
			source, known := sources[c.PID]
			if !known {
				if p, err := process.Read(c.PID); err == nil {
					source, _ = a.server.callers.sourceOf(p)
				}
				sources[c.PID] = source
			}
			return source != "" && source != l.Source && slices.ContainsFunc(links, func(other *link.Link) bool { return other.Source == source })
		})
	}
}
