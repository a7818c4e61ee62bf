package httpclient

import (
	"context"
	"errors"
	"io"
	"net/http"
	"testing"
)

// An error of a write wraps ErrUnknown unless the response proves that the write has no effect.
func TestDo_OutcomeOfResponses(t *testing.T) {
	for name, test := range map[string]struct {
		status  int
		body    string
		cut     bool // the connection ends inside the body
		unknown bool
	}{
		"the node does not know": {status: 504, body: `{"error":"timeout","outcome":"unknown"}`, unknown: true},
		"a gateway gave up":      {status: 504, body: "Gateway Timeout", unknown: true},
		"the body is cut off":    {status: 504, body: `{"error":"time`, cut: true, unknown: true},
		"the node refuses":       {status: 413, body: `{"error":"too_large","outcome":"none"}`},
		"a gateway refuses":      {status: 403, body: "Forbidden"},
	} {
		node := serve(t, func(w http.ResponseWriter, _ *http.Request) {
			if test.cut {
				w.Header().Set("Content-Length", "100")
			}
			w.WriteHeader(test.status)
			_, _ = io.WriteString(w, test.body)
		})
		if _, err := put(t, New([]string{node.URL}, "", nil)); err == nil || errors.Is(err, ErrUnknown) != test.unknown {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestDo_MistakeOfTheCallerHasNoEffect(t *testing.T) {
	node := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the request was sent") })
	c := New([]string{node.URL}, "", nil)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	write := Request{Method: http.MethodPut, Path: KeyPath("k")}
	if _, err := c.Do(cancelled, write); !errors.Is(err, context.Canceled) || errors.Is(err, ErrUnknown) {
		t.Errorf("cancelled: %v", err)
	}
	if _, err := New(nil, "", nil).Do(t.Context(), write); err == nil {
		t.Error("a write without a node succeeded")
	}
	write.Header = http.Header{"Session-Id": {"1\n"}}
	if _, err := c.Do(t.Context(), write); err == nil || errors.Is(err, ErrUnknown) {
		t.Errorf("with an invalid header: %v", err)
	}
}
