package stage

import (
	"maps"
	"slices"
	"sync"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const (
	lookPause = 250 * time.Millisecond // least time between two looks during one fault
	lookShare = 30                     // the pause is at least so many times as long as the last look took
)

// Lookout records the ways past the proxy or the switch that nodes use while faults of links are active. It looks when such a fault begins and ends, and
// again and again in between. It does so in the background, so that it delays no step. A nil Lookout does nothing.
type Lookout struct {
	look    func(since time.Time) ([]cluster.Bypass, error)
	journal *runfolder.Journal
	wake    chan struct{}
	stop    chan struct{}
	done    sync.WaitGroup
	seen    map[runfolder.Bypass]bool // belongs to the goroutine that looks
	failed  bool                      // likewise

	mu     sync.Mutex // guards faults
	faults map[int]watched
}

// watched is a fault of links that is active, or that has ended since the last look.
type watched struct {
	began time.Time
	over  bool
}

// NewLookout starts a lookout that calls look, which is like [cluster.Bypasses].
func NewLookout(look func(since time.Time) ([]cluster.Bypass, error), journal *runfolder.Journal) *Lookout {
	l := &Lookout{
		look: look, journal: journal, wake: make(chan struct{}, 1), stop: make(chan struct{}),
		seen: map[runfolder.Bypass]bool{}, faults: map[int]watched{},
	}
	l.done.Go(l.run)
	return l
}

// Close returns when every fault has had a look, and all that was seen is in the journal.
func (l *Lookout) Close() {
	if l != nil {
		close(l.stop)
		l.done.Wait()
	}
}

// note tells the lookout the present state of a fault.
func (l *Lookout) note(e *Entry) {
	if l == nil || !slices.ContainsFunc(e.Affected, func(link cluster.Link) bool { return !link.HasClients() }) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch f, known := l.faults[e.number]; {
	case known && e.To != 0:
		l.faults[e.number] = watched{began: f.began, over: true}
	case !known && e.To == 0:
		l.faults[e.number] = watched{began: time.Now()}
	default:
		return
	}
	select {
	case l.wake <- struct{}{}:
	default: // a look is due already
	}
}

func (l *Lookout) run() {
	for pause := lookPause; ; {
		select {
		case <-l.stop:
			l.lookOnce()
			return
		case <-l.wake:
		case <-time.After(pause):
		}
		began := time.Now()
		l.lookOnce()
		pause = max(lookPause, lookShare*time.Since(began))
	}
}

// due returns the faults for which the next look counts, and when the oldest of them began.
func (l *Lookout) due() (faults map[int]watched, since time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	faults, since = maps.Clone(l.faults), time.Now()
	for number, f := range faults {
		if f.began.Before(since) {
			since = f.began
		}
		if f.over {
			delete(l.faults, number)
		}
	}
	return faults, since
}

func (l *Lookout) lookOnce() {
	faults, since := l.due()
	if len(faults) == 0 || l.failed {
		return
	}
	found, err := l.look(since)
	if l.failed = err != nil; l.failed {
		l.journal.Add(runfolder.Entry{Problem: &runfolder.Problem{
			Where: runfolder.LinkFaults, Kind: runfolder.Obstacle, Text: "cannot see whether nodes bypass the proxy: " + err.Error(), When: record.Monotonic(),
		}})
	}
	for number := range faults {
		for _, way := range found {
			if b := (runfolder.Bypass{Fault: number, Bypass: way}); !l.seen[b] {
				l.seen[b] = true
				l.journal.Add(runfolder.Entry{Bypass: &b})
			}
		}
	}
}
