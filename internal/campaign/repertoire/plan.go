package repertoire

import (
	"cmp"
	"slices"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// Complete adds to a plan what all plans of a campaign have, takes out the load that the system cannot have, and checks the result.
func (r Repertoire) Complete(p plan.Plan) (*plan.Plan, error) {
	p.Name = "hunt"
	p.BestEffort = true
	if r.System.Has(system.NoLoad) {
		p.Requires = yamlfile.Words{string(system.NoLoad)}
	}
	if r.System.Has(system.TestCommands) {
		p.Requires = yamlfile.Words{string(system.TestCommands)}
	}
	if !r.System.Has(system.Clients) {
		p.Load = plan.LoadSpec{Clients: min(p.Load.Clients, r.System.Tests.Drivers()), Rate: p.Load.Rate, Template: p.Load.Template}
		p.Expect.OK = nil
	}
	return p.Checked()
}

// AtLeastOne expects that the first operation of a workload succeeds once.
func AtLeastOne(w workload.Workload) plan.Expect {
	return plan.Expect{OK: map[string]int{string(w.Operations[0].Kind): 1}}
}

// Workloads returns the workloads to choose from. The system's usual one comes first, and makes up nine tenths of the list.
func (r Repertoire) Workloads() []workload.Workload {
	sys := r.System
	kinds := sys.Client.Kinds()
	usual, err := workload.Choose(cmp.Or(r.Workload, sys.Client.DefaultWorkload()), kinds)
	if err != nil {
		return workload.All()[:1] // the run reports what the driver lacks
	}
	var others []workload.Workload
	for _, w := range workload.All() {
		// Without a promise, transactions are judged as serializable, which clients with a weaker level do not ask for.
		tooStrict := len(sys.Promises) == 0 && !sys.Client.IsSerializable() && slices.Contains(w.Kinds(), load.Txn)
		if r.Workload == "" && !sys.Traits().OneWorkload && w.Name != usual.Name && w.Suits(kinds, sys.Promises) && !tooStrict {
			others = append(others, w)
		}
	}
	return append(slices.Repeat([]workload.Workload{usual}, max(1, 9*len(others))), others...)
}
