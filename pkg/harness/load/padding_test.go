package load

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"
)

func TestPadding_ShowsEveryChangedByte(t *testing.T) {
	for _, alphabet := range Alphabets() {
		p := newPadding(Options{Seed: 1, Data: Data{KeyBytes: 300, ValueBytes: 70_000, Alphabet: alphabet}})
		r, keys, largest := clientRand(1, 1, "test"), map[string]bool{}, 0
		for i := range 100 {
			name, key := fmt.Sprint("c1.1.", i), p.key(fmt.Sprint("r1.", i))
			value := p.value(name)
			if keys[key] || len(key) > 300 || alphabet != AlphabetBinary && (!utf8.ValidString(key+value) || strings.Contains(key+value, "\x00")) {
				t.Fatalf("%s: the key %q or its value is not allowed", alphabet, key)
			}
			keys[key], largest = true, max(largest, len(value))
			if p.names(value) != name || p.names(p.value(name+";")+p.value("c2.1.1;")) != name+";c2.1.1;" {
				t.Fatalf("%s: %s is read as %s", alphabet, name, p.names(value))
			}
			flipped := []byte(value)
			flipped[r.IntN(len(flipped))] ^= 1 << r.IntN(8)
			for _, wrong := range []string{string(flipped), value[1:], value[:len(value)-1], value + "\x00"} {
				if p.names(wrong) == name {
					t.Fatalf("%s: a damaged %s passes", alphabet, name)
				}
			}
		}
		if largest < 1<<16 || largest > 70_000 {
			t.Errorf("%s: the largest value has %d bytes", alphabet, largest)
		}
	}
}

// registers is a driver and its only store.
type registers struct {
	mu              sync.Mutex
	values          map[string]string
	empty, connects int
}

func (*registers) Kinds() []Kind { return []Kind{Get, Put} }
func (*registers) Close()        {}

func (s *registers) Connect() Conn {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.connects++
	return s
}

func (s *registers) Do(_ context.Context, _ Node, op *Operation) Reply {
	time.Sleep(time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	if op.Kind == Get {
		op.Output, op.Found = s.values[op.Key]
	} else if s.values[op.Key] = op.Input; op.Input == "" {
		s.empty++
	}
	return Reply{Outcome: OK}
}

// onRegisters runs a load in simulated time.
func onRegisters(t *testing.T, o Options, test func(*testing.T, *Load, *registers)) {
	synctest.Test(t, func(t *testing.T) {
		s := &registers{values: map[string]string{}}
		o.Driver = s
		l, err := Start(t.Context(), o, func() []Node { return []Node{{ID: "n1"}, {ID: "n2"}} })
		if err != nil {
			t.Fatal(err)
		}
		defer l.Stop()
		test(t, l, s)
	})
}

func TestData_LeavesTheHistoryShort(t *testing.T) {
	o := Options{Clients: 1, Keys: 2, Data: Data{KeyBytes: 50, ValueBytes: 500, Alphabet: AlphabetBinary, Empty: true}}
	onRegisters(t, o, func(t *testing.T, l *Load, s *registers) {
		time.Sleep(2 * time.Second)
		l.Stop()
		last := map[string]string{}
		for _, op := range l.History() {
			if op.Kind == Put {
				last[op.Key] = op.Input
			} else if op.Output != last[op.Key] || len(op.Key+op.Output) > 20 {
				t.Fatalf("read %q in %q, want %q", op.Output, op.Key, last[op.Key])
			}
		}
		if s.empty == 0 {
			t.Error("no value was empty")
		}
	})
}

func TestClients_PreloadReadAndReconnect(t *testing.T) {
	onRegisters(t, Options{Clients: 5, Readers: 2, Preload: 10, OpsPerClient: 10, Skew: 1}, func(t *testing.T, l *Load, s *registers) {
		time.Sleep(100 * time.Millisecond)
		l.Stop()
		cold := 0
		for _, op := range l.History() {
			if home, reader := map[string]string{"c4": "n2", "c5": "n1"}[op.Client[:2]]; reader && (op.Kind != Get || op.Attempts[0].Node != home) {
				t.Fatalf("a reader made %+v", op)
			}
			if op.Key[0] == 'p' {
				cold++
			} else if !strings.HasPrefix(op.Key, "r0.") {
				t.Fatalf("%s is not the hot key", op.Key)
			}
		}
		if cold != 10 || s.connects < 50 {
			t.Errorf("%d keys were preloaded, and clients connected %d times", cold, s.connects)
		}
	})
}

func TestPace(t *testing.T) {
	expect := func(t *testing.T, l *Load, long time.Duration, least, most int) {
		t.Helper()
		before := l.Stats().Total.OK
		time.Sleep(long)
		if n := l.Stats().Total.OK - before; n < least || n > most {
			t.Errorf("%d operations in %v, want %d to %d", n, long, least, most)
		}
	}
	onRegisters(t, Options{Mix: map[Kind]int{Put: 1}}, func(t *testing.T, l *Load, _ *registers) {
		l.Pace().Trickle()
		expect(t, l, time.Second, 15, 50)
		l.Pace().Fade(2 * time.Second)
		expect(t, l, 10*time.Second, 8, 12)
		l.Pace().Steady()
		expect(t, l, 100*time.Millisecond, 400, 808)
	})
	onRegisters(t, Options{Rate: 0.001, Bursts: 4000 * time.Second}, func(t *testing.T, l *Load, _ *registers) {
		expect(t, l, time.Second, 4, 4)
		l.Pace().Burst()
		expect(t, l, time.Second, 8, 8)
	})
}
