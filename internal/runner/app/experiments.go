package app

import (
	"context"
	"errors"
	"fmt"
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
	mostKills                     = 12
	killsByTime                   = 5 // of a suite whose requests cannot be seen
)

// headStart is the time in which a trap is set, before the suite starts.
const headStart = 20 * time.Millisecond

// Suite is the user's suite, after it has passed without faults: see [testcmd.Composer].
type Suite interface {
	ExperimentWithSuite(context.Context) (runfolder.Execution, []suite.Write)
	SuiteTime() time.Duration
	Served() int
}

// StudyOptions describe a study.
type StudyOptions struct {
	Suite     Suite
	Requests  Requests
	Patience  time.Duration               // how long a request may wait for its reply, unless the suite takes longer
	NoKills   bool                        // leaves out the experiments with interrupted tries
	EndFaults func(context.Context) error // ends all active faults
}

// experiments make a study.
type experiments struct {
	StudyOptions
	on     Setting
	study  suite.Study
	links  usedLinks
	writes []suite.Write // of a calm try
}

// Study makes the experiments with a suite, and returns what they have shown. If ctx ends, the result means nothing.
func Study(ctx context.Context, on Setting, o StudyOptions) suite.Study {
	e := &experiments{StudyOptions: o, on: on}
	e.study.Patience = max(o.Patience, o.Suite.SuiteTime())
	e.study.NoKills = o.NoKills
	if o.Requests != nil {
		o.Requests.Follow(e.links.add)
	}
	e.tryCalm(ctx)
	var err error
	if !o.NoKills {
		err = e.tryLeftovers(ctx)
	}
	if err == nil && !e.study.Stuck {
		err = e.tryLostRequests(ctx)
	}
	if err == nil && !e.study.Stuck {
		err = e.tryOutages(ctx)
	}
	if err == nil && !e.study.Stuck {
		err = e.tryCuts(ctx)
	}
	if err != nil {
		on.Stage.Log.Warn("the study of the suite ends early", "err", err)
	}
	return e.study
}

// announce shows the user an experiment that takes about as long as so many passes of the suite.
func (e *experiments) announce(what string, passes time.Duration) (end func()) {
	return e.on.Doing.Begin(fmt.Sprintf("study of the suite: %s, %s", what, activity.About(passes*e.Suite.SuiteTime())))
}

func (e *experiments) tryCalm(ctx context.Context) {
	began := time.Now()
	for n := 0; ctx.Err() == nil && n < mostCalmTries && (n < leastCalmTries || time.Since(began) < calmTime); n++ {
		end := e.announce(fmt.Sprintf("pass %d of at least %d without faults", n+1, leastCalmTries), 1)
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
	points := e.killPoints()
	for i, wait := range points {
		end := e.announce(fmt.Sprintf("kill %d of %d, and a pass after it", i+1, len(points)), 2)
		if err := e.killSuite(ctx, wait); err != nil {
			end()
			return err
		}
		failed, passed := e.tryUntilPass(ctx, 0)
		end()
		isFlake := len(failed) > 0 && passed && e.study.IsFlake(failed[0])
		if !isFlake {
			e.study.Tripped = append(e.study.Tripped, failed...)
		}
		if !passed {
			e.study.Stuck = true
			break
		}
	}
	return ctx.Err()
}

// killPoints returns functions that each wait for one point in the course of the suite.
func (e *experiments) killPoints() (all []func(context.Context) error) {
	if !e.on.Stage.System.Has(system.Packets) || e.Suite.Served() == 0 {
		for i := range killsByTime {
			after := e.Suite.SuiteTime() * time.Duration(1+i) / (killsByTime + 1)
			all = append(all, func(ctx context.Context) error { return sleep.For(ctx, after) })
		}
		return all
	}
	kills := min(len(e.writes), mostKills)
	for i := range kills {
		write := e.writes[i*len(e.writes)/kills]
		hold := &fault.Request{From: selector.Of(selector.Clients), Name: write.Name, Nth: write.Nth, Then: request.Hold}
		all = append(all, func(ctx context.Context) error { return e.begin(ctx, hold) })
	}
	return all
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
	return sleep.For(ctx, e.Suite.SuiteTime()/4+5*headStart) // for that request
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
		if x.Outcome == runfolder.Succeeded {
			return failed, true
		}
		failed = append(failed, x.Seen)
		if sleep.For(ctx, pause) != nil {
			break
		}
	}
	return failed, false
}

// tryOutages runs the suite while one service after the other is paused, and then while each refuses connections. That comes last, because
// a faulty system may not survive it.
func (e *experiments) tryOutages(ctx context.Context) error {
	services := e.runningServices()
	for i, nodes := range services {
		end := e.announce(fmt.Sprintf("pause %d of %d (%s), and a pass after it", i+1, len(services), strings.Join(nodes, ", ")), 2)
		try, err := e.tryUnder(ctx, &fault.Pause{Targeted: stage.On(nodes...)})
		end()
		e.study.Slow = append(e.study.Slow, try)
		e.study.Complete = i == len(services)-1 && (err == nil || errors.Is(err, errNoPass))
		if err != nil {
			return err
		}
	}
	if len(services) < 2 {
		return nil
	}
	for i, nodes := range services {
		cut := &fault.Partition{Groups: []selector.Selector{selector.Of(nodes...), selector.Of(selector.Rest)}, Mode: chaos.ModeRefuse}
		end := e.announce(fmt.Sprintf("outage %d of %d (%s), and a pass after it", i+1, len(services), strings.Join(nodes, ", ")), 2)
		try, err := e.tryUnder(ctx, cut)
		end()
		e.study.Away = append(e.study.Away, try)
		if err != nil {
			return err
		}
	}
	return nil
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

// tryUnder runs the suite under a fault that lasts throughout. A fault that ended earlier could bring out the very bug that is sought.
func (e *experiments) tryUnder(ctx context.Context, f stage.Fault) (suite.Try, error) {
	if err := e.begin(ctx, f); err != nil {
		return suite.Try{}, err
	}
	running, kill := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		e.awaitStuckRequest(running)
		kill()
	})
	x, _ := e.Suite.ExperimentWithSuite(running)
	kill()
	watching.Wait()
	if err := e.EndFaults(ctx); err != nil {
		return x.Seen, err
	}
	if x.Outcome == runfolder.Succeeded {
		return x.Seen, nil
	}
	if _, passed := e.tryUntilPass(ctx, e.on.Stage.System.Patience()); !passed {
		return x.Seen, errNoPass
	}
	return x.Seen, nil
}

// awaitStuckRequest returns when the suite has waited too long for a reply. Its tests would then only time out, one after the other.
func (e *experiments) awaitStuckRequest(ctx context.Context) {
	const pause = 100 * time.Millisecond
	began := record.Monotonic()
	isStuck := func(r request.Record) bool { return !r.IsTurn() && time.Duration(r.Ended-r.Sent) > e.study.Patience }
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
