package random

import (
	"fmt"

	"whitewater/pkg/chaos/stream"
)

// Hash is the name of the function behind Draw. If the function changes, the name must change.
const Hash = "whitewater-fnv1a64-splitmix64-v1"

// Key identifies a decision. For a message fault, N is the number of the message (see fault.Ordinal). For a toxic, N is the number of the
// connection on its link, from 1.
type Key struct {
	Purpose string // separates independent decisions about one message: "fate" (does the fault apply?), "jitter", …
	Fault   string
	Link    string
	Dir     stream.Direction
	Method  string
	N       uint64
}

// Draw returns a number in [0, 1) that depends only on the seed and the key.
func Draw(seed uint64, k Key) float64 {
	h := fnvWord(fnvOffset, seed)
	for _, s := range [...]string{k.Purpose, k.Fault, k.Link, k.Dir.String(), k.Method} {
		h = fnvWord(h, uint64(len(s))) // lengths keep ("a", "bc") and ("ab", "c") apart
		for i := range len(s) {
			h = (h ^ uint64(s[i])) * fnvPrime
		}
	}
	return float64(splitmix(fnvWord(h, k.N))>>11) / (1 << 53)
}

const (
	fnvOffset = 14695981039346656037
	fnvPrime  = 1099511628211
)

// fnvWord adds the eight bytes of w to the hash, the lowest first.
func fnvWord(h, w uint64) uint64 {
	for range 8 {
		h = (h ^ w&0xff) * fnvPrime
		w >>= 8
	}
	return h
}

// splitmix improves the high bits, which are weak in FNV (Steele, Lea, Flood 2014).
func splitmix(z uint64) uint64 {
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// String returns k on one line.
func (k Key) String() string {
	return fmt.Sprintf("%s %s %s %s %s #%d", k.Purpose, k.Fault, k.Link, k.Dir, k.Method, k.N)
}
