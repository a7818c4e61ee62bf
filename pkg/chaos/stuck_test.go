package chaos

import (
	"bytes"
	"context"
	"net"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/socket"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/wire"
)

// stuckLinks creates links whose connections are blocked, each for another reason, and returns their names.
func (f *proxyFixture) stuckLinks(perLink int) []string {
	f.t.Helper()
	ln := listener(f.t) // accepts, by its backlog, and never reads
	ways := map[string]Change{
		"unread":          nil,
		"unread-toxic":    stuckToxic("unread-toxic", toxic.Latency, `{"latency":0}`),
		"rate-0":          stuckToxic("rate-0", toxic.Bandwidth, `{"rate":0}`),
		"late":            stuckToxic("late", toxic.Latency, `{"latency":3600000}`),
		"accept":          stuckToxic("accept", toxic.AcceptDelay, `{"delay":3600000}`),
		"timeout":         stuckToxic("timeout", toxic.Timeout, `{"timeout":0}`),
		"hole":            Partition{Name: "hole", Groups: [][]string{{"hole-from"}, {"hole-to"}}},
		"rpc-unread":      nil,
		"rpc-held":        AddFault{OnLinks("rpc-held"), fault.Fault{Name: "t", Type: fault.Hold}},
		"rpc-hole":        Partition{Name: "rpc-hole", Groups: [][]string{{"rpc-hole-from"}, {"rpc-hole-to"}}},
		"rpc-rate-0":      stuckToxic("rpc-rate-0", toxic.Bandwidth, `{"rate":0}`),
		"upstream-silent": nil,
	}
	var names []string
	// A request with 250 bytes as its body. Smaller frames would keep the proxy busy for seconds before it blocks.
	frame := append([]byte("\x94\x00\x01\xa3A.B\x91\xc4\xfa"), make([]byte, 250)...)
	_, err := wire.ParseFrame(frame)
	must(f.t, err)
	requests := bytes.Repeat(frame, 10_000)
	var writing sync.WaitGroup
	defer writing.Wait()
	for name, change := range ways {
		names = append(names, name)
		p := Proxy{Name: name, Upstream: ln.Addr().String(), Source: name + "-from", Target: name + "-to"}
		if len(name) > 3 && name[:3] == "rpc" {
			p.Protocol = ProtocolMsgpackRPC
		}
		if name == "upstream-silent" {
			p.Upstream = f.silent()
		}
		addr := f.link(p)
		if change != nil {
			_, err := f.Apply(f.ctx, change)
			must(f.t, err)
		}
		for range perLink {
			c := dial(f.t, addr)
			must(f.t, c.SetWriteDeadline(time.Now().Add(unheard)))
			writing.Go(func() { // until nothing moves any more
				_, _ = c.Write(requests)
			})
		}
	}
	return names
}

func stuckToxic(link, typ, attributes string) Change {
	return AddToxic{link, Toxic{Name: "t", Type: typ, Stream: "upstream", Attributes: []byte(attributes)}}
}

// silent returns an address where a dial gets no answer: that of a listener whose backlog is full.
func (f *proxyFixture) silent() string {
	f.t.Helper()
	ln := listener(f.t)
	raw, err := ln.SyscallConn()
	must(f.t, err)
	must(f.t, raw.Control(func(fd uintptr) { must(f.t, unix.Listen(int(fd), 0)) }))
	for {
		c, err := net.DialTimeout("tcp", ln.Addr().String(), unheard)
		if err != nil {
			return ln.Addr().String()
		}
		newPeer(f.t, c)
	}
}

// TestServer_AnswersWhileAllIsStuck: no request of the control API waits for a blocked connection.
func TestServer_AnswersWhileAllIsStuck(t *testing.T) {
	f := newProxyFixture(t, Options{DialTimeout: time.Minute, Limits: Limits{MaxBufferedBytes: 1 << 20}})
	names := f.stuckLinks(5)
	ctx, cancel := context.WithTimeout(f.ctx, patience)
	defer cancel()
	do := func(what string, err error) {
		if err != nil {
			t.Errorf("%s: %v", what, err)
		}
	}
	for _, work := range []func(link string){
		func(link string) { // looking at everything
			_, err := f.Proxies(ctx)
			do("GET /proxies", err)
			_, err = f.Client.Connections(ctx, link)
			do("GET connections of "+link, err)
			_, err = f.Proxy(ctx, link)
			do("GET toxics of "+link, err)
			_, err = f.Faults(ctx)
			do("GET /faults", err)
			_, err = f.Metrics(ctx)
			do("GET /metrics", err)
		},
		func(link string) { // changing what they meet
			_, err := Do(ctx, f, AddToxic{link, Toxic{Name: "another", Type: toxic.Slicer, Stream: "upstream", Attributes: []byte(`{"average_size":10}`)}})
			do("add a toxic to "+link, err)
			_, err = Do(ctx, f, UpdateToxic{Link: link, Name: "another", Attributes: []byte(`{"average_size":20}`)})
			do("update the toxic of "+link, err)
			do("remove the toxic of "+link, f.try(RemoveToxic{link, "another"}))
		},
		func(link string) { // taking it away
			if p, err := f.Proxy(ctx, link); err == nil && len(p.Toxics) > 0 {
				do("remove the first toxic of "+link, f.try(RemoveToxic{link, "t"}))
			}
			do("disable "+link, f.try(Update{Link: link, Enabled: new(false)}))
			do("delete "+link, f.try(Delete{link}))
		},
	} {
		var wg sync.WaitGroup
		for _, name := range names {
			wg.Go(func() { work(name) })
		}
		wg.Wait()
	}
}

