package fault

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// onClocks is embedded in faults that change the clocks of nodes.
type onClocks struct{}

func (onClocks) Binds() bool     { return true }
func (onClocks) Proof() []string { return []string{stage.EffectReaders} }

func (onClocks) Possible(_ *stage.Stage, node cluster.Endpoint) bool { return stage.HasRun(node) }

// Clock moves the wall clocks of nodes. They differ from the others until the end of the timeline, or until a heal names the step.
type Clock struct {
	onClocks
	Nodes   selector.Selector `yaml:"nodes"`
	Forward yamlfile.Duration `yaml:"forward"`
	Back    yamlfile.Duration `yaml:"back"`
}

func (*Clock) Key() string                { return check.FaultClock }
func (*Clock) Does() string               { return "moves the wall clocks of nodes" }
func (c *Clock) Needs() []system.Ability  { return c.Nodes.Needs() }
func (*Clock) Prepare(o *cluster.Options) { o.Clocks = true }
func (*Clock) EndedBy() stage.Ending      { return stage.ByName }

func (*Clock) Words() stage.Words {
	return stage.Words{Began: "the clock of % jumped", During: "% had a wrong clock", Ended: "the clock of % agreed with the others again"}
}

func (c *Clock) Validate(v stage.Value) {
	v.At("nodes").Nodes(c.Nodes)
	if (c.Forward == 0) == (c.Back == 0) {
		v.Wrong("write either forward or back, with a time such as 1h")
	}
}

func (c *Clock) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	e, err := s.BeginOnNodes(ctx, c, st, c.Nodes)
	if err != nil {
		return nil, err
	}
	return e.Nodes, moveClocks(s, e.Nodes, time.Duration(c.Forward-c.Back))
}

// Measure counts the nodes that have read their clock since it was moved.
func (*Clock) Measure(s *stage.Stage, e *stage.Entry) {
	countReaders(s, e, func(seen cluster.Seen) int64 { return seen.Clock })
}

// End lets the clocks agree again, and turns none back: those that are behind jump forward.
func (c *Clock) End(_ context.Context, s *stage.Stage, e *stage.Entry) error {
	c.Measure(s, e)
	by := time.Duration(c.Forward - c.Back)
	if by < 0 {
		return moveClocks(s, e.Nodes, -by)
	}
	others := slices.DeleteFunc(s.Nodes(stage.AnyNode), func(n string) bool { return slices.Contains(e.Nodes, n) })
	return moveClocks(s, others, by)
}

func moveClocks(s *stage.Stage, nodes []string, by time.Duration) error {
	for _, n := range nodes {
		s.Journal.Add(runfolder.Entry{Clock: &runfolder.ClockMove{Node: n, Mono: record.Monotonic(), By: by}})
	}
	return s.Cluster.MoveClocks(nodes, by)
}

// countReaders sets the effect of a fault to the number of its nodes that have met it. "last" selects the kind of change.
func countReaders(s *stage.Stage, e *stage.Entry, last func(cluster.Seen) int64) {
	e.Effect[stage.EffectReaders] = 0
	for _, n := range e.Nodes {
		if last(s.Cluster.SeenBy(n)) >= e.From {
			e.Effect[stage.EffectReaders]++
		}
	}
}

func (*Clock) Moves() []stage.Move {
	return []stage.Move{{Weight: 1, Draw: drawClock, OnClock: true, Stays: true, InJepsen: true}}
}

func drawClock(e *stage.Episode) {
	f := &Clock{Nodes: selector.Of(e.Aim())}
	by := yamlfile.Duration(stage.OneOf(e.Dice, time.Second, time.Minute, longestJump(e.System)))
	if e.Chance(0.5) {
		f.Forward = by
	} else {
		f.Back = by
	}
	e.Start(f)
}

// longestJump spares an application the jump of a day, unless it promises to survive that.
func longestJump(sys *system.System) time.Duration {
	if sys.Has(system.SurvivesLongJumps) {
		return 24 * time.Hour
	}
	return 10 * time.Second
}
