package local

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"unicode"

	"golang.org/x/sys/unix"
)

// The harness chooses ports below the kernel's range for outgoing connections. Otherwise such a connection could take the port of a node
// that is down.
const (
	firstPort = 10_000
	lastPort  = 32_000
	portTries = 1000
)

// reservation holds a node's loopback port while the node is down, so that no other cluster on this machine takes the port.
type reservation struct {
	port   int
	socket int       // bound, but not listening; -1 while the node may use the port
	claim  io.Closer // see claimPort; nil once it is closed
}

// reservePort reserves a free port.
func reservePort() (*reservation, error) {
	for range portTries {
		r, err := reserve(firstPort + rand.IntN(lastPort-firstPort))
		if !errors.Is(err, unix.EADDRINUSE) {
			return r, err
		}
	}
	return nil, fmt.Errorf("no free port from %d to %d in %d tries", firstPort, lastPort, portTries)
}

// reserve fails with EADDRINUSE if the port is not free.
func reserve(port int) (*reservation, error) {
	claim, err := claimPort(port)
	if err != nil {
		return nil, fmt.Errorf("reserve port %d: %w", port, err)
	}
	r := &reservation{port: port, socket: -1, claim: claim}
	if err := r.hold(false); err != nil {
		return nil, errors.Join(err, r.close())
	}
	return r, nil
}

// hold binds a socket to the port. If "again" is true, hold sets SO_REUSEADDR, because old connections of the node may still use the port.
func (r *reservation) hold(again bool) error {
	if r.socket >= 0 {
		return nil
	}
	syscall.ForkLock.RLock() // no child may inherit the socket
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0)
	if err == nil {
		unix.CloseOnExec(socket)
	}
	syscall.ForkLock.RUnlock()
	if err != nil {
		return fmt.Errorf("reserve port %d: %w", r.port, err)
	}
	if again {
		err = unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1)
	}
	if err = errors.Join(err, unix.Bind(socket, &unix.SockaddrInet4{Port: r.port, Addr: [4]byte{127, 0, 0, 1}})); err != nil {
		return errors.Join(fmt.Errorf("reserve port %d: %w", r.port, err), unix.Close(socket))
	}
	r.socket = socket
	return nil
}

// release lets the node use the port.
func (r *reservation) release() error {
	if r.socket < 0 {
		return nil
	}
	socket := r.socket
	r.socket = -1
	// Any child that is starting has a copy of the socket until its exec. With this option, that does not block a node that sets it too.
	err := unix.SetsockoptInt(socket, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1)
	return errors.Join(err, unix.Close(socket))
}

// close lets other clusters choose the port.
func (r *reservation) close() error {
	err := r.release()
	if r.claim != nil {
		err = errors.Join(err, r.claim.Close())
		r.claim = nil
	}
	return err
}

func (r *reservation) address() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(r.port)) }

// loan is the reserved ports that a process may use while it runs. The zero value has none.
type loan struct {
	host  *Host
	ports []*reservation
}

// lend releases those of the named ports that the host has chosen.
func (h *Host) lend(names []string) (loan, error) {
	l := loan{host: h}
	var errs []error
	for _, name := range names {
		if port := h.ports[name]; port != nil {
			l.ports, errs = append(l.ports, port), append(errs, port.release())
		}
	}
	return l, errors.Join(errs...)
}

// takeBack reserves the ports again, and reports whether one is in use. That is no proof of a theft: a child of the node may still have it.
func (l loan) takeBack() (taken bool) {
	for _, port := range l.ports {
		if err := port.hold(true); err != nil {
			taken = taken || errors.Is(err, syscall.EADDRINUSE)
			l.host.config.Logger.Warn("another process can take a port while its node is down", "node", l.host.Place().Name, "err", err)
		}
	}
	return taken
}

// blamesPort reports whether the last words of a process are about a port in use. "taken" is the result of takeBack.
func blamesPort(said string, taken bool) bool {
	said = strings.ToLower(said)
	return strings.Contains(said, syscall.EADDRINUSE.Error()) || taken && (strings.Contains(said, "bind") || strings.Contains(said, "in use"))
}

// lost reports whether the last words of a process say that a port is in use which the host has chosen. Any program on the machine can
// take a port between its release and the node's start.
func (l loan) lost(said string) bool {
	for line := range strings.Lines(said) {
		if len(l.ports) == 0 || !strings.Contains(strings.ToLower(line), "in use") {
			continue
		}
		numbers := strings.FieldsFunc(line, func(r rune) bool { return !unicode.IsDigit(r) })
		for _, port := range l.host.ports {
			if slices.Contains(numbers, strconv.Itoa(port.port)) {
				return true
			}
		}
	}
	return false
}
