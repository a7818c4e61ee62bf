package lan

import (
	"errors"
	"net"
	"net/netip"
	"syscall"
	"testing"

	"whitewater/internal/network"
)

// call sends to an echo server, from the i-th machine or, with -1, from the caller's namespace.
func call(l *LAN, from int, protocol string, to netip.AddrPort) (err error) {
	var c net.Conn
	if from < 0 {
		c, err = net.DialTimeout(protocol, to.String(), patience)
	} else {
		c, err = tryDial(l, from, protocol, to.String())
	}
	if err != nil {
		return err
	}
	return errors.Join(ping(c, 30_000), c.Close())
}

func TestContainer_ReachesTheNameServerAndNothingOutside(t *testing.T) {
	l := startWith(t, network.Layout{Containers: []string{"n1"}})
	server, err := net.Listen("tcp", NameServer().String())
	must(t, err)
	defer server.Close()
	go serveEcho(server)
	listenUDP(t, l, 0, 53) // a container can be a name server itself
	must(t, call(l, 0, "tcp", NameServer()))
	must(t, errors.Join(l.Readdress([]string{"n1"}), call(l, 0, "tcp", NameServer())))
	must(t, errors.Join(l.Reboot("n1"), call(l, 0, "tcp", NameServer())))
	c, err := tryDial(l, 0, "udp", "10.78.0.1:7") // programs find their own address in this way
	must(t, err)
	defer c.Close()
	if err := ping(c, 1); !errors.Is(err, syscall.ENETUNREACH) {
		t.Errorf("a datagram along the default route: %v", err)
	}
}

func TestReaddress_OnlyOtherNodesNotice(t *testing.T) {
	const hub, clients = -1, 3
	l := startWith(t, network.Layout{Clients: true})
	echo(t, l)
	now := func(i int) netip.AddrPort { return netip.AddrPortFrom(l.Subnets().Address(i), port7) }
	first := now(0)
	must(t, l.Readdress([]string{"n1", "n2"}))
	one, two := now(0), now(1)
	if must(t, l.Readdress([]string{"n1", "n2"})); now(0) != two || now(1) != one || one == two || two == first {
		t.Fatalf("n1 had %v, then %v, then %v; n2 had %v, then %v", first, one, now(0), two, now(1))
	}
	for _, protocol := range []string{"tcp", "udp"} {
		for _, from := range []int{hub, clients} {
			must(t, errors.Join(call(l, from, protocol, first), call(l, from, protocol, now(0))))
		}
		must(t, call(l, 1, protocol, now(0)))
		if err := call(l, 2, protocol, first); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("%s from a node to the old address: %v", protocol, err)
		}
	}
	must(t, l.Change(nil, []Fault{{"cut", Path{Caller: network.Clients, Callee: "n1"}, Cut{Refuse: true}}}))
	if err := call(l, clients, "tcp", first); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a call of the clients through a cut: %v", err)
	}
}

func TestReaddress_StaysInTheSubnet(t *testing.T) {
	in := func(address string) []network.Attachment {
		return []network.Attachment{{Network: "back", Address: netip.MustParsePrefix(address)}}
	}
	s := Subnets{in("172.20.0.3/29"), in("172.20.0.4/29"), in("172.20.0.6/29")}
	l := &LAN{nodes: []string{"n1", "n2", "n3"}, first: s, subnets: s}
	for i, want := range []string{"172.20.0.5", "172.20.0.2", "172.20.0.6"} { // none is left for n3
		if got := l.renumbered([]int{0, 1, 2}).Address(i); got.String() != want {
			t.Errorf("n%d gets %v, want %s", i+1, got, want)
		}
	}
}

func TestShares_FaultsActOnTheStack(t *testing.T) {
	l := startWith(t, network.Layout{Shares: map[string]string{"n2": "n1"}})
	server, err := on(l, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
	must(t, err)
	defer server.Close()
	go serveEcho(server)
	shared := netip.AddrPortFrom(Address(0), port7)
	must(t, errors.Join(l.SetPower("n1", false), l.Reboot("n1"), call(l, 2, "tcp", shared))) // n2 still runs
	must(t, l.Change(nil, []Fault{{"cut", Path{Caller: "n3", Callee: "n2"}, Cut{Refuse: true}}}))
	if err := call(l, 2, "tcp", shared); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a call through a cut: %v", err)
	}
	before := l.Namespace("n2")
	if must(t, errors.Join(l.SetPower("n2", false), l.Reboot("n1"))); l.Namespace("n2") == before {
		t.Error("the stack has outlasted a power loss of both nodes")
	}
}
