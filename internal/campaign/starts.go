package campaign

import (
	"cmp"
	"context"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
)

// A start is costly if it takes so long, and uses such a share of the processors meanwhile.
const (
	slowStart = 10 * time.Second
	busyShare = 0.3
)

// Another costly start has room if the processors have been less busy than roomyShare at some looks in a row, and if all starts together
// ask for no more than mostShares of them.
const (
	roomyShare = 0.8
	roomyLooks = 3
	mostShares = 1.4
)

// mostSlowdown is how many times the processors all runs together may ask for, if they stay as busy as in their starts. A pass of the suite
// that takes three times as long as usual is killed.
const mostSlowdown = 2

// starts staggers the starts of an application. Several at once would starve each other.
type starts struct {
	// busy returns for how long all processors have worked so far; nil: that is not known.
	busy func() time.Duration
	// isUrgent reports whether the next run must not wait until the processors are idle. It may be nil.
	isUrgent func() bool
	// lookPause is the time over which the use of the processors is seen.
	lookPause time.Duration

	mu                sync.Mutex // guards the fields below
	starting, running int
	cost              time.Duration // the length of the shortest start; 0: none has ended yet
	share             float64       // of the processors, during that start
	firstShare        float64       // likewise, during the first start, which is alone
	staysBusy         bool          // see notePass
	lastBegan         time.Time
}

// turn is the place of one run.
type turn struct {
	starts    *starts
	began     time.Time
	busy      time.Duration
	startedAt time.Time // guarded by the lock of starts
	hasEnded  bool
	isLight   bool // its run has only one test, so it says nothing about the others
}

func (s *starts) busySoFar() time.Duration {
	if s.busy == nil {
		return 0
	}
	return s.busy()
}

// costly returns the length of a start if that is costly, or else 0.
func (s *starts) costly() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isCostly() {
		return s.cost
	}
	return 0
}

// HasCostlyStarts reports whether a start takes long, and keeps the processors busy.
func (c *Campaign) HasCostlyStarts() bool { return c.starts.costly() > 0 }

func (s *starts) isCostly() bool {
	return s.cost >= slowStart && (s.busy == nil || s.share >= busyShare)
}

// notePass takes the length of a pass of the suite. If its two passes are half of a start, a run stays about that busy, apart from lulls.
func (s *starts) notePass(pass time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.staysBusy = s.staysBusy || 2*pass >= s.cost/2
}

// await returns when a run may start; nil if none should any more. The first starts alone, which shows its cost. After a costly start,
// another run begins only when the processors have room for it, and "left" has time for its rounds.
func (s *starts) await(ctx context.Context, goesOn func() bool, left func() time.Duration) *turn {
	for idleLooks := 0; goesOn(); {
		isUrgent := s.isUrgent != nil && s.isUrgent()
		if t := s.take(idleLooks >= roomyLooks, isUrgent, left()); t != nil {
			return t
		}
		before, began := s.busySoFar(), time.Now()
		if sleep.For(ctx, s.lookPause) != nil {
			break
		}
		idleLooks++
		if float64(s.busySoFar()-before) >= roomyShare*float64(time.Since(began)) {
			idleLooks = 0
		}
	}
	return nil
}

func (s *starts) take(isIdle, isUrgent bool, left time.Duration) *turn {
	const leastStarts = 2 // of time that must be left
	s.mu.Lock()
	defer s.mu.Unlock()
	isAlone := s.starting+s.running == 0
	isCheap := s.cost > 0 && !s.isCostly()
	isLastSeen := time.Since(s.lastBegan) >= 2*roomyLooks*s.lookPause // in the use of the processors
	fitsBeside := s.busy != nil && isLastSeen && float64(s.starting+1)*s.firstShare <= mostShares
	fits := s.starting == 0 || fitsBeside
	isCrowded := s.staysBusy && float64(s.starting+s.running+1)*max(s.firstShare, s.share) > mostSlowdown
	isWorthIt := !isCrowded && isIdle && left > leastStarts*s.cost
	hasRoom := s.cost > 0 && fits && (isUrgent || isWorthIt)
	if !isAlone && !isCheap && !hasRoom {
		return nil
	}
	s.starting++
	s.lastBegan = time.Now()
	return &turn{starts: s, began: time.Now(), busy: s.busySoFar()}
}

// started says that the start is over.
func (t *turn) started() {
	s := t.starts
	s.mu.Lock()
	defer s.mu.Unlock()
	if !t.startedAt.IsZero() {
		return
	}
	t.startedAt = time.Now()
	s.starting--
	s.running++
	took := t.startedAt.Sub(t.began)
	if !t.isLight && (s.cost == 0 || took < s.cost) {
		s.cost = took
		s.share = float64(s.busySoFar()-t.busy) / float64(took)
	}
	s.firstShare = cmp.Or(s.firstShare, s.share)
}

// end says that the run has ended, with or without a start. t may be nil.
func (t *turn) end() {
	if t == nil || t.hasEnded {
		return
	}
	t.hasEnded = true
	s := t.starts
	s.mu.Lock()
	defer s.mu.Unlock()
	if t.startedAt.IsZero() {
		s.starting--
	} else {
		s.running--
	}
}

// length returns how long the start has taken.
func (t *turn) length() time.Duration {
	t.starts.mu.Lock()
	defer t.starts.mu.Unlock()
	return t.startedAt.Sub(t.began)
}

func (t *turn) sinceStarted() time.Duration { return time.Since(t.began) - t.length() }
