package chaos

import (
	"errors"
	"fmt"
	"net"
	"syscall"

	"whitewater/pkg/chaos/socket"
)

// hasAddress is a change that can set a listen address.
type hasAddress interface {
	listenAddress() (listen string, has bool)
}

func (c Create) listenAddress() (string, bool) { return c.Listen, true }

func (u Update) listenAddress() (string, bool) {
	if u.Listen == nil {
		return "", false
	}
	return *u.Listen, true
}

// resolveListen resolves an address to listen on. The default host is Options.ListenHost.
func (s *Server) resolveListen(listen string) (*net.TCPAddr, error) {
	if listen == "" {
		listen = ":0"
	}
	if host, port, err := net.SplitHostPort(listen); err == nil && host == "" {
		listen = net.JoinHostPort(s.opts.ListenHost, port)
	}
	addr, err := net.ResolveTCPAddr("tcp", listen)
	if err != nil {
		return nil, fmt.Errorf("listen tcp %s: %w", listen, err)
	}
	if addr.IP.IsUnspecified() {
		addr.IP = socket.AllInterfaces()
	}
	return addr, nil
}

func (l *managedLink) listensAt(listen string, addr *net.TCPAddr) bool {
	return listen == l.listen || addr != nil && addr.String() == l.port.Addr().String()
}

func (st *step) setEnabled(l *managedLink, enabled bool) error {
	if enabled == l.enabled {
		return nil
	}
	if enabled {
		return st.enable(l)
	}
	l.enabled = false
	st.newEpoch(l)
	port := l.port
	st.finish = append(st.finish, func() error {
		if l.enabled && l.port == port { // a later change of the step has enabled it again
			return nil
		}
		return port.Unlisten()
	})
	return nil
}

// enable makes l listen.
func (st *step) enable(l *managedLink) error {
	port := l.port
	if !port.Listening() { // the port still listens if l was disabled earlier in this step
		if err := port.Listen(); err != nil {
			return err
		}
		st.undo = append(st.undo, func() { st.ignore(port.Unlisten()) })
	}
	l.enabled, l.listen = true, port.Addr().String()
	st.newEpoch(l)
	return nil
}

func (st *step) setUpstream(l *managedLink, addr string) {
	if addr != l.upstream {
		l.upstream = addr
		st.newEpoch(l)
	}
}

// move gives l another listen address.
func (st *step) move(l *managedLink, addr *net.TCPAddr) error {
	port, err := st.bindBeside(l, addr)
	if err != nil {
		return err
	}
	st.undo = append(st.undo, func() { st.ignore(port.Close()) })
	st.finish = append(st.finish, l.port.Close)
	st.log.Info("link moved", "link", l.Name, "listen", port.Addr())
	enabled := l.enabled
	l.port, l.listen, l.enabled = port, port.Addr().String(), false
	st.newEpoch(l)
	if enabled {
		return st.enable(l)
	}
	return nil
}

// bindBeside binds addr. If l's current port blocks addr and no other link uses that port, bindBeside stops listening there (see
// socket.Port.Yield) and tries again.
func (st *step) bindBeside(l *managedLink, addr *net.TCPAddr) (*linkPort, error) {
	port, err := st.bind(l, addr)
	if !errors.Is(err, syscall.EADDRINUSE) || addr.Port != l.port.Addr().Port || len(l.port.users) > 1 {
		return port, err
	}
	present, takeBack := l.port, l.port.port.Reclaim
	if present.Listening() {
		takeBack = present.Listen
	}
	st.undo = append(st.undo, func() { st.ignore(takeBack()) })
	if err := present.yield(); err != nil {
		return nil, err
	}
	return st.bind(l, addr)
}
