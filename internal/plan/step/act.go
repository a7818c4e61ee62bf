package step

import (
	"context"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Act carries out an action of the system's file on each of the nodes in turn.
type Act struct {
	Action string            `yaml:"do"` // default: all that change neither the leader nor the members
	On     selector.Selector `yaml:"on"`
}

func (*Act) Key() string { return "act" }
func (*Act) Does() string {
	return "carries out an action of the system on nodes; without `do`, all that leave the leader and the members alone"
}
func (*Act) Binds() bool { return true }

func (a *Act) Needs() []system.Ability {
	if a.Action == "" {
		return append(a.On.Needs(), system.Upkeep)
	}
	return append(a.On.Needs(), system.Can(a.Action))
}

func (a *Act) Validate(v stage.Value) {
	v.At("on").Nodes(a.On)
	if !system.IsUpkeep(a.Action) {
		v.At("do").Wrong("%s changes the leader or the members: use the step transfer or members", a.Action)
	}
}

func (a *Act) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.On, func(e cluster.Endpoint) bool {
		return stage.IsRunning(e) && (e.Serves || e.Votes || !a.On.Names(selector.All, selector.Any)) // other services must be named
	})
	if err != nil {
		return nil, err
	}
	actions := []string{a.Action}
	if a.Action == "" {
		actions = s.System.Upkeep()
	}
	s.SetMark()
	for _, n := range nodes {
		for _, action := range actions {
			ctx, cancel := context.WithTimeout(ctx, st.Within)
			_, err := s.Act(ctx, stage.Request{Action: action, Target: n})
			cancel()
			if err != nil {
				return nil, err
			}
		}
	}
	return nodes, nil
}
