package app

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/record"
)

// The size of a study.
const (
	leastCalmTries, mostCalmTries = 5, 60
	calmTime                      = 8 * time.Second
	extraTime                     = 30 * time.Second // for cutting links that had no requests
	usualPatience                 = 15 * time.Second // for a request, unless a run needs more
	mostKills                     = 12
	killsByTime                   = 5 // of a suite whose requests cannot be seen
)

// headStart is the time in which a trap is set, before the suite starts.
const headStart = 20 * time.Millisecond

// Suite is the user's suite, after it has passed without faults: see [testcmd.Composer].
type Suite interface {
	ExperimentWithSuite(context.Context) (runfolder.Execution, []suite.Write)
	SuiteTime() time.Duration
	SuiteSize() suite.Size
	FirstTries() []suite.Try
	Served() int
}

// StudyOptions describe a study.
type StudyOptions struct {
	suite.Scope
	Suite     Suite
	Requests  Requests
	Patience  time.Duration               // how long a request may wait for its reply at least
	EndFaults func(context.Context) error // ends all active faults
}

// experiments make a study.
type experiments struct {
	StudyOptions
	on     Setting
	study  suite.Study
	links  usedLinks
	writes []suite.Write // of a calm try
	isLong bool          // experiments share passes
}

// Study makes the experiments with a suite, and returns what they have shown. If ctx ends, the result means nothing.
func Study(ctx context.Context, on Setting, o StudyOptions) suite.Study {
	e := &experiments{StudyOptions: o, on: on, isLong: o.Suite.SuiteSize().IsLong()}
	e.study.Patience = max(o.Patience, min(o.Suite.SuiteTime(), usualPatience))
	e.study.NoKills = o.NoKills
	if o.Requests != nil {
		o.Requests.Follow(e.links.add)
	}
	e.tryCalm(ctx)
	if err := e.tryFaults(ctx); err != nil {
		on.Stage.Log.Warn("the calibration of the suite ends early", "err", err)
	}
	return e.study
}

func (e *experiments) tryFaults(ctx context.Context) error {
	if e.Aim != nil {
		err := e.tryAimedLeftovers(ctx, *e.Aim)
		e.study.Complete = err == nil && len(e.writes) > 0
		return err
	}
	if !e.NoKills {
		if err := e.tryLeftovers(ctx); err != nil {
			return err
		}
	}
	if e.OnlyKills {
		e.study.Complete = true
		return nil
	}
	if trips := e.study.Tripped; e.study.Stuck && !e.study.OnlyTrips(trips[len(trips)-1]) {
		return nil
	}
	e.study.StuckEarly = e.study.Stuck
	for _, try := range []func(context.Context) error{e.tryLostRequests, e.tryPauses, e.tryRefusals} {
		if err := try(ctx); err != nil {
			return err
		}
	}
	return nil
}

// hasPassed overlooks the few tests that the kills have left stuck.
func (e *experiments) hasPassed(x runfolder.Execution) bool {
	return x.Outcome == runfolder.Succeeded || e.study.OnlyTrips(x.Seen)
}

// announce shows the user an experiment that takes about as long as so many passes of the suite.
func (e *experiments) announce(what string, passes time.Duration) (end func()) {
	return e.on.Doing.Begin(fmt.Sprintf("calibration of the suite: %s, %s", what, activity.About(passes*e.Suite.SuiteTime())))
}

// tryCalm adds to the tries with which the system was set up.
func (e *experiments) tryCalm(ctx context.Context) {
	e.study.Calm = e.Suite.FirstTries()
	first := len(e.study.Calm)
	least := leastCalmTries
	if e.isLong {
		least = leastLongCalmTries
	}
	least = max(least, first+1) // the writes and the links are not known yet
	began := time.Now()
	needsMore := func(n int) bool {
		if e.Aim != nil { // it needs only the writes
			return n < leastCalmTries+first && len(e.writes) == 0
		}
		return n < least || time.Since(began) < calmTime
	}
	for n := first; ctx.Err() == nil && n < mostCalmTries && needsMore(n); n++ {
		end := e.announce(fmt.Sprintf("pass %d of at least %d without faults", n+1, max(least, n+1)), 1)
		x, writes := e.Suite.ExperimentWithSuite(ctx)
		end()
		e.study.Calm = append(e.study.Calm, x.Seen)
		if x.Outcome == runfolder.Succeeded {
			e.writes = writes
		}
	}
}

