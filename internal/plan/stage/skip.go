package stage

import (
	"context"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// Rester is load that can rest during a skip.
type Rester interface {
	// Rest prevents new work until resume is called, and waits for the work that cannot skip time.
	Rest(context.Context) (resume func())
}

// Skip lets a time pass while the load rests, and records that. Of "how", it uses Stride and For. If the time cannot
// pass, no later failure counts.
func (s *Stage) Skip(ctx context.Context, length time.Duration, how record.Skip) error {
	if s.Commands != nil {
		defer s.Commands.Rest(ctx)()
	}
	if s.Load != nil {
		if !s.Load.Paused() {
			defer s.Load.Resume()
		}
		s.Load.Pause()
		if err := s.Load.Drain(ctx); err != nil {
			return err
		}
	}
	if how.For == "" {
		waited := min(s.AroundSkip, length/2)
		length -= 2 * waited
		_ = sleep.For(ctx, waited) // the skip then ends at once
		defer func() { _ = sleep.For(ctx, waited) }()
	}
	how.From = record.Monotonic()
	s.Journal.Add(runfolder.Entry{Skip: &how})
	skipped, stuck := s.Cluster.Skip(ctx, length, how)
	if how.Skipped, how.To = skipped, record.Monotonic(); stuck != nil && how.For != record.SkipForCheck {
		stuck.From, stuck.Broke = how.To, how.For == "" // a check that passes needs no more time
		s.Journal.Add(runfolder.Entry{Difference: stuck})
	}
	s.Journal.Add(runfolder.Entry{Skip: &how})
	s.MarkLoad()
	return ctx.Err()
}
