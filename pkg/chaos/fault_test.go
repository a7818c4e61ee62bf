package chaos

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/wire"
)

// throughFault sends 100 requests through a fresh proxy and returns the ids (the first 100) that arrived.
func throughFault(t *testing.T, seed uint64) (arrived []byte) {
	f, client, server := rpcPair(t, Options{Seed: seed})
	_, err := Do(f.ctx, f, AddFault{OnLinks("n1->n2"), fault.Fault{Type: fault.Drop, Method: "M", Probability: new(0.3)}})
	must(t, err)
	for i := range byte(100) {
		client.send(request(i, "M", i%8))
		client.send(request(100, "Other", 0)) // its fate does not change M's
	}
	must(t, client.CloseWrite())
	for {
		in, err := server.scanner.Next()
		if err != nil {
			return arrived
		}
		if in.Method == "M" {
			n, _ := wire.ArrayLen(in.Body[9:])
			arrived = append(arrived, byte(n))
		}
	}
}

func TestFault_DropWithProbabilityFollowsTheSeed(t *testing.T) {
	t.Parallel()
	var want []byte
	for i := range uint64(100) {
		key := random.Key{Purpose: "fate", Fault: "drop_request", Link: "n1->n2", Dir: stream.Upstream, Method: "M", N: i + 1}
		if random.Draw(5, key) >= 0.3 {
			want = append(want, byte(i%8))
		}
	}
	first, second, other := throughFault(t, 5), throughFault(t, 5), throughFault(t, 6)
	if !slices.Equal(first, want) || !slices.Equal(second, want) {
		t.Errorf("one seed, arrivals\n%v\n%v\nwant\n%v", first, second, want)
	}
	if slices.Equal(other, want) {
		t.Error("another seed makes no difference")
	}
}

func TestFault_DropReplyIsSilentAndReachesStandingConnections(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	client.send(request(1, "M", 0)) // before the fault: a certain fault hits its reply, too
	one := server.frame()
	_, err := Do(f.ctx, f, AddFault{OnLinks("n1->n2"), fault.Fault{Name: "lose", Type: fault.Drop, Kind: match.Response, Method: "M"}})
	must(t, err)
	client.send(request(2, "M", 0))
	server.send(response(one.ID, 0))
	server.send(response(server.frame().ID, 0))
	client.silent()
	f.awaitMetric(2, "chaosproxy_faults_matched_total", "fault=drop", "link=n1->n2")
	f.awaitMetric(1, "chaosproxy_faults_active", "fault=drop", "link=n1->n2")
	must(t, f.try(RemoveFault{"n1->n2", "lose"}))
	client.send(request(3, "M", 0))
	server.send(response(server.frame().ID, 0))
	if out := client.frame(); out.ID != 3 {
		t.Fatalf("got a reply to %d, want 3", out.ID)
	}
}

func TestFault_ErrorAnswersAtOnce(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	for _, kind := range []string{match.Request, match.Response} {
		_, err := Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Error, Kind: kind, Method: kind}})
		must(t, err)
	}
	client.send(request(1, match.Request, 0))
	if out := client.frame(); out.ID != 1 || !out.Failed() {
		t.Fatalf("got %+v, want an error for 1", out)
	}
	client.send(request(2, match.Response, 0))
	in := server.frame() // the first that arrives: the handler has run
	server.send(response(in.ID, 0))
	if out := client.frame(); out.ID != 2 || !out.Failed() || in.Method != match.Response {
		t.Fatalf("got %+v, want an error for 2", out)
	}
}

func TestFault_DelayIsTheFramesOwn(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	_, err := Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Delay, Method: "Slow", DelayMS: 80}})
	must(t, err)
	start := time.Now()
	client.send(request(1, "Slow", 0))
	client.send(request(2, "Fast", 0))
	if in := server.frame(); in.Method != "Fast" {
		t.Fatalf("%s came first", in.Method)
	}
	in := server.frame()
	if took := time.Since(start); in.Method != "Slow" || took < 80*time.Millisecond {
		t.Fatalf("%s came after %v", in.Method, took)
	}
	f.awaitMetric(1, "chaosproxy_injected_delay_seconds", "link=n1->n2")
	f.awaitMetric(1, "chaosproxy_forward_duration_seconds", "link=n1->n2")
}

// The end of the stream waits for delayed frames.
func TestFault_DelayedFramesComeBeforeTheEnd(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	_, err := Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Delay, DelayMS: 30}})
	must(t, err)
	client.send(request(1, "M", 0))
	must(t, client.CloseWrite())
	server.frame()
	server.expectEOF()
}

func TestPreset_LabUnreliable(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 3})
	_, err := Do(f.ctx, f, AddPreset{AllLinks(), fault.LabUnreliable})
	must(t, err)
	const calls = 200
	received := make(chan int)
	go func() {
		n := 0
		for ; ; n++ {
			in, err := server.scanner.Next()
			if err != nil {
				received <- n
				return
			}
			if _, err := server.Write(response(in.ID, 0)); err != nil {
				received <- n
				return
			}
		}
	}()
	for i := range calls {
		client.send(request(byte(i%100), "M", 0))
	}
	failed := 0
	for range calls {
		if client.frame().Failed() {
			failed++
		}
	}
	must(t, client.CloseWrite())
	n := <-received
	if n < 160 || n > 195 || failed < 20 || failed > 58 { // 180 and 38 expected
		t.Errorf("of %d calls %d arrived and %d failed", calls, n, failed)
	}
	if _, err := Do(f.ctx, f, RemovePreset{fault.LabUnreliable}); err != nil {
		t.Error(err)
	}
	if _, err := Do(f.ctx, f, RemovePreset{fault.LabUnreliable}); !errors.Is(err, ErrPresetNotFound) {
		t.Errorf("removing it twice: %v", err)
	}
}

