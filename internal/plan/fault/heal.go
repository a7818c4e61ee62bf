package fault

import (
	"context"
	"time"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Heal ends a fault. Its value is the name of the step that began it, or HealAll.
type Heal string

// HealAll ends all faults of links and disks, and all triggers.
const HealAll Heal = "all"

func (*Heal) Key() string { return "heal" }
func (*Heal) Does() string {
	return "ends the fault that the named step began, or a trigger and the faults that it added; `all` ends those of links and disks"
}
func (*Heal) Needs() []system.Ability { return nil }

func (h *Heal) Validate(v stage.Value) {
	switch {
	case v.InTrigger():
		v.NamesStep(string(*h), "a fault of links", func(a stage.Action) bool {
			_, byProxy := a.(linkFault)
			_, preset := a.(*Preset)
			return byProxy || preset
		})
	case *h != HealAll:
		v.NamesStep(string(*h), "a fault", func(a stage.Action) bool {
			_, lasts := a.(stage.Fault)
			return lasts
		})
	}
}

// Changes returns the changes with which a trigger ends a fault of links.
func (h *Heal) Changes(_ context.Context, s *stage.Stage, _ stage.Step, _ string, _ time.Duration) (chaos.Changes, error) {
	e, err := s.Ledger.Active(string(*h))
	if err != nil {
		return nil, err
	}
	return e.Undo, nil
}

func (h *Heal) Do(ctx context.Context, s *stage.Stage, _ stage.Step) ([]string, error) {
	if *h == HealAll {
		return nil, s.Heal(ctx, s.Ledger.EndedBy(stage.ByHeal)...)
	}
	e, err := s.Ledger.Active(string(*h))
	if err != nil {
		return nil, err
	}
	return nil, s.Heal(ctx, e)
}
