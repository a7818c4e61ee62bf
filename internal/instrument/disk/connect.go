//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// Redirect changes the destination port of the program's TCP connections. ports maps each original port to its replacement. Other ports
// stay as they are.
func (d *Disk) Redirect(ports map[uint16]uint16) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.redirect = ports
}

// connect redirects a connect call by overwriting the port in the program's sockaddr. Family and port have the same offsets for IPv4 and
// IPv6.
func connect(s *session, n *notification) answer {
	s.disk.mu.Lock()
	redirect := s.disk.redirect
	s.disk.mu.Unlock()
	var address [4]byte
	if len(redirect) == 0 || s.read(n, n.args[1], address[:]) < len(address) {
		return proceed
	}
	family := binary.NativeEndian.Uint16(address[:])
	if family != unix.AF_INET && family != unix.AF_INET6 || isUDP(n) {
		return proceed
	}
	original := binary.BigEndian.Uint16(address[2:])
	if s.disk.OnConnect != nil {
		s.disk.OnConnect(original)
	}
	port, ok := redirect[original]
	if !ok {
		return proceed
	}
	if err := setPort(n, port); err != nil {
		return answer{errno: unix.ECONNREFUSED} // otherwise the connection would bypass the proxy
	}
	return proceed
}

// isUDP reports whether a thread is about to connect a UDP socket. The proxy would not receive its datagrams.
func isUDP(n *notification) bool {
	var protocol [32]byte
	_, err := unix.Getxattr(fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[0])), "system.sockprotoname", protocol[:])
	return err == nil && string(protocol[:3]) == "UDP"
}

// setPort changes the port in the address that a thread is about to connect to.
func setPort(n *notification, port uint16) error {
	memory, err := os.OpenFile(fmt.Sprintf("/proc/%d/mem", n.tid), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer memory.Close()
	_, err = memory.WriteAt(binary.BigEndian.AppendUint16(nil, port), int64(n.args[1])+2)
	return err
}
