package chaos

import (
	"bytes"
	"encoding/json"
	"testing"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/wire"
)

func TestCorrupt_SetsAField(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Name: "c", Type: fault.Corrupt, Field: "Entries", Value: json.RawMessage(`[1,null,"x",{"a":2.5}]`)})
	f.fault(fault.Fault{Name: "none", Type: fault.Corrupt, Field: "Term", Value: json.RawMessage(`1`)})
	f.fault(fault.Fault{Type: fault.Duplicate})
	client.send(request(1, "M", 2))
	want := append(append([]byte{0x81, 0xa7}, "Entries"...), 0x94, 1, 0xc0, 0xa1, 'x', 0x81, 0xa1, 'a', 0xcb, 0x40, 4, 0, 0, 0, 0, 0, 0)
	original := server.frame()
	if !bytes.Equal(original.Body, want) {
		t.Fatalf("got %x, want %x", original.Body, want)
	}
	server.send(response(original.ID, 0))
	if again := server.frame(); !bytes.Equal(again.Body, want) {
		t.Fatalf("the copy is %x, want %x", again.Body, want)
	}
	client.frame()
	f.awaitFault("c", fault.State{Matched: 1, Applied: 1})
	f.awaitFault("none", fault.State{Matched: 1})
}

// One bit flips, selected by the hash, and the frame is still valid.
func TestCorrupt_FlipsABit(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{Seed: 2})
	f.fault(fault.Fault{Name: "c", Type: fault.Corrupt, Kind: match.Response, Field: "Term"})
	for n := range uint64(20) {
		client.send(request(byte(n), "M", 0))
		reply := func(term []byte) []byte {
			b := []byte{0x94, 1, 0, 0xc0, 0x82, 0xa1, 'N', 3, 0xa4, 'T', 'e', 'r', 'm'}
			return append(b, term...)
		}
		raw := reply([]byte{0xcd, 0x12, 0x34})
		frame, err := wire.ParseFrame(raw)
		must(t, err)
		server.send(wire.AppendWithID(nil, frame, server.frame().ID))
		out := client.frame()
		place := random.Draw(2, random.Key{Purpose: "bit", Fault: "c", Link: "n1->n2", Dir: stream.Downstream, Method: "M", N: n + 1})
		want := wire.AppendFlipped(nil, []byte{0xcd, 0x12, 0x34}, place)
		if got, _ := wire.Field(out.Body, "Term"); !bytes.Equal(got, want) || got[0] != 0xcd {
			t.Fatalf("reply %d has %x, want %x", n, got, want)
		}
	}
}

// A message without the field, or without a bit to flip, does not change.
func TestCorrupt_NothingToFlip(t *testing.T) {
	t.Parallel()
	f, client, server := rpcPair(t, Options{})
	f.fault(fault.Fault{Name: "c", Type: fault.Corrupt, Field: "Entries"})
	client.sendNumbered("M", 0, 3) // empty, and nils
	server.expectNumbered(0, 1, 2)
	f.awaitFault("c", fault.State{Matched: 3})
}
