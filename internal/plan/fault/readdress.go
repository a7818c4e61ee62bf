package fault

import (
	"context"
	"fmt"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// effectAddresses counts the addresses that have changed.
const effectAddresses = "addresses"

// Readdress kills containers, which then restart with other addresses. Docker gives a container the lowest free address. So that happens
// if containers restart in another order, or if any other container starts while one is down.
type Readdress struct {
	stage.Targeted
	endsProcess
}

func (*Readdress) Key() string { return check.FaultReaddress }
func (*Readdress) Does() string {
	return "kills containers, which then restart with other IP addresses"
}

func (*Readdress) Proof() []string            { return []string{effectAddresses, stage.EffectExits} }
func (*Readdress) Prepare(o *cluster.Options) { o.Readdress = true }

func (r *Readdress) Needs() []system.Ability {
	return append(r.Selector.Needs(), system.Disk, system.DynamicAddresses)
}

func (*Readdress) Words() stage.Words {
	return stage.Words{Began: "% was killed and lost its address", During: "% was down", Ended: "% was up again at another address", Harm: 50}
}

func (*Readdress) Possible(s *stage.Stage, node cluster.Endpoint) bool {
	return stage.HasProcess(node) && s.Cluster.CanReaddress(node.ID)
}

func (r *Readdress) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.PickFor(ctx, r, st, r.Selector)
	if err != nil {
		return nil, fmt.Errorf("%w; the node must run, and its address must be neither fixed nor shared", err)
	}
	for _, node := range nodes {
		if !s.Cluster.CanReaddress(node) {
			return nil, fmt.Errorf("%s has a fixed address, or shares it with another service: use kill", node)
		}
	}
	e, err := s.Begin(ctx, r, st, stage.Target{Text: r.String(), Nodes: nodes})
	if err != nil {
		return nil, err
	}
	if err := s.Cluster.Kill(nodes); err != nil {
		return nil, err
	}
	e.Dead(ctx, s)
	changes, err := s.Cluster.Readdress(nodes)
	e.Effect[stage.EffectExits], e.Effect[effectAddresses] = float64(len(nodes)), float64(len(changes))
	for _, c := range changes {
		e.Details = append(e.Details, fmt.Sprintf("%s moved from %s to %s", c.Node, c.From, c.To))
	}
	s.Record(e)
	return nodes, err
}

func (*Readdress) Moves() []stage.Move {
	needs := []system.Ability{system.DynamicAddresses, system.Disk, system.Peers}
	return []stage.Move{{Weight: 3, Draw: drawReaddress, Needs: needs, LeastNodes: 2, Halts: true, Forgets: true}}
}

// drawReaddress leaves some node running, because only such a node can remember an old address.
func drawReaddress(e *stage.Episode) {
	e.Among = stage.Exposed(e.System, e.System.Movable())
	target := e.Aim(selector.All)
	if e.Unlike && !e.Overlaps && !e.System.NeedsMajority && len(e.Among) > 1 && e.Nodes > 2 && e.Chance(0.4) { // two trade their addresses
		target, e.Target = e.Narrow("2 "+selector.All), selector.All
	}
	e.Start(&Readdress{Targeted: stage.On(target)})
}
