package cluster

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"syscall"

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
	socket int // bound, but not listening; -1 while the node may use the port
}

// reservePort reserves a free port.
func reservePort() (*reservation, error) {
	for range portTries {
		r := &reservation{port: firstPort + rand.IntN(lastPort-firstPort), socket: -1}
		err := r.hold(false)
		if err == nil {
			return r, nil
		}
		if !errors.Is(err, unix.EADDRINUSE) {
			return nil, err
		}
	}
	return nil, fmt.Errorf("no free port from %d to %d in %d tries", firstPort, lastPort, portTries)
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
	return unix.Close(socket)
}

func (r *reservation) address() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(r.port)) }
