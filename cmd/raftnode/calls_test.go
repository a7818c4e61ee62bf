package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"whitewater/pkg/kv/client"
)

// client returns a client of the nodes that run now.
func (c *cluster) client() (*client.Client, context.Context) {
	c.t.Helper()
	var addresses []string
	for _, id := range slices.Sorted(maps.Keys(c.nodes)) {
		addresses = append(addresses, strings.TrimPrefix(c.nodes[id].http, "http://"))
	}
	made, err := client.New(client.Options{Addresses: addresses})
	if err != nil {
		c.t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	c.t.Cleanup(func() { cancel(); made.Close() })
	return made, ctx
}

// The client protocol does what HTTP does, on the same port.
func TestCalls_SameAsHTTP(t *testing.T) {
	t.Parallel()
	c := newCluster(t, stableLeader()...)
	calls, ctx := c.client()
	first, err := calls.CompareAndSet(ctx, "k", 0, []byte("a"))
	if err != nil {
		t.Fatal(err)
	}
	second, err := calls.Append(ctx, "k", []byte("b"))
	if err != nil || second <= first {
		t.Fatalf("revision %d after %d, %v", second, first, err)
	}
	for id := range c.nodes {
		if _, text := c.want(id, "GET", "/v1/kv/k", "", 200); text != "ab" {
			t.Errorf("%s returns %q by HTTP", id, text)
		}
	}
	if _, err := calls.CompareAndSet(ctx, "k", first, nil); !errors.Is(err, client.ErrConflict) {
		t.Errorf("with the old revision: %v", err)
	}
	if err := calls.Delete(ctx, "k", first); !errors.Is(err, client.ErrConflict) {
		t.Errorf("delete with the old revision: %v", err)
	}
	if err := calls.Delete(ctx, "k", second); err != nil {
		t.Error(err)
	}
	if _, err := calls.Get(ctx, "k"); !errors.Is(err, client.ErrNotFound) {
		t.Errorf("after its deletion: %v", err)
	}
	if _, err := calls.Put(ctx, "", nil); err == nil || !strings.Contains(err.Error(), "the key is empty") {
		t.Errorf("without a key: %v", err)
	}
	if _, err := calls.Put(ctx, "large", make([]byte, 1<<20+1)); err == nil || !strings.Contains(err.Error(), "at most 1048576") {
		t.Errorf("with a large value: %v", err)
	}
}

// A leader is killed and another stopped while sessions append to one key. Each append takes effect once, and in order.
func TestCalls_SessionsAppendOnce(t *testing.T) {
	t.Parallel()
	const sessions = 4
	c := newCluster(t)
	calls, ctx := c.client()
	var done atomic.Bool
	var appended [sessions]int
	var clients sync.WaitGroup
	for i := range appended {
		session, err := calls.NewSession(ctx)
		if err != nil {
			t.Fatal(err)
		}
		clients.Go(func() {
			for ; !done.Load(); appended[i]++ {
				if _, err := session.Append(ctx, "k", fmt.Appendf(nil, "%d.%d ", i, appended[i])); err != nil {
					t.Errorf("session %d: %v", i, err)
					return
				}
			}
		})
	}
	for _, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM} { // a third would leave none of the addresses that the client has
		leader, _ := c.leader("n1")
		if _, err := c.nodes[leader].stop(signal); err != nil {
			t.Error(err)
		}
		if _, err := calls.Put(ctx, "other", nil); err != nil && !errors.Is(err, client.ErrOutcomeUnknown) {
			t.Error(err)
		}
		c.start(leader)
	}
	done.Store(true)
	clients.Wait()
	item, err := calls.Get(ctx, "k")
	if err != nil {
		t.Fatal(err)
	}
	var next [sessions]int
	for _, text := range strings.Fields(string(item.Value)) {
		var i, n int
		if _, err := fmt.Sscanf(text, "%d.%d", &i, &n); err != nil || n != next[i] {
			t.Fatalf("found %s, want %d.%d (%v)", text, i, next[i], err)
		}
		next[i]++
	}
	if next != appended {
		t.Errorf("found %v appends, want %v", next, appended)
	}
}

// A client in another language, without a library.
func TestCalls_Python(t *testing.T) {
	t.Parallel()
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skipf("needs python3: %v", err)
	}
	c := newCluster(t, stableLeader()...)
	for id, p := range c.nodes {
		c.want(id, "GET", "/readyz", "", 200)
		output, err := exec.Command(python, "../../pkg/kv/client/testdata/client.py", strings.TrimPrefix(p.http, "http://"), "k", id).CombinedOutput()
		if err != nil || !strings.Contains(string(output), "'Value': b'"+id+"'") {
			t.Errorf("%s: %v: %s", id, err, output)
		}
	}
}

// A plain write to a frozen leader ends once another node leads, and the next one goes there.
func TestCalls_FrozenLeader(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for an election")
	}
	t.Parallel()
	c := newCluster(t)
	calls, ctx := c.client()
	leader, _ := c.leader("n1")
	if _, err := calls.Put(ctx, "k", nil); err != nil && !errors.Is(err, client.ErrOutcomeUnknown) {
		t.Fatal(err)
	}
	must(t, c.nodes[leader].cmd.Process.Signal(syscall.SIGSTOP))
	_, err := syscall.Wait4(c.nodes[leader].cmd.Process.Pid, new(syscall.WaitStatus), syscall.WUNTRACED, nil)
	must(t, err)
	for {
		_, err := calls.Put(ctx, "k", nil)
		if err == nil {
			return
		}
		if ctx.Err() != nil || !errors.Is(err, client.ErrOutcomeUnknown) {
			t.Fatal(err)
		}
	}
}
