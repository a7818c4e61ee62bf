package app

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
)

// The size of the study of a long suite, in passes.
const (
	leastLongCalmTries = 3 // with fewer, three failures in a row could be chance
	passesForKills     = 2
	passesForAnOutage  = 2 // its tests may wait in vain, one after the other
	passesForRefusals  = 3
)

// tryLeftoversAtOnce kills a long suite several times, and then sees once whether it passes. Each try is killed earlier than the one
// before it, so it does not get to the test that has left something behind.
func (e *experiments) tryLeftoversAtOnce(ctx context.Context) error {
	defer e.announce("some kills, and a pass after them", passesForKills+1)()
	deadline := time.Now().Add(passesForKills * e.Suite.SuiteTime())
	for _, wait := range e.everEarlierPoints() {
		if time.Now().After(deadline) {
			break
		}
		if err := e.killSuite(ctx, wait); err != nil {
			return err
		}
	}
	e.seeIfItTrips(ctx)
	return ctx.Err()
}

// everEarlierPoints returns kill points, each half as far into the suite as the one before it.
func (e *experiments) everEarlierPoints() (all []func(context.Context) error) {
	if !e.seesRequests() {
		for i := range killsByTime {
			all = append(all, after((e.Suite.SuiteTime()*3/4)>>i))
		}
		return all
	}
	for n := len(e.writes) - len(e.writes)/4; n > 0 && len(all) < mostKills; n /= 2 {
		all = append(all, e.at(e.writes[n-1]))
	}
	return all
}

// tryRefusalsInARow begins with the cuts, because they can make a test fail without any error. The links without requests share one try.
func (e *experiments) tryRefusalsInARow(ctx context.Context, used, unused []outage) error {
	if len(unused) > 1 {
		together := outage{what: "a cut of all links without requests", tries: &e.study.Cut}
		for _, cut := range unused {
			together.faults = append(together.faults, cut.faults...)
		}
		unused = []outage{together}
	}
	return e.tryInARow(ctx, slices.Concat(unused, used, e.absences()), passesForRefusals*e.Suite.SuiteTime())
}

// tryInARow begins experiments for a limited time, and sees only at the end that the suite passes again. A try counts once a pass has
// followed it, or if one came right before it. The others may show a system that an earlier experiment has broken.
func (e *experiments) tryInARow(ctx context.Context, all []outage, limit time.Duration) error {
	began := time.Now()
	var unproven []func()
	isSound := true // the last try has passed
	for _, o := range all {
		if time.Since(began) >= limit {
			break
		}
		if !isSound && sleep.For(ctx, min(e.on.Stage.System.Patience(), e.Suite.SuiteTime()/4)) != nil { // for the system to recover
			return ctx.Err()
		}
		end := e.announce(o.what, 1)
		x, err := e.tryUnder(ctx, o, passesForAnOutage*e.Suite.SuiteTime())
		end()
		if err != nil {
			return err
		}
		unproven = append(unproven, func() { *o.tries = append(*o.tries, x.Seen) })
		hasPassed := e.hasPassed(x)
		if isSound || hasPassed {
			callAll(unproven)
			unproven = nil
		}
		isSound = hasPassed
	}
	if isSound {
		return nil
	}
	defer e.announce("a pass after those faults", 1)()
	if err := e.awaitPass(ctx); err != nil {
		return err
	}
	callAll(unproven)
	return nil
}

func callAll(functions []func()) {
	for _, f := range functions {
		f()
	}
}
