package kv

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// openSession creates a session and returns its id.
func (n *node) openSession(t *testing.T) string {
	t.Helper()
	var created struct{ Session string }
	if err := json.Unmarshal([]byte(want(t, n.do("POST", "/v1/sessions", ""), 201, "")), &created); err != nil {
		t.Fatal(err)
	}
	return created.Session
}

func (n *node) appendIn(session string, sequence int, token string) *http.Response {
	return n.do("POST", "/v1/kv/k?op=append", token, "Session-Id", session, "Session-Seq", strconv.Itoa(sequence))
}

func TestSession_RepeatHasNoSecondEffect(t *testing.T) {
	n := newNode(t, Options{})
	id := n.openSession(t)
	first := n.appendIn(id, 1, "x")
	body := want(t, first, 200, `"revision":2`)
	for range 3 {
		again := n.appendIn(id, 1, "x")
		if got := want(t, again, 200, ""); got != body {
			t.Errorf("the repeated write got %s, the first one %s", got, body)
		}
		if again.Header.Get("Session-Replayed") != "true" || first.Header.Get("Session-Replayed") != "" {
			t.Error("only repeated writes may have Session-Replayed")
		}
	}
	want(t, n.do("GET", "/v1/kv/k", ""), 200, "x")
	want(t, n.appendIn(id, 1, "y"), 422, "sequence_reused")
	want(t, n.appendIn(id, 3, "z"), 200, "")
	if body := want(t, n.appendIn(id, 2, "y"), 409, "sequence_too_old"); !strings.Contains(body, `"outcome":"unknown"`) {
		t.Error(body)
	}
	if got := text(t, n.do("GET", "/v1/kv/k", "")); got != "xz" {
		t.Errorf("value %q, want xz", got)
	}
}

// The session also stores a failed condition: the repeated write must not take effect because the key has changed.
func TestSession_RepeatOfARefusal(t *testing.T) {
	n := newNode(t, Options{})
	id := n.openSession(t)
	create := func() *http.Response {
		return n.do("PUT", "/v1/kv/k", "v", "If-None-Match", "*", "Session-Id", id, "Session-Seq", "1")
	}
	want(t, n.do("PUT", "/v1/kv/k", "there"), 200, "")
	want(t, create(), 412, `"revision":2`)
	want(t, n.do("DELETE", "/v1/kv/k", ""), 200, "")
	again := create()
	want(t, again, 412, `"revision":2`)
	if again.Header.Get("Session-Replayed") != "true" {
		t.Error("Session-Replayed is missing")
	}
}

func TestSession_Ends(t *testing.T) {
	now := time.UnixMilli(1000)
	n := newNode(t, Options{SessionTTL: time.Second, MaxSessions: 1, Now: func() time.Time { return now }})
	id := n.openSession(t)
	want(t, n.do("POST", "/v1/sessions", ""), 503, "all 1 sessions are in use")
	now = now.Add(2 * time.Second)
	clock := &n.machine.clock
	clock.mu.Lock()
	clock.setAt = clock.setAt.Add(-2 * time.Second) // as if two seconds had passed
	clock.mu.Unlock()
	want(t, n.appendIn(id, 1, "x"), 410, "session_expired")
	id = n.openSession(t)
	want(t, n.do("DELETE", "/v1/sessions/"+id, ""), 200, "")
	want(t, n.appendIn(id, 1, "x"), 410, "session_expired")
}

// A repeated write waits for the first one in flight and gets its result.
func TestSession_RepeatInFlight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, Options{RequestTimeout: 250 * time.Millisecond})
		id := n.openSession(t)
		n.replica.change(func() { n.replica.held = true })
		want(t, n.appendIn(id, 1, "x"), 504, "timeout")
		if body := want(t, n.appendIn(id, 1, "x"), 409, "in_flight"); !strings.Contains(body, `"outcome":"unknown"`) {
			t.Error(body)
		}
		want(t, n.appendIn(id, 2, "y"), 409, "in_flight") // another write of the session
		if got := len(n.replica.Entries(1, 10)); got != 2 {
			t.Errorf("%d entries, want 2: the session and one append", got)
		}
		n.replica.change(func() { n.replica.held = false })
		again := n.appendIn(id, 1, "x")
		want(t, again, 200, `"index":2`)
		if again.Header.Get("Session-Replayed") != "true" {
			t.Error("Session-Replayed is missing")
		}
		want(t, n.do("GET", "/v1/kv/k", ""), 200, "x")
	})
}

// Many clients send each append several times concurrently. Each token must appear once, in the order of its client.
func TestSession_ExactlyOnceUnderConcurrency(t *testing.T) {
	const clients, writes, repeats = 8, 20, 3
	n := newNode(t, Options{})
	var all sync.WaitGroup
	for client := range clients {
		id := n.openSession(t)
		all.Go(func() {
			for sequence := 1; sequence <= writes; sequence++ {
				var same sync.WaitGroup
				for range repeats {
					same.Go(func() {
						if resp := n.appendIn(id, sequence, fmt.Sprintf("%d.%d ", client, sequence)); resp.StatusCode != 200 {
							t.Errorf("status %d", resp.StatusCode)
						}
					})
				}
				same.Wait()
			}
		})
	}
	all.Wait()
	seen := map[string]int{}
	for _, token := range strings.Fields(text(t, n.do("GET", "/v1/kv/k", ""))) {
		client, sequence, _ := strings.Cut(token, ".")
		seen[client]++
		if sequence != strconv.Itoa(seen[client]) {
			t.Fatalf("client %s: token %s is at position %d", client, token, seen[client])
		}
	}
	for client := range clients {
		if got := seen[strconv.Itoa(client)]; got != writes {
			t.Errorf("client %d: %d tokens, want %d", client, got, writes)
		}
	}
}

// A new leader has not applied any command yet, and its wall clock is two hours ahead. Its first write must not expire a session.
func TestSession_SurvivesLeaderThatHasAppliedNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, Options{SessionTTL: time.Hour, Now: func() time.Time { return time.Now().Add(2 * time.Hour) }})
		create := n.newSession()
		create.Time = timestampOf(time.Now())
		n.replica.change(func() { n.replica.held = true })
		if _, err := n.replica.Propose(create.Encode()); err != nil {
			t.Fatal(err)
		}
		n.replica.change(func() { n.replica.state.Term++ })
		early := n.do("PUT", "/v1/kv/other", "x")
		n.replica.change(func() { n.replica.held = false })
		synctest.Wait()
		want(t, n.appendIn("1", 1, "x"), 200, "")
		want(t, early, 503, `"outcome":"none"`)
	})
}

// Neither a write nor its repeat keeps waiting after the client has disconnected.
func TestSession_ClientDisconnects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t, Options{})
		id := n.openSession(t)
		n.replica.change(func() { n.replica.held = true })
		for _, attempt := range []string{"write", "repeat"} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			r := httptest.NewRequestWithContext(ctx, "PUT", "/v1/kv/k", strings.NewReader("x"))
			r.Header = http.Header{"Session-Id": {id}, "Session-Seq": {"1"}}
			began := time.Now()
			n.ServeHTTP(httptest.NewRecorder(), r)
			if waited := time.Since(began); waited != time.Second {
				t.Errorf("the %s waited for %v, want 1s", attempt, waited)
			}
		}
	})
}
