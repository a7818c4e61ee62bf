package chaos

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/socket"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/chaos/toxic"
)

func TestSlowClose_OverSockets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.SlowClose, "upstream", `{"delay": 60}`)
	start := time.Now()
	client.send([]byte("data"))
	must(t, client.CloseWrite())
	server.expect("data")
	server.expectEOF()
	if took := time.Since(start); took < 60*time.Millisecond {
		t.Errorf("the end came after %v", took)
	}
	server.send([]byte("half open"))
	client.expect("half open")
}

func TestSlicer_OverSockets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.Slicer, "downstream", `{"average_size": 10, "size_variation": 5, "delay": 5000}`)
	sent := bytes.Repeat([]byte("0123456789"), 10)
	start := time.Now()
	server.send(sent)
	client.expect(string(sent))
	if took := time.Since(start); took < 5*5*time.Millisecond {
		t.Errorf("100 bytes in slices of 15 at most and 5 ms between them took %v", took)
	}
}

// Exactly the limit arrives, also if the receiver has sent data meanwhile.
func TestLimitData_OverSockets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.LimitData, "upstream", `{"bytes": 100000}`)
	payload := bytes.Repeat([]byte("0123456789"), 6000)
	client.send(payload)
	server.expect(string(payload))
	_, err := Do(f.ctx, f, UpdateToxic{Link: "b", Name: "limit_data_upstream", Attributes: json.RawMessage(`{"bytes": 90000}`)})
	must(t, err)
	client.send(payload)
	server.send([]byte("on its way"))
	server.expect(string(payload[:30_000]))
	server.expectEnd()
	f.awaitMetric(0, "chaosproxy_connections", "link=b")
}

func TestPacketLoss_OverSockets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.PacketLoss, "upstream", `{"loss_rate": 1}`)
	client.send([]byte("lost"))
	f.awaitMetric(4, "chaosproxy_received_bytes_total", "direction=upstream", "link=b")
	server.silent()
	must(t, f.try(RemoveToxic{"b", "packet_loss_upstream"}))
	client.send([]byte("kept"))
	server.expect("kept")
}

// TestLatency_AddsUp: the delays of several toxics and message faults add up.
func TestLatency_AddsUp(t *testing.T) {
	t.Parallel()
	latency := Toxic{Type: toxic.Latency, Stream: "upstream", Attributes: json.RawMessage(`{"latency": 60}`)}
	for name, add := range map[string]func(f *proxyFixture){
		"two latencies": func(f *proxyFixture) {
			second := latency
			second.Name = "second"
			_, err := Do(f.ctx, f, AddToxic{"n1->n2", second})
			must(t, err)
		},
		"a delay":  func(f *proxyFixture) { f.fault(fault.Fault{Type: fault.Delay, DelayMS: 60}) },
		"a window": func(f *proxyFixture) { f.fault(fault.Fault{Type: fault.Reorder, WindowMS: 60}) },
	} {
		f, client, server := rpcPair(t, Options{})
		_, err := Do(f.ctx, f, AddToxic{"n1->n2", latency})
		must(t, err)
		add(f)
		start := time.Now()
		client.send(request(1, "M", 0))
		server.frame()
		if took := time.Since(start); took < 120*time.Millisecond {
			t.Errorf("latency and %s: %v", name, took)
		}
	}
}

