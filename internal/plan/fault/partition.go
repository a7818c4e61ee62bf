package fault

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

// Partition cuts the links between groups of nodes. Nodes in none of them keep all their links.
type Partition struct {
	onLinks
	Groups []selector.Selector `yaml:"groups"`
	Shape  string              `yaml:"shape"`   // bridge or ring; by default, no group reaches another one
	Nodes  selector.Selector   `yaml:"nodes"`   // nodes of a ring; used instead of Groups
	Mode   string              `yaml:"mode"`    // black_hole (default) or refuse
	OneWay string              `yaml:"one_way"` // call or packets; default: both ways
}

func (*Partition) Key() string { return check.FaultPartition }
func (*Partition) Does() string {
	return "cuts the links between groups of nodes"
}

func (*Partition) Words() stage.Words {
	return stage.Words{Began: "the network was split", During: "the network was split", Ended: "the network was whole again", Harm: 20}
}

func (p *Partition) Needs() []system.Ability {
	var all []system.Ability
	if len(p.Groups) != 2 || !slices.ContainsFunc(p.Groups, selector.Selector.OnlyClients) {
		all = append(all, system.Peers)
	}
	all = append(all, p.Nodes.Needs()...)
	for _, g := range p.Groups {
		all = append(all, g.Needs()...)
	}
	return all
}

func (p *Partition) Validate(v stage.Value) {
	groups := make([][]string, len(p.Groups))
	for i, g := range p.Groups {
		v.At("groups", i).Nodes(g)
		groups[i] = []string{g.String()}
	}
	if p.Shape == chaos.ShapeRing {
		v.At("nodes").Nodes(p.Nodes)
	}
	v.Rejected(p.change("x", groups, []string{p.Nodes.String()}, 0).Validate())
}

func (p *Partition) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	return nil, startOnLinks(ctx, s, st, p)
}

func (p *Partition) Changes(ctx context.Context, s *stage.Stage, st stage.Step, name string, lasts time.Duration) (chaos.Changes, error) {
	if p.Shape == chaos.ShapeRing {
		nodes, err := s.Pick(ctx, st, p.Nodes, stage.AnyNode)
		return chaos.Changes{p.change(name, nil, nodes, lasts)}, err
	}
	var groups [][]string
	var taken []string
	for _, g := range p.Groups {
		group, err := s.Pick(ctx, st, g, stage.AnyNode, taken...)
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
func (p *Partition) change(name string, groups [][]string, nodes []string, lasts time.Duration) chaos.Partition {
	c := chaos.Partition{Name: name, Shape: p.Shape, Groups: groups, Mode: p.Mode, OneWay: p.OneWay, DurationMS: int64(milliseconds(lasts))}
	if p.Nodes.Given() {
		c.Nodes = nodes
	}
	if p.OneWay != "" {
		c.Direction = chaos.DirectionOneWay
	}
	return c
}

// String describes the partition in reports.
func (p *Partition) String() string {
	if p.Shape == chaos.ShapeRing {
		return "ring of " + p.Nodes.String()
	}
	names := make([]string, len(p.Groups))
	for i, g := range p.Groups {
		names[i] = g.String()
	}
	return strings.Join(names, " | ")
}

func (p *Partition) names(targets ...string) bool {
	return slices.ContainsFunc(p.Groups, func(g selector.Selector) bool { return g.Names(targets...) })
}

func (*Partition) Moves() []stage.Move {
	peers := []system.Ability{system.Peers}
	return []stage.Move{
		{Weight: 10, Draw: cutOff, Needs: peers, LeastNodes: 2, Cuts: true, InJepsen: true}, // pairs and rotations use the first
		{Weight: 3, Draw: cutSome, Needs: append(peers, system.Majority), LeastNodes: 3, InJepsen: true},
		{Weight: 5, Draw: cutLink, Needs: peers, LeastNodes: 2, OfServices: true, Cuts: true, InJepsen: true},
		{Weight: 3, Draw: cutClients, Needs: []system.Ability{system.ClientFaults}, Cuts: true},
	}
}

// cutOff separates some nodes from the rest, in both directions or in one.
func cutOff(e *stage.Episode) {
	if e.Nodes%2 == 0 && e.Nodes > 2 && !e.Unlike && !e.Aimed && !e.System.NeedsMajority && e.Chance(0.5) {
		cutInHalves(e)
		return
	}
	p := &Partition{Groups: []selector.Selector{selector.Of(e.Bind("all")), selector.Of(selector.Rest)}}
	switch e.IntN(8) {
	case 0:
		p.OneWay = chaos.OneWayPackets
	case 1:
		p.OneWay, p.Groups = chaos.OneWayPackets, []selector.Selector{selector.Of("not " + e.Bound), selector.Of(e.Bound)}
	case 2:
		p.Mode = chaos.ModeRefuse
	}
	e.MaybePin()
	e.Start(p)
}

// cutInHalves leaves no majority, for long enough that a half could wrongly elect a leader.
func cutInHalves(e *stage.Episode) {
	e.Target = selector.All
	among := e.Narrow(selector.All)
	if mayHaveSpares(e) {
		among = selector.Followers
	}
	e.Start(&Partition{Groups: []selector.Selector{selector.Of(fmt.Sprintf("%d %s", e.Nodes/2, among)), selector.Of(selector.Rest)}})
	e.Pause(1, 2)
}

// cutSome cuts links so that nodes disagree about who is there: two nodes reach each other only through others, or all form a ring.
func cutSome(e *stage.Episode) {
	if e.Nodes >= 5 && !e.System.NeedsMajority && e.Chance(0.5) {
		e.Start(&Partition{Shape: chaos.ShapeRing, Nodes: selector.Of(e.Narrow(selector.All))})
		return
	}
	one := e.Bind("all", "majority", "minority")
	other := e.Narrow("1 all")
	if mayHaveSpares(e) {
		other = stage.OneOf(e.Dice, selector.Leader, selector.Follower)
	}
	e.Start(&Partition{Groups: []selector.Selector{selector.Of(one), selector.Of(other + " not " + one)}})
}

// mayHaveSpares reports whether "all" in a partition can mean nodes that are no members. A cut of these would hit nothing.
func mayHaveSpares(e *stage.Episode) bool {
	return e.System.Has(system.Leader, system.Can(system.ActionAdd))
}
