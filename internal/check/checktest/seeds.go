package checktest

import "testing"

// Seeds returns how many seeds a property test tries: all of them, or a quarter in the quick suite.
func Seeds(all uint64) uint64 {
	if testing.Short() {
		return (all + 3) / 4
	}
	return all
}
