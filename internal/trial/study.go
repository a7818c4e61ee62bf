package trial

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"sync"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
)

// mostStudies limits the attempts of one command to get a whole study.
const mostStudies = 2

// usualSlowest is how long a request of the suite may take under a late request, or until a common timeout of tests.
const usualSlowest = 10 * time.Second

// studied is what a command has learned about the user's suite. Runs that need it wait for each other.
type studied struct {
	mu        sync.Mutex
	attempts  int
	study     suite.Study
	confirmed map[string]suite.Repeats // by form; these wrong results need no more repeats
	controls  map[string]suite.Control // by the key of a sighting
	repeating map[string]*sync.Mutex   // by form; only one run repeats each wrong result at a time

	hasOnlyKills bool     // the study lacks nothing but its outages
	aimedAlone   []string // the tests that were interrupted without the others
}

// lockStudied waits until no other run makes experiments with the suite. The caller must unlock the result.
func (q *inquiry) lockStudied() *studied {
	k := &q.trials.studied
	q.lock(&k.mu)
	return k
}

// lock tells the user if it has to wait.
func (q *inquiry) lock(mu *sync.Mutex) {
	if mu.TryLock() {
		return
	}
	if report := q.Spec.Progress; report != nil {
		report(stage.Progress{Phase: "judge", Outlook: "its verdict waits for the calibration or the control of another run"})
	}
	mu.Lock()
}

func (q *inquiry) needsStudy() bool { return q.err == nil && q.outcome.NeedsStudy && !q.Spec.NoStudy }

// study judges the run again with a study of the suite.
func (q *inquiry) study(ctx context.Context) error {
	k := q.lockStudied()
	defer k.mu.Unlock()
	if k.study.Complete && k.lacks(q.outcome.Need) { // it may still explain all failures
		if err := q.rejudge(ctx, k.record()); err != nil || !q.needsStudy() {
			return err
		}
	}
	if k.lacks(q.outcome.Need) && ctx.Err() == nil {
		if err := q.learn(ctx, k); err != nil {
			return err
		}
	}
	if limit := k.study.RateLimit(); limit != "" && q.Spec.IsOneOfMany { // hardly any of the runs would get a verdict
		return fmt.Errorf("the suite stops passing without any fault, because %s: %s", limit, suite.RaiseLimit)
	}
	if k.lacks(q.outcome.Need) && ctx.Err() != nil {
		return q.rejudge(ctx, suite.Record{Cancelled: true})
	}
	return q.rejudge(ctx, k.record())
}

func (k *studied) record() suite.Record {
	return suite.Record{Study: k.study, Repeats: maps.Clone(k.confirmed), Controls: maps.Clone(k.controls)}
}

// lacks reports whether another study is possible, and none so far is whole and meets a need.
func (k *studied) lacks(need judge.StudyNeed) bool {
	isEnough := k.study.Complete && need.Slowest < k.study.Patience && (need.NoKills || !k.study.NoKills)
	hasKills := k.hasOnlyKills && need.OnlyKills
	return !isEnough && !hasKills && (!k.study.Stuck || k.hasOnlyKills) && k.attempts < mostStudies
}

func (q *inquiry) rejudge(ctx context.Context, record suite.Record) error {
	outcome, err := q.trials.runner.Rejudge(context.WithoutCancel(ctx), q.Spec.Dir, record)
	if err != nil {
		return err
	}
	q.Result = outcome.Result
	q.outcome = outcome
	q.record = record
	return nil
}

// learn makes a study. One that is cancelled, or that leaves all outages to a later one, does not count as an attempt.
func (q *inquiry) learn(ctx context.Context, k *studied) error {
	need := q.outcome.Need
	if q.Spec.IsOneOfMany {
		need.Slowest = max(need.Slowest, usualSlowest)
	}
	p, patience, err := runner.StudyPlan(q.Spec.Plan, need.Slowest)
	if err != nil {
		return err
	}
	s := q.Spec.beside(p, ".study").withPurpose("a fault may make tests fail without a bug, so calibration on a fresh copy of the system shows how", runfolder.Result{})
	s.Experiment = &Experiment{Salt: k.attempts + 1, Patience: patience}
	s.Experiment.NoKills = need.NoKills && k.attempts+1 < mostStudies // the last study must serve all later runs
	s.Experiment.OnlyKills = need.OnlyKills || (k.study.Complete && need.Slowest < k.study.Patience)
	outcome, err := q.trials.runner.Run(ctx, s)
	hasOnlyKills := outcome.Study.Complete && s.Experiment.OnlyKills && !k.study.Complete
	if hasOnlyKills {
		outcome.Study.Complete = false
	} else if ctx.Err() == nil {
		k.attempts++
	}
	switch study := outcome.Study; {
	case study.Complete && s.Experiment.OnlyKills:
		k.study = k.study.WithKillsOf(study)
	case study.Complete, study.Stuck, len(study.Calm) > 0 && !k.study.Complete:
		study.AimedAt = k.study.AimedAt
		study.Leftovers = k.study.Leftovers
		study.Missed = k.study.Missed
		k.study = study
		k.hasOnlyKills = hasOnlyKills
	}
	if ctx.Err() != nil || (testcmd.IsUnfitSuite(err) && q.Spec.Plan.BestEffort) { // a flaky test must not end a hunt
		err = nil
	}
	if testcmd.IsUnfitSuite(err) { // it names the logs in that folder
		return err
	}
	return errors.Join(err, os.RemoveAll(s.Dir))
}
