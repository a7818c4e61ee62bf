package fault

import (
	"context"

	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Stop ends processes with SIGTERM.
type Stop struct {
	stage.Targeted
	endsProcess
}

func (*Stop) Key() string { return check.FaultStop }

func (*Stop) Does() string {
	return "ends processes with SIGTERM or the `stop_signal`; with `clean_stop`, each must exit with code 0"
}
func (t *Stop) Needs() []system.Ability { return append(t.Selector.Needs(), system.Disk) }
func (*Stop) Proof() []string           { return []string{stage.EffectExits} }

func (*Stop) Words() stage.Words {
	return stage.Words{Began: "% was stopped", During: "% was down", Ended: "% was up again", Harm: 40}
}

func (t *Stop) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	e, err := s.BeginOnNodes(ctx, t, st, t.Selector)
	if err != nil {
		return nil, err
	}
	e.Effect[stage.EffectExits] = float64(len(e.Nodes)) // Stop kills the processes that do not exit
	if err := s.Cluster.Stop(ctx, e.Nodes); err != nil {
		return e.Nodes, err
	}
	e.Dead(ctx, s)
	return e.Nodes, nil
}

func (*Stop) Moves() []stage.Move {
	draw := func(e *stage.Episode) { e.Start(&Stop{Targeted: stage.On(e.Aim())}) }
	return []stage.Move{{Weight: 1, Draw: draw, Needs: []system.Ability{system.Disk}, Halts: true, Graceful: true}}
}
