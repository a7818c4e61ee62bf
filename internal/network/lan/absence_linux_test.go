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
