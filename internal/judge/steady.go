package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const (
	findSteadyState  = "steady-state"
	excuseShortWatch = "short-watch"
	kindEarlyFault   = "early-fault"
)

// steadyState judges what the services did by themselves before and after the faults.
type steadyState struct {
	steady.Record
	course *runfolder.Course
}

// findings returns the findings in the record of the steady state. That it did not come back in time is a problem of the recovery.
func (st *steadyState) findings() (all []check.Finding) {
	for _, left := range st.Left {
		f := crashFinding(plan.FindExit, left.Node, "exit status 0", check.Place{})
		f.When = left.When
		f.Summary = left.Node + " exited by itself with code 0, and stayed down, although it keeps running without faults"
		all = append(all, f)
	}
	for _, node := range st.Early {
		stops := func(f check.Fault) bool { return (f.Kills() || f.Kind == check.FaultPause) && f.Affects(node) }
		if slices.ContainsFunc(st.course.Faults, stops) {
			all = append(all, check.Finding{
				Check: findSteadyState, Verdict: check.Unknown, Kind: kindEarlyFault, Nodes: []string{node},
				Summary: fmt.Sprintf("the faults began before %s had made its first request; the next try waits for it", node),
			})
		}
	}
	for _, name := range st.Services.Names() {
		if s := st.Services[name]; s.Loopback != "" && len(s.Calls) == 0 {
			all = append(all, check.Finding{
				Check: findSteadyState, Verdict: check.Unknown,
				Summary: fmt.Sprintf("%s has never served: it listens only on %s, where no other service reaches it: "+
					"let it listen on 0.0.0.0, or give it a healthcheck", name, s.Loopback),
			})
		}
	}
	return all
}

// shortWatch explains the end of what may be a long job.
func (st *steadyState) shortWatch(f check.Finding) []trouble {
	if f.Check == plan.FindRecovery && st.Unsure {
		return because("but that may have been work which ends by itself. The next try observes it for longer")
	}
	isUnconfirmed := func(left steady.Departure) bool { return left.Node == f.Node && left.When == f.When && !left.Confirmed }
	if f.Check != plan.FindExit || !slices.ContainsFunc(st.Left, isUnconfirmed) {
		return nil
	}
	return because("but it may be a job that takes longer than it was observed. The next try observes it for longer; `once: false` says that it must stay")
}

// NeedsLongerWatch reports whether another try can decide, because it will watch a service for longer before the faults.
func NeedsLongerWatch(result runfolder.Result) bool {
	return slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return f.Excuse == excuseShortWatch || f.Kind == kindEarlyFault })
}

func (st *steadyState) waitedInVain(x runfolder.Execution) bool {
	return x.Kind.Checks() && len(st.Missing) > 0
}

// warnings returns what has not come back, although the run may pass.
func (st *steadyState) warnings() (all []runfolder.Warning) {
	for _, w := range st.Warnings {
		all = append(all, runfolder.Warning{Check: plan.FindRecovery, Text: w.Text, When: w.When})
	}
	for _, node := range st.Silent {
		all = append(all, runfolder.Warning{Check: plan.FindRecovery, Text: node + " has made no request since the faults, and only its replicas poll"})
	}
	return all
}
