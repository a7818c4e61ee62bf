package node

import (
	"bytes"
	"encoding/gob"
	"encoding/hex"
	"log/slog"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"whitewater/internal/driver/raftnode"
	"whitewater/pkg/harness/load"
)

// alone is the Raft of a cluster of one node: it commits each command at once.
type alone struct {
	follows   bool
	delivered chan message

	mu       sync.Mutex // guards the fields below
	last     int
	snapshot []byte
}

func (a *alone) Start(c any) (index, term int, isLeader bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.follows {
		return -1, 1, false
	}
	a.last++
	a.delivered <- message{CommandValid: true, Command: c, CommandIndex: a.last}
	return a.last, 1, true
}

func (a *alone) GetState() (term int, isLeader bool) { return 1, !a.follows }

func (a *alone) Snapshot(_ int, snapshot []byte) { a.snapshot = snapshot }

// start returns a service on a Raft, and its URL.
func start(t *testing.T, a *alone, snapshots int) (*service, string) {
	t.Helper()
	log, err := openEvents(filepath.Join(t.TempDir(), "applied.jsonl"), "n1")
	if err != nil {
		t.Fatal(err)
	}
	a.delivered = make(chan message, 1)
	s := newService(log, &past{dir: t.TempDir(), dog: newWatchdog()}, "n1", snapshots)
	s.raft = a
	s.join([]string{"n1"}, nil)
	var applying sync.WaitGroup
	applying.Go(func() {
		for m := range a.delivered {
			s.receive(m)
		}
	})
	server := httptest.NewServer(s.handler())
	t.Cleanup(func() {
		server.Close()
		close(a.delivered)
		applying.Wait()
		if err := log.file.Close(); err != nil {
			t.Error(err)
		}
	})
	return s, server.URL
}

// TestService_ServesTheDriver: the harness's driver for raftnode understands the responses.
func TestService_ServesTheDriver(t *testing.T) {
	_, url := start(t, &alone{}, 1000)
	conn := raftnode.RaftNode{Logger: slog.New(slog.DiscardHandler)}.Connect()
	defer conn.Close()
	do := func(op load.Operation) load.Operation {
		t.Helper()
		op.Key = "k"
		reply := conn.Do(t.Context(), load.Node{ID: "n1", URL: url}, &op)
		if reply.Prepared { // it has opened a session
			reply = conn.Do(t.Context(), load.Node{ID: "n1", URL: url}, &op)
		}
		if reply.Outcome != load.OK {
			t.Fatalf("%s: %+v", op.Kind, reply)
		}
		return op
	}
	if op := do(load.Operation{Kind: load.Get}); op.Found {
		t.Error("a key exists before it is written")
	}
	put := do(load.Operation{Kind: load.Put, Input: "a"})
	if op := do(load.Operation{Kind: load.CAS, Expect: put.Revision + 1, Input: "x"}); op.Swapped {
		t.Error("a key was changed although its revision was another one")
	}
	do(load.Operation{Kind: load.Append, Input: "b"})
	if op := do(load.Operation{Kind: load.Get}); !op.Found || op.Output != "ab" || op.Revision <= put.Revision {
		t.Errorf("read %+v, want ab with a revision after %d", op, put.Revision)
	}
	if op := do(load.Operation{Kind: load.Delete}); !op.Found {
		t.Error("a key that exists was not found")
	}
	if op := do(load.Operation{Kind: load.CAS, Input: "new"}); !op.Swapped {
		t.Error("a key that does not exist was not created")
	}
}

func TestService_FollowersRefuse(t *testing.T) {
	_, url := start(t, &alone{follows: true}, 1000)
	conn := raftnode.RaftNode{NoSessions: true, Logger: slog.New(slog.DiscardHandler)}.Connect()
	defer conn.Close()
	op := load.Operation{Kind: load.Put, Key: "k"}
	if reply := conn.Do(t.Context(), load.Node{ID: "n1", URL: url}, &op); reply.Outcome != load.Refused {
		t.Errorf("a follower answered %+v", reply)
	}
}

// TestService_Snapshot: a node that starts from a snapshot has the same state, and knows the last write of each session.
func TestService_Snapshot(t *testing.T) {
	a := &alone{}
	s, _ := start(t, a, 3)
	write := command{Op: opAppend, Key: "k", Value: []byte("x"), Session: 1, Seq: 1}
	for _, c := range []command{{Op: opSession}, write, write} {
		if _, _, leads, err := s.propose(t.Context(), c); err != nil || !leads {
			t.Fatal(leads, err)
		}
	}
	if _, _, _, err := s.propose(t.Context(), command{Op: opGet}); err != nil { // the snapshot has been taken before
		t.Fatal(err)
	}
	second, _ := start(t, &alone{last: 3}, 1000)
	second.restore(a.snapshot)
	r, _, _, err := second.propose(t.Context(), write)
	if err != nil || !r.Replayed {
		t.Errorf("a repeated write got %+v, %v", r, err)
	}
	r, _, _, err = second.propose(t.Context(), command{Op: opGet, Key: "k"})
	if err != nil || string(r.Value) != "x" {
		t.Errorf("read %q, %v, want x", r.Value, err)
	}
}

// TestService_Resume: a node continues after a restart however Raft has saved the snapshot.
func TestService_Resume(t *testing.T) {
	a := &alone{}
	first, _ := start(t, a, 2)
	for _, c := range []command{{Op: opSession}, {Op: opPut, Key: "k", Value: []byte("x"), Session: 1, Seq: 1}, {Op: opGet}} {
		if _, _, _, err := first.propose(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	var wrapped bytes.Buffer
	if err := gob.NewEncoder(&wrapped).Encode(struct {
		Index int
		Data  []byte
	}{2, a.snapshot}); err != nil {
		t.Fatal(err)
	}
	state := []byte("term, vote and log")
	for name, saved := range map[string][2][]byte{
		"as it is":          {state, a.snapshot},
		"with a header":     {state, wrapped.Bytes()},
		"in the state":      {wrapped.Bytes(), nil},
		"in another coding": {state, []byte(hex.EncodeToString(a.snapshot))},
	} {
		second, _ := start(t, &alone{last: 2}, 1000)
		second.past = first.past
		if err := second.resume(saved[0], saved[1]); err != nil {
			t.Fatal(name, err)
		}
		if r, _, _, err := second.propose(t.Context(), command{Op: opGet, Key: "k"}); err != nil || string(r.Value) != "x" {
			t.Errorf("%s: read %q, %v, want x", name, r.Value, err)
		}
	}
}

func TestService_NothingSaved(t *testing.T) {
	s, _ := start(t, &alone{}, 1000)
	if err := s.resume(nil, nil); err != nil {
		t.Errorf("the first start: %v", err)
	}
	if _, _, _, err := s.propose(t.Context(), command{Op: opGet}); err != nil {
		t.Fatal(err)
	}
	if err := s.resume(nil, nil); err == nil || !strings.Contains(err.Error(), "nothing was saved") {
		t.Errorf("a start with an empty persister after a command: %v", err)
	}
}

// TestDeliver_DuringMake: Raft may send on the apply channel before Make returns.
func TestDeliver_DuringMake(t *testing.T) {
	applyCh, made, got := make(chan message), make(chan struct{}), make(chan int, 2)
	go deliver(applyCh, made, true, func(m message) { got <- m.CommandIndex })
	applyCh <- message{CommandIndex: 1}
	close(made)
	applyCh <- message{CommandIndex: 2}
	close(applyCh)
	if first, second := <-got, <-got; first != 1 || second != 2 {
		t.Errorf("delivered %d and %d", first, second)
	}
}
