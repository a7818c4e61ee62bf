package action

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/system"
)

type oneHost struct{ host host.Host }

func (o oneHost) Host(string) host.Host { return o.host }

func TestMake(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, _ := strconv.Atoi(r.URL.Path[1:])
		w.Header().Set("Location", "/200")
		w.WriteHeader(status)
		body, _ := io.ReadAll(r.Body)
		fmt.Fprint(w, string(body))
	}))
	defer server.Close()
	post := func(status int) string { return fmt.Sprintf("POST %s/%d", server.URL, status) }
	type texts = map[string]string
	id := texts{"id": "json.id"}
	s := Caller{Hosts: oneHost{&local.Host{}}, Limit: time.Minute, Log: slog.New(slog.DiscardHandler)}
	for _, c := range []struct {
		name      string
		call      system.Call
		redirects bool
		want      string
		saved     texts
	}{
		{"an id of 64 bits", system.Call{Send: post(200), Body: `{"id": 18446744073709551615}`, Save: id}, false, "ok", texts{"id": "18446744073709551615"}},
		{"nothing to save", system.Call{Send: post(200), Body: `{}`, Save: id}, false, "again", nil},
		{"an error", system.Call{Send: post(503)}, false, "again", nil},
		{"not complete", system.Call{Send: post(202), OK: "status == 200"}, false, "again", nil},
		{"done before", system.Call{Send: post(400), Body: "exists", OK: `body contains "exists"`}, false, "ok", nil},
		{"refused", system.Call{Send: post(400), Refused: "status == 400"}, false, "refused", nil},
		{"a redirect", system.Call{Send: post(307), Refused: "status == 307"}, true, "ok", nil},
		{"a forbidden redirect", system.Call{Send: post(307), Refused: "status == 307"}, false, "refused", nil},
		{"a redirect that would drop the method", system.Call{Send: post(302)}, true, "again", nil},
		{"a command", system.Call{Run: []string{"echo", `{"id": 7}`}, Save: id}, false, "ok", texts{"id": "7"}},
		{"a command that fails", system.Call{Run: []string{"false"}}, false, "again", nil},
	} {
		saved, err := s.Make(t.Context(), c.call, c.redirects)
		got := "again"
		if _, refused := errors.AsType[*Refusal](err); refused {
			got = "refused"
		} else if err == nil {
			got = "ok"
		}
		if got != c.want || !maps.Equal(saved, c.saved) {
			t.Errorf("%s: %s (%v), saved %v; want %s, %v", c.name, got, err, saved, c.want, c.saved)
		}
	}
}

func TestRepeat(t *testing.T) {
	c := Caller{Hosts: oneHost{&local.Host{}}, Limit: time.Minute, Log: slog.New(slog.DiscardHandler)}
	for codes, want := range map[string]string{ // the exit code of each attempt; with -, no node can be called
		"0": "ok", "-10": "ok after a failure", "-2": "refused", "12": "refused after a failure", "1": "ended after a failure", "-": "ended",
	} {
		ctx, cancel := context.WithCancel(t.Context())
		tried, err := c.Repeat(ctx, 0, false, func(attempt int) (system.Call, error) {
			if attempt >= len(codes) {
				cancel()
			} else if code := codes[attempt : attempt+1]; code != "-" {
				return system.Call{On: "n1", Run: []string{"sh", "-c", "exit " + code}, Refused: "status == 2"}, nil
			}
			return system.Call{}, nil
		})
		cancel()
		got := map[error]string{nil: "ok", context.Canceled: "ended"}[err]
		if _, refused := errors.AsType[*Refusal](err); refused {
			got = "refused"
		}
		if tried.Failed != nil {
			got += " after a failure"
		}
		if got != want {
			t.Errorf("%s: %s (%v), want %s", codes, got, err, want)
		}
	}
}
