package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/evidence/observe"
)

// watcher follows the event logs of all nodes and keeps the view of each.
type watcher struct {
	cancel context.CancelFunc
	done   chan struct{}
	awaits atomic.Int64 // that are under way

	mu        sync.Mutex // guards all below
	views     map[string]View
	elections []Election
	committed uint64
	stirred   time.Time // see isIdle
	faulty    bool
	changed   chan struct{} // closed and replaced with each change
	err       error         // why the event logs cannot be followed any more
}

// newWatcher starts to follow the event logs, given by node. The files need not exist yet. For a node without an event log, poll keeps
// the view up to date.
func newWatcher(nodes []string, logs map[string]string) *watcher {
	ctx, cancel := context.WithCancel(context.Background())
	w := &watcher{cancel: cancel, done: make(chan struct{}), views: map[string]View{}, changed: make(chan struct{})}
	for _, node := range nodes {
		w.views[node] = View{}
	}
	go func() {
		defer close(w.done)
		if err := observe.Follow(ctx, logs, w.apply); !errors.Is(err, context.Canceled) {
			w.fail(err)
		}
	}()
	return w
}

func (w *watcher) close() {
	w.cancel()
	<-w.done
}

// fail ends every await with an error.
func (w *watcher) fail(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.err = err
	w.wake()
}

// wake makes every await test its condition again. The caller holds w.mu.
func (w *watcher) wake() {
	close(w.changed)
	w.changed = make(chan struct{})
}

// setRunning notes whether a node's process runs.
func (w *watcher) setRunning(node string, running bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.views[node]
	v.Running, w.stirred = running, time.Now()
	w.views[node] = v
	w.wake()
}

func (w *watcher) apply(e observe.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := w.views[e.Node]
	if e.Event == observe.EventRole && e.Role == observe.RoleLeader {
		w.elections = append(w.elections, Election{Node: e.Node, Term: e.Term, Mono: e.Mono, PreVote: v.OldRole == "pre_candidate"})
	}
	if !v.apply(e) {
		return
	}
	w.views[e.Node] = v
	w.committed = max(w.committed, v.Commit)
	w.wake()
}

// snapshot returns the current state, and a channel that is closed when it changes.
func (w *watcher) snapshot() (Snapshot, <-chan struct{}, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return Snapshot{Views: maps.Clone(w.views), Elections: w.elections[:len(w.elections):len(w.elections)], Committed: w.committed}, w.changed, w.err
}

// await returns once condition holds. The parameter "what" describes the condition in error messages.
func (w *watcher) await(ctx context.Context, what string, condition func(Snapshot) bool) error {
	w.awaits.Add(1)
	defer w.awaits.Add(-1)
	for {
		s, changed, err := w.snapshot()
		if err != nil {
			return fmt.Errorf("wait for %s: %w", what, err)
		}
		if condition(s) {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("wait for %s: %w", what, ctx.Err())
		}
	}
}
