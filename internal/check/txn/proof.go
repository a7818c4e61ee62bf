package txn

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
)

// Limits on the proof of a cycle with inferred edges.
const (
	maxProved     = 64 // premises that are traced back
	shownPremises = 8
	shownSteps    = 6 // edges of one premise
)

// proof traces the inferred edges of a cycle back to edges that the history shows.
type proof struct {
	*inference
	view    *view
	class   class // the widest among the cycle and those that its premises avoid
	needs   order
	reasons map[int]string // by premise
	pending []int          // premises, in the order in which they were met
	named   []int32        // transactions in the reasons that are shown
}

// prove explains a cycle with inferred edges. Whatever the order of the writes was, the history has this cycle or one that a premise
// avoids. So the anomaly gets the name of the widest class among them, which no model that allows that class forbids.
func (in *inference) prove(cycle []edge) Anomaly {
	whole := &search{graph: in.graph, former: make([]int32, in.graph.nodes), txns: int32(len(in.txns))}
	for i := range whole.former {
		whole.former[i] = int32(i)
	}
	p := &proof{inference: in, view: whole.view(in.overlaps(), func(edge) bool { return true }), reasons: map[int]string{}}
	p.include(cycle)
	own := len(p.pending)
	for n := 0; n < len(p.pending); n++ {
		if n == own+maxProved {
			p.needs = in.order
			if p.class = g2Item; in.overlaps() {
				p.class = gNonadjacent
			}
			break
		}
		p.trace(p.pending[n], n < own+shownPremises)
	}
	found := in.explain(p.class, p.needs, cycle)
	found.Inferred = true
	for i, e := range cycle {
		if e.inferred {
			found.Cycle[i].Text += " " + p.reasons[in.premiseOf(e)]
		}
	}
	for _, i := range p.pending[own:min(len(p.pending), own+shownPremises)] {
		found.Premises = append(found.Premises, p.reasons[i])
	}
	if len(p.pending) > own+shownPremises {
		found.Premises = append(found.Premises, "More orders of writes follow in the same way.")
	}
	for _, t := range p.named {
		if id := in.txns[t].ID; !slices.Contains(found.Txns, id) {
			found.Txns = append(found.Txns, id)
		}
	}
	return found
}

// include makes a cycle a part of the proof.
func (p *proof) include(cycle []edge) {
	c, o := classOf(cycle)
	p.class, p.needs = max(p.class, c), max(p.needs, o)
	for _, e := range cycle {
		if !e.inferred {
			continue
		}
		if i := p.premiseOf(e); !slices.Contains(p.pending, i) {
			p.pending = append(p.pending, i)
		}
	}
}

// avoided returns the cycle that the opposite of a premise would close. Its first edge is that of the opposite order.
func (p *proof) avoided(of premise) []edge {
	opposite := edge{from: p.writes[of.later].txn, to: p.writes[of.earlier].txn, kind: ww}
	if of.reader.txn != none {
		opposite.from, opposite.kind = of.reader.txn, rw
	}
	walk := p.view.close(opposite, 0, of.known)
	if walk == nil {
		walk = p.view.close(opposite, 1, of.known) // the way ends with an rw
	}
	return p.view.withoutJunctions(walk)
}

// trace finds the reason for a premise.
func (p *proof) trace(i int, shown bool) {
	of := p.premises[i]
	cycle := p.avoided(of)
	if p.include(cycle); !shown {
		return
	}
	v, w, path := p.writes[of.earlier], p.writes[of.later], cycle[1:]
	because := fmt.Sprintf("%s precedes %s", p.who(v.txn), p.who(w.txn))
	switch c, _ := classOf(path); {
	case of.reader.txn != none:
		because = fmt.Sprintf("%s precedes %s, which read the %d", p.who(v.txn), p.who(of.reader.txn), p.ops[w.op].value)
	case p.overlaps() && c >= gSingle:
		because = fmt.Sprintf("two writers of a key must not overlap, and %s began before %s committed", p.who(v.txn), p.who(w.txn))
	}
	var steps []string
	p.named = append(p.named, v.txn, w.txn)
	for _, e := range path[:min(len(path), shownSteps)] {
		steps, p.named = append(steps, p.explainEdge(e).Text), append(p.named, e.to)
	}
	if more := len(path) - shownSteps; more > 0 {
		steps = append(steps, fmt.Sprintf("%s %s to %s.",
			plural.Count(more, "more such step"), plural.Agree(more, "leads", "lead"), p.who(path[len(path)-1].to)))
	}
	p.reasons[i] = fmt.Sprintf("In key %s, the %d of %s comes before the %d of %s, because %s: %s", p.names[p.ops[v.op].key],
		p.ops[v.op].value, p.who(v.txn), p.ops[w.op].value, p.who(w.txn), because, strings.Join(steps, " "))
}