// TestLatency_ResetBehindTheAnswer: the client gets everything that the server sent before it died, and then a reset.
func TestLatency_ResetBehindTheAnswer(t *testing.T) {
	t.Parallel()
	const late = `{"latency": 50}`
	t.Run("the server is killed", func(t *testing.T) {
		f := newProxyFixture(t, Options{})
		client, server := byteLink(f)
		f.toxic("b", toxic.Latency, "downstream", late)
		server.send([]byte("answer"))
		socket.Reset(server.TCPConn)
		client.expect("answer")
		client.expectReset()
	})
	t.Run("the client writes to a closed server", func(t *testing.T) {
		f := newProxyFixture(t, Options{})
		client, server := byteLink(f)
		f.toxic("b", toxic.Latency, "downstream", `{"latency": 500}`) // longer than the two writes take on a busy machine
		server.send([]byte("answer"))
		must(t, server.Close())
		for n := range 2 { // the first one is answered by a reset, the second one fails
			client.send([]byte("more"))
			f.awaitMetric(float64(4*(n+1)), "chaosproxy_received_bytes_total", "direction=upstream", "link=b")
		}
		client.expect("answer")
		client.expectEnd()
	})
	t.Run("messages", func(t *testing.T) {
		f, client, server := rpcPair(t, Options{})
		f.toxic("n1->n2", toxic.Latency, "downstream", late)
		f.fault(fault.Fault{Type: fault.Delay, Kind: match.Response, DelayMS: 20})
		client.send(request(7, "M", 0))
		server.send(response(server.frame().ID, 0))
		socket.Reset(server.TCPConn)
		if got := client.frame(); got.ID != 7 {
			t.Errorf("got %+v", got)
		}
		client.expectReset()
	})
}

// A request that a toxic drops is removed from the table of calls, so it does not count for the limit.
func TestToxics_DroppedRequestsAreForgotten(t *testing.T) {
	t.Parallel()
	for typ, attributes := range map[string]string{toxic.PacketLoss: `{"loss_rate": 1}`, toxic.Timeout: `{}`} {
		f := newProxyFixture(t, Options{Limits: Limits{MaxPending: 3}})
		addr, up := rpcLink(f)
		client := dial(t, addr)
		server := up()
		f.toxic("n1->n2", typ, "upstream", attributes)
		for i := range byte(10) {
			client.send(request(i, "M", i))
		}
		f.awaitMetric(10, "chaosproxy_frames_total", "kind=request", "link=n1->n2", "method=M")
		server.silent()
		if n := f.metric("chaosproxy_protocol_errors_total", "link=n1->n2"); n != 0 {
			t.Errorf("%s: the connection was closed", typ)
		}
	}
}

func TestPacketLoss_LosesWholeMessages(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 3})
	f.toxic("n1->n2", toxic.PacketLoss, "upstream", `{"loss_rate": 0.5}`)
	for i := range byte(40) {
		client.send(request(i, "M", i%8))
	}
	f.awaitMetric(40, "chaosproxy_frames_total", "kind=request", "link=n1->n2", "method=M")
	must(t, f.try(RemoveToxic{"n1->n2", "packet_loss_upstream"}))
	client.send(request(99, "Last", 0))
	passed := 0
	for server.frame().Method != "Last" {
		passed++
	}
	if passed == 0 || passed == 40 {
		t.Errorf("%d of 40 passed", passed)
	}
}

// If packet_loss is removed while it drops a frame, no part of the frame is sent.
func TestPacketLoss_RemovedWithinAMessage(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.toxic("n1->n2", toxic.Slicer, "upstream", `{"average_size": 100, "delay": 20000}`)
	f.toxic("n1->n2", toxic.PacketLoss, "upstream", `{"loss_rate": 1}`)
	large := append([]byte{0x94, 0, 2, 0xa1, 'L', 0x91, 0xc5, 4, 0}, bytes.Repeat([]byte{'x'}, 1024)...)
	client.send(large)
	f.await(func() bool { // slices have gone, and others wait
		conns, err := f.Connections(f.ctx, "n1->n2")
		must(t, err)
		return len(conns) == 1 && conns[0].Upstream.HeldBytes > 0 && conns[0].Upstream.HeldBytes < 800
	}, "nothing was dropped")
	must(t, f.try(RemoveToxic{"n1->n2", "packet_loss_upstream"}))
	client.send(request(3, "M", 0))
	if got := server.frame(); got.Method != "M" {
		t.Errorf("got %+v", got)
	}
}

func TestCorrupt_OverSockets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	client, server := byteLink(f)
	f.toxic("b", toxic.Corrupt, "downstream", `{"every": 10}`)
	sent := bytes.Repeat([]byte("0123456789"), 1000)
	server.send(sent)
	got := client.receive(len(sent))
	wrong := 0
	for i := range got {
		if got[i] != sent[i] {
			wrong++
		}
	}
	if wrong != 1000 {
		t.Errorf("%d of 10000 bytes are wrong, want each tenth", wrong)
	}
	f.awaitMetric(1, "chaosproxy_faults_matched_total", "fault=corrupt", "link=b")
}

