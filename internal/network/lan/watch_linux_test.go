package lan

import (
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

const (
	getOrders  = "GET /orders HTTP/1.1\r\n\r\n"
	halfReply  = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{"
	wholeReply = halfReply + "}"
)

func transfer(t *testing.T, from, to net.Conn, text string) {
	must(t, from.SetDeadline(time.Now().Add(patience)))
	_, err := io.WriteString(from, text)
	must(t, err)
	must(t, to.SetDeadline(time.Now().Add(patience)))
	_, err = io.ReadFull(to, make([]byte, len(text)))
	must(t, err)
}

func TestWatch_NobodyWaitsForWhatHasArrived(t *testing.T) {
	w := startWatched(t)
	replies := slices.Repeat([]string{wholeReply}, 30) // after the first few, the client's kernel delays its acknowledgement
	for _, reply := range append(replies, halfReply) {
		transfer(t, w.client, w.server, getOrders)
		transfer(t, w.server, w.client, reply)
		if got := w.Waiting("n1", 0); len(got) > 0 {
			t.Fatalf("the client has %q, but waits for %+v", reply, got)
		}
	}
}

func TestWatch_TheClientWaitsForAReplyThatIsCutOff(t *testing.T) {
	for name, reply := range map[string]string{"whole": wholeReply, "half": halfReply} {
		t.Run(name, func(t *testing.T) {
			w := startWatched(t)
			transfer(t, w.client, w.server, getOrders)
			must(t, w.lan.SetPower("n2", false))
			_, err := io.WriteString(w.server, reply)
			must(t, err)
			isLost := func(r request.Record) bool { return r.ReplyBegan && r.MayBeStream() == (reply == halfReply) }
			for began := time.Now(); !slices.ContainsFunc(w.Waiting("n1", 0), isLost); runtime.Gosched() {
				if time.Since(began) > patience {
					t.Fatalf("the client waits for %+v", w.Waiting("n1", 0))
				}
			}
		})
	}
}
