package chaos

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"whitewater/pkg/chaos/link"
	"whitewater/pkg/chaos/stream"
)

// The modes, shapes, directions and one-way meanings of a Partition.
const (
	ModeBlackHole   = link.BlackHole
	ModeRefuse      = link.Refuse
	ShapeGroups     = ""
	ShapeBridge     = "bridge"
	ShapeRing       = "ring"
	DirectionBoth   = "both"
	DirectionOneWay = "one_way"
	OneWayCall      = "call"
	OneWayPackets   = "packets"
)

// Partition separates nodes on all links between them.
//
// With ModeBlackHole, everything that is sent is lost, and nobody gets an error. With ModeRefuse, open connections and all
// new ones are reset.
//
// With DirectionOneWay, the first group cannot reach the second one. OneWayCall cuts the links from the first group to the second.
// OneWayPackets loses what the first group sends: its requests, and its replies to requests of the second group.
//
// A ShapeBridge has three groups. The second one reaches both others, which do not reach each other. In a ShapeRing, each node
// reaches equally many neighbours on both sides, just enough to form a majority with them. So every node sees a majority,
// and no two nodes see the same one.
type Partition struct {
	Name      string     `json:"name"`
	Shape     string     `json:"shape,omitempty"`   // ShapeGroups (default): no group reaches another one
	Groups    [][]string `json:"groups,omitempty"`  // each lists nodes or named groups; unlisted nodes are not affected
	Nodes     []string   `json:"nodes,omitempty"`   // the nodes of a ShapeRing, in their order on the ring
	Mode      string     `json:"mode"`              // "": ModeBlackHole
	Direction string     `json:"direction"`         // "": DirectionBoth; one way is between exactly two groups
	OneWay    string     `json:"one_way,omitempty"` // required for DirectionOneWay; ModeRefuse allows only OneWayCall

	DurationMS int64 `json:"duration_ms,omitempty"` // 0: until it is healed
	ExpiresMS  int64 `json:"expires_ms,omitempty"`  // in API responses: the time left until the partition heals

	Links []string `json:"links"` // in responses: the links that it cuts
}

func (p Partition) withDefaults() Partition {
	p.Mode, p.Direction = cmp.Or(p.Mode, ModeBlackHole), cmp.Or(p.Direction, DirectionBoth)
	p.Links, p.ExpiresMS = nil, 0
	return p
}

// Validate implements Change.
func (p Partition) Validate() error {
	p = p.withDefaults()
	if err := validateName(p.Name); err != nil {
		return err
	}
	switch {
	case p.Mode != ModeBlackHole && p.Mode != ModeRefuse:
		return fmt.Errorf("mode %q: must be %q or %q", p.Mode, ModeBlackHole, ModeRefuse)
	case p.Direction != DirectionBoth && p.Direction != DirectionOneWay:
		return fmt.Errorf("direction %q: must be %q or %q", p.Direction, DirectionBoth, DirectionOneWay)
	}
	if err := p.validateShape(); err != nil {
		return err
	}
	if err := p.validateOneWay(); err != nil {
		return err
	}
	return validateDuration(p.DurationMS)
}

func (p Partition) validateShape() error {
	switch p.Shape {
	case ShapeGroups:
		if len(p.Groups) < 2 {
			return errors.New("groups: there must be at least two, each a list of node names")
		}
	case ShapeBridge:
		if len(p.Groups) != 3 {
			return errors.New("groups: a bridge has exactly three, the second of which reaches both others")
		}
	case ShapeRing:
		if len(p.Groups) > 0 {
			return errors.New(`groups: a ring takes "nodes" instead; list them in ring order`)
		}
		return nil
	default:
		return fmt.Errorf("shape %q: must be %q, %q, or empty for groups cut off from each other", p.Shape, ShapeBridge, ShapeRing)
	}
	if len(p.Nodes) > 0 {
		return fmt.Errorf("nodes: only with shape %q", ShapeRing)
	}
	return nil
}

func (p Partition) validateOneWay() error {
	if p.Direction == DirectionBoth {
		if p.OneWay != "" {
			return fmt.Errorf("one_way %q: only with direction %q", p.OneWay, DirectionOneWay)
		}
		return nil
	}
	switch {
	case p.Shape != ShapeGroups:
		return fmt.Errorf("direction %q: a %s cuts both ways", DirectionOneWay, p.Shape)
	case len(p.Groups) != 2:
		return fmt.Errorf("groups: direction %q needs exactly two groups; the first cannot reach the second", DirectionOneWay)
	case p.OneWay == "":
		return ErrMissingField.more(": one_way (%q: no call gets through; %q: no packet does, replies included)", OneWayCall, OneWayPackets)
	case p.OneWay != OneWayCall && p.OneWay != OneWayPackets:
		return fmt.Errorf("one_way %q: must be %q or %q", p.OneWay, OneWayCall, OneWayPackets)
	case p.Mode == ModeRefuse && p.OneWay != OneWayCall:
		return fmt.Errorf("one_way %q: mode %q allows only %q, because a reset goes both ways", p.OneWay, ModeRefuse, OneWayCall)
	}
	return nil
}

// Cut returns what p does to the link that carries calls from source to target. p.Groups must not contain names of groups.
func (p Partition) Cut(source, target string) link.Cut {
	p = p.withDefaults()
	if !p.separates(source, target) {
		return link.Cut{}
	}
	forward := p.groupOf(source) == 0 // used only for DirectionOneWay
	switch {
	case p.Direction == DirectionOneWay && p.OneWay == OneWayPackets:
		return link.Cut{Lost: [2]bool{stream.Upstream: forward, stream.Downstream: !forward}}
	case p.Direction == DirectionOneWay && !forward:
		return link.Cut{}
	case p.Mode == ModeRefuse:
		return link.Cut{Refused: true}
	}
	return link.Cut{Lost: [2]bool{true, true}}
}

func (p Partition) separates(a, b string) bool {
	if p.Shape == ShapeRing {
		return p.isFarOnRing(a, b)
	}
	from, to := p.groupOf(a), p.groupOf(b)
	if p.Shape == ShapeBridge && (from == 1 || to == 1) {
		return false
	}
	return from >= 0 && to >= 0 && from != to
}

// smallestRing is the smallest ring in which some nodes are not neighbours.
const smallestRing = 4

// isFarOnRing reports whether nodes a and b are too far apart on the ring to reach each other.
func (p Partition) isFarOnRing(a, b string) bool {
	i, j := slices.Index(p.Nodes, a), slices.Index(p.Nodes, b)
	if i < 0 || j < 0 {
		return false
	}
	n := len(p.Nodes)
	distance := (i - j + n) % n
	reach := (n/2 + 1) / 2 // a majority needs n/2 other nodes: half of them on either side, rounded up
	return min(distance, n-distance) > reach
}

// groupOf returns the index of a node's group, -1 for none.
func (p Partition) groupOf(node string) int {
	if node == "" {
		return -1
	}
	return slices.IndexFunc(p.Groups, func(g []string) bool { return slices.Contains(g, node) })
}
