package step

import (
	"context"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// Survey lists the functions that nodes call for a while.
type Survey struct {
	Of  selector.Selector `yaml:"of"`  // the nodes
	For yamlfile.Duration `yaml:"for"` // default 1s
}

func (*Survey) Key() string { return "survey" }
func (*Survey) Does() string {
	return "lists the functions that the nodes `of` call `for` a time"
}
func (a *Survey) Needs() []system.Ability  { return a.Of.Needs() }
func (a *Survey) Validate(v stage.Value)   { v.At("of").Nodes(a.Of) }
func (*Survey) Prepare(o *cluster.Options) { o.Functions, o.Coverage = true, true }

func (a *Survey) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.Pick(ctx, st, a.Of, stage.IsRunning)
	if err != nil {
		return nil, err
	}
	called, err := s.Cluster.Failpoints().Survey(ctx, nodes, a.For.Or(time.Second))
	if err == nil {
		s.Surveys = append(s.Surveys, runfolder.Survey{Step: st.Name, Called: called})
	}
	return nodes, err
}
