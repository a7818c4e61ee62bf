package lan

import (
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"
)

// calls returns an effect on both directions of what n1 began with n2.
func calls(e Effect) []Fault {
	return []Fault{{"f", Path{"n1", "n2", false}, e}, {"f", Path{"n1", "n2", true}, e}}
}

func heal(t *testing.T, l *LAN) { must(t, l.Change([]string{"f"}, nil)) }

func awaitHits(t *testing.T, l *LAN, name string, n uint64) {
	t.Helper()
	for end := time.Now().Add(patience); l.Hits()[name] < n; runtime.Gosched() {
		if time.Now().After(end) {
			t.Fatalf("%d hits, want %d", l.Hits()[name], n)
		}
	}
}

// isSilent reports whether nothing arrives for a moment.
func isSilent(c net.Conn) bool {
	c.SetDeadline(time.Now().Add(20 * time.Millisecond))
	_, err := c.Read(make([]byte, 1))
	return errors.Is(err, os.ErrDeadlineExceeded)
}

func TestCut_StopsOnlyWhatTheCallerBegan(t *testing.T) {
	for _, network := range []string{"tcp", "udp"} {
		t.Run(network, func(t *testing.T) {
			l := start(t)
			echo(t, l)
			cut, opposite := dial(t, l, network, 0, 1), dial(t, l, network, 1, 0)
			must(t, ping(cut, 1))
			must(t, l.Change(nil, calls(Cut{})))
			cut.Write([]byte("x"))
			awaitHits(t, l, "f", 1)
			for _, c := range []net.Conn{opposite, dial(t, l, network, 1, 0), dial(t, l, network, 0, 2)} {
				must(t, ping(c, 30_000))
			}
			client, err := net.Dial(network, at(1, port7))
			must(t, err)
			must(t, errors.Join(ping(client, 1), client.Close()))
			if !isSilent(cut) {
				t.Error("the cut let something through")
			}
			heal(t, l)
			if cut.SetDeadline(time.Now().Add(patience)); network == "tcp" {
				_, err = io.ReadFull(cut, make([]byte, 1))
			}
			must(t, errors.Join(err, ping(cut, 1)))
		})
	}
}

func TestCut_DeliversTheOldestLostSegmentWhenItEnds(t *testing.T) {
	l := start(t)
	echo(t, l)
	c := dial(t, l, "tcp", 0, 1)
	must(t, ping(c, 1))
	must(t, l.Change(nil, calls(Cut{})[:1]))
	c.Write([]byte("a"))
	c.Write([]byte("b"))
	awaitHits(t, l, "f", 3)
	l.mu.Lock()
	n := l.lanes[route{0, 1, false}]
	rules := n.rules
	n.rules = nil
	l.ports[0].stopReading() // no retransmission arrives
	l.release(n, rules)
	l.mu.Unlock()
	got := make([]byte, 1)
	c.SetDeadline(time.Now().Add(patience))
	if _, err := c.Read(got); err != nil || got[0] != 'a' {
		t.Errorf("read %q, %v", got, err)
	}
}

func TestCut_Refuses(t *testing.T) {
	l := start(t)
	echo(t, l)
	open := dial(t, l, "tcp", 0, 1)
	must(t, ping(open, 1))
	must(t, l.Change(nil, calls(Cut{Refuse: true})))
	if err := ping(open, 1); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("an open connection: %v", err)
	}
	if _, err := tryDial(l, 0, "tcp", at(1, port7)); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a new connection: %v", err)
	}
	if err := ping(dial(t, l, "udp", 0, 1), 1); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a datagram: %v", err)
	}
	must(t, ping(dial(t, l, "tcp", 1, 0), 1))
}

func TestSetPower_HidesThatAConnectionWasClosed(t *testing.T) {
	l := start(t)
	server, err := on(l, 1, func() (net.Listener, error) { return net.Listen("tcp4", ":7") })
	must(t, err)
	defer server.Close()
	c := dial(t, l, "tcp", 0, 1)
	accepted, err := server.Accept()
	must(t, err)
	must(t, errors.Join(l.SetPower("n2", false), accepted.Close()))
	if awaitHits(t, l, "power of n2", 1); !isSilent(c) {
		t.Error("a machine without power closed its connection")
	}
	must(t, l.SetPower("n2", true))
	c.SetDeadline(time.Now().Add(patience))
	if _, err := c.Read(make([]byte, 1)); err != io.EOF {
		t.Errorf("with power again: %v", err)
	}
}

