package runner

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan/stage"
)

// firstAnswer is how long Maelstrom's nodes may take to serve a first request, once they are ready. They start no client program, and a
// learner's node often never serves.
const firstAnswer = 15 * time.Second

// untilBroken returns a context that ends as soon as a node has exited or has broken the protocol. Its cause is then a [stage.Violation].
func untilBroken(ctx context.Context, s *stage.Stage) (_ context.Context, stop func()) {
	const pause = 200 * time.Millisecond
	ctx, cancel := context.WithCancelCause(ctx)
	var done sync.WaitGroup
	done.Go(func() {
		for sleep.For(ctx, pause) == nil {
			if exits := s.Cluster.Unexpected(); len(exits) > 0 {
				cancel(stage.Violated("no request succeeded before %s exited", exits[0].Node))
			}
			for _, op := range s.Load.History() {
				for _, a := range op.Attempts {
					if a.Invalid {
						cancel(stage.Violated("%s: %s", a.Node, a.Err))
					}
				}
			}
		}
	})
	return ctx, func() {
		cancel(nil)
		done.Wait()
	}
}
