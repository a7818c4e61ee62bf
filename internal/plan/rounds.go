package plan

import (
	"slices"

	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// IsCheckpoint reports whether a step ends a round.
func IsCheckpoint(st Step) bool {
	_, is := st.Action.(*step.Checkpoint)
	return is
}

func (st *Step) validateSkipFinalChecks(v stage.Value) {
	if st.SkipFinalChecks && !IsCheckpoint(*st) {
		v.Wrong("%s runs no final checks: remove this key, which is for checkpoint", st.Key())
	}
}

// Rounds returns the steps between the checkpoints of a plan. Those of a repetition do not count.
func Rounds(p *Plan) [][]Step {
	rounds := [][]Step{nil}
	for _, st := range p.Timeline {
		if IsCheckpoint(st) {
			rounds = append(rounds, nil)
		} else {
			rounds[len(rounds)-1] = append(rounds[len(rounds)-1], st)
		}
	}
	return rounds
}

// RoundOf returns the index of the round that has a step; that of the last if none has.
func RoundOf(p *Plan, name string) int {
	rounds := Rounds(p)
	for i, steps := range rounds {
		if HasStep(&Plan{Timeline: steps}, func(st *Step) bool { return st.Name == name }) {
			return i
		}
	}
	return len(rounds) - 1
}

// OnlyRounds returns a plan with the rounds from "first" to "last", and the checkpoints between them.
func OnlyRounds(p *Plan, first, last int) *Plan {
	rounds := Rounds(p)
	if first == 0 && last == len(rounds)-1 {
		return p
	}
	part := *p
	part.source = nil
	part.Timeline = slices.Clone(rounds[first])
	for _, steps := range rounds[first+1 : last+1] {
		part.Timeline = slices.Concat(part.Timeline, []Step{{Action: step.NewCheckpoint()}}, steps)
	}
	return &part
}

// Before returns a plan that ends in front of a step. The plan stays whole if that is its first, or waits while earlier faults last.
func Before(p *Plan, name string) *Plan {
	at := slices.IndexFunc(p.Timeline, func(st Step) bool { return st.Name == name })
	if name == "" || at <= 0 || p.Timeline[at].After > 0 || p.Timeline[at].At > 0 {
		return p
	}
	part := *p
	part.source = nil
	part.Timeline = slices.Clone(p.Timeline[:at])
	return &part
}

// Without returns a plan that lacks some steps.
func Without(p *Plan, isLeftOut func(Step) bool) *Plan {
	if !slices.ContainsFunc(p.Timeline, isLeftOut) {
		return p
	}
	part := *p
	part.source = nil
	part.Timeline = slices.DeleteFunc(slices.Clone(p.Timeline), isLeftOut)
	return &part
}