func TestLoss_FollowsTheSeed(t *testing.T) {
	l := start(t)
	receiver := listenUDP(t, l, 1, port7)
	arrivals := func() (got []byte) {
		must(t, l.Change([]string{"f"}, calls(Loss{Rate: 0.5})))
		c, before := dial(t, l, "udp", 0, 1), l.Hits()["f"]
		for i := range byte(100) {
			c.Write([]byte{i})
		}
		for end, b := time.Now().Add(patience), []byte{0}; len(got)+int(l.Hits()["f"]-before) < 100 && time.Now().Before(end); {
			receiver.SetDeadline(time.Now().Add(10 * time.Millisecond))
			if n, _ := receiver.Read(b); n > 0 {
				got = append(got, b[0])
			}
		}
		return got
	}
	if first, second := arrivals(), arrivals(); len(first) < 30 || len(first) > 70 || !slices.Equal(first, second) {
		t.Errorf("of 100 datagrams arrived\n%v, and then\n%v", first, second)
	}
}

func TestEffects_SlowDataDownAndKeepItWhole(t *testing.T) {
	for name, c := range map[string]struct {
		effect Effect
		least  time.Duration
	}{
		"delay":     {Delay(func(*rand.Rand) time.Duration { return 20 * time.Millisecond }), 40 * time.Millisecond},
		"bandwidth": {Bandwidth(400_000), 50 * time.Millisecond},
		"slicer":    {Slicer{101, 50, 400 * time.Microsecond}, 50 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			l := start(t)
			echo(t, l)
			conn := dial(t, l, "tcp", 0, 1)
			must(t, l.Change(nil, calls(c.effect)))
			begin := time.Now()
			must(t, ping(conn, 20_000))
			if took := time.Since(begin); took < c.least || l.Hits()["f"] == 0 {
				t.Errorf("took %v with %d hits, want at least %v", took, l.Hits()["f"], c.least)
			}
		})
	}
}

func TestChange_ReleasesDelayedPackets(t *testing.T) {
	l := start(t)
	receiver := listenUDP(t, l, 1, port7)
	must(t, l.Change(nil, calls(Delay(func(*rand.Rand) time.Duration { return time.Hour }))))
	dial(t, l, "udp", 0, 1).Write([]byte("x"))
	awaitHits(t, l, "f", 1)
	heal(t, l)
	receiver.SetDeadline(time.Now().Add(patience))
	_, err := receiver.Read(make([]byte, 1))
	must(t, err)
	if l.Change(nil, []Fault{{"f", Path{"n1", "n9", false}, Cut{}}}) == nil {
		t.Error("a fault on a path to no node was accepted")
	}
}

func TestDropped_CountsWhatOverflowsTheRing(t *testing.T) {
	l := start(t)
	listenUDP(t, l, 1, port7)
	c := dial(t, l, "udp", 0, 1)
	if n := l.Dropped(); n != 0 {
		t.Errorf("%d dropped before any packet", n)
	}
	l.mu.Lock() // the switch stands still
	for range 2 * ringSlots {
		c.Write([]byte("x"))
	}
	l.mu.Unlock()
	if n := l.Dropped(); n == 0 || n > ringSlots {
		t.Errorf("%d dropped of %d", n, 2*ringSlots)
	}
}

// BenchmarkEcho compares the switch with a node's loopback: the time of a round trip, and the throughput in each direction.
func BenchmarkEcho(b *testing.B) {
	l := start(b)
	echo(b, l)
	for to, via := range []string{"loopback", "switch"} {
		for name, size := range map[string]int{"1B": 1, "32KiB": 32 << 10, "4MiB": 4 << 20} {
			b.Run(via+"/"+name, func(b *testing.B) {
				c, sent, got := dial(b, l, "tcp", 0, to), make([]byte, size), make([]byte, size)
				b.SetBytes(int64(size))
				for b.Loop() {
					go c.Write(sent)
					_, err := io.ReadFull(c, got)
					must(b, err)
				}
				b.ReportMetric(float64(l.Dropped()), "dropped")
			})
		}
	}
}

func TestCut_HoldsOneConnection(t *testing.T) {
	l := start(t)
	echo(t, l)
	held, other := dial(t, l, "tcp", 0, 1), dial(t, l, "tcp", 0, 1)
	must(t, l.Change(nil, calls(Cut{only: &oneFlow{}})))
	held.Write([]byte("x"))
	awaitHits(t, l, "f", 1)
	must(t, errors.Join(ping(other, 30_000), ping(dial(t, l, "tcp", 0, 1), 1)))
	if !isSilent(held) {
		t.Error("the held connection carried data")
	}
	heal(t, l)
	held.SetDeadline(time.Now().Add(patience))
	_, err := io.ReadFull(held, make([]byte, 1))
	must(t, err)
}