// tryLeftovers kills the suite at some points of its course, and sees whether it passes afterwards.
func (e *experiments) tryLeftovers(ctx context.Context) error {
	e.study.FewKills = e.seesRequests() && len(e.writes) > 0 && (e.isLong || len(e.writes) > mostKills)
	if e.isLong {
		return e.tryLeftoversAtOnce(ctx)
	}
	points := e.killPoints()
	for i, wait := range points {
		end := e.announce(fmt.Sprintf("kill %d of %d, and a pass after it", i+1, len(points)), 2)
		if err := e.killSuite(ctx, wait); err != nil {
			end()
			return err
		}
		e.seeIfItTrips(ctx)
		end()
		if e.study.Stuck {
			break
		}
	}
	return ctx.Err()
}

// seeIfItTrips runs the suite after it was killed.
func (e *experiments) seeIfItTrips(ctx context.Context) {
	failed, passed := e.tryUntilPass(ctx, 0)
	isFlake := len(failed) > 0 && passed && e.study.IsFlake(failed[0])
	if !isFlake {
		e.study.Tripped = append(e.study.Tripped, failed...)
	}
	e.study.Stuck = !passed
}

// killPoints returns functions that each wait for one point in the course of the suite.
func (e *experiments) killPoints() (all []func(context.Context) error) {
	if !e.seesRequests() {
		for i := range killsByTime {
			all = append(all, after(e.Suite.SuiteTime()*time.Duration(1+i)/(killsByTime+1)))
		}
		return all
	}
	kills := min(len(e.writes), mostKills)
	for i := range kills {
		all = append(all, e.at(e.writes[i*len(e.writes)/kills]))
	}
	return all
}

func (e *experiments) seesRequests() bool {
	return e.on.Stage.System.Has(system.Packets) && e.Suite.Served() > 0
}

// after returns a function that waits for a time.
func after(wait time.Duration) func(context.Context) error {
	return func(ctx context.Context) error { return sleep.For(ctx, wait) }
}

// at returns a function that waits for a write of the suite, and holds it.
func (e *experiments) at(write suite.Write) func(context.Context) error {
	hold := &fault.Request{From: selector.Of(selector.Clients), Name: write.Name, Nth: write.Nth, Then: request.Hold}
	return func(ctx context.Context) error { return e.begin(ctx, hold) }
}

// killSuite starts the suite, and kills it when a function returns. A request that is held arrives afterwards.
func (e *experiments) killSuite(ctx context.Context, wait func(context.Context) error) error {
	running, kill := context.WithCancel(ctx)
	defer kill()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer kill()
		if sleep.For(running, headStart) == nil {
			e.Suite.ExperimentWithSuite(running)
		}
	}()
	if err := wait(running); err != nil {
		e.on.Stage.Log.Info("the suite has ended before it could be killed", "err", err)
	}
	kill()
	<-ended
	if err := e.EndFaults(ctx); err != nil {
		return err
	}
	return sleep.For(ctx, min(e.Suite.SuiteTime()/4, time.Second)+5*headStart) // for that request
}

// tryUntilPass gives up after some failures that have begun after a time.
func (e *experiments) tryUntilPass(ctx context.Context, patience time.Duration) (failed []suite.Try, passed bool) {
	const pause = 100 * time.Millisecond
	deadline := time.Now().Add(patience)
	for late := 0; late < e.study.TriesForAPass(); {
		if !time.Now().Before(deadline) {
			late++
		}
		x, _ := e.Suite.ExperimentWithSuite(ctx)
		if e.hasPassed(x) {
			return failed, true
		}
		failed = append(failed, x.Seen)
		if sleep.For(ctx, pause) != nil {
			break
		}
	}
	return failed, false
}

// outage is an experiment with faults that last throughout a try. One that ended earlier could bring out the very bug that is sought.
type outage struct {
	what   string
	faults []stage.Fault
	tries  *[]suite.Try // of the study; they get the result
}

// tryPauses runs the suite while one service after the other is paused.
func (e *experiments) tryPauses(ctx context.Context) (err error) {
	services := e.runningServices()
	var all []outage
	for i, nodes := range services {
		what := fmt.Sprintf("pause %d of %d (%s)", i+1, len(services), strings.Join(nodes, ", "))
		all = append(all, outage{what, []stage.Fault{&fault.Pause{Targeted: stage.On(nodes...)}}, &e.study.Slow})
	}
	if e.isLong {
		err = e.tryInARow(ctx, all, forever)
	} else {
		err = e.tryEach(ctx, all)
	}
	e.study.Complete = len(all) > 0 && len(e.study.Slow) == len(all) && (err == nil || errors.Is(err, errNoPass))
	return err
}

