package kv

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestDeadlines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := deadlines{timeout: time.Second}
		contexts := map[context.Context]bool{}
		for range 100 {
			ctx := d.after(time.Now())
			contexts[ctx] = true
			if at, _ := ctx.Deadline(); time.Until(at) < time.Second || time.Until(at) > 1010*time.Millisecond {
				t.Errorf("a request gets %v, want 1s to 1.01s", time.Until(at))
			}
			time.Sleep(time.Millisecond)
		}
		if len(contexts) != 10 {
			t.Errorf("%d timers in 100 ms, want 10", len(contexts))
		}
	})
}
