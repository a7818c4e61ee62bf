package node

import (
	"fmt"
	"maps"
	"runtime"
	"slices"
	"sync"
	"time"
)

const (
	// The watchdog counts ticks, not time, so a pause of the whole process does not count.
	watchTick = 100 * time.Millisecond
	hangTicks = 50 // longer than callTime, because a Raft may hold its lock during a call

	// handlerCall stands for the calls of all RPC handlers. The lab's tests accept a few that never return, so a hang takes hungHandlers.
	handlerCall  = "an RPC handler"
	hungHandlers = 10

	maxStackBytes = 64 << 20
)

// watchdog notices when calls into Raft no longer return.
type watchdog struct {
	mu      sync.Mutex        // guards the fields below
	waiting map[string]*stall // by the name of the method
	saves   int               // writes to the disk that have not ended
}

// stall is what has happened since a method last returned.
type stall struct{ calls, ticks int }

func newWatchdog() *watchdog { return &watchdog{waiting: map[string]*stall{}} }

// enter notes that a call begins. Call the result when it has returned.
func (w *watchdog) enter(method string) (returned func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.waiting[method] == nil {
		w.waiting[method] = &stall{}
	}
	w.waiting[method].calls++
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.waiting, method)
	}
}

// excuse notes that a write to the disk begins. Raft may wait for it as long as it takes. Call the result when it has ended.
func (w *watchdog) excuse() (ended func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.saves++
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.saves--
		for _, s := range w.waiting {
			s.ticks = 0
		}
	}
}

// tick counts one tick, and returns a method that hangs, or "".
func (w *watchdog) tick() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.saves > 0 {
		return ""
	}
	for _, method := range slices.Sorted(maps.Keys(w.waiting)) {
		s := w.waiting[method]
		if s.ticks++; s.ticks >= hangTicks && (method != handlerCall || s.calls >= hungHandlers) {
			return method
		}
	}
	return ""
}

// watch ends the process when Raft hangs. It prints the stacks of all goroutines, and then where those in the lab's folder wait.
func (w *watchdog) watch(folder string) {
	for range time.Tick(watchTick) {
		if method := w.tick(); method != "" {
			stacks := make([]byte, maxStackBytes)
			stacks = stacks[:runtime.Stack(stacks, true)]
			fmt.Printf("\n%s\n", stacks)
			fail("Raft hangs: %s has not returned for %v. %s", method, hangTicks*watchTick, waits(string(stacks), folder))
		}
	}
}
