package cluster

import (
	"context"
	"testing"
	"testing/synctest"

	"whitewater/internal/evidence/observe"
)

// Term and role can be on different pages, so a new leader may be seen with its old term first.
func TestUpdate_TermAfterRole(t *testing.T) {
	w := newWatcher([]string{"n1"}, nil)
	defer w.close()
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(2))})
	w.elections[0].Mono += int64(1000 * termLag) // so that a busy machine cannot make the next reading late
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(3))})
	if len(w.elections) != 1 || w.elections[0].Term != 3 {
		t.Fatalf("elections %v, want one in term 3", w.elections)
	}
	w.elections[0].Mono -= int64(1001 * termLag)
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(4))})
	if len(w.elections) != 2 {
		t.Errorf("elections %v, want two", w.elections)
	}
}

func TestWatcher_IsIdleOnlyWhileNothingHappens(t *testing.T) {
	for name, event := range map[string]func(*watcher){
		"nothing":  func(w *watcher) { w.update("n1", observe.Status{}) },
		"a commit": func(w *watcher) { w.update("n1", observe.Status{Commit: new(uint64(1))}) },
		"a leader": func(w *watcher) { w.update("n1", observe.Status{Leads: new(true)}) },
		"an exit":  func(w *watcher) { w.setRunning("n1", false) },
		"a wait": func(w *watcher) {
			go func() { _ = w.await(context.Background(), "", func(s Snapshot) bool { return s.Views["n1"].Running }) }()
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := &watcher{views: map[string]View{}, changed: make(chan struct{})}
			defer w.setRunning("n1", true)
			event(w)
			if synctest.Wait(); w.isIdle() != (name == "nothing") {
				t.Errorf("after %s, idle is %v", name, w.isIdle())
			}
		})
	}
}
