package node

import "testing"

// hangsWithin returns the first method that hangs within a number of ticks.
func hangsWithin(w *watchdog, ticks int) string {
	for range ticks {
		if method := w.tick(); method != "" {
			return method
		}
	}
	return ""
}

func TestWatchdog_FindsACallThatDoesNotReturn(t *testing.T) {
	w := newWatchdog()
	returned := w.enter("Start")
	if method := hangsWithin(w, hangTicks-1); method != "" {
		t.Fatalf("%s hangs too early", method)
	}
	returned()
	w.enter("GetState")
	if method := hangsWithin(w, hangTicks); method != "GetState" {
		t.Errorf("%q hangs, want GetState", method)
	}
}

func TestWatchdog_WaitsForTheDisk(t *testing.T) {
	w := newWatchdog()
	w.enter("GetState")
	hangsWithin(w, hangTicks-1)
	ended := w.excuse()
	during := hangsWithin(w, 10*hangTicks)
	ended()
	if after := hangsWithin(w, hangTicks-1); during != "" || after != "" {
		t.Errorf("%q hangs during a save, and %q right after it", during, after)
	}
}

func TestWatchdog_AcceptsAFewBlockedHandlers(t *testing.T) {
	w := newWatchdog()
	for range hungHandlers - 1 {
		w.enter(handlerCall)
	}
	if method := hangsWithin(w, 10*hangTicks); method != "" {
		t.Fatalf("%s hangs", method)
	}
	w.enter(handlerCall)
	if method := w.tick(); method != handlerCall {
		t.Errorf("%q hangs, want the handlers", method)
	}
}

func TestWaits(t *testing.T) {
	const locked = "goroutine 8 [sync.Mutex.Lock, 1 minutes]:\nsync.(*Mutex).Lock(...)\n\t/go/src/sync/mutex.go:46\n" +
		"6.5840/raft.(*Raft).lock(0xc0)\n\t/my lab/raft/util.go:9 +0x1\n6.5840/raft.(*Raft).Start(0xc0, {0x1, 0x2})\n\t/my lab/raft/raft.go:70 +0x1\n\n"
	const dump = locked + locked +
		"goroutine 9 [chan send]:\n6.5840/raft.(*Raft).apply.func1()\n\t/my lab/raft/raft.go:120 +0x1\n" +
		"created by 6.5840/raft.Make in goroutine 1\n\t/my lab/raft/raft.go:30 +0x1\n\n" +
		"goroutine 1 [chan receive]:\nwhitewater/node.Run()\n\t/tmp/node/main.go:60 +0x1\n"
	const want = "Its goroutines: apply.func1 (raft.go:120) waits to send on a channel; " +
		"lock (util.go:9) called by Start (raft.go:70) waits for a lock (2 goroutines)"
	if got := waits(dump, "/my lab/raft"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
