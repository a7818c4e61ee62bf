package dns

import (
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/descriptor"
)

// IsBusy reports whether a query waits for its reply. It looks at the stations in the order in which a query passes them.
func (s *Server) IsBusy() bool {
	if hasInput(s.socket) || hasInput(s.listener) || s.reading.Load() {
		return true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, open := range s.open {
		if open > 0 {
			return true
		}
	}
	return false
}

func hasInput(socket syscall.Conn) (has bool) {
	_ = descriptor.Use(socket, func(fd int) error { has = isReadable(uintptr(fd)); return nil }) // a closed one has none
	return has
}

func isReadable(fd uintptr) bool {
	for {
		if ready, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, 0); err != unix.EINTR {
			return ready > 0
		}
	}
}

// awaitDatagram leaves the datagram in the socket until the server counts as busy.
func (s *Server) awaitDatagram() {
	s.reading.Store(false)
	if raw, err := s.socket.SyscallConn(); err == nil {
		_ = raw.Read(isReadable) // the read that follows returns the error
	}
	s.reading.Store(true)
}
