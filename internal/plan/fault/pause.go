package fault

import (
	"context"
	"slices"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Pause stops processes with SIGSTOP.
type Pause struct {
	stage.Targeted `yaml:"of"`
	Children       *bool `yaml:"children"` // false: only the started process stops, and those that it has started go on
}

func (p *Pause) alone() bool { return p.Children != nil && !*p.Children }

// UnmarshalYAML implements yaml.Unmarshaler. The value is a selector, or a mapping with one.
func (p *Pause) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind != yaml.MappingNode {
		return p.Selector.UnmarshalYAML(n)
	}
	var keys struct {
		Of       selector.Selector `yaml:"of"`
		Children *bool             `yaml:"children"`
	}
	err := n.Load(&keys)
	p.Selector, p.Children = keys.Of, keys.Children
	return err
}

// MarshalYAML implements yaml.Marshaler.
func (p Pause) MarshalYAML() (any, error) {
	if p.Children != nil {
		return yamlfile.Mapping(yamlfile.Fields(p)...)
	}
	return p.Selector.MarshalYAML()
}

func (*Pause) Key() string { return check.FaultPause }
func (*Pause) Does() string {
	return "stops processes with SIGSTOP; with `children: false`, not those that they have started"
}
func (*Pause) Proof() []string       { return []string{stage.EffectStops} }
func (*Pause) EndedBy() stage.Ending { return stage.ByResume }

func (*Pause) Possible(_ *stage.Stage, node cluster.Endpoint) bool { return stage.IsRunning(node) }

func (*Pause) Words() stage.Words {
	return stage.Words{Began: "% was paused", During: "% was paused", Ended: "% continued", Harm: 10}
}

func (p *Pause) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if p.alone() {
		st.Process = system.MainProcess
		return p.DoProcess(ctx, s, st)
	}
	e, err := s.BeginOnNodes(ctx, p, st, p.Selector)
	if err != nil {
		return nil, err
	}
	if err := s.Cluster.Pause(ctx, e.Nodes); err != nil {
		return nil, err
	}
	e.From = record.Monotonic() // until now, a process of the nodes could still answer
	e.HaltedProcesses(s)
	s.MarkLoad() // otherwise an await could be over at once, and the pause with it
	e.Effect[stage.EffectStops] = float64(len(e.Nodes))
	return e.Nodes, nil
}

// End continues the nodes that are still paused. Another fault may have killed some of them.
func (*Pause) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	return s.Resume(ctx, s.Nodes(func(n cluster.Endpoint) bool { return stage.IsPaused(n) && slices.Contains(e.Down, n.ID) }))
}

func (*Pause) Moves() []stage.Move {
	draw := func(e *stage.Episode) {
		f := &Pause{Targeted: stage.On(e.Aim("all"))}
		if e.Unlike && e.Chance(0.2) {
			f.Children = new(false)
		}
		e.Start(f)
		e.MaybeOneProcess()
		e.MaybePin()
	}
	return []stage.Move{{Weight: 4, Draw: draw, Halts: true, InJepsen: true}}
}
