package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// Needs finds out whether a system needs a call that is refused while its disks are watched. Many programs try such a call and do without
// it, so a refusal alone proves nothing. Use one Needs for all runs of a system. Several goroutines may call Run.
type Needs struct {
	mu    sync.Mutex
	tried map[string]*runfolder.NeedError // by the settings under vary; nil: the nodes need no such call
}

// RunFunc runs and judges a plan in a folder that does not exist yet.
type RunFunc func(p *plan.Plan, dir string) (runfolder.Result, error)

// Run calls run. If a call was refused and no write succeeded, it tries the system without faults, with watched disks and without. If
// only the latter works, Run removes the folder, and returns a [*runfolder.NeedError] for this plan and all later ones with disk faults.
func (n *Needs) Run(ctx context.Context, sys *system.System, p *plan.Plan, dir string, run RunFunc) (runfolder.Result, error) {
	var o cluster.Options
	p.Fit(sys).Prepare(&o)
	settings := strings.Join(p.Cluster.Vary, " ")
	n.mu.Lock()
	need := n.tried[settings]
	n.mu.Unlock()
	if o.Disks && need != nil {
		return runfolder.Result{}, need
	}
	result, err := run(p, dir)
	calls := strings.Join(cluster.RefusedCalls(dir), " or ")
	if calls == "" || wrote(result) || ctx.Err() != nil {
		return result, err
	}
	if !o.Disks {
		if err != nil {
			err = fmt.Errorf("%w (`redirect` refuses %s; `machines: true` does not)", err, calls)
		}
		return result, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	need, tried := n.tried[settings]
	if !tried {
		needed, trialErr := needsCall(p, dir, run)
		if trialErr != nil || ctx.Err() != nil {
			return result, errors.Join(err, trialErr)
		}
		if needed {
			need = &runfolder.NeedError{System: sys.Name, Calls: calls}
		}
		if n.tried == nil {
			n.tried = map[string]*runfolder.NeedError{}
		}
		n.tried[settings] = need
	}
	if need == nil {
		return result, err
	}
	if err := os.RemoveAll(dir); err != nil {
		return result, err
	}
	return runfolder.Result{}, need
}

// Found returns a need that Run has found, or nil.
func (n *Needs) Found() *runfolder.NeedError {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, need := range n.tried {
		if need != nil {
			return need
		}
	}
	return nil
}

// needsCall reports whether the nodes of a plan acknowledge writes only if their disks are not watched.
func needsCall(like *plan.Plan, dir string, run RunFunc) (bool, error) {
	works := func(folder, steps string) (bool, error) {
		p, err := plan.Parse("trial.yaml", fmt.Appendf(nil, "name: trial\nload: {clients: 4, rate: 200}\nexpect: {ok: {get: 1}}\ntimeline: [%s]\n", steps))
		if err != nil {
			return false, err
		}
		p.Cluster, p.Load.Workload = like.Cluster, like.Load.Workload
		p.Cluster.Instruments = nil
		result, _ := run(p, dir+folder) // nodes that do not start have written nothing
		return wrote(result), os.RemoveAll(dir + folder)
	}
	const serve = "{await: {ops: 60}}"
	if watched, err := works("-watched", "{sync: all}, "+serve); watched || err != nil {
		return false, err
	}
	return works("-unwatched", serve)
}

// wrote reports whether a write was acknowledged.
func wrote(result runfolder.Result) bool {
	for kind, n := range result.Load {
		if n > 0 && load.Kind(kind).Write() {
			return true
		}
	}
	return false
}
