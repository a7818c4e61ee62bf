package judge

import (
	"cmp"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// This file explains the exit of a service that a drawn plan has started during another fault. Without a restart policy, only an
// operator would start it, and not at such a moment. A written scenario has asked for that start, as docker restart would.

// retriedStart explains the exit of a process that gave up a disturbed start, if a later start has succeeded.
func (r *run) retriedStart(f check.Finding) []trouble {
	all := r.disturbedStart(f)
	for _, e := range r.course.Exits {
		if e.Back == 0 || !isEndOf(e, f) {
			continue
		}
		if why := r.hindrance(e); why != "" {
			all = append(all, because("that is allowed, because it was started while "+why+", and a later start succeeded")...)
		}
	}
	return all
}

// hinderedStart explains such an exit if no later start has succeeded, and the waits for the node until its next start.
func (r *run) hinderedStart(f check.Finding) (all []trouble) {
	for _, e := range r.course.Exits {
		why := r.hindrance(e)
		if why == "" {
			continue
		}
		why = "but " + e.Node + " was started while " + why + ", which can cause that"
		if isEndOf(e, f) {
			return because(why)
		}
		all = append(all, r.untilNextStart(e, f, why))
	}
	return all
}

// isEndOf reports whether a finding is an exit or its last words. A sanitizer's report is neither.
func isEndOf(e cluster.Exit, f check.Finding) bool {
	return e.Node == f.Node && !crash.IsSanitizer(f.Said) && (isExit(e, f) || areLastWords(e.Mono, f))
}

// untilNextStart explains the waits for a node that the harness has left down after an excused exit. A restart that fails ends that.
func (r *run) untilNextStart(e cluster.Exit, f check.Finding, why string) trouble {
	failedAgain := slices.ContainsFunc(r.course.Problems, func(p runfolder.Problem) bool {
		return p.Where == plan.FindRestart && p.Kind != runfolder.Obstacle && p.When > e.Mono
	})
	if f.Class != check.Liveness || (e.Back == 0 && failedAgain) {
		return trouble{}
	}
	if e.Back != 0 && f.When > e.Back { // the wait went on after the node was back
		return trouble{}
	}
	return r.absence(e, f, why)
}

// hindrance says which fault hindered a process from its start to its exit; "" if none did. The members of a cluster have no such
// excuse, because they must start while others are away.
func (r *run) hindrance(e cluster.Exit) string {
	nodes := system.NodeNames(r.system, r.system.Nodes)
	own := slices.Index(nodes, e.Node)
	if !r.plan.BestEffort || own < 0 || r.system.Votes(own) || e.Started == 0 || e.Restarted {
		return ""
	}
	if e.Crashed && !passesOnError(e) { // a bug is no way to give up
		return ""
	}
	sameStack := func(node string) bool {
		i := slices.Index(nodes, node)
		return i >= 0 && r.system.StackOf(i) == r.system.StackOf(own)
	}
	ownLink := func(link [2]string) bool {
		return !slices.Contains(link[:], record.Clients) && slices.ContainsFunc(link[:], sameStack)
	}
	lasted := func(from, to int64) bool { return from <= e.Started && e.Started < to && e.Mono-exitLag <= to }
	down := map[string]bool{}
	for _, f := range r.course.Faults {
		for _, o := range f.Outages {
			if lasted(o.From, cmp.Or(o.To, f.End())) {
				down[o.Node] = true
			}
		}
		hit := f.To == 0 || f.Effect[stage.EffectHits] > 0 // the hits of an active fault are not counted yet
		if !hit || !lasted(f.From, f.End()) {
			continue
		}
		switch {
		case f.Kind == check.FaultDNS && slices.ContainsFunc(f.Nodes, sameStack):
			return f.Name + " disturbed its look-ups"
		case slices.ContainsFunc(f.Links, ownLink):
			return f.Name + " disturbed its connections"
		case f.HampersDisk() && !f.Affects(e.Node) && !r.onlySlows(f):
			return f.Name + " hindered another service"
		}
	}
	for _, role := range r.system.Roles {
		replicas := role.NodeNames()
		if len(replicas) > 0 && !slices.ContainsFunc(replicas, func(node string) bool { return !down[node] || node == e.Node }) {
			return role.Name + " was down or paused"
		}
	}
	return ""
}

// onlySlows asks the plan whether a fault does nothing but delay.
func (r *run) onlySlows(fault check.Fault) (slows bool) {
	plan.Walk(r.plan.Timeline, func(st *plan.Step) {
		if action, is := st.Action.(stage.Slowing); is && st.Name == fault.Name {
			slows = action.OnlySlows()
		}
	})
	return slows
}
