package chaos

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"testing"
	"time"

	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/chaos/toxic"
)

// byteLink makes a byte link "b" with one connection through it.
func byteLink(f *proxyFixture) (client, server *peer) {
	f.t.Helper()
	ln := listener(f.t)
	return pair(f.t, f.link(Proxy{Name: "b", Upstream: ln.Addr().String()}), ln)
}

func TestLatency_DelaysAStandingConnectionAndGoesAtOnce(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	client.send([]byte("spliced"))
	server.expect("spliced")
	f.toxic("b", toxic.Latency, "upstream", `{"latency": 60}`)
	start := time.Now()
	client.send([]byte("slow"))
	server.expect("slow")
	if took := time.Since(start); took < 60*time.Millisecond {
		t.Fatalf("came after %v", took)
	}
	server.send([]byte("other direction"))
	client.expect("other direction")
	_, err := Do(f.ctx, f, UpdateToxic{Link: "b", Name: "latency_upstream", Attributes: json.RawMessage(`{"latency": 3600000}`)})
	must(t, err)
	client.send([]byte("an hour"))
	server.silent()
	must(t, f.try(RemoveToxic{"b", "latency_upstream"}))
	server.expect("an hour")
	client.send([]byte("spliced again"))
	server.expect("spliced again")
	f.awaitMetric(1, "chaosproxy_faults_matched_total", "fault=latency", "link=b")
}

// Bytes in the kernel's pipe are not lost when a toxic interrupts the splice.
func TestToxic_InterruptsASpliceWithoutLoss(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	sent := make([]byte, 24<<20)
	for i := range sent {
		sent[i] = byte(i * i >> 7)
	}
	wrote := make(chan error, 1)
	go func() {
		_, err := client.Write(sent)
		wrote <- err
	}()
	f.await(func() bool { return f.metric("chaosproxy_sent_bytes_total", "direction=upstream", "link=b") > 1<<16 }, "nothing moves")
	f.toxic("b", toxic.Latency, "upstream", `{"latency": 5, "jitter": 5}`)
	got := make([]byte, len(sent))
	half := len(sent) / 2
	must(t, server.SetReadDeadline(time.Now().Add(patience)))
	_, err := io.ReadFull(server, got[:half])
	must(t, err)
	must(t, f.try(RemoveToxic{"b", "latency_upstream"}))
	_, err = io.ReadFull(server, got[half:])
	must(t, err)
	must(t, <-wrote)
	if !bytes.Equal(got, sent) {
		t.Fatal("what arrived is not what was sent")
	}
}

func TestBandwidth(t *testing.T) {
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.Bandwidth, "downstream", `{"rate": 100}`)
	payload := bytes.Repeat([]byte("x"), 20_000) // 200 ms
	start := time.Now()
	server.send(payload)
	client.expect(string(payload))
	if took := time.Since(start); took < 190*time.Millisecond || took > 2*time.Second {
		t.Errorf("20 kB at 100 kB/s took %v", took)
	}
	_, err := Do(f.ctx, f, UpdateToxic{Link: "b", Name: "bandwidth_downstream", Attributes: json.RawMessage(`{"rate": 0}`)})
	must(t, err)
	server.send([]byte("stuck"))
	client.silent()
	must(t, f.try(RemoveToxic{"b", "bandwidth_downstream"}))
	client.expect("stuck")
}

func TestTimeout_ClosesAfterSilence(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.Timeout, "upstream", `{"timeout": 50}`)
	client.send([]byte("swallowed"))
	server.expectEOF()
	client.expectEOF()
}

