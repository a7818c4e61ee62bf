package httpclient

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/socket"
)

const token bearer.Token = "a-token-for-the-tests"

// serve starts a node that answers with handle.
func serve(t *testing.T, handle http.HandlerFunc) *httptest.Server {
	server := httptest.NewServer(handle)
	t.Cleanup(server.Close)
	return server
}

// closed returns the URL of a node that has ended. The port stays reserved, so that no other server gets it.
func closed(t *testing.T) string {
	t.Helper()
	port, err := socket.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = port.Close() })
	return "http://" + port.Addr().String()
}

func put(t *testing.T, c *Client) (string, error) {
	t.Helper()
	response, err := c.Do(t.Context(), Request{Method: http.MethodPut, Path: KeyPath("a/b"), Body: []byte("v")})
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return string(text), err
}

// The leader gets the token and the body, also after a redirect. Nodes that cannot be reached are skipped.
func TestDo_FollowsToTheLeader(t *testing.T) {
	leader := serve(t, func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil || !token.Allows(r) {
			t.Errorf("the leader got %v, %v", r.Header, err)
		}
		_, _ = io.WriteString(w, r.Method+" "+r.URL.EscapedPath()+" "+string(body))
	})
	follower := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, leader.URL+r.URL.RequestURI(), http.StatusTemporaryRedirect)
	})
	if got, err := put(t, New([]string{closed(t), follower.URL}, token, nil)); err != nil || got != "PUT /v1/kv/a%2Fb v" {
		t.Errorf("got %q, %v", got, err)
	}
}

// A request is repeated while it has no effect: when the leader has just ended, when there is none, and when its disk is full.
func TestDo_WaitsForALeader(t *testing.T) {
	gone := closed(t)
	var requests atomic.Int32
	node := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch requests.Add(1) {
		case 1:
			http.Redirect(w, r, gone+r.URL.RequestURI(), http.StatusTemporaryRedirect)
		case 2:
			w.WriteHeader(http.StatusServiceUnavailable)
			_, _ = io.WriteString(w, `{"error":"no_leader","message":"no leader is known","outcome":"none"}`)
		case 3:
			w.WriteHeader(http.StatusInsufficientStorage)
			_, _ = io.WriteString(w, `{"error":"disk_full","message":"the leader's disk is nearly full","outcome":"none"}`)
		default:
			_, _ = io.WriteString(w, "done")
		}
	})
	if got, err := put(t, New([]string{node.URL}, "", nil)); err != nil || got != "done" {
		t.Errorf("got %q, %v", got, err)
	}
}

// A node that is cut off from the others does not keep a client from the leader.
func TestDo_LeavesAnIsolatedNode(t *testing.T) {
	isolated := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(w, `{"error":"no_leader","message":"no leader is known","outcome":"none"}`)
	})
	leader := serve(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "done") })
	if got, err := put(t, New([]string{isolated.URL, closed(t), leader.URL}, "", nil)); err != nil || got != "done" {
		t.Errorf("got %q, %v", got, err)
	}
	alone := New([]string{isolated.URL, closed(t)}, "", nil)
	alone.Patience = 0
	if _, err := put(t, alone); err == nil || err.Error() != "no leader is known" {
		t.Errorf("without the leader: %v", err)
	}
}

// A request that may have taken effect is not repeated, and the error says so.
func TestDo_UnknownOutcome(t *testing.T) {
	var requests atomic.Int32
	broken := serve(t, func(http.ResponseWriter, *http.Request) {
		requests.Add(1)
		panic(http.ErrAbortHandler)
	})
	if _, err := put(t, New([]string{broken.URL}, "", nil)); !errors.Is(err, ErrUnknown) || Unreachable(err) {
		t.Errorf("a broken connection: %v", err)
	}
	late := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusGatewayTimeout)
		_, _ = io.WriteString(w, `{"error":"timeout","message":"entry 7 was not committed before the timeout","outcome":"unknown"}`)
	})
	_, err := put(t, New([]string{late.URL}, "", nil))
	if refused, ok := errors.AsType[*Error](err); !ok || refused.Code != "timeout" || refused.Outcome != "unknown" {
		t.Errorf("a timeout: %v", err)
	}
	if requests.Load() != 2 {
		t.Errorf("%d requests, want 2", requests.Load())
	}
}

// The token does not leave TLS.
func TestDo_StaysEncrypted(t *testing.T) {
	plain := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the token was sent without TLS") })
	secure := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, plain.URL+r.URL.RequestURI(), http.StatusTemporaryRedirect)
	}))
	defer secure.Close()
	c := New([]string{secure.URL}, token, secure.Client().Transport.(*http.Transport).TLSClientConfig)
	if _, err := put(t, c); err == nil {
		t.Error("it followed a redirect to http")
	}
}

func TestDo_NoNode(t *testing.T) {
	if _, err := put(t, New([]string{closed(t), closed(t)}, "", nil)); !Unreachable(err) {
		t.Errorf("got %v", err)
	}
}
