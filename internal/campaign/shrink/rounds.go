package shrink

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
)

// removeRounds confirms the failure of a plan with rounds on a new system: with its last round, and then with twice as many each time.
// Before that, it tries those faults of the run alone that have hit what the failure names.
func (s *shrinker) removeRounds(ctx context.Context) {
	p, found := s.result.Plan, s.result.Example
	last := plan.RoundOf(p, found.Suspect)
	var guesses []candidate
	for _, f := range found.Named[:min(len(found.Named), mostNamed)] {
		round := plan.RoundOf(p, f.Name)
		c := candidateOf(plan.OnlyRounds(p, round, round))
		if hit := struck(c.entries(), []check.Fault{f}); len(hit) > 0 && Faults(p) > 1 {
			guesses = append(guesses, c.having(hit, generousWait))
		}
	}
	for n := 1; n < len(plan.Rounds(p)); n *= 2 {
		c := candidateOf(plan.OnlyRounds(p, max(0, last+1-n), last))
		c.steps = slices.DeleteFunc(slices.Clone(c.steps), plan.IsCheckpoint)
		guesses = append(guesses, c)
		if n > last {
			break
		}
	}
	for _, c := range guesses {
		if t := s.untilFailure(ctx, []candidate{c})[0]; t != nil && t.Failed {
			s.accept(*t)
			return
		}
	}
}

// mostNamed limits the faults that are tried alone.
const mostNamed = 2
