package main

import "testing"

func TestGCPercent(t *testing.T) {
	for _, test := range []struct {
		name          string
		live, scanned uint64
		want          int
	}{
		{"before the first collection", 0, 0, 100},
		{"small heap", 20 << 20, 1 << 20, 100},
		{"medium heap", 96 << 20, 1 << 20, 50},
		{"large heap", 1 << 30, 1 << 20, 25},
		{"large heap with many pointers", 1 << 30, 512 << 20, 100},
	} {
		if got := gcPercent(test.live, test.scanned); got != test.want {
			t.Errorf("%s: GOGC=%d, want %d", test.name, got, test.want)
		}
	}
}