// TestLimits_SlowReaderPushesBack: if a receiver does not read, the proxy holds no more bytes than the limit.
func TestLimits_SlowReaderPushesBack(t *testing.T) {
	t.Parallel()
	const limit = 256 << 10
	for name, typ := range map[string]string{"spliced": "", "toxic": toxic.Latency} {
		t.Run(name, func(t *testing.T) {
			f := newProxyFixture(t, Options{Limits: Limits{MaxBufferedBytes: limit}})
			ln := listener(t)
			addr := f.link(Proxy{Name: "l", Upstream: ln.Addr().String()})
			if typ != "" {
				f.toxic("l", typ, "upstream", `{"latency":3600000}`)
			}
			client, _ := pair(t, addr, ln)
			sent := stuffed(t, client)
			received := f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link=l")
			passed := f.metric("chaosproxy_sent_bytes_total", "direction=upstream", "link=l")
			most := float64(2 * limit)
			if typ == "" {
				most = socket.PipeBytes
			}
			if received-passed > most {
				t.Errorf("of %d bytes sent the proxy holds %.0f, at most %.0f", sent, received-passed, most)
			}
		})
	}
}

// TestLimits_Total: all connections together hold little more than the limit for all, and read again when the others
// others hold less.
func TestLimits_Total(t *testing.T) {
	t.Parallel()
	const total = 4 << 20
	f := newProxyFixture(t, Options{Limits: Limits{MaxBufferedTotal: total}})
	ln := listener(t)
	received := func(link string) float64 {
		return f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link="+link)
	}
	clients := map[string]int{"a": 4, "b": 1} // b alone has room
	for _, link := range []string{"a", "b"} {
		addr := f.link(Proxy{Name: link, Upstream: ln.Addr().String()})
		f.toxic(link, toxic.Latency, "upstream", `{"latency":3600000}`)
		for range clients[link] {
			client, _ := pair(t, addr, ln)
			stuffed(t, client)
		}
	}
	if held := received("a") + received("b"); held < total || held > total+5*(1<<20+socket.ReadBytes) {
		t.Errorf("5 connections hold %.0f bytes, the limit for all is %d", held, total)
	}
	before := received("b")
	must(t, f.try(Update{Link: "a", Enabled: new(false)}))
	f.await(func() bool { return received("b") > before }, "b does not go on although there is room")
	must(t, f.try(Update{Link: "b", Enabled: new(false)}))
	f.await(func() bool { return f.server.network.Waiting() == 0 }, "what ended connections held still counts")
}

// TestLimits_SmallChunksCountForMore: many held chunks of one byte must not use much more memory than the limit.
func TestLimits_SmallChunksCountForMore(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Limits: Limits{MaxBufferedBytes: 64 << 10}})
	client, server := byteLink(f)
	f.toxic("b", toxic.Slicer, "upstream", `{"average_size": 1}`)
	f.toxic("b", toxic.Latency, "upstream", `{"latency": 3600000}`)
	received := func() float64 { return f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link=b") }
	client.send(make([]byte, 1<<10)) // becomes as many slices, each held by itself
	f.await(func() bool { return received() == 1<<10 }, "nothing was read")
	client.send(make([]byte, 16<<10))
	server.silent()
	if n := received(); n != 1<<10 {
		t.Errorf("%v bytes were read, though 1024 slices of one byte are held", n)
	}
}

// stuffed writes until the connection blocks, and returns the number of bytes.
func stuffed(t *testing.T, c *peer) (sent int) {
	t.Helper()
	b := make([]byte, 64<<10)
	for sent < 256<<20 {
		must(t, c.SetWriteDeadline(time.Now().Add(5*unheard)))
		n, err := c.Write(b)
		sent += n
		if err != nil {
			if e, ok := err.(net.Error); !ok || !e.Timeout() {
				t.Fatal(err)
			}
			return sent
		}
	}
	t.Fatalf("%d bytes went to a receiver that does not read", sent)
	return sent
}
