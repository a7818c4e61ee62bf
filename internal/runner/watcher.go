package runner

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/secret"
	"whitewater/internal/check"
	"whitewater/internal/runner/activity"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const progressInterval = 200 * time.Millisecond

// watcher tells Options.Progress and the observer how a run goes. Several goroutines may use it.
type watcher struct {
	o      Options
	phased chan struct{} // signals that the phase has changed
	stop   func()
	doing  activity.Stack

	mu       sync.Mutex // guards the fields below
	progress Progress
	entered  time.Time         // when the phase began
	observer Observer          // nil: none
	waits    map[string]string // why a process is not ready, by its name
	load     string            // describes the load of the present step, if that is a suite
}

func newWatcher(o Options) *watcher {
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	w := &watcher{o: o, phased: make(chan struct{}, 1), waits: map[string]string{}, stop: func() {
		cancel()
		done.Wait()
	}}
	done.Go(func() { w.report(ctx) })
	return w
}

func (w *watcher) report(ctx context.Context) {
	ticker := time.NewTicker(progressInterval)
	defer ticker.Stop()
	for {
		select {
		case <-w.phased:
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
		w.mu.Lock()
		p, o := w.progress, w.observer
		p.Waiting = describeWaits(w.waits)
		p.Outlook = w.outlook()
		w.mu.Unlock()
		p.Fault = p.Active()
		if w.o.Progress != nil {
			w.o.Progress(p)
		}
		if o != nil {
			p.Waiting = "" // it may have secrets
			o.Progress(p)
		}
	}
}

// outlook returns [Progress.Outlook]. The caller holds mu. An outlook takes the place of the step, the operations and the faults in the
// terminal, so it repeats the step and the faults while the load is a suite.
func (w *watcher) outlook() string {
	p := w.progress
	doing := cmp.Or(w.doing.Current(), p.Outlook, w.load)
	if p.Phase == "skip" { // between two skips, their outlook must not hide a check
		doing = cmp.Or(p.Outlook, doing)
	}
	if w.load == "" {
		return doing
	}
	text := "at the step " + p.Phase
	if active := p.Active(); active != "" {
		text += ", under " + active
	}
	return text + "; " + doing
}

// showSuiteAsLoad says that the suite is repeated during the present step. "pass" is how long it takes without faults.
func (w *watcher) showSuiteAsLoad(pass time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.load = "the suite is the load, " + activity.About(pass) + " for each pass"
}

// Enter notes that a phase or a step begins.
func (w *watcher) Enter(phase string, line int, faults []check.Fault) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress.Phase, w.progress.Line, w.progress.Faults, w.entered = phase, line, faults, time.Now()
	w.load = ""
	select {
	case w.phased <- struct{}{}:
	default: // the last change has not been reported yet
	}
}

// wait notes why a process is not ready; "" if the wait for it is over.
func (w *watcher) wait(node, why string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if why == "" {
		delete(w.waits, node)
	} else {
		w.waits[node] = why
	}
}

func describeWaits(waits map[string]string) string {
	var all []string
	for _, node := range slices.Sorted(maps.Keys(waits)) {
		all = append(all, node+": "+strings.Join(strings.Fields(waits[node]), " "))
	}
	return strings.Join(all, "; and for ")
}

// hidingSecrets returns a function that passes the progress on without the secrets of a system; nil for nil.
func hidingSecrets(report func(Progress), sys *system.System) func(Progress) {
	if report == nil {
		return nil
	}
	hider := secret.New(sys.Secrets)
	return func(p Progress) {
		p.Waiting = hider.Hide(p.Waiting)
		p.Reason = hider.Hide(p.Reason)
		p.Outlook = hider.Hide(p.Outlook)
		report(p)
	}
}

// Explain says why the run takes long, and how far it has got. See [Progress].
func (w *watcher) Explain(reason, outlook string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress.Reason = reason
	w.progress.Outlook = outlook
}

// EndExplanation takes back the outlook that Explain has given.
func (w *watcher) EndExplanation() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress.Outlook = ""
}

// Phase returns the name of the present phase or step.
func (w *watcher) Phase() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.progress.Phase
}

func (w *watcher) phaseAge() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return time.Since(w.entered)
}

// done counts an operation of the load.
func (w *watcher) done(op load.Operation) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if op.Outcome == load.OK {
		w.progress.OK++
	}
	if w.observer != nil {
		w.observer.Done(op)
	}
}

// count counts a driver that has succeeded.
func (w *watcher) count() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress.OK++
}

// acknowledged returns how many operations have succeeded, final reads included.
func (w *watcher) acknowledged() uint64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	return uint64(w.progress.OK)
}

// observe lets the observer see the cluster until unobserve.
func (w *watcher) observe(l Live) error {
	if w.o.Watch == nil {
		return nil
	}
	o, err := w.o.Watch(l)
	if err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.observer = o
	return nil
}

// loadEnded tells a [LoadObserver] that the load has ended.
func (w *watcher) loadEnded() {
	w.mu.Lock()
	o, ok := w.observer.(LoadObserver)
	w.mu.Unlock()
	if ok {
		o.LoadEnded()
	}
}

// unobserve closes the observer. Call it before the nodes end. It may be called more than once.
func (w *watcher) unobserve() {
	w.mu.Lock()
	o := w.observer
	w.observer = nil
	w.mu.Unlock()
	if o != nil {
		o.Close()
	}
}
