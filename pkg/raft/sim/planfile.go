package sim

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/plural"
)

// maxNodes is the largest cluster, with its spares.
const maxNodes = 9

// Encode returns the plan as YAML, which ParsePlan reads.
func (p Plan) Encode() ([]byte, error) { return yaml.Marshal(p) }

// ParsePlan reads a plan and validates it.
func ParsePlan(text []byte) (Plan, error) {
	var p Plan
	if err := yaml.Load(text, &p, yaml.WithKnownFields()); err != nil {
		return Plan{}, fmt.Errorf("plan: %w", err)
	}
	return p, p.Validate()
}

// Validate returns an error if the cluster size is invalid, or if a request or fault names an unknown node, client or kind.
func (p Plan) Validate() error {
	nodes := p.Nodes + p.Spares
	if p.Nodes < 1 || p.Spares < 0 || nodes > maxNodes {
		return fmt.Errorf("plan: %s and %s: use at least one node, and at most %d together",
			plural.Count(p.Nodes, "node"), plural.Count(p.Spares, "spare"), maxNodes)
	}
	for i, r := range p.Requests {
		if r.Client < 0 || r.Client >= p.Clients || !slices.Contains(requestKinds, r.Kind) {
			return fmt.Errorf("plan: request %d: there is no client %d, or no kind %q", i, r.Client, r.Kind)
		}
	}
	for _, node := range p.Wiped {
		if node < 0 || node >= nodes {
			return fmt.Errorf("plan: wiped: there is no node %d", node)
		}
	}
	if !slices.Contains([]PeersMistake{"", WhileUp, WhileDown, Crossed}, p.MorePeers) {
		return fmt.Errorf("plan: morepeers is %q: write %s, %s or %s", p.MorePeers, WhileUp, WhileDown, Crossed)
	}
	if p.MorePeers != "" && len(p.Wiped) > 0 {
		return fmt.Errorf("plan: both wiped and morepeers (%s) end the run: remove one of them", p.MorePeers)
	}
	for i, f := range p.Faults {
		if min(f.Target.Node, f.Other.Node) < 0 || max(f.Target.Node, f.Other.Node) >= nodes || !slices.Contains(faultKinds, f.Kind) {
			return fmt.Errorf("plan: fault %d: there is no node %d or %d, or no kind %q", i, f.Target.Node, f.Other.Node, f.Kind)
		}
	}
	return nil
}

var (
	requestKinds = []OperationKind{Put, Append, Create, Delete, Get}
	faultKinds   = []FaultKind{
		Kill, Power, FailSync, StallDisk, FillDisk, Pause, Cut, OneWay, Isolate, Deafen, Split, Bridge, Slow,
		Snapshot, Transfer, Members, Remove, Flip, Wipe,
	}
)
