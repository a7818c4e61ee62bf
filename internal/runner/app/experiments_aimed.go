package app

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
)

// The size of a study that aims at some tests.
const (
	leastTimeForKills = 20 * time.Second
	mostAimedKills    = 30
	passesForRemovals = 3 // a name can be missed, if its requests come right after a hit
)

// tryAimedLeftovers keeps the tests that have failed in a try from cleaning up, and sees whether they fail then, too.
func (e *experiments) tryAimedLeftovers(ctx context.Context, failed suite.Try) error {
	defer e.announce("interrupting the tests that have failed", passesForKills+suite.DecidingFailures)()
	points := e.aimedPoints(failed)
	for _, at := range points {
		if err := e.killSuite(ctx, e.at(e.writes[at])); err != nil {
			return err
		}
	}
	if len(points) > 0 {
		e.noteLeftovers(ctx)
	}
	isOpen := slices.ContainsFunc(failed.Failures, func(f suite.Failure) bool { return !e.study.IsLastingTrip(f) })
	if removals := e.removals(); isOpen && len(removals) > 0 {
		if err := e.loseAll(ctx, removals); err != nil {
			return err
		}
		e.noteLeftovers(ctx)
	}
	if len(points) < len(suite.MissingWrites(failed, e.writes)) {
		e.study.Missed = slices.DeleteFunc(slices.Clone(failed.Failures), e.study.IsLastingTrip)
	}
	return ctx.Err()
}

// aimedPoints returns positions of writes, the last first: see tryLeftoversAtOnce.
func (e *experiments) aimedPoints(failed suite.Try) (points []int) {
	pass := e.Suite.SuiteTime()
	left := max(passesForKills*pass, leastTimeForKills)
	for _, at := range suite.MissingWrites(failed, e.writes) {
		left -= pass * time.Duration(at+1) / time.Duration(len(e.writes))
		if left < 0 || len(points) == mostAimedKills {
			break
		}
		points = append(points, at)
	}
	slices.Sort(points)
	slices.Reverse(points)
	return points
}

// removals returns the names of the suite's requests that take data away.
func (e *experiments) removals() (names []string) {
	for _, w := range e.writes {
		if w.Removes && !slices.Contains(names, w.Name) {
			names = append(names, w.Name)
		}
	}
	return names
}

// loseAll runs the suite while none of its requests with some names arrives.
func (e *experiments) loseAll(ctx context.Context, names []string) error {
	const wholePass = yamlfile.Duration(24 * time.Hour)
	for n := 0; n < passesForRemovals && len(names) > 0; n++ {
		all := &fault.Requests{}
		for _, name := range names {
			all.Each = append(all.Each, fault.Request{From: selector.Of(selector.Clients), Name: name, Then: request.Lose, For: wholePass})
		}
		err := e.killSuite(ctx, func(running context.Context) error {
			_ = e.begin(running, all) // it ends with the suite
			<-running.Done()
			return nil
		})
		if err != nil {
			return err
		}
		for _, f := range e.on.Stage.Ledger.Faults() {
			names = slices.DeleteFunc(names, func(name string) bool {
				return f.Request != nil && f.Request.Then == request.Lose && f.Request.Name == name
			})
		}
	}
	return nil
}

// noteLeftovers runs the suite after it was interrupted.
func (e *experiments) noteLeftovers(ctx context.Context) {
	failed, passed := e.tryUntilPass(ctx, 0)
	for i, try := range failed {
		e.study.Leftovers = append(e.study.Leftovers, suite.Leftover{Try: try, Lasts: !passed && i == len(failed)-1})
	}
}
