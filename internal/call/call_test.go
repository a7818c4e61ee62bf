package call

import (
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

	"whitewater/pkg/harness/system"
)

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
	s := Caller{Limit: time.Minute, Log: slog.New(slog.DiscardHandler)}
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
