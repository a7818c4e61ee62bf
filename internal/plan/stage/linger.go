package stage

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
)

const (
	// longestSilence is the longest time between two messages of nodes that still talk. Maelstrom's tutorial gossips every five seconds.
	longestSilence = 8 * time.Second
	longestLinger  = 40 * time.Second
	lingerPause    = 100 * time.Millisecond
)

// Talk is how many messages the nodes have sent each other, and when that was last seen to rise.
type Talk struct {
	Count float64
	At    time.Time
}

// linger lets faults of links last until they have hit as many messages as they must. It does so only for nodes that talk
// seldom. It gives up when the nodes have fallen silent, and leaves half of the context's time to its caller.
func linger(ctx context.Context, s *Stage, faults []*Entry) error {
	if !s.System.Traits().TalksSeldom || !slices.ContainsFunc(faults, func(e *Entry) bool { return len(e.Affected) > 0 }) {
		return nil
	}
	most := longestLinger
	if deadline, limited := ctx.Deadline(); limited {
		most = min(most, time.Until(deadline)/2)
	}
	for began := time.Now(); time.Since(began) < most; {
		counts, err := s.Cluster.Network().Hits(ctx)
		if err != nil {
			return err
		}
		if counts.Calls != s.Talk.Count {
			s.Talk = Talk{counts.Calls, time.Now()}
		}
		short := func(e *Entry) bool {
			return len(e.Affected) > 0 && counts.Of(e.OnLinks)-e.Baseline < e.MinEffect[EffectHits]
		}
		if !slices.ContainsFunc(faults, short) || time.Since(s.Talk.At) > longestSilence {
			return nil
		}
		if err := sleep.For(ctx, lingerPause); err != nil {
			return err
		}
	}
	return nil
}
