package load

import (
	"iter"
	"math/bits"
)

// numbers is a set of numbers from 0 that lie close together. It takes one bit for each.
type numbers []uint64

func (s *numbers) add(n int) {
	for len(*s) <= n/64 {
		*s = append(*s, 0)
	}
	(*s)[n/64] |= 1 << (n % 64)
}

// all returns the numbers in ascending order.
func (s numbers) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, word := range s {
			for ; word != 0; word &= word - 1 {
				if !yield(64*i + bits.TrailingZeros64(word)) {
					return
				}
			}
		}
	}
}
