package step

import (
	"context"
	"fmt"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Pin makes the first clients use a single node, such as a leader that is cut off.
type Pin struct {
	Node    selector.Selector `yaml:"node"`
	Clients int               `yaml:"clients"`
	Reads   bool              `yaml:"reads"` // they only read
}

func (*Pin) Key() string { return "pin" }
func (*Pin) Does() string {
	return "makes the first clients use a single node, and only read if `reads` is true"
}
func (p *Pin) Needs() []system.Ability { return p.Node.Needs() }

func (p *Pin) Validate(v stage.Value) {
	v.At("node").Nodes(p.Node)
	v.At("clients").Between(p.Clients, 1, stage.MaxClients)
}

func (p *Pin) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if s.Load == nil { // test commands choose their nodes themselves
		return nil, nil
	}
	node, err := s.PickOne(ctx, st, p.Node, func(e cluster.Endpoint) bool { return e.Serves })
	if err == nil && !s.Endpoint(node).Serves {
		err = fmt.Errorf("clients do not call %s: name a node of a service that they call", node)
	}
	if err == nil {
		s.Load.Pin(node, p.Clients, p.Reads)
	}
	return nil, err
}

// Unpin lets all clients use every node again.
type Unpin bool

func (*Unpin) Key() string             { return "unpin" }
func (*Unpin) Does() string            { return "lets all clients use every node again" }
func (*Unpin) Needs() []system.Ability { return nil }

func (u *Unpin) Validate(v stage.Value) {
	if !*u {
		v.Wrong("must be true")
	}
}

func (*Unpin) Do(_ context.Context, s *stage.Stage, _ stage.Step) ([]string, error) {
	if s.Load != nil {
		s.Load.Unpin()
	}
	return nil, nil
}
