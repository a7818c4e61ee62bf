package cluster

import (
	"context"
	"errors"
	"math"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/pkg/harness/record"
)

// Docker sets no limit for a start. So a compose file gets long ones, and a start that leads nowhere is recognised earlier.
const (
	longestJob   = 10 * time.Minute
	longestStart = 2 * time.Minute

	stallTime     = 10 * time.Second // without a node that may still become ready
	stallPoll     = time.Second
	loopsAtLength = 3           // restarts that make a crash loop
	slowLoopTime  = time.Minute // in which the lock of a killed migration may expire: see EndSlowLoops
)

// errNoServer ends the wait for a node that only its image makes look like a server.
var errNoServer = errors.New("it idles, and is not ready")

// startTime returns how long the process of a node may take to become ready.
func (s *starter) startTime(n *Node) time.Duration {
	sys, usual := s.opts.System, s.within(n.spec.Ready)
	switch late := s.roster.lateStartOf(n); {
	case late > 0:
		return max(usual+late, 3*late)
	case !sys.Compose || s.hasStatedTime(n):
		return usual
	case n.role.Once:
		return max(usual, longestJob)
	case !n.served:
		return max(usual, longestStart)
	case !sys.PromisesTime():
		return max(usual, 3*n.firstStart)
	}
	return max(usual, n.firstStart*3/2)
}

func (s *starter) hasStatedTime(n *Node) bool {
	return s.opts.System.Ready.Within != 0 || n.role.Ready != nil && n.role.Ready.Within != 0
}

// whileHopeful returns a context that ends when the node crashes in a loop, or idles, and no other node that it may be waiting for is
// on its way.
func (s *starter) whileHopeful(parent context.Context, n *Node, began time.Time) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(parent)
	if !s.opts.System.Compose && !n.role.Presumed {
		return ctx, func() { cancel(nil) }
	}
	process, mayIdle, loopTime := n.process, n.role.Presumed && !n.served, s.loopTime(n)
	s.hope.Store(record.Monotonic())
	s.watches.Go(func() {
		var used time.Duration
		for sleep.For(ctx, stallPoll) == nil {
			age, stalled := time.Since(began), time.Duration(record.Monotonic()-s.hope.Load()) > stallTime
			switch watched, ok := process.(*supervisor); {
			case ok && watched.life.Load().isLooping(s.endOfSlowLoops()):
				if stalled && age > loopTime {
					cancel(nil)
				}
			case !mayIdle || activityOf(process).isBusy(&used, stallPoll) || age < stallTime:
				s.hope.Store(record.Monotonic())
			case stalled:
				cancel(errNoServer)
			}
		}
	})
	return ctx, func() { cancel(nil) }
}

// isLooping reports whether a process is one of many in a row, and has not clearly outlived the others. Long lives count only if one has
// ended that began after "slowFrom".
func (l *life) isLooping(slowFrom int64) bool {
	longest := 3 * settleTime
	if l.beganAt-int64(l.lastedBefore) > slowFrom {
		longest = max(longest, 2*l.lastedBefore)
	}
	return l.restarts >= loopsAtLength && time.Since(l.began) < longest
}

// endOfSlowLoops returns the moment for [life.isLooping].
func (s *starter) endOfSlowLoops() int64 {
	strikes := s.opts.FirstRequests.Strikes()
	if !s.opts.endsSlowLoops || !s.opts.FirstRequests.lasts() || len(strikes) == 0 {
		return math.MaxInt64
	}
	return strikes[len(strikes)-1].At + int64(slowLoopTime)
}

// loopTime returns how long a node may at least crash in a loop. In its first start, it may lack what a job is still making.
func (s *starter) loopTime(n *Node) (least time.Duration) {
	if s.hasStatedTime(n) {
		return s.startTime(n)
	}
	for _, role := range s.opts.System.Roles {
		if role.MayEnd && !n.served {
			least = max(least, time.Duration(role.EndWithin))
		}
	}
	return max(least, s.opts.ReadyTimeout)
}
