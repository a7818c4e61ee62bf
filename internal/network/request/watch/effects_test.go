package watch

import (
	"encoding/binary"
	"slices"
	"testing"

	"whitewater/internal/network/request"
)

func TestWatcher_ReadsTheEffectsOfStatements(t *testing.T) {
	const ends, nothing, overwrites = request.EndsTransaction, request.ChangesNothing, request.MayOverwrite
	pg := func(kind, body string) string {
		return string(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+4))) + body
	}
	pgLogin, pgInsert, pgDone := pg("", "\x00\x03\x00\x00\x00"), pg("Q", "insert into t\x00"), pg("C", "INSERT 0 1\x00")
	pgUpsert := pg("P", "\x00insert into t on conflict do update\x00") + pg("B", "\x00\x00") + pg("E", "\x00") + pg("S", "")
	my := func(sequence byte, body string) string { return string([]byte{byte(len(body)), 0, 0, sequence}) + body }
	myOK := func(rows, status byte) string { return my(1, string([]byte{0, rows, 0, status, 0, 0, 0})) }
	myInsert := my(0, "\x03insert into t")
	for _, c := range []struct {
		greeting, requests, replies string
		want                        []request.Effect // after the login
	}{
		{
			"", pgLogin + pgInsert + pgInsert + pgUpsert,
			pg("Z", "I") + pgDone + pg("Z", "I") + pgDone + pg("Z", "T") + pgDone + pg("Z", "I"),
			[]request.Effect{ends, 0, ends | overwrites},
		},
		{
			my(0, "\x0a8\x00"), my(1, "\x00\x00\x00\x00") + myInsert + myInsert + myInsert,
			myOK(0, 2) + myOK(1, 2) + myOK(1, 1) + myOK(0, 2),
			[]request.Effect{ends, 0, ends | nothing},
		},
	} {
		w := newNetwork().dial()
		if c.greeting != "" {
			w.send(callee, []byte(c.greeting))
		}
		w.send(caller, []byte(c.requests))
		w.send(callee, []byte(c.replies))
		w.story()
		var got []request.Effect
		for _, r := range w.records[1:] {
			got = append(got, request.ValuesOf(&r).Effects)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", w.records[0].Protocol, got, c.want)
		}
	}
}
