package lan

import (
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
)

func TestWatch_TellsALostReplyFromALateAcknowledgement(t *testing.T) {
	const get, ok = "GET /orders HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
	l, watcher := start(t), watch.New(func(request.Record) {})
	Watch(l, watcher)
	t.Cleanup(watcher.Close)
	listener, err := on(l, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
	must(t, err)
	defer listener.Close()
	client := dial(t, l, "tcp", 0, 1)
	server, err := listener.Accept()
	must(t, err)
	defer server.Close()
	pass := func(from, to net.Conn, text string) {
		_, err := io.WriteString(from, text)
		must(t, err)
		must(t, to.SetDeadline(time.Now().Add(patience)))
		_, err = io.ReadFull(to, make([]byte, len(text)))
		must(t, err)
	}

	for range 30 { // after the first few, the client's kernel delays its acknowledgement
		pass(client, server, get)
		pass(server, client, ok)
		if got := watcher.Waiting("n1", 0); len(got) > 0 {
			t.Fatalf("the client has its reply, but waits for %+v", got)
		}
	}

	pass(client, server, get)
	pass(server, client, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n")
	must(t, l.SetPower("n2", false))
	for _, isStream := range []bool{true, false} { // each byte of the body is lost
		_, err = io.WriteString(server, "x")
		must(t, err)
		isListed := func(r request.Record) bool { return r.MayBeStream() == isStream }
		for began := time.Now(); !slices.ContainsFunc(watcher.Waiting("n1", 0), isListed); time.Sleep(time.Millisecond) {
			if time.Since(began) > patience {
				t.Fatalf("the reply is lost, but the client waits for %+v", watcher.Waiting("n1", 0))
			}
		}
	}
}
