package lan

import (
	"fmt"
	"io"
	"net"
	"runtime"
	"slices"
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
)

// watched is a connection from n1 to n2, with a test at both ends.
type watched struct {
	*watch.Watcher
	lan            *LAN
	client, server net.Conn
}

func startWatched(t *testing.T) watched {
	w := watched{Watcher: watch.New(func(request.Record) {}), lan: start(t)}
	Watch(w.lan, w.Watcher)
	t.Cleanup(w.Close)
	listener, err := on(w.lan, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
	must(t, err)
	defer listener.Close()
	w.client = dial(t, w.lan, "tcp", 0, 1)
	w.server, err = listener.Accept()
	must(t, err)
	t.Cleanup(func() { _ = w.server.Close() })
	return w
}

// exchange passes a request, and the head of a reply whose body has a size.
func (w watched) exchange(t *testing.T, size int) {
	pass := func(from, to net.Conn, text string) {
		must(t, from.SetDeadline(time.Now().Add(patience)))
		_, err := io.WriteString(from, text)
		must(t, err)
		must(t, to.SetDeadline(time.Now().Add(patience)))
		_, err = io.ReadFull(to, make([]byte, len(text)))
		must(t, err)
	}
	pass(w.client, w.server, "GET /orders HTTP/1.1\r\n\r\n")
	pass(w.server, w.client, fmt.Sprintf("HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n", size))
}

func TestWatch_NobodyWaitsForALateAcknowledgement(t *testing.T) {
	w := startWatched(t)
	for range 30 { // after the first few, the client's kernel delays its acknowledgement
		w.exchange(t, 0)
		if got := w.Waiting("n1", 0); len(got) > 0 {
			t.Fatalf("the client has its reply, but waits for %+v", got)
		}
	}
}

func TestWatch_TheClientWaitsForAReplyThatIsCutOff(t *testing.T) {
	for name, size := range map[string]int{"its end": 1, "its middle": 2} {
		t.Run(name, func(t *testing.T) {
			w := startWatched(t)
			w.exchange(t, size)
			must(t, w.lan.SetPower("n2", false))
			_, err := io.WriteString(w.server, "x")
			must(t, err)
			isLost := func(r request.Record) bool { return r.MayBeStream() == (size > 1) }
			for began := time.Now(); !slices.ContainsFunc(w.Waiting("n1", 0), isLost); runtime.Gosched() {
				if time.Since(began) > patience {
					t.Fatalf("the client waits for %+v", w.Waiting("n1", 0))
				}
			}
		})
	}
}
