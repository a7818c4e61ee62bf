package runner

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/system"
)

func TestBestEffort_WaitsAsLongAsStartsTake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := bestEffort{run: &run{o: Options{System: &system.System{}}}, longestStart: 5 * time.Second}
		for _, c := range []struct {
			limit, takes time.Duration
			ready        bool
		}{
			{time.Second, 6 * time.Second, true},
			{time.Second, time.Minute, false},
			{0, time.Minute, true},
			{time.Second, time.Minute, true},
		} {
			err := b.start(t.Context(), c.limit, b.longestStart, func(ctx context.Context) error { return sleep.For(ctx, c.takes) })
			if (err == nil) != c.ready {
				t.Errorf("%+v: %v", c, err)
			}
		}
	})
}

func TestBestEffort_TakesTheStartOfTheServiceItself(t *testing.T) {
	sys := &system.System{Roles: system.Roles{{Name: "api"}, {Name: "db"}, {Name: "mail"}}}
	b := bestEffort{run: &run{o: Options{System: sys}}, longestStart: time.Minute}
	services := map[string]steady.Service{"api": {Start: time.Second}, "db": {Start: 9 * time.Second}}
	for nodes, want := range map[string]time.Duration{"api": time.Second, "db api": 9 * time.Second, "api mail": time.Minute, "": time.Minute} {
		if got := b.startOf(strings.Fields(nodes), services); got != want {
			t.Errorf("%q: got %v, want %v", nodes, got, want)
		}
	}
}