func TestFault_Refusals(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	ln := listener(t)
	f.link(Proxy{Name: "bytes", Upstream: ln.Addr().String()})
	rpcLink(f)
	good := fault.Fault{Type: fault.Drop}
	for name, err := range map[string]error{
		"byte link":       second(Do(f.ctx, f, AddFault{OnLinks("bytes"), good})),
		"no link":         second(Do(f.ctx, f, AddFault{Targets{}, good})),
		"unknown type":    second(Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: "x"}})),
		"unknown kind":    second(Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Drop, Kind: "x"}})),
		"probability":     second(Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Drop, Probability: new(1.5)}})),
		"no delay":        second(Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Delay}})),
		"delay of a drop": second(Do(f.ctx, f, AddFault{AllLinks(), fault.Fault{Type: fault.Drop, DelayMS: 1}})),
	} {
		if statusOf(err).Status != 400 {
			t.Errorf("%s: %v, want 400", name, err)
		}
	}
	if _, err := Do(f.ctx, f, AddFault{OnLinks("none"), good}); !errors.Is(err, ErrProxyNotFound) {
		t.Errorf("unknown link: %v", err)
	}
	if _, err := Do(f.ctx, f, RemoveFault{Name: "none"}); !errors.Is(err, ErrFaultNotFound) {
		t.Errorf("unknown fault: %v", err)
	}
}

func second[T any](_ T, err error) error { return err }

// When a fault is removed, its messages are sent. They skip other faults that have been removed.
func TestFaults_LetGoAtTheirEnd(t *testing.T) {
	t.Parallel()
	const hour = 3_600_000
	for name, faults := range map[string][]fault.Fault{
		"a delay":           {{Name: "w", Type: fault.Delay, DelayMS: hour}},
		"a hold and behind": {{Name: "w", Type: fault.Hold}, {Name: "d", Type: fault.Delay, DelayMS: hour}},
		"a late copy":       {{Name: "w", Type: fault.Duplicate, DelayMS: hour}},
	} {
		f, client, server := rpcPair(t, Options{})
		for _, fault := range faults {
			f.fault(fault)
		}
		client.sendNumbered("M", 1, 1)
		if faults[0].Type == fault.Duplicate {
			server.expectNumbered(1) // the original
		}
		f.awaitMetric(1, "chaosproxy_frames_affected_total", "action="+faults[0].Type, "kind=request", "link=n1->n2")
		server.silent()
		must(t, f.try(Reset{}))
		server.expectNumbered(1)
		t.Log(name)
	}
}

// Faults select by the received body, even if another fault has corrupted it.
func TestFaults_SelectByTheReceivedBody(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{match.Request, match.Response} {
		f, client, server := rpcPair(t, Options{})
		f.fault(fault.Fault{Type: fault.Corrupt, Kind: kind, Field: "Entries", Value: []byte(`[0]`)})
		f.fault(fault.Fault{Type: fault.Drop, Kind: kind, Match: "len(Entries) == 1"})
		client.send(request(1, "M", 3))
		server.send(response(server.frame().ID, 3))
		client.frame()
	}
}

// Waiting copies share their memory.
func TestDuplicate_CopiesShareTheirBytes(t *testing.T) {
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Type: fault.Duplicate, Copies: fault.MaxCopies, DelayMS: 3_600_000})
	heap := func() uint64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	before := heap()
	client.send(append([]byte{0x94, 0, 1, 0xa1, 'M', 0x91, 0xc6, 0, 0x10, 0, 0}, make([]byte, 1<<20)...))
	server.frame()
	f.await(func() bool { return f.server.network.Waiting() > fault.MaxCopies<<20 }, "the copies do not wait")
	if now := heap(); now > before+fault.MaxCopies<<20/4 {
		t.Errorf("%d copies of 1 MiB take up %d MiB", fault.MaxCopies, (now-before)>>20)
	}
}

// sendNumbered sends requests whose bodies have first, first+1, … entries.
func (p *peer) sendNumbered(method string, first, n byte) {
	p.t.Helper()
	for i := range n {
		p.send(request(first+i, method, first+i))
	}
}

// entries is the number that sendNumbered gave a request.
func entries(f wire.Frame) int {
	value, _ := wire.Field(f.Body, "Entries")
	n, _ := wire.ArrayLen(value)
	return n
}

// expectNumbered reads requests in that order.
func (p *peer) expectNumbered(want ...int) {
	p.t.Helper()
	for _, n := range want {
		if got := entries(p.frame()); got != n {
			p.t.Fatalf("request %d came, want %d of %v", got, n, want)
		}
	}
}

// fault adds a fault to every link.
func (f *proxyFixture) fault(added fault.Fault) {
	f.t.Helper()
	must(f.t, f.try(AddFault{AllLinks(), added}))
}

// awaitFault waits until the state of a fault on n1->n2 is want.
func (f *proxyFixture) awaitFault(name string, want fault.State) {
	f.t.Helper()
	want.Struck = want.Applied
	var got fault.Fault
	f.awaitOr(func() bool {
		got = fault.Fault{}
		must(f.t, f.Get(f.ctx, "/proxies/n1-%3En2/faults/"+name, &got))
		return got.State == want
	}, func() string { return fmt.Sprintf("fault %s is in state %+v, want %+v", name, got.State, want) })
}