// tryRefusals runs the suite while each service refuses connections, and while each link is cut. That comes last, because a faulty system
// may not survive it. Links without requests are tried for a limited time only. They may carry a stream that began earlier, as to a replica.
func (e *experiments) tryRefusals(ctx context.Context) error {
	used, unused := e.cuts()
	if e.isLong {
		return e.tryRefusalsInARow(ctx, used, unused)
	}
	if err := e.tryEach(ctx, append(e.absences(), used...)); err != nil {
		return err
	}
	deadline := time.Now().Add(extraTime)
	for _, cut := range unused {
		if time.Until(deadline) < e.Suite.SuiteTime() {
			break
		}
		if err := e.tryEach(ctx, []outage{cut}); err != nil {
			return err
		}
	}
	return nil
}

// absences returns an outage for each service, in which it refuses all connections.
func (e *experiments) absences() (all []outage) {
	services := e.runningServices()
	if len(services) < 2 {
		return nil
	}
	for i, nodes := range services {
		cut := &fault.Partition{Groups: []selector.Selector{selector.Of(nodes...), selector.Of(selector.Rest)}, Mode: chaos.ModeRefuse}
		what := fmt.Sprintf("outage %d of %d (%s)", i+1, len(services), strings.Join(nodes, ", "))
		all = append(all, outage{what, []stage.Fault{cut}, &e.study.Away})
	}
	return all
}

// runningServices returns the nodes of each.
func (e *experiments) runningServices() (all [][]string) {
	running := e.on.Stage.Nodes(stage.IsRunning)
	if !e.on.Stage.System.Has(system.Services) {
		return [][]string{running}
	}
	for _, role := range e.on.Stage.System.Roles {
		nodes := slices.DeleteFunc(role.NodeNames(), func(node string) bool { return !slices.Contains(running, node) })
		if len(nodes) > 0 {
			all = append(all, nodes)
		}
	}
	return all
}

var errNoPass = errors.New("the suite does not pass again")

// tryEach makes experiments, and sees after each that the suite passes again.
func (e *experiments) tryEach(ctx context.Context, all []outage) error {
	for _, o := range all {
		end := e.announce(o.what+", and a pass after it", 2)
		x, err := e.tryUnder(ctx, o, forever)
		if err == nil && !e.hasPassed(x) {
			err = e.awaitPass(ctx)
		}
		end()
		*o.tries = append(*o.tries, x.Seen)
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *experiments) awaitPass(ctx context.Context) error {
	if _, passed := e.tryUntilPass(ctx, e.on.Stage.System.Patience()); !passed {
		return errNoPass
	}
	return nil
}

// forever is no limit.
const forever = time.Duration(math.MaxInt64)

// tryUnder runs the suite once in an outage, and kills it after a limit.
func (e *experiments) tryUnder(ctx context.Context, o outage, limit time.Duration) (runfolder.Execution, error) {
	for _, f := range o.faults {
		if err := e.begin(ctx, f); err != nil {
			return runfolder.Execution{}, err
		}
	}
	running, kill := context.WithTimeout(ctx, limit)
	var watching sync.WaitGroup
	watching.Go(func() {
		e.awaitStuckRequest(running)
		kill()
	})
	x, _ := e.Suite.ExperimentWithSuite(running)
	kill()
	watching.Wait()
	return x, e.EndFaults(ctx)
}

// awaitStuckRequest returns when the suite has waited too long for a reply. Its tests would then only time out, one after the other.
func (e *experiments) awaitStuckRequest(ctx context.Context) {
	const pause = 100 * time.Millisecond
	began := record.Monotonic()
	isStuck := func(r request.Record) bool {
		return !r.IsTurn() && !r.MayBeStream() && time.Duration(r.Ended-r.Sent) > e.study.Patience
	}
	for sleep.For(ctx, pause) == nil {
		if slices.ContainsFunc(e.Requests.OfClients(began), isStuck) {
			return
		}
	}
}

func (e *experiments) begin(ctx context.Context, f stage.Fault) error {
	name := fmt.Sprint("experiment-", len(e.on.Stage.Ledger.Faults()))
	_, err := f.Do(ctx, e.on.Stage, stage.Step{ID: name, Name: name, Within: e.on.Stage.System.Patience() + 3*e.Suite.SuiteTime()})
	return err
}