// On a msgpack-rpc link, corrupt changes bytes of a frame, and not their number.
func TestCorrupt_OnAFrameLink(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.toxic("n1->n2", toxic.Corrupt, "upstream", `{"rate": 1}`)
	frame := request(1, "M", 5)
	client.send(frame)
	got := server.receive(len(frame))
	for i := range got {
		if got[i] == frame[i] && i != 2 { // the id is another one anyway
			t.Errorf("byte %d is as it was", i)
		}
	}
}

func TestAcceptDelay(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	standing, standingServer := pair(t, addr, ln)
	f.toxic("b", toxic.AcceptDelay, "", `{"delay": 60}`)
	start := time.Now()
	client := dial(t, addr)
	client.send([]byte("x"))
	accept(t, ln).expect("x")
	if took := time.Since(start); took < 60*time.Millisecond {
		t.Errorf("let in after %v", took)
	}
	standing.send([]byte("y"))
	standingServer.expect("y")
	f.awaitMetric(1, "chaosproxy_faults_matched_total", "fault=accept_delay", "link=b")

	_, err := Do(f.ctx, f, UpdateToxic{Link: "b", Name: "accept_delay_downstream", Attributes: json.RawMessage(`{"delay": 3600000}`)})
	must(t, err)
	late := dial(t, addr)
	late.send([]byte("z"))
	late.silent()
	if n := f.metric("chaosproxy_received_bytes_total", "direction=upstream", "link=b"); n != 2 {
		t.Errorf("%v bytes read, want 2: nothing from the one that waits", n)
	}
	must(t, f.try(RemoveToxic{"b", "accept_delay_downstream"}))
	accept(t, ln).expect("z")
}

func TestAcceptDelay_DeletionDoesNotWait(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr, _ := rpcLink(f)
	f.toxic("n1->n2", toxic.AcceptDelay, "", `{"delay": 3600000}`)
	client := dial(t, addr)
	f.awaitMetric(1, "chaosproxy_connections", "link=n1->n2")
	must(t, f.try(Delete{"n1->n2"}))
	client.expectEnd()
}

func TestAcceptRefuse(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	standing, standingServer := pair(t, addr, ln)
	f.toxic("b", toxic.AcceptRefuse, "", ``)
	dialReset(t, addr)
	standing.send([]byte("stands"))
	standingServer.expect("stands")
	f.awaitMetric(1, "chaosproxy_faults_matched_total", "fault=accept_refuse", "link=b")
	f.awaitMetric(1, "chaosproxy_faults_active", "fault=accept_refuse", "link=b")
	f.awaitMetric(1, "chaosproxy_connections_total", "link=b", "result=refused")
	must(t, f.try(RemoveToxic{"b", "accept_refuse_downstream"}))
	client, server := pair(t, addr, ln)
	client.send([]byte("x"))
	server.expect("x")
}

// Toxicity also applies to toxics that act at the accept.
func TestAcceptRefuse_HonoursToxicity(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{Seed: 9})
	ln := listener(t)
	addr := f.link(Proxy{Name: "b", Upstream: ln.Addr().String()})
	_, err := Do(f.ctx, f, AddToxic{"b", Toxic{Type: toxic.AcceptRefuse, Toxicity: new(float32(0.5))}})
	must(t, err)
	refused := 0
	for n := range uint64(12) {
		key := random.Key{Purpose: "fate", Fault: "accept_refuse_downstream", Link: "b", Dir: stream.Downstream, N: n + 1}
		if random.Draw(9, key) < 0.5 {
			dialReset(t, addr)
			refused++
		} else {
			pair(t, addr, ln)
		}
	}
	if refused == 0 || refused == 12 {
		t.Errorf("%d of 12 refused: this seed shows nothing", refused)
	}
}
