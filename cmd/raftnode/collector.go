package main

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	defaultGCPercent = 100
	minGCPercent     = 25
	minGarbageBytes  = 48 << 20 // a heap below this size keeps Go's default
	garbagePerScan   = 4        // bytes of garbage allowed for each byte that the collector must scan for pointers
)

// tuneCollector adjusts the garbage collector to the heap until ctx ends. It does nothing if the user has set GOGC.
func tuneCollector(ctx context.Context) {
	if os.Getenv("GOGC") != "" {
		return
	}
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}}
	ticks := time.Tick(time.Second)
	for current := defaultGCPercent; ; {
		select {
		case <-ticks:
		case <-ctx.Done():
			return
		}
		metrics.Read(heap)
		if next := gcPercent(heap[0].Value.Uint64(), heap[1].Value.Uint64()); next != current {
			debug.SetGCPercent(next)
			current = next
		}
	}
}

// gcPercent chooses the value of GOGC. By default, Go lets the heap double between two collections. The key-value store has few
// pointers to scan even when it holds much data, so running the collector more often costs little time and saves much memory.
func gcPercent(liveBytes, scannedBytes uint64) int {
	garbage := max(minGarbageBytes, garbagePerScan*scannedBytes)
	if garbage >= liveBytes {
		return defaultGCPercent
	}
	return max(minGCPercent, int(100*garbage/liveBytes))
}
