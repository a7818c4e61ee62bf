package main

import (
	"runtime"
	"runtime/debug"
	"testing"
	"time"
)

func TestLimitHeapGrowth(t *testing.T) {
	before := debug.SetGCPercent(100)
	state := make([]byte, 65<<20)
	runtime.GC()
	ticks := make(chan time.Time, 1)
	ticks <- time.Now()
	close(ticks)
	limitHeapGrowth(ticks)
	runtime.KeepAlive(state)
	if large, small := debug.SetGCPercent(before), gcPercent(1<<20); large != 50 || small != 100 {
		t.Errorf("GOGC is %d for a large heap and %d for a small one, want 50 and 100", large, small)
	}
}
