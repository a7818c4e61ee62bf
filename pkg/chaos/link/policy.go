package link

import (
	"slices"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/chaos/trigger"
)

type direction = stream.Direction

const (
	upstream   = stream.Upstream
	downstream = stream.Downstream
)

// Policy is the state of one link and its active faults. It must not be changed after Network.Publish.
type Policy struct {
	Epoch    uint64 // connections accepted under another epoch are closed
	Enabled  bool
	Upstream string // host:port; with port 0, new connections are refused
	Cut      Cut
	Toxics   []*toxic.Toxic
	Faults   []*fault.Active
	Watches  []Watch
	Triggers []*trigger.Trigger

	known  bool              // Upstream has a port
	accept []*toxic.Toxic    // the Toxics that act when a connection is accepted
	stream [2][]*toxic.Toxic // the other Toxics, by direction
}

// Cut is what partitions do to a link.
type Cut struct {
	Lost    [2]bool // by direction: everything that is sent is lost
	Refused bool    // connections are reset
}

// Any reports whether either direction is cut. In that case no new connection reaches the upstream.
func (c Cut) Any() bool { return c.Lost[upstream] || c.Lost[downstream] }

// Or returns the effect of both cuts.
func (c Cut) Or(d Cut) Cut {
	return Cut{Lost: [2]bool{c.Lost[0] || d.Lost[0], c.Lost[1] || d.Lost[1]}, Refused: c.Refused || d.Refused}
}

// cuts reports whether a partition cuts direction d. The nil policy of a deleted link cuts nothing.
func (p *Policy) cuts(d direction) bool { return p != nil && p.Cut.Lost[d] }

// prepare computes the fields that follow from the others.
func (p *Policy) prepare() {
	p.known = hasPort(p.Upstream)
	for _, t := range p.Toxics {
		if t.AtAccept() {
			p.accept = append(p.accept, t)
		} else {
			p.stream[t.Dir] = append(p.stream[t.Dir], t)
		}
	}
}

func (p *Policy) equal(q *Policy) bool {
	return p.Epoch == q.Epoch && p.Enabled == q.Enabled && p.Upstream == q.Upstream && p.Cut == q.Cut &&
		slices.Equal(p.Toxics, q.Toxics) && slices.Equal(p.Faults, q.Faults) && slices.Equal(p.Watches, q.Watches) &&
		slices.Equal(p.Triggers, q.Triggers)
}

// refusal returns why no connection can be accepted under p; "" if one can.
func (p *Policy) refusal() string {
	switch {
	case p == nil:
		return reasonDeleted
	case !p.Enabled:
		return reasonDisabled
	case !p.known:
		return reasonUpstream
	case p.Cut.Refused:
		return reasonPartition
	}
	return ""
}
