package step

import (
	"context"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/internal/selector"
	"whitewater/internal/stage"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/record"
	"whitewater/pkg/harness/system"
	"whitewater/pkg/harness/yamlfile"
)

// Clock moves the wall clocks of nodes. They stay wrong until the end of the run.
type Clock struct {
	Nodes   selector.Selector `yaml:"nodes"`
	Forward yamlfile.Duration `yaml:"forward"`
	Back    yamlfile.Duration `yaml:"back"`
}

func (*Clock) Key() string                { return "clock" }
func (*Clock) Does() string               { return "moves the wall clocks of nodes" }
func (c *Clock) Needs() []system.Ability  { return c.Nodes.Needs() }
func (*Clock) Prepare(o *cluster.Options) { o.Clocks = true }

func (c *Clock) Validate(v stage.Value) {
	v.At("nodes").Nodes(c.Nodes)
	if (c.Forward == 0) == (c.Back == 0) {
		v.Wrong("write either forward or back, with a time such as 1h")
	}
}

func (c *Clock) Binds() bool { return true }

func (c *Clock) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, c.Nodes, stage.HasRun)
	if err != nil {
		return nil, err
	}
	s.SetMark()
	by := time.Duration(c.Forward - c.Back)
	for _, n := range nodes {
		s.Journal.Add(runfolder.Entry{Clock: &runfolder.ClockMove{Node: n, Mono: record.Monotonic(), By: by}})
	}
	return nodes, s.Cluster.MoveClocks(nodes, by)
}
