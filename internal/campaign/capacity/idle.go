package capacity

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// Busy returns for how long all processors of the tightest limit have worked so far; 0 where that cannot be seen.
func (h Host) Busy() time.Duration {
	cpus, _ := h.pools()
	if len(cpus) == 0 {
		return 0
	}
	tightest := slices.MinFunc(cpus, func(a, b pool) int { return cmp.Compare(a.size, b.size) })
	return time.Duration(tightest.used / tightest.size * float64(time.Second))
}

// AwaitIdle returns when half of each limit on processors has been unused for some seconds, and half of each limit on memory is free.
// Where that cannot be seen, it returns only with the context's error.
func (h Host) AwaitIdle(ctx context.Context) error {
	const period = 3 * time.Second
	before, _ := h.pools()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(period):
		}
		cpus, memory := h.pools()
		idle := slices.EqualFunc(before, cpus, func(a, b pool) bool { return b.used-a.used < period.Seconds()*b.size/2 })
		if idle && len(cpus) > 0 && len(memory) > 0 && !slices.ContainsFunc(memory, func(p pool) bool { return p.used > p.size/2 }) {
			return nil
		}
		before = cpus
	}
}
