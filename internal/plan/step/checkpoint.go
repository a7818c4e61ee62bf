package step

import (
	"context"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Checkpoint ends a round: the run does what it does at its end, and goes on if all is well.
type Checkpoint bool

// NewCheckpoint returns the only valid value.
func NewCheckpoint() *Checkpoint { return new(Checkpoint(true)) }

// Key implements [stage.Action].
func (*Checkpoint) Key() string { return "checkpoint" }

// Does implements [stage.Action].
func (*Checkpoint) Does() string {
	return "ends all faults, waits for the steady state, and runs the suite and the final checks; the run goes on only if these pass"
}

// Needs implements [stage.Action].
func (*Checkpoint) Needs() []system.Ability { return []system.Ability{system.Services} }

// Validate implements [stage.Action].
func (c *Checkpoint) Validate(v stage.Value) {
	if !*c {
		v.Wrong("must be true")
	}
}

// Do has nothing left to do. The runner has made the checks before the step, because their time limits are not those of a step.
func (*Checkpoint) Do(_ context.Context, s *stage.Stage, _ stage.Step) ([]string, error) {
	s.SetMark()
	return nil, nil
}
