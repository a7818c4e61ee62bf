package action

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"whitewater/internal/system"
)

type fakeAsker struct{}

func (fakeAsker) Close() {}

func (fakeAsker) Ask(_ context.Context, _, text string) (map[string]any, error) {
	if text == "fail" {
		return nil, errors.New("already initialized")
	}
	return map[string]any{"status": "fine", "count": 2}, nil
}

func TestMake_Asks(t *testing.T) {
	caller := Caller{Asker: fakeAsker{}, Limit: time.Minute, Log: slog.New(slog.DiscardHandler)}
	for _, c := range []struct {
		ask, ok string
		want    bool
	}{
		{"x", "", true},
		{"x", "count == 2 && json.count == 2", true},
		{"x", "count == 3", false},
		{"fail", "", false},
		{"fail", `status == 0 || body contains "already"`, true},
	} {
		if _, err := caller.Make(t.Context(), system.Call{Ask: c.ask, OK: c.ok}, false); (err == nil) != c.want {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
