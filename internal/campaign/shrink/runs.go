package shrink

import (
	"cmp"
	"context"
	"time"

	"whitewater/internal/plan"
)

// trial is a run of a candidate.
type trial struct {
	Outcome
	of   candidate
	plan *plan.Plan
	err  error
}

// run keeps runs under way for as long as "next" has candidates, and hands each finished run to "ended". When that returns false, the other
// runs are cancelled and do not count. Both functions are called from the caller's goroutine.
func (s *shrinker) run(ctx context.Context, next func() (candidate, bool), ended func(trial) bool) {
	wanted, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make(chan trial)
	for underWay := 0; ; underWay-- {
		for ; underWay < s.o.Parallel && s.err == nil && wanted.Err() == nil; underWay++ {
			c, ok := next()
			if !ok {
				break
			}
			go func() { done <- s.try(wanted, c) }()
		}
		if underWay == 0 {
			break
		}
		if t := <-done; wanted.Err() == nil {
			if s.err = t.err; s.err != nil || !ended(t) {
				cancel()
			}
		}
	}
	s.err = cmp.Or(s.err, ctx.Err())
}

// try runs a candidate once. One that is no valid plan, or whose run is stuck, counts as one that has passed.
func (s *shrinker) try(ctx context.Context, c candidate) trial {
	passed := trial{of: c, Outcome: Outcome{Took: c.length}}
	p, invalid := c.plan()
	if invalid != nil {
		return passed
	}
	ctx, cancel := context.WithCancel(ctx) // no deadline, which the run could take for a timeout of the system
	defer cancel()
	stuck := time.AfterFunc(c.length+s.patience, cancel)
	outcome, err := s.o.Try(ctx, p)
	if !stuck.Stop() { // a run that is cut off can end with any error
		return passed
	}
	return trial{Outcome: outcome, of: c, plan: p, err: err}
}

// repeat runs a candidate several times, and returns the runs that failed, the causes of those that failed in other ways, and how many have ended.
// It gives up when more than "mostPasses" have not shown the failure.
func (s *shrinker) repeat(ctx context.Context, c candidate, runs, mostPasses int) (failed []trial, others []string, ended int) {
	next := func() (candidate, bool) {
		runs--
		return c, runs >= 0
	}
	s.run(ctx, next, func(t trial) bool {
		ended++
		if t.Failed {
			failed = append(failed, t)
		} else {
			mostPasses--
		}
		if t.Other != "" {
			others = append(others, t.Other)
		}
		return mostPasses >= 0
	})
	return failed, others, ended
}

// untilFailure runs each candidate once, until one fails or the time is nearly over. It returns the run of each, or nil if none has ended.
func (s *shrinker) untilFailure(ctx context.Context, all []candidate) []*trial {
	trials, begun := make([]*trial, len(all)), 0
	next := func() (candidate, bool) {
		if begun == len(all) || !s.hasTime(lastPart) {
			return candidate{}, false
		}
		c := all[begun]
		c.position = begun
		begun++
		return c, true
	}
	s.run(ctx, next, func(t trial) bool {
		trials[t.of.position] = &t
		return !t.Failed
	})
	return trials
}

// acceptIfSure makes a candidate the best if it fails in each of so many runs.
func (s *shrinker) acceptIfSure(ctx context.Context, c candidate, runs int) bool {
	failed, _, _ := s.repeat(ctx, c, runs, 0)
	if len(failed) == runs {
		s.accept(failed[0])
	}
	return len(failed) == runs
}

// Parts of the budget. No search for a smaller plan goes on in the last, and none for a small gain in the late one.
const lastPart, latePart = 0.1, 0.25

// hasTime reports whether runs can go on, and more than a part of the budget is left.
func (s *shrinker) hasTime(part float64) bool {
	return s.err == nil && s.o.Left().Seconds() > part*s.budget.Seconds()
}
