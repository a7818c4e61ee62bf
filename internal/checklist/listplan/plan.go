package listplan

import (
	"cmp"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

// Around returns the plan that has some steps, with the usual cluster and the usual load. The template "" is the first.
func Around(r repertoire.Repertoire, steps []plan.Step, template string) (*plan.Plan, error) {
	p := plan.Plan{Description: "Made for a checklist.", Load: plan.LoadSpec{Clients: 8, Rate: 200}, Timeline: steps}
	if r.System.Has(system.Clients) {
		w := r.Workloads()[0]
		p.Load.Workload = w.Name
		p.Expect = repertoire.AtLeastOne(w)
	}
	if len(r.Templates) > 1 {
		p.Load.Template = cmp.Or(template, r.Templates[0])
	}
	return r.Complete(p)
}
