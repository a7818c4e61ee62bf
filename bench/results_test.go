package main

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestResults_Print(t *testing.T) {
	r := results{peers: []string{"peer", "other"}}
	for round, factor := range []float64{3, 1, 2} {
		r.add("writes: per second", "ours", factor*100*float64(round+1))
		r.add("writes: per second", "peer", 100*float64(round+1))
		r.add("writes: per second", "other", 50)
		r.add("p50, ms", "ours", factor)
		r.add("p50, ms", "peer", 4)
		r.add("p50, ms", "other", 8)
	}
	var text strings.Builder
	if err := r.print(&text); err != nil {
		t.Fatal(err)
	}
	want := "|  | ours | of the better peer's | peer | other |\n| --- | --- | --- | --- | --- |\n" +
		"| writes: per second | 300 (200-600) | 2.00 | 200 (100-300) | 50 (50-50) |\n" +
		"| p50, ms | 2.0 (1.0-3.0) | 0.50 | 4.0 (4.0-4.0) | 8.0 (8.0-8.0) |\n\n"
	if text.String() != want {
		t.Errorf("printed\n%s\nwant\n%s", text.String(), want)
	}
}

// counted is a store that counts its operations.
type counted struct {
	puts, gets, keys atomic.Int64
	known            sync.Map // the keys that were written
	err              error
}

func (c *counted) put(_ context.Context, key string, _ []byte) error {
	if _, known := c.known.LoadOrStore(key, true); !known {
		c.keys.Add(1)
	}
	c.puts.Add(1)
	return c.err
}

func (c *counted) get(context.Context, string) error { c.gets.Add(1); return c.err }

func TestLoad(t *testing.T) {
	var s counted
	m, err := Load{Clients: 4, Duration: 20 * time.Millisecond}.run(t.Context(), &s)
	if err != nil || m.Count != int(s.puts.Load()) || m.Count < 4 || m.P99 < m.P50 || m.PerSecond > float64(m.Count)/0.02 {
		t.Errorf("%+v, %v", m, err)
	}
	if m, err := (Load{Clients: 3, Reads: true}).run(t.Context(), &s); err != nil || m.Count != 3 || s.gets.Load() != 3 {
		t.Errorf("one read of each client: %+v, %v, %d reads", m, err, s.gets.Load())
	}
	var filled counted
	if m, err := (Load{Clients: 3, Keys: 1000, Count: 1000}).run(t.Context(), &filled); err != nil || m.Count != 1000 || filled.keys.Load() != 1000 {
		t.Errorf("write each key once: %+v, %v, %d keys", m, err, filled.keys.Load())
	}
	broken := errors.New("broken")
	if _, err := (Load{Clients: 2, Duration: time.Minute}).run(t.Context(), &counted{err: broken}); !errors.Is(err, broken) {
		t.Errorf("a failed operation: %v", err)
	}
}
