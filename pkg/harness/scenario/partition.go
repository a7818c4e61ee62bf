package scenario

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/chaos"
)

// partition cuts the links between groups of nodes. Nodes in none of them keep all their links.
type partition struct {
	linkFault
	Groups []Selector `yaml:"groups"`
	Shape  string     `yaml:"shape"`   // bridge or ring; by default, no group reaches another one
	Nodes  Selector   `yaml:"nodes"`   // nodes of a ring; used instead of Groups
	Mode   string     `yaml:"mode"`    // black_hole (default) or refuse
	OneWay string     `yaml:"one_way"` // call or packets; default: both ways
}

func (p *partition) validate(v value, _ *Step) {
	groups := make([][]string, len(p.Groups))
	for i, g := range p.Groups {
		v.at("groups", i).nodes(g)
		groups[i] = []string{g.String()}
	}
	if p.Shape == chaos.ShapeRing {
		v.at("nodes").nodes(p.Nodes)
	}
	v.rejected(p.change("x", groups, []string{p.Nodes.String()}, 0).Validate())
}

func (p *partition) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	return r.doOnLinks(ctx, st, p)
}

func (p *partition) changes(ctx context.Context, r *run, st *Step, name string, lasts Duration) (chaos.Changes, error) {
	if p.Shape == chaos.ShapeRing {
		nodes, err := r.pick(ctx, st, p.Nodes, anyNode)
		return chaos.Changes{p.change(name, nil, nodes, lasts)}, err
	}
	var groups [][]string
	var taken []string
	for _, g := range p.Groups {
		group, err := r.pick(ctx, st, g, anyNode, taken...)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(group, func(n string) bool { return slices.Contains(taken, n) }); i >= 0 {
			return nil, fmt.Errorf("%s is in two groups of the partition: exclude it with `not`, or use `rest`", group[i])
		}
		taken, groups = append(taken, group...), append(groups, group)
	}
	return chaos.Changes{p.change(name, groups, nil, lasts)}, nil
}

// change returns the change at the proxy.
func (p *partition) change(name string, groups [][]string, nodes []string, lasts Duration) chaos.Partition {
	c := chaos.Partition{Name: name, Shape: p.Shape, Groups: groups, Mode: p.Mode, OneWay: p.OneWay, DurationMS: int64(milliseconds(lasts))}
	if p.Nodes.given() {
		c.Nodes = nodes
	}
	if p.OneWay != "" {
		c.Direction = chaos.DirectionOneWay
	}
	return c
}

// String describes the partition in reports.
func (p *partition) String() string {
	if p.Shape == chaos.ShapeRing {
		return "ring of " + p.Nodes.String()
	}
	names := make([]string, len(p.Groups))
	for i, g := range p.Groups {
		names[i] = g.String()
	}
	return strings.Join(names, " | ")
}

func (p *partition) names(targets ...string) bool {
	return slices.ContainsFunc(p.Groups, func(g Selector) bool { return g.names(targets...) })
}
