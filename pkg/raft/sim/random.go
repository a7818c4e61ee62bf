package sim

import (
	"hash/fnv"
	"math/rand/v2"
	"time"
)

// stream returns a random source for one purpose, so that the draws of one link, disk or node do not depend on another.
func stream(seed uint64, purpose string, number uint64) *rand.Rand {
	h := fnv.New64a()
	h.Write([]byte(purpose))
	return rand.New(rand.NewPCG(seed, h.Sum64()^number*0x9e3779b97f4a7c15))
}

// upTo draws a duration in [0, most].
func upTo(r *rand.Rand, most time.Duration) time.Duration {
	if most <= 0 {
		return 0
	}
	return time.Duration(r.Int64N(int64(most) + 1))
}

// between draws a duration in [least, most].
func between(r *rand.Rand, least, most time.Duration) time.Duration {
	return least + upTo(r, most-least)
}

// one draws one of the values.
func one[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// digest is a hash of everything that happened.
type digest uint64

func (d *digest) add(values ...uint64) {
	h := uint64(*d)
	for _, v := range values {
		h ^= v
		h *= 0x9fb21c651e98df25
		h ^= h >> 32
	}
	*d = digest(h)
}
