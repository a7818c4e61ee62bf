package fault

import (
	"cmp"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// This file has the faults at the requests of a first start, which the cluster carries out before any step.

func (r *Request) validateFirst(v stage.Value) {
	named := func(sel selector.Selector) bool {
		return sel.IsFixed() && !slices.ContainsFunc(sel.Mentions(), func(name string) bool { return !selector.IsNode(name) })
	}
	switch {
	case !r.InFirstStart():
		yamlfile.OneOf(v.At("during").Value, "phase", r.During, []string{cluster.DuringFirstStart})
	case len(v.File.Steps) > 0:
		v.At("during").Wrong("the first start comes before all steps: make this step the first")
	case !named(r.From) || !named(r.To):
		v.Wrong("nodes have no roles before their first start: name services or nodes under `from` and `to`")
	case r.Then == request.KillCaller && r.For != 0:
		v.At("for").Wrong("in a first start, a killed node starts again at once: remove this key")
	case r.Then == request.KillCaller:
	case r.Then.Halts():
		v.At("then").Wrong("of kills and pauses, a first start can have only kill-caller")
	case r.needsHeal():
		v.Wrong("no step can end a fault of the first start: add `for`")
	}
}

// Prepare implements [stage.Preparing].
func (all *Requests) Prepare(o *cluster.Options) {
	if !all.InFirstStart() {
		return
	}
	sys := cmp.Or(o.System, &system.System{})
	pool := stage.PoolOf(sys, system.NodeNames(sys, o.Nodes))
	// A rule without nodes never strikes, and Do says so.
	rules, _ := all.rules(sys, pool.Nodes, func(sel selector.Selector) ([]string, error) { return sel.Pick(pool) })
	o.FirstRequests = &cluster.FirstRequests{Rules: rules}
}

// EnterFirstRequests enters the faults of a first start under the name of their step, whether or not that start has succeeded.
func EnterFirstRequests(s *stage.Stage, step string, first *cluster.FirstRequests) {
	for _, k := range first.Strikes() {
		f := check.Fault{Name: step, Kind: check.FaultRequest, To: k.Ended(), Effect: map[string]float64{}, MinEffect: map[string]float64{stage.EffectHits: 1}}
		describe(&f, s.System, k)
		f.Request.FirstStart = true
		s.EnterPast(&Request{}, f)
	}
}
