package httpclient

import (
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"
)

// frozen returns the URL of a node whose kernel accepts connections that nothing reads.
func frozen(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	return "http://" + listener.Addr().String()
}

// serveAll starts a node whose handler also gets the probes.
func serveAll(t *testing.T, handle http.HandlerFunc) string {
	server := httptest.NewUnstartedServer(handle)
	server.Config.DisableGeneralOptionsHandler = true
	server.Start()
	t.Cleanup(server.Close)
	return server.URL
}

// impatient returns a client that soon leaves a silent node, and keeps trying if a busy machine makes a healthy one look silent.
func impatient(urls ...string) *Client {
	c := New(urls, "", nil)
	c.Silence, c.Patience = 200*time.Millisecond, time.Minute
	return c
}

func TestDo_SkipsAFrozenNode(t *testing.T) {
	t.Parallel()
	stuck := frozen(t)
	follower := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, stuck+r.URL.RequestURI(), http.StatusTemporaryRedirect)
	})
	healthy := serve(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "done") })
	for _, method := range []string{http.MethodGet, http.MethodPut} {
		response, err := impatient(stuck, follower.URL, healthy.URL).Do(t.Context(), Request{Method: method, Path: "/"})
		if err != nil {
			t.Fatalf("%s: %v", method, err)
		}
		_ = response.Body.Close()
		alone := impatient(stuck)
		alone.Patience = 0
		if _, err := alone.Do(t.Context(), Request{Method: method, Path: "/"}); !errors.Is(err, ErrSilent) || !Unreachable(err) {
			t.Errorf("%s without a healthy node: %v", method, err)
		}
	}
}

// freezing returns the URL of a node that freezes after it has received a request and sent the given start of a response.
func freezing(t *testing.T, start string) string {
	var stuck atomic.Bool
	return serveAll(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodOptions && !stuck.Swap(true) && start != "" {
			_, _ = io.WriteString(w, start)
			_ = http.NewResponseController(w).Flush()
		}
		if stuck.Load() {
			<-t.Context().Done()
		}
	})
}

func TestDo_NodeFreezesDuringARequest(t *testing.T) {
	t.Parallel()
	other := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("a write was sent twice") })
	c := impatient(freezing(t, ""), other.URL)
	c.Silence = time.Second // the first probe must succeed
	if _, err := put(t, c); !errors.Is(err, ErrUnknown) || !errors.Is(err, ErrSilent) || Unreachable(err) {
		t.Errorf("a write: %v", err)
	}
	response, err := impatient(freezing(t, "half")).Do(t.Context(), Request{Method: http.MethodGet, Path: "/"})
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if text, err := io.ReadAll(response.Body); string(text) != "half" || !errors.Is(err, ErrSilent) {
		t.Errorf("a download: %q, %v", text, err)
	}
}

// A request may take much longer than Silence while its node answers probes.
func TestDo_WaitsForASlowRequest(t *testing.T) {
	t.Parallel()
	var probes atomic.Int32
	late := make(chan struct{})
	c := impatient(serveAll(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodOptions {
			select {
			case <-late:
			case <-t.Context().Done():
			}
			_, _ = io.WriteString(w, "done")
		} else if probes.Add(1) == 7 {
			close(late)
		}
	}))
	c.Silence = time.Second
	if got, err := put(t, c); got != "done" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}
