package watch

import (
	"bytes"
	"runtime"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/network/request"
)

const post, created = "POST /orders/17?token=x HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}", "HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n"

func TestWatcher_Outcomes(t *testing.T) {
	loseReply := func(w *wire) { w.Sent(w.segment(callee, []byte(created))); w.next[callee] -= uint32(len(created)) }
	for outcome, then := range map[string]func(*wire){
		"ok 201":    func(w *wire) { w.send(caller, nil); w.send(callee, []byte(created)) },
		"error 503": func(w *wire) { w.send(callee, []byte("HTTP/1.0 503 No\r\n\r\nbusy")); w.send(callee, nil) },
		"closed": func(w *wire) {
			w.send(callee, []byte("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"))
			w.send(callee, nil)
		},
		"closed 201":    func(w *wire) { loseReply(w); w.Reset(w.flows[callee]) },
		"abandoned 201": func(w *wire) { loseReply(w); w.send(caller, nil) },
		"abandoned":     func(w *wire) { w.Rebooted("api") },
		"open":          func(*wire) {},
		"dead":          func(w *wire) { w.Rebooted("db") },
		"dead 201":      func(w *wire) { loseReply(w); w.Sent(Segment{Flow: w.flows[callee], RST: true}) },
		"unseen | turn under 64 bytes: ok": func(w *wire) {
			w.send(callee, []byte("nonsense\n"))
			w.send(caller, []byte(post))
			w.send(callee, []byte(created))
		},
	} {
		w := newNetwork().dial()
		w.send(caller, []byte(post))
		then(w)
		want(t, w.story(), "POST /orders/{}: "+outcome)
	}
}

func TestWatcher_SegmentsInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newNetwork().dial()
		for side, text := range []string{post + post, created + created} {
			var all []Segment
			for part := range slices.Chunk([]byte(text), rapid.IntRange(9, 99).Draw(t, "size")) {
				all = append(all, w.segment(side, part))
			}
			overlapping := all[0]
			overlapping.Data = []byte(text[:rapid.IntRange(1, len(text)).Draw(t, "overlap")])
			for _, s := range rapid.Permutation(append(slices.Repeat(all, 2), overlapping)).Draw(t, "order") {
				w.Sent(s)
			}
			w.Sent(w.segment(1-side, nil))
		}
		if got := w.story(); got != "POST /orders/{}: ok 201 | POST /orders/{}: ok 201" {
			t.Fatal(got)
		}
	})
}

func TestWatcher_KeepsNoBody(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	const size = 1 << 30
	filler := bytes.Repeat([]byte("x"), 1<<16)
	for head, name := range map[string]string{
		"PUT /file HTTP/1.1\r\nContent-Length: 1073741824\r\n\r\n":                  "PUT /file",
		"PUT /file HTTP/1.1\r\nEndless: ":                                           "turn under 131072 bytes",
		"*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1073741822\r\n":                             "SET k",
		"\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00Q\x40\x00\x00\x0bSELECT ": "login: open | SELECT",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		w := newNetwork().dial()
		w.send(caller, []byte(head))
		for range size / len(filler) {
			w.send(caller, filler)
		}
		want(t, w.story(), name+": open")
		if runtime.ReadMemStats(&after); after.TotalAlloc-before.TotalAlloc > size/100 {
			t.Errorf("%s took %d bytes", name, after.TotalAlloc-before.TotalAlloc)
		}
	}
}

func TestWatcher_Limits(t *testing.T) {
	n := newNetwork()
	for range maxConnections + 1 {
		n.dial().send(caller, []byte(post))
	}
	if len(n.records) != 1 || n.records[0].Outcome != request.Unseen || n.records[0].Connection != 1 {
		t.Errorf("too many connections: %+v", n.records)
	}
	n.dial().send(caller, bytes.Repeat([]byte("*1\r\n$4\r\nPING\r\n"), maxPending))
	if n.pending != maxConnections {
		t.Errorf("%d requests are pending", n.pending)
	}
	n.Close()
}

func TestWatcher_AFloodGoesOnInTurns(t *testing.T) {
	w := newNetwork().dial()
	w.paced = (maxBurst - 2) * interval
	for _, depth := range []int{2, 1, 2} {
		w.send(caller, bytes.Repeat([]byte("*1\r\n$4\r\nPING\r\n"), depth))
		w.send(callee, bytes.Repeat([]byte("+PONG\r\n"), depth))
	}
	want(t, w.story(), "PING: ok", "PING: ok", "PING: ok", "PING: unseen", "PING: unseen", "turn under 32 bytes: ok")
}

func FuzzWatcher(f *testing.F) {
	f.Add(post, created)
	f.Add("*2\r\n$3\r\nGET\r\n$3\r\na:b\r\n", "%1\r\n+a\r\n$1\r\nb\r\n")
	f.Add("\x00\x00\x00\x10\x00\x03\x00\x00user\x00a\x00\x00Q\x00\x00\x00\x14SELECT 'a' FROM t", "Z\x00\x00\x00\x05IE\x00\x00\x00\x08C1\x00\x00")
	f.Add("\x04\x00\x00\x01\x00\x00\x00\x00\x04\x00\x00\x00\x16END", "\x1e\x00\x00\x00\x0a8.0\x00\x01\x00\x00\x00saltsalt\x00\x01\x00\x00\x02\x00\x01\x00\x00\x01\x00")
	f.Add("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\x00\x00\x02\x01\x05\x00\x00\x00\x01\x82\x84", "\x00\x00\x01\x01\x05\x00\x00\x00\x01\x88")
	f.Fuzz(func(t *testing.T, requests, replies string) {
		for _, id := range request.Identifiers(requests) {
			request.TokenOf([]byte(id))
		}
		for first := range 2 {
			w := newNetwork().dial()
			for _, side := range []int{first, 1 - first, first} {
				w.send(side, []byte([]string{requests, replies}[side]))
			}
			if w.Close(); w.pending != 0 {
				t.Errorf("%d requests have no outcome", w.pending)
			}
			tally := request.NewTally()
			for _, r := range w.records {
				tally.Add(r)
			}
			tally.Summary()
		}
	})
}

func BenchmarkWatcher(b *testing.B) {
	for name, texts := range map[string][2]string{"http": {post, created}, "redis": {"*2\r\n$3\r\nGET\r\n$3\r\na:b\r\n", "$1\r\nc\r\n"}} {
		b.Run(name, func(b *testing.B) {
			w := newNetwork().dial()
			defer w.Close()
			for b.Loop() {
				w.send(caller, []byte(texts[caller]))
				w.send(callee, []byte(texts[callee]))
				w.records = w.records[:0]
			}
		})
	}
}

func TestWatcher_CutsFormerNamesToo(t *testing.T) {
	w := newNetwork().dial()
	defer w.Close()
	long := strings.Repeat("a", 2*maxName)
	w.byFlow[w.flows[caller]].Ask("b", long)
	if got := w.moments[0].Formerly.All(); len(got) != 1 || got[0] != long[:maxName] {
		t.Errorf("got %q", got)
	}
}
