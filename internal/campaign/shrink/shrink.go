package shrink

import (
	"context"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
)

// Outcome is one run of a plan.
type Outcome struct {
	Failed bool   // in the way that is being shrunk
	Other  string // the cause, if it has failed only in other ways
	Took   time.Duration

	// Only of a run that has failed:
	Begun   []string // the names of the faults that began
	Suspect string   // the last of them that began before the failure showed; "": none
	Folder  string
	Faults  []check.Fault // those that had an effect, in the order in which they began
	Message string        // of the check
	Named   []check.Fault // those of Faults that have hit a request with an identifier of Message, the likeliest cause first

	HasKnown bool // it has also failed in a way that the user has listed
}

// Options of [Shrink].
type Options struct {
	// Try runs a plan once, with a new seed. It is called from several goroutines. An error ends the shrinking.
	Try      func(context.Context, *plan.Plan) (Outcome, error)
	Parallel int
	// Left returns the time that is left for shrinking. One measurement begins even if that is too little.
	Left func() time.Duration
	// Smaller is called with each smaller plan that has failed. It may be nil.
	Smaller func(*plan.Plan)
	// Measuring is called when the runs of a measurement begin, and with false when they have ended. It may be nil.
	Measuring func(bool)
	// Services has the nodes of each service that a step may name in place of all nodes.
	Services map[string][]string
	// Familiar is asked about a run of the plan with the fewest faults. If it agrees, one more failure ends the shrinking. It may be nil.
	Familiar func(Outcome) bool
}

// Result is the smallest plan that was found.
type Result struct {
	Plan          *plan.Plan
	Example       Outcome  // a run of it that has failed
	Failed, Tried int      // in runs that did not take part in choosing it; if the shrinking was interrupted, in those that had ended
	Others        []string // the cause of each of those runs that failed in other ways
}

const (
	measuringRuns   = 10
	reliable        = 8 // failures among them
	simplifyingRuns = 4 // all must fail
	// A failure that comes at random has come in 98 % of the runs after so many times its usual time.
	ample     = 4
	maxLength = 3 * time.Minute

	minPatience = 15 * time.Second
	minLength   = 3 * time.Second // while faults are removed
)

// Shrink reduces a plan. "found" is its run that failed. The result is valid also with an error.
func Shrink(ctx context.Context, p *plan.Plan, found Outcome, o Options) (Result, error) {
	s := &shrinker{o: o, budget: o.Left(), patience: max(2*found.Took, minPatience), result: Result{Plan: p, Example: found, Failed: 1, Tried: 1}}
	s.removeRounds(ctx)
	s.removeFaults(ctx)
	if o.Familiar != nil && o.Familiar(s.result.Example) {
		if s.acceptIfSure(ctx, s.best, 1) {
			s.result.Failed, s.result.Tried = proven, proven
		}
		return s.result, s.err
	}
	if s.best.entries() != nil {
		s.trimEntries(ctx)
	}
	s.makeReliable(ctx)
	if before := s.result; before.Failed >= reliable {
		s.simplify(ctx)
		if s.result.Plan != before.Plan {
			s.makeReliable(ctx)
		}
		if s.result.Failed < reliable {
			s.result = before
		}
	}
	return s.result, s.err
}

func (s *shrinker) removeFaults(ctx context.Context) {
	found := s.result.Example
	s.best = candidateOf(s.result.Plan)
	s.best.length = max(s.best.length, minLength)
	if hit := struck(s.best.entries(), found.Faults); len(hit) > 0 {
		s.removeEntries(ctx, hit)
		return
	}
	s.best = s.best.begun(found.Begun)
	s.best.length = max(s.best.length, (found.Took / 4).Round(time.Second))
	usual := s.removeEpisodes(ctx)
	s.nameServices(ctx)
	s.best.length = max(s.best.length, min((ample*usual).Round(time.Second), s.lengthWithin(s.o.Left())))
}

type shrinker struct {
	o      Options
	budget time.Duration
	best   candidate
	result Result
	err    error // the first; no run is made after it

	patience  time.Duration // how long a run may outlast its repetition; a stuck cluster would keep it for minutes
	measuring time.Duration // how long the last measurement took
}

func (s *shrinker) accept(t trial) {
	s.best, s.result = t.of, Result{Plan: t.plan, Example: t.Outcome, Failed: 1, Tried: 1}
	if s.o.Smaller != nil {
		s.o.Smaller(t.plan)
	}
}

// lengthWithin returns the greatest length with which a measurement ends within a time. Runs that fail end early, which saves one wave of them.
func (s *shrinker) lengthWithin(left time.Duration) time.Duration {
	waves := max(1, (measuringRuns-1)/s.o.Parallel)
	return min(maxLength, (left / time.Duration(waves)).Truncate(time.Second))
}

// makeReliable measures how often the best candidate fails. While that is too rare and time is left, it gives the candidate more rounds.
func (s *shrinker) makeReliable(ctx context.Context) {
	for c, first := s.best, true; ; first = false {
		mostPasses := measuringRuns
		if !first { // there is a count to report, so only a higher one is worth the wait
			mostPasses -= s.result.Failed + 1
		}
		before := s.o.Left()
		failed, others, ended := s.measure(ctx, c, mostPasses)
		if s.measuring = before - s.o.Left(); s.err != nil {
			if first {
				s.countSoFar(failed, others, ended)
			}
			return
		}
		if len(failed) > 0 && len(failed) >= measuringRuns-mostPasses {
			s.accept(failed[0])
			s.result.Failed, s.result.Others, s.result.Tried = len(failed), others, measuringRuns
		} else if first {
			s.result.Failed, s.result.Others, s.result.Tried = 1, others, 1+measuringRuns // the example is then the only failure of these steps
		}
		was := max(c.length, time.Second)
		if c.length = min(3*was, s.lengthWithin(s.o.Left())); len(failed) >= reliable || 2*c.length < 3*was {
			return
		}
	}
}

// countSoFar reports a measurement that was cut short. Runs that fail end sooner, so its share of failures may be too high.
func (s *shrinker) countSoFar(failed []trial, others []string, ended int) {
	if len(failed) > 0 {
		s.accept(failed[0])
		s.result.Failed = len(failed)
		s.result.Tried = ended
	} else {
		s.result.Failed = 1
		s.result.Tried = 1 + ended
	}
	s.result.Others = others
}

func (s *shrinker) measure(ctx context.Context, c candidate, mostPasses int) (failed []trial, others []string, ended int) {
	if s.o.Measuring != nil {
		s.o.Measuring(true)
		defer s.o.Measuring(false)
	}
	return s.repeat(ctx, c, measuringRuns, mostPasses)
}

// simplify tries each simplification, and keeps those after which the plan still fails in every run. It leaves time for a measurement.
func (s *shrinker) simplify(ctx context.Context) {
	try := func(change simplification) bool {
		c, applies := change(s.best)
		return applies && s.o.Left() >= c.length+2*s.measuring && s.acceptIfSure(ctx, c, simplifyingRuns)
	}
	for _, change := range s.best.simplifications() {
		try(change)
	}
	for try(fewerClients) {
	}
	for try(shorter) {
	}
}