// Toxiproxy closes idle connections, too, and those that the toxic has spared. Connections that are opened later stay.
func TestTimeout_RemovalClosesAllConnections(t *testing.T) {
	t.Parallel()
	for name, remove := range map[string]Change{"remove": RemoveToxic{"b", "t"}, "reset": Reset{}} {
		for _, toxicity := range []float32{0, 1} {
			for _, stream := range []string{"upstream", "downstream"} {
				t.Run(fmt.Sprintf("%s, toxicity %v, %s", name, toxicity, stream), func(t *testing.T) {
					t.Parallel()
					f := newProxyFixture(t, Options{})
					ln := listener(t)
					addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
					client, server := pair(t, addr, ln)
					client.send([]byte("x"))
					server.expect("x")
					_, err := Do(f.ctx, f, AddToxic{"b", Toxic{Name: "t", Type: toxic.Timeout, Stream: stream, Toxicity: &toxicity}})
					must(t, err)
					must(t, f.try(remove))
					later, laterServer := pair(t, addr, ln)
					client.expectEOF()
					server.expectEOF()
					later.send([]byte("fine"))
					laterServer.expect("fine")
				})
			}
		}
	}
}

func TestTimeout_ExpiryClosesAllConnections(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	client.send([]byte("x"))
	server.expect("x")
	_, err := Do(f.ctx, f, AddToxic{"b", Toxic{Type: toxic.Timeout, DurationMS: 50}})
	must(t, err)
	client.expectEOF()
	server.expectEOF()
}

// A connection that has lost data does not go on with a hole in its stream.
func TestTimeout_SparedConnectionThatLostBytesEnds(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	losing, losingServer := pair(t, addr, ln)
	other, otherServer := pair(t, addr, ln)
	f.toxic("b", toxic.Timeout, "upstream", `{"timeout": 0}`)
	losing.send([]byte("swallowed"))
	f.awaitMetric(9, "chaosproxy_received_bytes_total", "direction=upstream", "link=b")
	must(t, f.try(UpdateToxic{Link: "b", Name: "timeout_upstream", Toxicity: new(float32)}))
	losingServer.expectEOF()
	other.send([]byte("fine"))
	otherServer.expect("fine")
}

func TestResetPeer_ResetsWhatStandsAndWhatComes(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	standing, standingServer := pair(t, addr, ln)
	f.toxic("b", toxic.ResetPeer, "downstream", `{"timeout": 10}`)
	standing.expectReset()
	standingServer.expectReset()
	fresh, freshServer := pair(t, addr, ln)
	fresh.silent()
	freshServer.send([]byte("x"))
	fresh.expectReset()
}

// A toxic with a timeout acts in time, even if the receiver does not read.
func TestResetPeer_WhileBlocked(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.Noop, "upstream", ``)
	go func() { _, _ = client.Write(make([]byte, 32<<20)) }()
	f.await(func() bool { return f.metric("chaosproxy_sent_bytes_total", "direction=upstream", "link=b") > 1<<16 }, "nothing moves")
	f.toxic("b", toxic.ResetPeer, "upstream", `{"timeout": 1}`)
	f.awaitMetric(0, "chaosproxy_connections", "link=b")
	_ = server
}

func TestToxicity_IsDecidedPerConnection(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Seed: 9})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	_, err := Do(f.ctx, f, AddToxic{"b", Toxic{Type: toxic.ResetPeer, Stream: "upstream", Toxicity: new(float32(0.5))}})
	must(t, err)
	hit := 0
	for n := range uint64(12) {
		client, server := pair(t, addr, ln)
		client.send([]byte("x"))
		key := random.Key{Purpose: "fate", Fault: "reset_peer_upstream", Link: "b", Dir: stream.Upstream, N: n + 1}
		if random.Draw(9, key) < 0.5 {
			client.expectReset()
			hit++
		} else {
			server.expect("x")
		}
	}
	if hit == 0 || hit == 12 {
		t.Errorf("%d of 12 connections hit: this seed shows nothing", hit)
	}
}

func TestToxics_OnAFrameLink(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.toxic("n1->n2", toxic.Latency, "upstream", `{"latency": 40, "jitter": 40}`)
	f.toxic("n1->n2", toxic.Bandwidth, "upstream", `{"rate": 1}`)
	for i := range byte(8) {
		client.send(request(i, "M", i))
	}
	for i := range byte(8) {
		in := server.frame()
		if !bytes.Equal(in.Body, body(i)) {
			t.Fatalf("frame %d came out of order or torn: %x", i, in.Raw)
		}
	}
}
