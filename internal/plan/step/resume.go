package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/stage"
)

// Resume lets paused processes continue with SIGCONT.
type Resume struct{ stage.Targeted }

func (*Resume) Key() string  { return "resume" }
func (*Resume) Does() string { return "continues paused processes with SIGCONT" }

func (a *Resume) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Selector, stage.IsPaused)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nodes, s.Resume(ctx, nodes)
}

// DoProcess implements [stage.ProcessAction].
func (a *Resume) DoProcess(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, parts, err := s.PickParts(ctx, st, a.Selector, cluster.Paused)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	return nodes, s.BringBack(ctx, stage.ByResume, parts)
}
