package driver

import (
	"context"
	"net"
	"testing"
	"time"

	"whitewater/pkg/harness/load"
)

func TestRedis_RealServer(t *testing.T) {
	address, _ := startServer(t, "Ready to accept connections", "redis-server", "redis-server", func(port string) []string {
		return []string{"--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", t.TempDir()}
	})
	testStore(t, Redis{}, "redis://"+address)
	testLock(t, Redis{}, "redis://"+address)
}

// serveOnce accepts connections and sends each the same text after its first bytes.
func serveOnce(t *testing.T, text string) (address string) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			if _, err := conn.Read(make([]byte, 1024)); err == nil {
				conn.Write([]byte(text))
			}
			conn.Close()
		}
	}()
	t.Cleanup(func() {
		ln.Close()
		<-done
	})
	return ln.Addr().String()
}

func TestRedis_Errors(t *testing.T) {
	for response, want := range map[string]load.Outcome{
		"-READONLY You can't write against a read only replica.\r\n": load.Refused,
		"-LOADING Redis is loading the dataset in memory\r\n":        load.Refused,
		"-TIMEOUT the write may come later\r\n":                      load.Unknown,
		"+OK":                                                        load.Unknown, // incomplete
		"HTTP/1.1 400 Bad Request\r\n":                               load.Unknown,
		"":                                                           load.Unknown,
	} {
		c := newClient(t, Redis{}, "redis://"+serveOnce(t, response))
		if reply := c.try(&load.Operation{Kind: load.Put, Key: "k", Input: "v"}); reply.Outcome != want || reply.Err == "" {
			t.Errorf("after %q: %+v, want %s", response, reply, want)
		}
	}
	gone := newClient(t, Redis{}, "redis://127.0.0.1:1")
	if reply := gone.try(&load.Operation{Kind: load.Put, Key: "k", Input: "v"}); reply.Outcome != load.Refused {
		t.Errorf("without a server: %+v", reply)
	}
}

func TestRedis_Replicas(t *testing.T) {
	t.Parallel()
	start := func(args ...string) string {
		address, _ := startServer(t, "Ready to accept connections", "redis-server", "redis-server", func(port string) []string {
			return append([]string{"--bind", "127.0.0.1", "--port", port, "--save", "", "--dir", t.TempDir(), "--repl-diskless-sync", "no"}, args...)
		})
		return address
	}
	primary := start()
	host, port, _ := net.SplitHostPort(primary)
	primary, replica := "redis://"+primary, "redis://"+start("--replicaof", host, port)
	d, ask := open(t, Spec{Driver: nameRedis, Reads: readsPrimary, Wait: 1}, replica)
	eventually(t, "the replica follows", func() bool { return ask("INFO replication")["master_link_status"] == "up" })
	testStore(t, d, primary)
	if got := ask("CONFIG GET repl-timeout"); got["repl_timeout"] != 60 {
		t.Errorf("the answer is %v", got)
	}
	get := &load.Operation{Kind: load.Get, Key: "l"}
	if reply := newClient(t, Redis{PrimaryReads: true}, replica).try(get); reply.Outcome != load.Refused {
		t.Errorf("a read at a replica: %+v", reply)
	}
	for _, op := range []*load.Operation{{Kind: load.CAS, Key: "l", Input: "v", ExpectValue: "other"}, {Kind: load.Release, Key: "lock", Input: "1"}} {
		if reply := newClient(t, Redis{}, replica).try(op); reply.Outcome != load.Refused {
			t.Errorf("a %s that changes nothing, at a replica: %+v", op.Kind, reply)
		}
	}

	ask("REPLICAOF NO ONE")
	c := newClient(t, d, primary)
	for _, op := range []*load.Operation{get, {Kind: load.Put, Key: "k", Input: "v"}} {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		if reply := c.conn.Do(ctx, c.node, op); reply.Outcome == load.OK {
			t.Errorf("%s at a primary that was left: %+v", op.Kind, reply)
		}
		cancel()
	}
}
