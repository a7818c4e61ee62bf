package proxy

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"syscall"
	"testing"

	"whitewater/pkg/harness/record"
)

// ownedSockets opens real sockets and gives each to a node.
type ownedSockets struct {
	t      *testing.T
	owners map[string]string
}

func (o ownedSockets) give(node string, s io.Closer, err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
	o.t.Cleanup(func() { _ = s.Close() })
	raw, err := s.(syscall.Conn).SyscallConn()
	var stat syscall.Stat_t
	if err != nil || raw.Control(func(fd uintptr) { err = syscall.Fstat(int(fd), &stat) }) != nil || err != nil {
		o.t.Fatal("no inode:", err)
	}
	o.owners[fmt.Sprintf("socket:[%d]", stat.Ino)] = node
}

func (o ownedSockets) listen(node, network, address string) uint16 {
	if network == "udp" {
		c, err := net.ListenPacket(network, address)
		o.give(node, c, err)
		return netip.MustParseAddrPort(c.LocalAddr().String()).Port()
	}
	l, err := net.Listen(network, address)
	o.give(node, l, err)
	return netip.MustParseAddrPort(l.Addr().String()).Port()
}

func (o ownedSockets) dial(node, network string, port uint16) {
	c, err := net.Dial(network, "127.0.0.1:"+strconv.Itoa(int(port)))
	o.give(node, c, err)
}

func (o ownedSockets) read(protocol string) []socket {
	tcp, udp, err := readSockets(o.owners)
	if err != nil {
		o.t.Fatal(err)
	}
	return map[string][]socket{"tcp": tcp, "udp": udp}[protocol]
}

func TestDirectTCP(t *testing.T) {
	o := ownedSockets{t, map[string]string{}}
	port, proxy := o.listen("n2", "tcp", "127.0.0.1:0"), o.listen("", "tcp", "127.0.0.1:0")
	o.dial("n1", "tcp", proxy)
	o.dial("", "tcp", port)
	o.dial("n2", "tcp", port)
	if got := directTCP(o.read("tcp")); len(got) != 0 {
		t.Errorf("calls through the proxy and of a node to itself count: %v", got)
	}
	o.dial("n3", "tcp", port)
	if got, want := directTCP(o.read("tcp")), (record.Bypass{From: "n3", To: "n2", Number: port}); !slices.Contains(got, want) || len(slices.Compact(got)) != 1 {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestDirectUDP(t *testing.T) {
	o := ownedSockets{t, map[string]string{}}
	find := func() []record.Bypass { return directUDP(o.read("udp"), nil, nil, func(uint16) bool { return true }) }
	o.dial("n1", "udp", o.listen("", "udp", "127.0.0.1:0"))
	o.listen("n1", "udp", ":0") // as the kernel binds a socket that only sends
	if got := find(); len(got) != 0 {
		t.Errorf("sockets that send metrics count: %v", got)
	}
	port := o.listen("n2", "udp", "127.0.0.1:0")
	o.dial("n3", "udp", port)
	for _, want := range []record.Bypass{{UDP: true, To: "n2", Number: port}, {UDP: true, From: "n3", To: "n2", Number: port}} {
		if got := find(); !slices.Contains(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
