package watch

import (
	"cmp"
	"fmt"
	"math"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"whitewater/internal/network/request"
)

// network collects what a watcher finds in connections that a test makes up.
type network struct {
	*Watcher
	records []request.Record
	clock   int64
	ports   uint16
}

func newNetwork() *network {
	n := &network{}
	n.Watcher = New(func(r request.Record) { n.records = append(n.records, r) })
	n.now = func() int64 { n.clock++; return n.clock }
	return n
}

// story closes the watcher, and returns the requests in the order in which they were sent.
func (n *network) story() string {
	n.clock += 2 * int64(deadAfter)
	n.Close()
	slices.SortFunc(n.records, func(a, b request.Record) int { return cmp.Compare(a.Sent, b.Sent) })
	var all []string
	for _, r := range n.records {
		all = append(all, strings.TrimSpace(fmt.Sprintf("%s: %s %s", r.Name, r.Outcome, r.Status)))
	}
	return strings.Join(all, " | ")
}

const caller, callee = 0, 1

type wire struct {
	*network
	flows [2]Flow
	next  [2]uint32
}

func (n *network) dial() *wire { return n.connect("api", "db") }

// connect begins with sequence numbers that wrap around at once.
func (n *network) connect(from, to string) *wire {
	n.ports++
	f := Flow{from, to, n.ports, 80}
	w := &wire{n, [2]Flow{f, f.opposite()}, [2]uint32{math.MaxUint32 - 9, math.MaxUint32 - 3}}
	n.Sent(Segment{Flow: f, SYN: true, Seq: w.next[caller] - 1})
	n.Sent(w.segment(caller, nil))
	return w
}

func (w *wire) segment(side int, data []byte) Segment {
	s := Segment{Flow: w.flows[side], Seq: w.next[side], ACK: true, Acked: w.next[1-side], Data: data}
	w.next[side] += uint32(len(data))
	return s
}

// send sends data that arrives, or with nil the end.
func (w *wire) send(side int, data []byte) {
	s := w.segment(side, data)
	if data == nil {
		s.FIN = true
		w.next[side]++
	}
	w.Sent(s)
	w.Sent(w.segment(1-side, nil))
}

// relay returns an address that leads to a server through the network. All but the first bytes of a connection are seen in small parts.
func relay(t *testing.T, server string) (address string, story func() string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { l.Close() })
	n, mu := newNetwork(), &sync.Mutex{}
	pass := func(w *wire, side int, from, to net.Conn) {
		defer to.Close()
		for buffer, part := make([]byte, 1<<16), 64; ; part = part%7 + 1 {
			size, err := from.Read(buffer)
			if err != nil {
				return
			}
			mu.Lock()
			for data := range slices.Chunk(buffer[:size], max(part, size/50)) {
				w.send(side, data)
			}
			mu.Unlock()
			to.Write(buffer[:size])
		}
	}
	go func() {
		for {
			in, err := l.Accept()
			if err != nil {
				return
			}
			out, err := net.Dial("tcp", server)
			if err != nil {
				in.Close()
				continue
			}
			mu.Lock()
			w := n.dial()
			mu.Unlock()
			go pass(w, caller, in, out)
			go pass(w, callee, out, in)
		}
	}()
	return l.Addr().String(), func() string {
		mu.Lock()
		defer mu.Unlock()
		return n.story()
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func want(t *testing.T, got string, parts ...string) {
	t.Helper()
	if wanted := strings.Join(parts, " | "); got != wanted {
		t.Errorf("got  %s\nwant %s", got, wanted)
	}
}
