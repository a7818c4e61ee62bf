package step

import (
	"context"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Snapshot makes nodes take a snapshot now.
type Snapshot struct{ stage.Targeted }

func (*Snapshot) Key() string  { return "snapshot" }
func (*Snapshot) Does() string { return "makes nodes take a snapshot now" }

func (a *Snapshot) Needs() []system.Ability { return a.act().Needs() }

func (a *Snapshot) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return a.act().Do(ctx, s, st)
}

func (a *Snapshot) act() *Act { return &Act{Action: system.ActionSnapshot, On: a.Selector} }
