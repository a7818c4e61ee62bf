package chaos

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
)

// reordered is the order in which the fault "r" of a proxy with seed 4 sends the requests first … last of method M, whose
// numbers are their places.
func reordered(first, last int) []int {
	var window []int
	for n := first; n <= last; n++ {
		window = append(window, n)
	}
	place := func(n int) float64 {
		return random.Draw(4, random.Key{Purpose: "order", Fault: "r", Link: "n1->n2", Dir: stream.Upstream, Method: "M", N: uint64(n)})
	}
	slices.SortFunc(window, func(a, b int) int { return cmp.Compare(place(a), place(b)) })
	return window
}

func TestReorder_ByTheHash(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 4})
	f.fault(fault.Fault{Name: "r", Type: fault.Reorder, Method: "M", Window: 6, WindowMS: 60_000})
	client.sendNumbered("M", 1, 12)
	server.expectNumbered(reordered(1, 6)...)
	server.expectNumbered(reordered(7, 12)...)
	if slices.IsSorted(reordered(1, 6)) && slices.IsSorted(reordered(7, 12)) {
		t.Error("both windows kept their order: choose another seed")
	}
	f.awaitMetric(12, "chaosproxy_frames_affected_total", "action=reorder", "kind=request", "link=n1->n2")
	client.sendNumbered("M", 13, 2)
	client.send(request(9, "Other", 9))
	server.expectNumbered(9)
}

// A window that does not fill is sent after window_ms.
func TestReorder_WindowTime(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 4})
	f.fault(fault.Fault{Name: "r", Type: fault.Reorder, Method: "M", Window: 6, WindowMS: 80})
	start := time.Now()
	client.send(slices.Concat(request(1, "M", 1), request(2, "M", 2), request(3, "M", 3), request(4, "M", 4)))
	server.expectNumbered(reordered(1, 4)...)
	if took := time.Since(start); took < 80*time.Millisecond {
		t.Errorf("they came after %v, want 80ms", took)
	}
}

func TestReorder_EndsWithTheFault(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 4})
	f.fault(fault.Fault{Name: "r", Type: fault.Reorder, Method: "M", Window: 6, WindowMS: 60_000})
	client.sendNumbered("M", 1, 3)
	f.awaitMetric(3, "chaosproxy_frames_affected_total", "action=reorder", "kind=request", "link=n1->n2")
	must(t, f.try(RemoveFault{"n1->n2", "r"}))
	server.expectNumbered(reordered(1, 3)...)
	client.sendNumbered("M", 4, 1)
	server.expectNumbered(4)
}

// The end of the stream sends a window that is not full, but only after the messages that are still delayed.
func TestReorder_EndsWithTheStream(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 4})
	f.fault(fault.Fault{Name: "late", Type: fault.Delay, Method: "M", DelayMS: 100})
	f.fault(fault.Fault{Name: "r", Type: fault.Reorder, Method: "M", Window: 5, WindowMS: 60_000})
	for n := range byte(4) { // one by one, so that their delays end one by one
		client.sendNumbered("M", n+1, 1)
		f.awaitMetric(float64(n+1), "chaosproxy_frames_affected_total", "action=delay", "kind=request", "link=n1->n2")
	}
	must(t, client.CloseWrite())
	server.expectNumbered(reordered(1, 4)...)
	server.expectEOF()
}

func TestReorder_Replies(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 4})
	f.fault(fault.Fault{Name: "r", Type: fault.Reorder, Kind: match.Response, Window: 5, WindowMS: 60_000})
	client.sendNumbered("M", 1, 5)
	place := make(map[uint32]float64)
	for n := range uint64(5) {
		in := server.frame()
		place[uint32(n+1)] = random.Draw(4, random.Key{Purpose: "order", Fault: "r", Link: "n1->n2", Dir: stream.Downstream, Method: "M", N: n + 1})
		server.send(response(in.ID, 0))
	}
	last := -1.0
	for range 5 {
		out := client.frame()
		if place[out.ID] < last {
			t.Errorf("the reply to %d came too late", out.ID)
		}
		last = place[out.ID]
	}
}
