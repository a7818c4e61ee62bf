package proxy

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"slices"

	"github.com/prometheus/procfs"
)

// socket is a TCP or UDP socket of a node.
type socket struct {
	node          string
	local, remote netip.AddrPort // the remote port is 0 unless the socket is connected
	listens       bool           // for TCP
}

// stateListen is the state of a TCP socket that listens.
const stateListen = 10

// socketOwners returns the node of each socket that the given processes have open, by the target of its link in /proc/PID/fd.
func socketOwners(processes map[string][]int) map[string]string {
	owners := map[string]string{}
	for node, ids := range processes {
		for _, id := range ids {
			if p, err := procfs.NewProc(id); err == nil {
				targets, _ := p.FileDescriptorTargets() // the process may have ended
				for _, target := range targets {
					owners[target] = node
				}
			}
		}
	}
	return owners
}

// readSockets returns the sockets that have an owner.
func readSockets(owners map[string]string) (tcp, udp []socket, err error) {
	proc, err := procfs.NewDefaultFS()
	if err != nil {
		return nil, nil, err
	}
	//lint:ignore SA1019 netlink needs the module tcp_diag, which not every kernel has
	tcp4, tcpErr := proc.NetTCP()
	udp4, udpErr := proc.NetUDP()
	//lint:ignore SA1019 netlink needs the module tcp_diag, which not every kernel has
	tcp6, tcp6Err := proc.NetTCP6()
	udp6, udp6Err := proc.NetUDP6()
	err6 := errors.Join(tcp6Err, udp6Err)
	if errors.Is(err6, fs.ErrNotExist) { // the machine has no IPv6
		err6 = nil
	}
	owned := func(table procfs.NetTCP) (found []socket) {
		for _, s := range table {
			if node := owners[fmt.Sprintf("socket:[%d]", s.Inode)]; node != "" {
				found = append(found, socket{node, addrPort(s.LocalAddr, s.LocalPort), addrPort(s.RemAddr, s.RemPort), s.St == stateListen})
			}
		}
		return found
	}
	return owned(slices.Concat(tcp4, tcp6)), owned(procfs.NetTCP(slices.Concat(udp4, udp6))), errors.Join(tcpErr, udpErr, err6)
}

func addrPort(ip net.IP, port uint64) netip.AddrPort {
	address, _ := netip.AddrFromSlice(ip) // it has 4 or 16 bytes
	return netip.AddrPortFrom(address.Unmap(), uint16(port))
}

// ephemeralPorts returns the range from which the kernel chooses the port of a socket that asks for none.
func ephemeralPorts() (first, last uint16, err error) {
	text, err := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range")
	if err == nil {
		_, err = fmt.Sscan(string(text), &first, &last)
	}
	return first, last, err
}
