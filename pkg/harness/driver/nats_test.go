package driver

import (
	"context"
	"strings"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/harness/load"
)

func startNATS(t *testing.T, further ...string) (url string, signal func(syscall.Signal)) {
	address, cmd := startServer(t, "Server is ready", "nats-server", "nats-server", func(port string) []string {
		return append([]string{"-a", "127.0.0.1", "-p", port}, further...)
	})
	return "nats://" + address, func(s syscall.Signal) {
		if err := cmd.Process.Signal(s); err != nil {
			t.Fatal(err)
		}
		if s == syscall.SIGSTOP {
			if _, err := syscall.Wait4(cmd.Process.Pid, nil, syscall.WUNTRACED, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestNATS_RealServer(t *testing.T) {
	url, signal := startNATS(t, "-js", "-sd", t.TempDir())
	d := newNATS(1)
	a, b := newClient(t, d, url), newClient(t, d, url)
	a.get("a0.1", false, "")
	first := a.do(load.Append, "a0.1", "v1;")
	b.do(load.Append, "a0.2", "other;")
	if second := b.do(load.Append, "a0.1", "v2;"); second.Index <= first.Index {
		t.Errorf("messages %d and %d", first.Index, second.Index)
	}
	a.get("a0.1", true, "v1;v2;")
	b.get("a0.1", true, "v1;v2;")

	signal(syscall.SIGSTOP)
	var reply load.Reply
	for within := 100 * time.Millisecond; within < 10*time.Second; within *= 2 { // on a busy machine, the time can end before anything is sent
		ctx, cancel := context.WithTimeout(t.Context(), within)
		reply = a.conn.Do(ctx, a.node, &load.Operation{Kind: load.Append, Key: "a0.1", Input: "v3;"})
		cancel()
		if reply.Outcome != load.Refused {
			break
		}
	}
	if reply.Outcome != load.Unknown {
		t.Errorf("without an acknowledgement: %+v", reply)
	}
	signal(syscall.SIGCONT)
	if op := b.do(load.Get, "a0.1", ""); !strings.HasPrefix(op.Output, "v1;v2;") { // v3 may come later
		t.Errorf("afterwards the key is %q", op.Output)
	}
}

func TestNATS_LongReadGoesOnInTheNextAttempt(t *testing.T) {
	url, _ := startNATS(t, "-js", "-sd", t.TempDir())
	c := newClient(t, newNATS(1), url)
	first := c.do(load.Append, "a0.1", "v1;")
	last := c.do(load.Append, "a0.1", "v2;")
	conn := c.conn.(*natsConn)
	for call, want := range map[int64]string{7: "read before;v2;", 8: "v1;v2;"} {
		conn.read = natsRead{key: "a0.1", call: 7, at: first.Index, end: last.Index, value: []byte("read before;")}
		op := load.Operation{Kind: load.Get, Key: "a0.1", Call: call}
		if reply := conn.Do(t.Context(), c.node, &op); reply.Outcome != load.OK || op.Output != want || op.Revision != last.Index {
			t.Errorf("call %d: %+v, %q at %d, want %q", call, reply, op.Output, op.Revision, want)
		}
	}
}

func TestNATS_WithoutJetStream(t *testing.T) {
	url, _ := startNATS(t)
	c := newClient(t, newNATS(1), url)
	if reply := c.try(&load.Operation{Kind: load.Append, Key: "k", Input: "v"}); reply.Outcome != load.Refused || !strings.Contains(reply.Err, "create stream") {
		t.Errorf("reply %+v", reply)
	}
	c.node.URL = "nats://127.0.0.1:1"
	if reply := c.try(&load.Operation{Kind: load.Append, Key: "k", Input: "v"}); reply.Outcome != load.Refused {
		t.Errorf("without a server: %+v", reply)
	}
}
