package chaos

import (
	"strings"
	"testing"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
)

func TestFault_Nth(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Name: "d", Type: fault.Drop, Method: "M", Nth: 3})
	client.sendNumbered("M", 1, 2)
	server.expectNumbered(1, 2)
	f.awaitFault("d", fault.State{Matched: 2})
	client.send(request(9, "Other", 9))
	client.sendNumbered("M", 3, 3)
	server.expectNumbered(9, 4, 5)
	f.awaitFault("d", fault.State{Matched: 5, Applied: 1, Exhausted: true})
}

// A reply has the number of its request, in any order of arrival.
func TestFault_NthReply(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Name: "d", Type: fault.Drop, Kind: match.Response, Nth: 2})
	client.sendNumbered("M", 1, 3)
	ids := []uint32{server.frame().ID, server.frame().ID, server.frame().ID}
	for _, i := range []int{2, 1, 0} {
		server.send(response(ids[i], 0))
	}
	if first, second := client.frame().ID, client.frame().ID; first != 3 || second != 1 {
		t.Errorf("replies to %d and %d came, want 3 and 1", first, second)
	}
	f.awaitFault("d", fault.State{Matched: 3, Applied: 1, Exhausted: true})
}

// Each link has its own count, over all of its connections.
func TestFault_Count(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	addr, up := rpcLink(f)
	first := dial(t, addr)
	firstServer := up()
	second := dial(t, addr)
	secondServer := up()
	f.fault(fault.Fault{Name: "d", Type: fault.Drop, Count: 2})
	first.sendNumbered("M", 1, 1)
	f.awaitFault("d", fault.State{Matched: 1, Applied: 1})
	second.sendNumbered("M", 2, 2)
	secondServer.expectNumbered(3)
	first.sendNumbered("M", 4, 1)
	firstServer.expectNumbered(4)
	f.awaitFault("d", fault.State{Matched: 4, Applied: 2, Exhausted: true})
}

func TestFault_Match(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 9})
	f.fault(fault.Fault{Name: "even", Type: fault.Drop, Match: "len(Entries) == 2 || len(Entries) == 4 || len(Entries) == 6", Nth: 2})
	client.sendNumbered("M", 1, 6)
	server.expectNumbered(1, 2, 3, 5, 6)
	f.awaitFault("even", fault.State{Matched: 3, Applied: 1, Exhausted: true})
	must(t, f.try(RemoveFault{"n1->n2", "even"}))

	f.fault(fault.Fault{Name: "some", Type: fault.Drop, Match: "len(Entries) > 4", Probability: new(0.5)})
	var want []int
	for i := 1; i <= 14; i++ { // n counts those that match
		if i <= 4 || random.Draw(9, random.Key{Purpose: "fate", Fault: "some", Link: "n1->n2", Dir: stream.Upstream, Method: "M", N: uint64(i - 4)}) >= 0.5 {
			want = append(want, i)
		}
	}
	client.sendNumbered("M", 1, 14)
	server.expectNumbered(want...)
}

// The expression is about the body of the reply.
func TestFault_MatchReply(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Name: "e", Type: fault.Error, Kind: match.Response, Match: "len(Entries) == 7", Nth: 2})
	for i, n := range []byte{7, 3, 7, 7} {
		client.send(request(byte(i+1), "M", 7))
		server.send(response(server.frame().ID, n))
		if out := client.frame(); out.Failed() != (i == 2) {
			t.Errorf("reply %d with %d entries failed: %v", i+1, n, out.Failed())
		}
	}
	f.awaitFault("e", fault.State{Matched: 3, Applied: 1, Exhausted: true})
}

// A fault that is added again starts to count again.
func TestFault_CountsSinceInForce(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	for range 2 {
		f.fault(fault.Fault{Name: "d", Type: fault.Drop, Nth: 2})
		client.sendNumbered("M", 1, 3)
		server.expectNumbered(1, 3)
		must(t, f.try(RemoveFault{"n1->n2", "d"}))
	}
}

// All presets can be added to one link at the same time, and removed.
func TestPresets(t *testing.T) {
	t.Parallel()
	f := newProxyFixture(t, Options{})
	rpcLink(f)
	all, err := f.Presets(f.ctx)
	must(t, err)
	if len(all) != 5 {
		t.Fatalf("%d presets, want 5", len(all))
	}
	for _, p := range all {
		made, err := Do(f.ctx, f, AddPreset{AllLinks(), p.Name})
		must(t, err)
		for _, f := range made.Faults {
			if !strings.HasPrefix(f.Name, p.Name+"-") || *f.Probability == 0 {
				t.Errorf("%s has %+v", p.Name, f)
			}
		}
	}
	for _, p := range all {
		removed, err := Do(f.ctx, f, RemovePreset{p.Name})
		must(t, err)
		if len(removed.Links) != 1 {
			t.Errorf("%s was removed from %v", p.Name, removed.Links)
		}
	}
	if left, err := f.LinkFaults(f.ctx, "n1->n2"); err != nil || len(left) != 0 {
		t.Errorf("left: %v, %v", left, err)
	}
}
