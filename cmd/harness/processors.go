package main

import (
	"os"
	"runtime"
	"runtime/debug"
	"strconv"
)

// shareProcessors tunes Go's runtime if more clusters of raftnode run at once than the host has processors. It leaves alone what the
// user has set in the environment. The nodes and the proxies inherit the variables that it sets.
func shareProcessors(clusters int) error {
	const roomyGC = 400 // the heaps are small
	if clusters <= runtime.GOMAXPROCS(0) || os.Getenv("GOMAXPROCS") != "" {
		return nil
	}
	// The disk model waits in system calls, and reports take long to write. With few threads, these stall the clients of all clusters.
	runtime.GOMAXPROCS(2 * clusters)
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(roomyGC)
		if err := os.Setenv("GOGC", strconv.Itoa(roomyGC)); err != nil {
			return err
		}
	}
	return os.Setenv("GOMAXPROCS", "1") // a node's further threads would only spin on the processors that the others need
}
