package trial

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
	"whitewater/pkg/harness/load"
)

// needs says whether a system needs a call that is refused while its disks are watched. Many programs try such a call and do without
// it, so a refusal alone proves nothing.
type needs struct {
	trying sync.Mutex // lets one run at a time find that out

	mu    sync.Mutex                      // guards tried
	tried map[string]*runfolder.NeedError // by the settings under vary; nil: the nodes need no such call
}

func settingsOf(p *plan.Plan) string { return strings.Join(p.Cluster.Vary, " ") }

func (n *needs) get(p *plan.Plan) (need *runfolder.NeedError, tried bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	need, tried = n.tried[settingsOf(p)]
	return need, tried
}

func (n *needs) set(p *plan.Plan, need *runfolder.NeedError) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.tried == nil {
		n.tried = map[string]*runfolder.NeedError{}
	}
	n.tried[settingsOf(p)] = need
}

// Need returns why some plans cannot have their disk faults, or nil.
func (t *Trials) Need() *runfolder.NeedError {
	t.needs.mu.Lock()
	defer t.needs.mu.Unlock()
	for _, need := range t.needs.tried {
		if need != nil {
			return need
		}
	}
	return nil
}

// knownNeed returns why a plan cannot run, or nil.
func (t *Trials) knownNeed(p *plan.Plan) *runfolder.NeedError {
	need, _ := t.needs.get(p)
	if need == nil || !t.watchesDisks(p) {
		return nil
	}
	return need
}

func (t *Trials) watchesDisks(p *plan.Plan) bool {
	var o cluster.Options
	p.Fit(t.system).Prepare(&o)
	return o.Disks
}

// hadCallRefused also holds after an error, because nodes that lack a call often do not start.
func (q *inquiry) hadCallRefused() bool { return len(q.outcome.RefusedCalls) > 0 && !wrote(q.Result) }

// tryWithoutDiskModel tries the system without faults, with watched disks and without. If only the latter works, it removes the folder
// of the run, and returns a [*runfolder.NeedError].
func (q *inquiry) tryWithoutDiskModel(ctx context.Context) error {
	t := q.trials
	calls := strings.Join(q.outcome.RefusedCalls, " or ")
	if ctx.Err() != nil {
		return q.err
	}
	if !t.watchesDisks(q.Spec.Plan) {
		if q.err != nil {
			return fmt.Errorf("%w (`redirect` refuses %s; `machines: true` does not)", q.err, calls)
		}
		return nil
	}
	t.needs.trying.Lock()
	defer t.needs.trying.Unlock()
	need, tried := t.needs.get(q.Spec.Plan)
	if !tried {
		needed, err := q.needsCall(ctx, calls)
		if err != nil || ctx.Err() != nil {
			return errors.Join(q.err, err)
		}
		if needed {
			need = &runfolder.NeedError{System: t.system.Name, Calls: calls}
		}
		t.needs.set(q.Spec.Plan, need)
	}
	if need == nil {
		return q.err
	}
	if err := os.RemoveAll(q.Spec.Dir); err != nil {
		return err
	}
	q.Result = runfolder.Result{}
	return need
}

// needsCall reports whether the nodes of the plan acknowledge writes only if their disks are not watched.
func (q *inquiry) needsCall(ctx context.Context, calls string) (bool, error) {
	works := func(suffix, steps string) (bool, error) {
		p, err := plan.Parse("trial.yaml", fmt.Appendf(nil, "name: trial\nload: {clients: 4, rate: 200}\nexpect: {ok: {get: 1}}\ntimeline: [%s]\n", steps))
		if err != nil {
			return false, err
		}
		p.Cluster = q.Spec.Plan.Cluster
		p.Cluster.Instruments = nil
		p.Load.Workload = q.Spec.Plan.Load.Workload
		s := q.Spec.beside(p, suffix).withPurpose("no write has succeeded, so a short run shows whether the nodes need "+calls, q.Result)
		outcome, _ := q.trials.runner.Run(ctx, s) // nodes that do not start have written nothing
		return wrote(outcome.Result), os.RemoveAll(s.Dir)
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
