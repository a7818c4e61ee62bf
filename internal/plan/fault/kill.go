package fault

import (
	"context"

	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Kill ends processes with SIGKILL.
type Kill struct {
	stage.Targeted
	endsProcess
}

func (*Kill) Key() string               { return check.FaultKill }
func (*Kill) Does() string              { return "kills processes with SIGKILL" }
func (k *Kill) Needs() []system.Ability { return append(k.Selector.Needs(), system.Disk) }
func (*Kill) Proof() []string           { return []string{stage.EffectExits} }

func (*Kill) Words() stage.Words {
	return stage.Words{Began: "% was killed", During: "% was down", Ended: "% was up again", Harm: 50}
}

func (k *Kill) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	e, err := s.BeginOnNodes(ctx, k, st, k.Selector)
	if err != nil {
		return nil, err
	}
	if err := s.Cluster.Kill(e.Nodes); err != nil {
		return nil, err
	}
	e.Dead(ctx, s)
	e.Effect[stage.EffectExits] = float64(len(e.Nodes))
	return e.Nodes, nil
}

func (*Kill) Moves() []stage.Move {
	draw := func(e *stage.Episode) {
		e.Start(&Kill{Targeted: stage.On(e.Aim())})
		e.MaybeOneProcess()
	}
	return []stage.Move{{Weight: 5, Draw: draw, Needs: []system.Ability{system.Disk}, Halts: true, Forgets: true, InJepsen: true}}
}
