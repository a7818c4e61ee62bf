package sleep

import (
	"context"
	"time"
)

// For returns after d, or when the context ends. It returns the context's error.
func For(ctx context.Context, d time.Duration) error {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}
