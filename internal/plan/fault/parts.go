package fault

import (
	"context"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

// ofParts is a fault that hits single processes of nodes.
type ofParts struct{ stage.Fault }

// End implements [stage.Fault]. Another fault may have killed a process that this one has paused.
func (f ofParts) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	parts := slices.Clone(e.Parts)
	if f.EndedBy() == stage.ByResume {
		paused := s.Cluster.Parts().In(cluster.Paused)
		parts = slices.DeleteFunc(parts, func(p cluster.Part) bool { return !slices.Contains(paused, p) })
	}
	return s.BringBack(ctx, f.EndedBy(), parts)
}

// do begins the fault. The function "hit" returns once the kernel shows that the processes have ended or stopped.
func (f ofParts) do(ctx context.Context, s *stage.Stage, st stage.Step, sel selector.Selector, hit func(context.Context, []cluster.Part) error) ([]string, error) {
	states := []cluster.State{cluster.Running}
	if f.EndedBy() == stage.ByRestart {
		states = append(states, cluster.Paused)
	}
	nodes, parts, err := s.PickParts(ctx, st, sel, states...)
	if err != nil {
		return nil, err
	}
	e, err := s.BeginOnParts(ctx, f, st, parts)
	if err != nil {
		return nil, err
	}
	if err := hit(ctx, parts); err != nil {
		return nil, err
	}
	if pause, ok := f.Fault.(*Pause); !ok || !pause.alone() { // a child may be what serves
		e.HaltedProcesses(s)
	}
	e.Effect[f.Proof()[0]] = float64(len(parts))
	return nodes, nil
}

// DoProcess implements [stage.ProcessAction].
func (k *Kill) DoProcess(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return ofParts{k}.do(ctx, s, st, k.Selector, func(_ context.Context, parts []cluster.Part) error { return s.Cluster.Parts().Kill(parts) })
}

// DoProcess implements [stage.ProcessAction].
func (t *Stop) DoProcess(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return ofParts{t}.do(ctx, s, st, t.Selector, s.Cluster.Parts().Stop)
}

// DoProcess implements [stage.ProcessAction].
func (p *Pause) DoProcess(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if p.alone() {
		return ofParts{p}.do(ctx, s, st, p.Selector, s.Cluster.Parts().PauseAlone)
	}
	return ofParts{p}.do(ctx, s, st, p.Selector, s.Cluster.Parts().Pause)
}
