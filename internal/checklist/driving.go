package checklist

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/trial"
)

// driving is the role of a run that makes the faults which the driver chooses for one copy of the system.
type driving struct {
	*listRun
	copy *listdriver.Copy
}

// beginDriving gives the run the first faults of a new copy. It gives the run no role if the time has just run out. The caller holds the lock.
func (r *listRun) beginDriving() error {
	l := r.list
	begun, err := l.driver.Begin(l.terms())
	if begun == nil {
		return err
	}
	r.role = &driving{listRun: r, copy: begun}
	r.Plan = begun.Plan()
	if since := begun.SearchBegan(); l.c.ShrinkFor > 0 && !since.IsZero() { // the failed round counts without this half
		r.end = slices.MaxFunc([]time.Time{l.endOfOvertime(), since.Add(l.c.ShrinkFor)}, time.Time.Compare)
	}
	return err
}

// endOfOvertime returns when the last run should have ended. The caller holds the lock.
func (l *List) endOfOvertime() time.Time {
	return time.Now().Add(l.c.For - l.c.Elapsed() + campaign.Overtime)
}

func (r *driving) prepare(s *trial.Spec) {
	r.copy.Number = r.Run.Number
	s.OnlyTest = r.copy.OnlyTest()
	s.NoStudy = s.OnlyTest != "" || r.copy.OnlyWarns()
	if !r.copy.IsAlone() {
		s.Decided = judge.FailedBesideAttempts
	}
}

func (r *driving) needs() needs {
	isChecking := r.copy.IsChecking()
	return needs{requests: isChecking, verdict: isChecking, startTimes: r.copy.OnlyTest() == ""}
}

func (r *driving) needsCheckpoint() bool { return r.copy.NeedsCheckpoint() }

func (r *driving) next(p pause) *plan.Plan {
	l := r.list
	terms := l.terms()
	terms.IsLate = l.c.Elapsed() >= l.c.For
	if !p.mayGoOn || terms.IsLate { // suspects then need a run that their allowance ends
		return nil
	}
	return r.grow(p.look, terms)
}

// grow asks the driver for the next steps. It saves the list after each checkpoint.
func (r *driving) grow(look listdriver.Look, terms listdriver.Terms) *plan.Plan {
	wasChecking := r.copy.IsChecking()
	grown, err := r.copy.Continue(look, terms)
	r.Plan = cmp.Or(grown, r.Plan)
	if wasChecking {
		err = errors.Join(err, r.list.save())
	}
	r.err = err
	if err != nil {
		return nil
	}
	return grown
}

func (r *driving) abandon() { r.copy.Abandon() }

func (r *driving) conclude(ended *endedRun, look listdriver.Look) error {
	return errors.Join(r.copy.End(ended, look, r.list.terms().Timing), r.list.save())
}
