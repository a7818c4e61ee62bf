package draw

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Drawer draws plans for one system.
type Drawer struct {
	repertoire.Repertoire

	// These are set while a plan is drawn.
	knowsFunctions bool
	scope          stage.Scope
}

// Plan draws a plan.
func (d Drawer) Plan(seed uint64, known repertoire.Known) (*plan.Plan, error) {
	t := d.timeline(seed, known)
	s := t.style
	t.drawSteps()
	s.cluster.Spares = t.spares
	return t.drawer.complete(s, t.steps, seed)
}

// timeline draws the style of a plan, and returns it without steps.
func (d Drawer) timeline(seed uint64, known repertoire.Known) *timeline {
	d = d.scoped(source(seed, 60), known.Completed)
	d.knowsFunctions = len(known.Functions) > 0
	s := d.style(source(seed, 1))
	d.maybeHolding(source(seed, 50), &s)
	if d.System.Traits().Slow {
		s.load.Rate = cmp.Or(s.load.Rate, 400) / 4
	}
	r := source(seed, 40)
	if s.workload.AnyData && d.System.Has(system.Clients) {
		d.drawData(r, &s)
	}
	d.drawClients(r, &s)
	// A wait for a rare point is mostly in vain, unless an election leads nodes there.
	if !r.Chance(0.1) && (d.scope.Unlike || !d.System.Has(system.Leader, system.Elections) || r.Chance(0.6)) {
		known.Points = slices.DeleteFunc(slices.Clone(known.Points), stage.Point.IsRare)
	}
	// A hunt that is continued may have learned its aims with other flags.
	known.Aims = slices.DeleteFunc(slices.Clone(known.Aims), func(a repertoire.Aim) bool { return !d.Draws(a.Then) })
	return &timeline{Dice: source(seed, 2), drawer: d, style: s, known: known, kind: source(seed, 70)}
}

func (t *timeline) drawSteps() {
	switch {
	case t.round == 0 && t.choosesLong():
		t.outlast()
	case t.choosesRequests(t.kind):
		t.failRequests()
	case t.choosesRest(t.kind):
		t.rest()
	default:
		t.fill()
	}
	if t.round == 0 && t.drawer.HasRounds() {
		t.awaitSteadyState()
	}
}

func (d Drawer) complete(s style, steps []plan.Step, seed uint64) (*plan.Plan, error) {
	if len(d.Templates) > 1 { // the plan names it, because the shrinker changes the seed
		s.load.Template = stage.OneOf(source(seed, 3), d.Templates...)
	}
	description := fmt.Sprintf("Drawn by a hunt from the seed %d.", seed)
	return d.Complete(plan.Plan{Description: description, Cluster: s.cluster, Load: s.load, Timeline: steps, Expect: s.expect})
}

// whyNot says why this plan cannot have a move; "" if it can.
func (d Drawer) whyNot(m move) string {
	return d.WhyNot(repertoire.Move{Move: m.Move, Fault: m.fault}, repertoire.Setting{IsUnlike: d.scope.Unlike, KnowsFunctions: d.knowsFunctions})
}

func source(seed, stream uint64) stage.Dice {
	return stage.Dice{Rand: rand.New(rand.NewPCG(seed, stream))}
}
