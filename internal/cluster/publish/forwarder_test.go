package publish

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/internal/system"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func forward(t *testing.T, node net.Addr) (client func() net.Conn) {
	t.Helper()
	f := must(Open([]system.PublishedPort{{Protocol: node.Network()}}, func(_ context.Context, protocol, _ string, _ int) (net.Conn, error) {
		return net.Dial(protocol, node.String())
	}))
	t.Cleanup(func() { must(0, f.Close()) })
	if !strings.HasPrefix(f.Ports[0].Address, "127.0.0.1:") {
		t.Fatalf("it listens on %s", f.Ports[0].Address)
	}
	return func() net.Conn {
		conn := must(net.Dial(node.Network(), f.Ports[0].Address))
		t.Cleanup(func() { reset(conn) })
		return must(conn, conn.SetDeadline(time.Now().Add(time.Minute)))
	}
}

func TestForwarder_PassesOnHowAConnectionEnds(t *testing.T) {
	socket := must(net.Listen("tcp", "127.0.0.1:0"))
	defer socket.Close()
	connect := forward(t, socket.Addr())
	client, node := connect(), must(socket.Accept())
	fmt.Fprint(client, "question")
	must(0, client.(*net.TCPConn).CloseWrite())
	fmt.Fprintf(node, "answer to %s", must(io.ReadAll(node)))
	must(0, node.Close())
	if got := string(must(io.ReadAll(client))); got != "answer to question" {
		t.Errorf("after half a close: %q", got)
	}
	client = connect()
	reset(must(socket.Accept()))
	if _, err := io.ReadAll(client); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("after a reset: %v", err)
	}
}

func TestForwarder_RepliesReachTheirSender(t *testing.T) {
	node := must(net.ListenPacket("udp", "127.0.0.1:0"))
	defer node.Close()
	connect, packet := forward(t, node.LocalAddr()), make([]byte, 10)
	first := connect()
	for i := range maxSenders + 2 {
		client := first // the second time, its socket has been replaced
		if i%(maxSenders+1) != 0 {
			client = connect()
		}
		fmt.Fprint(client, i)
		n, from, err := node.ReadFrom(packet)
		must(node.WriteTo(packet[:must(n, err)], from))
		if got := string(packet[:must(client.Read(packet))]); got != fmt.Sprint(i) {
			t.Fatalf("client %d got %s", i, got)
		}
	}
}

func TestOpen_NamesATakenPort(t *testing.T) {
	other := must(net.Listen("tcp", "127.0.0.1:0"))
	defer other.Close()
	taken := other.Addr().(*net.TCPAddr).Port
	_, err := Open([]system.PublishedPort{{Node: "web", Protocol: "tcp", Target: 80, First: taken, Last: taken}}, nil)
	if !errors.Is(err, syscall.EADDRINUSE) || !strings.Contains(err.Error(), "port 80 of web") {
		t.Error(err)
	}
}

func TestOf(t *testing.T) {
	sys := &system.System{Roles: system.Roles{{Name: "a", Count: 2, Publish: []string{"81:80", "90-91:53/udp", "7"}}}}
	const want = "[{a-1 tcp 80 81 81} {a-1 udp 53 90 91} {a-1 tcp 7 0 0} {a-2 tcp 80 0 0} {a-2 udp 53 90 91} {a-2 tcp 7 0 0}]"
	if got := fmt.Sprint(must(Of(sys))); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	sys.Roles[0].Publish = make([]string, MaxPorts/2+1)
	if _, err := Of(sys); err == nil {
		t.Error("there is no limit")
	}
}
