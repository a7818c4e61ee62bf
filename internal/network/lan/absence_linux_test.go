package lan

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/network"
)

func TestSilenceAbsent_OnlyNewCallsOfNodesWait(t *testing.T) {
	const hub, clients = -1, 3
	l := startWith(t, network.Layout{Clients: true, Containers: []string{"n1"}})
	var dead atomic.Bool
	l.SilenceAbsent(func(string) bool { return !dead.Load() })
	server, err := on(l, 0, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
	must(t, err)
	open := dial(t, l, "tcp", 1, 0)
	accepted, err := server.Accept()
	must(t, errors.Join(err, server.Close()))
	dead.Store(true)

	address, waiting := netip.AddrPortFrom(Address(0), port7), make(chan error, 1)
	go func() { waiting <- call(l, 1, "tcp", address) }()
	datagrams := dial(t, l, "udp", 1, 0)
	_, err = datagrams.Write([]byte{1})
	must(t, errors.Join(err, datagrams.SetDeadline(time.Now().Add(50*time.Millisecond))))
	if _, err := datagrams.Read([]byte{0}); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a datagram: %v", err)
	}
	must(t, errors.Join(accepted.Close(), open.SetDeadline(time.Now().Add(patience))))
	if _, err := open.Read([]byte{0}); !errors.Is(err, io.EOF) {
		t.Errorf("an open connection: %v", err)
	}
	for _, from := range []int{hub, clients} {
		if err := call(l, from, "tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("a call from machine %d: %v", from, err)
		}
	}
	echo(t, l)
	dead.Store(false)
	must(t, <-waiting)
}

func TestSilenceAbsent_AnOldCallIsNoEffectOfALaterFault(t *testing.T) {
	l := startWith(t, network.Layout{Containers: []string{"n1"}})
	var back atomic.Bool
	l.SilenceAbsent(func(string) bool { return back.Load() })
	if _, err := on(l, 1, func() (net.Conn, error) { return net.DialTimeout("tcp", at(0, port7), 50*time.Millisecond) }); err == nil {
		t.Fatal("an absent container has answered")
	}
	if err := call(l, 1, "tcp", netip.AddrPortFrom(Address(2), port7)); !errors.Is(err, syscall.ECONNREFUSED) { // now the switch has read both calls
		t.Fatalf("a call to another node: %v", err)
	}
	must(t, l.Change(nil, []Fault{{"cut", Path{"n2", "n1", false}, Cut{}}}))
	back.Store(true)
	l.checkOn(0)
	if hits := l.Hits()["cut"]; hits != 0 {
		t.Errorf("the cut has hit %d packets, but none was sent while it lasted", hits)
	}
}
