package checklist

import (
	"errors"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/listplan"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// surveyTime is how long the load runs until the list is made. A suite has passed twice before that.
const surveyTime = 4 * time.Second

// surveying is the role of a run that has no fault yet, and shows what the system does. draft.go makes the list from that.
type surveying struct {
	*listRun
	surveyed *survey.Source // what the run had shown before any test ran alone; nil: it has not got so far
}

// beginSurvey gives the run the plan of the next survey. The caller holds the lock.
func (r *listRun) beginSurvey() (err error) {
	l := r.list
	l.isSurveyed = true
	l.surveys++
	r.role = &surveying{listRun: r}
	r.Plan, err = listplan.Around(l.c.Repertoire, surveySteps(l.c.Repertoire.System), l.draft.template())
	return err
}

func surveySteps(sys *system.System) []plan.Step {
	if system.HasSuite(sys) && sys.TestsFolder() == "" {
		return append(listdriver.Calm(surveyTime/4), listdriver.Rest())
	}
	return listdriver.Calm(surveyTime)
}

func (r *surveying) prepare(s *trial.Spec) {
	s.Decided = judge.FailedBesideAttempts
	if !r.list.learnsAllTests() {
		s.Remembered = r.list.earlier().Suite.Names()
	}
}

func (*surveying) needs() needs          { return needs{requests: true, startTimes: true} }
func (*surveying) needsCheckpoint() bool { return false }

// next lets the survey grow, or ends it. After the last survey, the same run goes on with faults.
func (r *surveying) next(p pause) *plan.Plan {
	l := r.list
	if ranNoTest(p.commands) { // no fault could be judged
		l.surveys = mostSurveys
		return nil
	}
	longer, err := r.withEachTest(p.folder, p.commands.Selection, p.look.Source)
	if longer != nil {
		r.Plan = longer
		return longer
	}
	r.err = errors.Join(err, r.endSurvey(p.folder, p.commands))
	if r.isSpent || r.err != nil {
		r.cancel()
		return nil
	}
	terms := l.terms()
	terms.IsLate = false // a run without any fault would prove nothing
	adopted := &driving{listRun: r.listRun, copy: l.driver.Adopt(r.Plan)}
	adopted.copy.Number = r.Run.Number
	r.role = adopted
	return adopted.grow(p.look, terms)
}

func (r *surveying) abandon() { r.list.isSurveyed = false }

// conclude records a run that has ended before its survey was complete.
func (r *surveying) conclude(ended *endedRun, _ listdriver.Look) error {
	result := ended.ran.Result
	r.list.isSurveyed = false
	r.list.c.Findings.IsMoot = result.Verdict == check.Fail && !trial.FailedToStart(result)
	return ended.Record(result, nil)
}
