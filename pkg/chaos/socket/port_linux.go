//go:build linux && !portable

package socket

import (
	"net"

	"golang.org/x/sys/unix"
)

func openSocket(family int) (int, error) {
	return unix.Socket(family, unix.SOCK_STREAM|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
}

// keepChosen returns the Port of a socket that was bound to port 0.
func keepChosen(fd int, addr *net.TCPAddr) (*Port, error) {
	// If the kernel chose the port, it frees the port as soon as the socket stops listening. So bind the chosen port again by its number,
	// while the first socket still blocks it for others.
	chosen, err := boundAddr(fd)
	if err != nil {
		return nil, bindError(addr, closing(fd, err))
	}
	second, err := openBound(chosen)
	if err = closing(fd, err); err != nil {
		return nil, bindError(chosen, err)
	}
	return newPort(second, chosen)
}

func (p *Port) stopListening() error { return unix.Shutdown(p.fd, unix.SHUT_RD) }
