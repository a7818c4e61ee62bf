package sleep

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestFor_EndsWithItsTimeOrItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		began := time.Now()
		if err := For(ctx, time.Second); err != nil || time.Since(began) != time.Second {
			t.Errorf("%v after %v", err, time.Since(began))
		}
		if For(ctx, time.Hour) == nil || For(ctx, 0) == nil || time.Since(began) != time.Minute {
			t.Errorf("it must end with the context's error after a minute, not after %v", time.Since(began))
		}
	})
}
