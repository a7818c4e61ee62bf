package checkers

import (
	"context"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// memoryStore has keys and a queue. It loses some answers, and all its data at the request number forgetAt.
type memoryStore struct {
	mu                 sync.Mutex
	rand               *rand.Rand
	values             map[string]string
	queue              []string
	requests, forgetAt int
}

func (*memoryStore) Kinds() []load.Kind {
	return []load.Kind{load.Get, load.CAS, load.Enqueue, load.Dequeue}
}
func (s *memoryStore) Connect() load.Conn { return s }
func (*memoryStore) Close()               {}

func (s *memoryStore) Do(_ context.Context, _ load.Node, op *load.Operation) load.Reply {
	time.Sleep(time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.requests++; s.requests == s.forgetAt {
		s.values, s.queue = map[string]string{}, nil
	}
	switch {
	case op.Kind == load.Get:
		op.Output, op.Found = s.values[op.Key]
	case op.Kind == load.CAS && s.values[op.Key] == op.ExpectValue:
		s.values[op.Key], op.Swapped = op.Input, true
	case op.Kind == load.Enqueue:
		s.queue = append(s.queue, op.Input)
	case op.Kind == load.Dequeue && len(s.queue) > 0:
		op.Output, s.queue = s.queue[0], s.queue[1:]
	}
	if !op.Final && s.rand.IntN(200) == 0 {
		return load.Reply{Outcome: load.Unknown}
	}
	return load.Reply{Outcome: load.OK}
}

func TestCountersLocksAndQueues(t *testing.T) {
	for _, name := range []string{"counter", "lock", "queue"} {
		w, err := workload.Named(name)
		if err != nil {
			t.Fatal(err)
		}
		for forgetAt, want := range map[int]check.Verdict{0: check.Pass, 1500: check.Fail} {
			synctest.Test(t, func(t *testing.T) {
				store := &memoryStore{rand: rand.New(rand.NewPCG(1, 1)), values: map[string]string{}, forgetAt: forgetAt}
				o := w.Apply(load.Options{Driver: store, Seed: 1, Keys: 64})
				l, err := load.Start(t.Context(), o, func() []load.Node { return []load.Node{{ID: "n1", URL: "1"}, {ID: "n2", URL: "2"}} })
				if err != nil {
					t.Fatal(err)
				}
				if err := l.AwaitOK(t.Context(), 3000); err != nil {
					t.Fatal(err)
				}
				l.Stop()
				ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
				defer cancel()
				if err := l.FinalReads(ctx); err != nil {
					t.Errorf("%s: %v", w.Name, err)
				}
				if f := For(w, nil)[0].Judge(t.Context(), &check.Run{History: l.History()}); f.Verdict != want {
					t.Errorf("%s, forgetting at %d: %s", w.Name, forgetAt, checktest.Show(f))
				}
			})
		}
	}
}
