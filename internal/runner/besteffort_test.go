package runner

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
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
			if err := b.start(t.Context(), c.limit, func(ctx context.Context) error { return sleep.For(ctx, c.takes) }); (err == nil) != c.ready {
				t.Errorf("%+v: %v", c, err)
			}
		}
	})
}
