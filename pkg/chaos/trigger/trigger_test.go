package trigger

import (
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

func expose(tr *Trigger) {
	counter := func(name string) prometheus.Counter { return prometheus.NewCounter(prometheus.CounterOpts{Name: name}) }
	tr.Expose(counter("matches"), counter("fired"))
}

// The delayed firings of a trigger make their changes one after the other.
func TestTrigger_DelayedFiringsTakeTurns(t *testing.T) {
	var timers sync.WaitGroup
	began, proceed := make(chan uint64), make(chan struct{})
	tr := New(Rule{Name: "t", Phase: Before, Times: -1, Delay: 1}, &timers, func(f Firing) {
		began <- f.N
		<-proceed
	})
	expose(tr)
	const firings = 3
	for range firings {
		tr.Count("", Firing{})
	}
	for left := firings - 1; left >= 0; left-- {
		<-began
		select {
		case n := <-began:
			t.Fatalf("firing %d has begun before the previous one ended", n)
		case <-time.After(20 * time.Millisecond):
		}
		if got := tr.Stats().Waiting; got != left {
			t.Errorf("%d firings wait, want %d", got, left)
		}
		proceed <- struct{}{}
	}
	timers.Wait()
}

// The memory of a trigger is bounded, and it says so when a bound is reached.
func TestTrigger_Limits(t *testing.T) {
	var timers sync.WaitGroup
	tr := New(Rule{Name: "t", Phase: Before, Times: -1, Per: "Term", Delay: 1 << 60}, &timers, func(Firing) { t.Error("fired before its time") })
	expose(tr)
	for n := range uint64(maxPerValues + 1) {
		if _, fires := tr.count(strconv.FormatUint(n, 10)); fires != (n < maxPerValues) {
			t.Fatalf("value %d fires: %v", n, fires)
		}
	}
	if got := tr.Stats(); got.Matches != maxPerValues+1 || !strings.Contains(got.LastError, "more than 65536 values") {
		t.Errorf("after too many values: %+v", got)
	}
	for n := range uint64(maxWaiting + 1) {
		tr.fireLater(Firing{N: n})
	}
	if got := tr.Stats(); got.Waiting != maxWaiting || got.Failed != 1 || !strings.Contains(got.LastError, "1024 firings are already waiting") {
		t.Errorf("after too many firings: %+v", got)
	}
	tr.End()
	timers.Wait()
}
