package trial

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"sync/atomic"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Trials makes the runs of one system, and remembers what follow-ups have shown about it. Several goroutines may use it.
type Trials struct {
	runner Runner
	system *system.System

	needs      needs
	studied    studied
	hasStarted atomic.Bool // in some run
}

// New returns trials that know nothing about the system yet.
func New(r Runner, sys *system.System) *Trials {
	return &Trials{runner: r, system: sys}
}

// Case is a run, and what its follow-ups have shown.
type Case struct {
	Spec   Spec // of the run whose result this is; its plan has all its rounds
	Result runfolder.Result
	Doubts []Doubt // see [Trials.Settle]

	// PassesOtherwise means that the run had passed until follow-ups looked at the failures of tests under faults.
	PassesOtherwise bool
}

// Terms say how far [Trials.Settle] may go.
type Terms struct {
	// Tries is nil in a hunt, because its next plan serves as the next try.
	Tries *Tries

	// Spares reports whether a doubt needs no repeats. It may be nil.
	Spares func(Doubt) bool
	// HasTime reports whether a repeat may begin. It may be nil.
	HasTime func() bool
	// LastRoundFirst makes the first repeat of a doubt that of the plan's last round. If that is enough, it takes the place of the plan.
	LastRoundFirst bool

	// Control asks for control runs after a failure. It writes the report of such a run in a folder. It may be nil.
	Control func(dir string) error
}

// inquiry is a case while follow-ups work on it.
type inquiry struct {
	Case
	trials *Trials
	terms  Terms

	outcome Outcome
	err     error        // of the run, or of a follow-up; it ends the inquiry
	record  suite.Record // with which the run was judged last
}

// Run makes a run, and the follow-ups without which it has no verdict. Its error is like that of [Execute]. It is a [*runfolder.NeedError]
// if the nodes cannot have the plan's disk faults.
func (t *Trials) Run(ctx context.Context, s Spec) (Case, error) {
	return t.runWith(ctx, s, ofEachRun())
}

// runWith makes a run, and those of some follow-ups that apply to it.
func (t *Trials) runWith(ctx context.Context, s Spec, table []FollowUp) (Case, error) {
	q := &inquiry{Case: Case{Spec: s}, trials: t}
	if need := t.knownNeed(s.Plan); need != nil {
		return q.Case, need
	}
	if next := s.NextRound; next != nil {
		s.NextRound = func(folder *runfolder.Folder) *plan.Plan {
			grown := next(folder)
			q.Spec.Plan = cmp.Or(grown, q.Spec.Plan)
			return grown
		}
		q.Spec.Stepwise = false
		q.Spec.NextRound = nil // a repeat has the rounds of the first run
	}
	q.Spec.OnlyTest = "" // a repeat has the whole suite
	q.outcome, q.err = t.runNarrowly(ctx, s)
	q.Result = q.outcome.Result
	q.PassesOtherwise = q.Result.Verdict == check.Pass
	if q.err == nil && !q.Result.Interrupted && !FailedToStart(q.Result) {
		t.hasStarted.Store(true)
	}
	for _, f := range table {
		if f.applies(q) {
			q.err = f.make(q, ctx)
		}
	}
	return q.Case, q.err
}

// Settle makes the further follow-ups that a case from [Trials.Run] calls for: always the first of the table that applies.
// The case is valid also with an error.
func (t *Trials) Settle(ctx context.Context, c Case, terms Terms) (Case, error) {
	q := &inquiry{Case: c, trials: t, terms: terms}
	q.Doubts = t.doubtsOf(q.Result)
	for table := ofAVerdict(); q.err == nil && ctx.Err() == nil; {
		i := slices.IndexFunc(table, func(f FollowUp) bool { return f.applies(q) })
		if i < 0 {
			break
		}
		q.err = table[i].make(q, ctx)
		if table[i].isTry {
			table = ofAVerdict()
		} else {
			table = slices.Delete(table, i, i+1)
		}
	}
	return q.Case, q.err
}

// FailedToStart reports whether something has gone wrong in the start of a run.
func FailedToStart(result runfolder.Result) bool {
	return slices.ContainsFunc(result.Findings, func(f check.Finding) bool {
		return f.Check == plan.FindStart && (f.Verdict == check.Fail || f.Verdict == check.Unknown)
	})
}

// IsCutOff reports whether a run was interrupted, and has no failure that the interruption cannot have caused. A batch system signals the
// nodes, too, so they may have exited because of it.
func IsCutOff(result runfolder.Result) bool {
	isExit := func(s Symptom) bool { return s.Check == plan.FindExit || s.Check == plan.FindRestart }
	return result.Interrupted && (result.Verdict != check.Fail || slices.ContainsFunc(Symptoms(result.Findings), isExit))
}

// repeatInPlace runs a plan in the folder of the case, so that the paths in its result are right if it fails. It then takes the place of
// the case's run. Otherwise that run gets its folder back.
func (q *inquiry) repeatInPlace(ctx context.Context, s Spec, table []FollowUp, aside string) (repeat Case, hasFailed bool, err error) {
	aside = s.Dir + aside
	if err := os.Rename(s.Dir, aside); err != nil {
		return repeat, false, err
	}
	repeat, err = q.trials.runWith(ctx, s, table)
	if err != nil || IsCutOff(repeat.Result) || check.Worst(repeat.Result.Findings) != check.Fail {
		return repeat, false, errors.Join(err, os.RemoveAll(s.Dir), os.Rename(aside, s.Dir))
	}
	q.Result = repeat.Result
	q.PassesOtherwise = repeat.PassesOtherwise
	q.Doubts = nil
	return repeat, true, os.RemoveAll(aside)
}
