package workload

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
	"sync"

	"whitewater/pkg/harness/load"
)

// hotKeys are the keys that all clients of a load use at a time, chosen as by Elle: each is half as likely as the one before, and is
// replaced after a number of writes.
type hotKeys struct {
	mostWrites int

	mu     sync.Mutex // guards the fields below
	keys   []int
	writes []int
	next   int
}

func newHotKeys(o load.Options) *hotKeys {
	count := cmp.Or(o.Keys, 10)
	h := &hotKeys{mostWrites: cmp.Or(o.MaxWritesPerKey, 16), writes: make([]int, count), next: count}
	for key := range count {
		h.keys = append(h.keys, key)
	}
	return h
}

func (h *hotKeys) draw(r *rand.Rand, forWrite bool) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := bits.TrailingZeros64(r.Uint64()) % len(h.keys)
	if !forWrite {
		return h.keys[i]
	}
	if h.writes[i] == h.mostWrites {
		h.keys[i], h.writes[i], h.next = h.next, 0, h.next+1
	}
	h.writes[i]++
	return h.keys[i]
}

// hottest returns the most likely keys.
func (h *hotKeys) hottest(count int) []int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.keys[:min(count, len(h.keys))])
}
