package main

import (
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// limitHeapGrowth adapts the garbage collector to the size of the heap at each tick. By default Go lets the heap
// double between two collections, which wastes much memory when most of the heap is the state.
func limitHeapGrowth(ticks <-chan time.Time) {
	live, current := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, gcPercent(0)
	for range ticks {
		metrics.Read(live)
		if percent := gcPercent(live[0].Value.Uint64()); percent != current {
			debug.SetGCPercent(percent)
			current = percent
		}
	}
}

// gcPercent returns the value of GOGC for a heap with this many live bytes. A small heap keeps Go's default, because more
// collections would save little.
func gcPercent(live uint64) int {
	if live > 64<<20 {
		return 50
	}
	return 100
}
