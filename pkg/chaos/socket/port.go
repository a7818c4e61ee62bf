package socket

import (
	"errors"
	"fmt"
	"net"
	"os"

	"golang.org/x/sys/unix"
)

// Port is a TCP port that stays bound until Close, so that no other process can take it. It accepts dials only between Listen and
// Unlisten.
//
// SO_REUSEADDR is on while it binds and listens, so that connections in TIME_WAIT do not block the port. The option is off otherwise,
// because it would let another process listen there.
type Port struct {
	fd   int
	addr *net.TCPAddr
	ln   *net.TCPListener
}

// Bind binds addr. Its errors read like those of net.Listen.
func Bind(addr *net.TCPAddr) (*Port, error) {
	fd, err := openBound(addr)
	if err != nil {
		return nil, bindError(addr, err)
	}
	if addr.Port != 0 {
		return newPort(fd, addr)
	}
	return keepChosen(fd, addr)
}

// Reserve binds a free loopback port for another program, which can listen there, also across restarts, until Close is called. The kernel
// does not choose the port for any other socket. The program must set SO_REUSEADDR, as all Go servers do.
func Reserve() (*Port, error) {
	addr := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}
	fd, err := openBound(addr)
	if err != nil {
		return nil, bindError(addr, err)
	}
	chosen, err := boundAddr(fd)
	if err != nil {
		return nil, bindError(addr, closing(fd, err))
	}
	return &Port{fd: fd, addr: chosen}, nil
}

func newPort(fd int, addr *net.TCPAddr) (*Port, error) {
	real, err := boundAddr(fd)
	if err == nil {
		err = setReuse(fd, 0)
	}
	if err != nil {
		return nil, bindError(addr, closing(fd, err))
	}
	return &Port{fd: fd, addr: real}, nil
}

// Addr returns the address with the real port.
func (p *Port) Addr() *net.TCPAddr { return p.addr }

// Listening reports whether the port accepts dials.
func (p *Port) Listening() bool { return p.ln != nil }

// Listen makes the port accept dials. Each call returns a new listener.
func (p *Port) Listen() (*net.TCPListener, error) {
	if err := setReuse(p.fd, 1); err != nil {
		return nil, bindError(p.addr, err)
	}
	if err := unix.Listen(p.fd, unix.SOMAXCONN); err != nil {
		return nil, bindError(p.addr, os.NewSyscallError("listen", err))
	}
	ln, err := p.listener()
	if err != nil {
		_ = p.stopListening() // stop listening, because nothing would accept connections; report err, not this error
		return nil, err
	}
	p.ln = ln
	return ln, nil
}

func (p *Port) listener() (*net.TCPListener, error) {
	dup, err := unix.FcntlInt(uintptr(p.fd), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, bindError(p.addr, os.NewSyscallError("dup", err))
	}
	f := os.NewFile(uintptr(dup), "listener")
	ln, err := net.FileListener(f)
	if closeErr := f.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return nil, bindError(p.addr, err)
	}
	return ln.(*net.TCPListener), nil
}

// Unlisten refuses new dials and resets those that are not accepted yet. The port stays bound.
func (p *Port) Unlisten() error {
	if p.ln == nil {
		return nil
	}
	err := errors.Join(p.ln.Close(), p.stopListening())
	p.ln = nil
	if err == nil {
		err = setReuse(p.fd, 0)
	}
	if err != nil {
		return fmt.Errorf("stop listening on %s: %w", p.addr, err)
	}
	return nil
}

// Yield stops listening, and allows another Port that overlaps this one to be bound, such as the same port on all interfaces.
func (p *Port) Yield() error {
	if err := p.Unlisten(); err != nil {
		return err
	}
	return setReuse(p.fd, 1)
}

// Reclaim undoes Yield. Listen does so, too.
func (p *Port) Reclaim() error { return setReuse(p.fd, 0) }

// Close frees the port.
func (p *Port) Close() error {
	err := p.Unlisten()
	return closing(p.fd, err)
}

// AllInterfaces returns the IP address for a Port on all interfaces, as net.Listen chooses it: [::], which accepts IPv4, too, or 0.0.0.0
// if the machine has no IPv6.
func AllInterfaces() net.IP {
	fd, err := openBound(&net.TCPAddr{IP: net.IPv6unspecified})
	if err != nil || closing(fd, nil) != nil {
		return net.IPv4zero
	}
	return net.IPv6unspecified
}

func openBound(addr *net.TCPAddr) (int, error) {
	family, sa := sockaddr(addr)
	fd, err := openSocket(family)
	if err != nil {
		return -1, os.NewSyscallError("socket", err)
	}
	if err := setReuse(fd, 1); err != nil {
		return -1, closing(fd, err)
	}
	if family == unix.AF_INET6 && (len(addr.IP) == 0 || addr.IP.IsUnspecified()) { // [::] accepts IPv4, too, as with net.Listen
		if err := unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_V6ONLY, 0); err != nil {
			return -1, closing(fd, os.NewSyscallError("setsockopt", err))
		}
	}
	if err := unix.Bind(fd, sa); err != nil {
		return -1, closing(fd, os.NewSyscallError("bind", err))
	}
	return fd, nil
}

func sockaddr(addr *net.TCPAddr) (family int, sa unix.Sockaddr) {
	if ip4 := addr.IP.To4(); ip4 != nil {
		return unix.AF_INET, &unix.SockaddrInet4{Port: addr.Port, Addr: [4]byte(ip4)}
	}
	v6 := &unix.SockaddrInet6{Port: addr.Port}
	copy(v6.Addr[:], addr.IP.To16()) // an empty address is [::]
	if zone, err := net.InterfaceByName(addr.Zone); err == nil {
		v6.ZoneId = uint32(zone.Index)
	}
	return unix.AF_INET6, v6
}

func boundAddr(fd int) (*net.TCPAddr, error) {
	sa, err := unix.Getsockname(fd)
	if err != nil {
		return nil, os.NewSyscallError("getsockname", err)
	}
	switch sa := sa.(type) {
	case *unix.SockaddrInet4:
		return &net.TCPAddr{IP: sa.Addr[:], Port: sa.Port}, nil
	case *unix.SockaddrInet6:
		return &net.TCPAddr{IP: sa.Addr[:], Port: sa.Port}, nil
	}
	return nil, fmt.Errorf("a TCP socket has an address of type %T", sa)
}

func setReuse(fd, on int) error {
	return os.NewSyscallError("setsockopt", unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, on))
}

// closing closes fd. It returns err, or the error of closing if err is nil.
func closing(fd int, err error) error {
	if closeErr := unix.Close(fd); err == nil {
		return os.NewSyscallError("close", closeErr)
	}
	return err
}

func bindError(addr *net.TCPAddr, err error) error {
	return &net.OpError{Op: "listen", Net: "tcp", Addr: addr, Err: err}
}
