package trial

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// Spec describes one run of a system. Plan and Dir are required.
type Spec struct {
	Plan  *plan.Plan
	Dir   string // it does not exist yet; follow-ups use folders beside it
	Seed  uint64
	Try   int    // counts from 1
	Again string // the command that repeats the run

	// IsOneOfMany means that runs with all other faults follow. Its study of the suite then waits long enough for those, too.
	IsOneOfMany bool
	// NoStudy means that a failure of the suite will not count, and so is not worth a study.
	NoStudy bool

	// Manner needs no Learned. The run gets the whole suite if its OnlyTest cannot run alone on a new system.
	runner.Manner

	// See [runner.Options] for these. Each may be nil.
	Progress  func(stage.Progress)
	NextRound func(*runfolder.Folder) *plan.Plan
	Decided   func(context.Context, *runfolder.Folder) bool
	Watch     func(runner.Live) (runner.Observer, error)
	Switch    cluster.Switch

	Holder     *Holder     // keeps the nodes if the run fails; may be nil
	Experiment *Experiment // nil: the run is judged
}

// Experiment makes a run one that only observes the user's suite. It gets no verdict.
type Experiment struct {
	Salt int // gives the suite other seeds

	// Patience makes the run a study: see [runner.StudyPlan].
	Patience time.Duration
	suite.Scope

	// Seek has the wrong results for which the run is searched. Study says which results are wrong.
	Seek  []judge.FailedTest
	Study suite.Study
	// IsControl makes the run the control of these results, instead of a repeat.
	IsControl bool
}

// Outcome is what a run has shown. After an error, it still has RefusedCalls.
type Outcome struct {
	Result       runfolder.Result
	RefusedCalls []string // the system calls that the harness has refused the nodes

	NeedsStudy     bool               // see [judge.NeedsStudy]
	Need           judge.StudyNeed    // likewise
	Wrong          []judge.FailedTest // only from [Runner.Rejudge]: see [judge.Questions]
	Uncontrolled   []judge.FailedTest // likewise
	Trips          []suite.Try        // likewise
	HasClearResult bool               // likewise

	Study    suite.Study     // of a study
	Tries    []int           // for each of Experiment.Seek: see [judge.TriesUntil]
	Controls []suite.Control // in place of Tries, from a control
}

// Runner makes the runs of one system. Several goroutines may use it.
type Runner interface {
	// Run makes one run, without any follow-up. Its error is like that of [Execute].
	Run(context.Context, Spec) (Outcome, error)
	// AtCheckpoint judges a run that waits after the checks of a round: see [runner.Manner.Stepwise]. The record may be nil.
	AtCheckpoint(ctx context.Context, folder *runfolder.Folder, record *suite.Record) (runfolder.Result, error)
	// Rejudge adds to the folder of a run what experiments have shown about the suite, and judges it again.
	Rejudge(ctx context.Context, dir string, record suite.Record) (Outcome, error)
	// KnowTests takes all tests of a suite from which single ones can be chosen.
	KnowTests(tests []string)
	// KnowsTest reports whether a test is one of those.
	KnowsTest(test string) bool
}

// beside returns the spec for a run of another plan in a folder beside this one. Nobody watches it, and it gets no further rounds.
func (s Spec) beside(p *plan.Plan, suffix string) Spec {
	return Spec{Plan: p, Dir: s.Dir + suffix, Seed: s.Seed, Progress: s.Progress, Switch: s.Switch}
}

// withPurpose returns the spec with a progress that says why the run is made. "like" is a run that takes about as long; it may be empty.
func (s Spec) withPurpose(purpose string, like runfolder.Result) Spec {
	report := s.Progress
	if report == nil {
		return s
	}
	if like.Seconds > 0 {
		purpose += fmt.Sprintf(", about %.0f s", math.Ceil(like.Seconds))
	}
	s.Progress = func(now stage.Progress) {
		now.Purpose = cmp.Or(now.Purpose, purpose) // a follow-up of this run has set its own
		report(now)
	}
	return s
}
