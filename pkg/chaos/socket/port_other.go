//go:build !linux || portable

package socket

import (
	"errors"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

func openSocket(family int) (int, error) {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	fd, err := unix.Socket(family, unix.SOCK_STREAM, 0)
	if err != nil {
		return -1, err
	}
	unix.CloseOnExec(fd)
	if err := unix.SetNonblock(fd, true); err != nil {
		return -1, closing(fd, err)
	}
	return fd, nil
}

// keepChosen returns the Port of a socket that was bound to port 0.
func keepChosen(fd int, addr *net.TCPAddr) (*Port, error) { return newPort(fd, addr) }

// stopListening replaces the socket, because only Linux can shut down one that listens. The port is free for a moment.
func (p *Port) stopListening() (err error) {
	closeErr := closing(p.fd, nil)
	p.fd, err = openBound(p.addr)
	return errors.Join(closeErr, err)
}
