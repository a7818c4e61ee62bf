package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// healthPoll is the least time between two rounds of the calls under `healthy`.
const healthPoll = 100 * time.Millisecond

// healthGate holds faults back until the calls under `healthy` of the system file succeed.
type healthGate struct {
	run     *run
	members []string // when the system was first healthy; nil: it has never been
	gaveUp  bool     // a wait has run out, so later ones would too
}

// before waits if the step begins a fault or chooses the nodes for one. It records a wait that runs out, and returns an error if the
// timeline must end for that.
func (g *healthGate) before(ctx context.Context, st *plan.Step) error {
	_, begins := st.Action.(stage.Fault)
	if _, chooses := st.Action.(*step.Bind); !begins && !chooses {
		return nil
	}
	if err := g.await(ctx, "before "+st.Name); err != nil && !g.run.plan.KeepGoing {
		return err
	}
	return ctx.Err()
}

// await waits until the system is healthy, if it can be that now. "when" completes the message of a wait that runs out.
func (g *healthGate) await(parent context.Context, when string) error {
	r := g.run
	if len(r.o.System.Healthy) == 0 || g.gaveUp || g.isHampered() {
		return nil
	}
	within := r.plan.Expect.Recovery.Or(r.o.System.Patience())
	if r.plan.BestEffort {
		within += r.o.System.Patience() // for the time after relieve has paused the clients
		defer r.bestEffort.relieve()()
	}
	ctx, cancel := context.WithTimeout(parent, within)
	defer cancel()
	defer r.watch.doing.Wait("the system to be healthy "+when, within)()
	var problem error
	for ctx.Err() == nil {
		began := time.Now()
		err := askHealth(ctx, &r.stage)
		if err == nil {
			g.members = r.stage.Cluster.Members()
			r.stage.Journal.Add(runfolder.Entry{Healthy: record.Monotonic()})
			return nil
		}
		if g.isHampered() { // a node has exited meanwhile
			return nil
		}
		if problem == nil || ctx.Err() == nil { // otherwise err only says that time has run out
			problem = err
		}
		_ = sleep.For(ctx, max(healthPoll, time.Since(began))) // the loop looks at ctx
	}
	what := fmt.Sprintf("the system to be healthy %s: %v", when, problem)
	if g.members == nil {
		what += "; it has never been healthy, so `healthy` may be wrong"
	}
	late := stage.TimedOut(ctx.Err(), what, within, g.members != nil && len(r.stage.Ledger.Open()) == 0)
	g.gaveUp = true
	r.note(parent, plan.FindHealthy, late, r.plan.Expect.Recovery)
	return late
}

// isHampered reports whether the run itself keeps the system from being as healthy as it was at first.
func (g *healthGate) isHampered() bool {
	s := &g.run.stage
	harms := func(e *stage.Entry) bool {
		f, ok := e.Action.(stage.Slowing)
		return !ok || !f.OnlySlows()
	}
	members := s.Cluster.Members()
	away := func(n string) bool { return !stage.IsRunning(s.Endpoint(n)) }
	return slices.ContainsFunc(s.Ledger.Open(), harms) || slices.ContainsFunc(members, away) || len(s.Cluster.Parts().In(cluster.Down)) > 0 ||
		g.members != nil && len(members) != len(g.members)
}

// askHealth makes each call under `healthy` once at each of its nodes, and returns the first failure.
func askHealth(ctx context.Context, s *stage.Stage) error {
	saved := map[string]string{}
	for _, c := range s.System.Healthy {
		nodes, err := askedForHealth(s, c)
		if err != nil {
			return err
		}
		for _, node := range nodes {
			resolved, err := s.Cluster.Resolve(c, system.Arguments{On: node, Target: node, Saved: saved})
			if err != nil {
				return err
			}
			values, err := s.Cluster.Caller.Make(ctx, resolved, false)
			if err != nil {
				return fmt.Errorf("`%s` is not met at %s: %w", cmp.Or(c.OK, "healthy"), node, err)
			}
			maps.Copy(saved, values)
		}
	}
	return nil
}

// askedForHealth returns the nodes at which a call is made: the leaders, the members with a role, or those that clients call.
// If clients call none, these are all members.
func askedForHealth(s *stage.Stage, c system.Call) ([]string, error) {
	if now := s.Cluster.Snapshot(); c.On == system.OnLeader {
		if !allLed(now) {
			return nil, errors.New("a leader is missing")
		}
		return now.Leaders(), nil
	}
	members, withRole := s.Cluster.Members(), s.Pool(stage.IsRunning).Roles[c.On]
	return s.Nodes(func(e cluster.Endpoint) bool {
		return slices.Contains(members, e.ID) && (c.On == "" && (e.Serves || !anyServes(s)) || c.On != "" && slices.Contains(withRole, e.ID))
	}), nil
}

func anyServes(s *stage.Stage) bool {
	return slices.ContainsFunc(s.Cluster.Endpoints(), func(e cluster.Endpoint) bool { return e.Serves })
}

// allLed reports whether the cluster has a leader or, if it has groups, each of these.
func allLed(now cluster.Snapshot) bool { return len(now.Leaders()) == len(now.PerGroup()) }
