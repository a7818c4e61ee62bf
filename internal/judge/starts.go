package judge

import (
	"cmp"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// starts explains the exit of a service that a drawn plan has started during another fault. Without a restart policy, only an
// operator would start it, and not at such a moment. A written scenario has asked for that start, as docker restart would.
type starts struct {
	*facts
	timing *timing
}

// retriedStart explains the exit of a process that gave up a disturbed start, if a later start has succeeded.
func (s *starts) retriedStart(f check.Finding) []trouble {
	all := s.disturbedStart(f)
	for _, e := range s.course.Exits {
		if e.Back == 0 || !isEndOf(e, f) {
			continue
		}
		if why := s.hindrance(e); why != "" {
			all = append(all, because("that is allowed, because it was started while "+why+", and a later start succeeded")...)
		}
	}
	return all
}

// hinderedStart explains such an exit if no later start has succeeded, and the waits for the node until its next start.
func (s *starts) hinderedStart(f check.Finding) (all []trouble) {
	for _, e := range s.course.Exits {
		why := s.hindrance(e)
		if why == "" {
			continue
		}
		why = "but " + e.Node + " was started while " + why + ", which can cause that"
		if isEndOf(e, f) {
			return because(why)
		}
		all = append(all, s.timing.untilNextStart(e, f, why))
	}
	return all
}

// isEndOf reports whether a finding is an exit or its last words. A sanitizer's report is neither.
func isEndOf(e cluster.Exit, f check.Finding) bool {
	return e.Node == f.Node && !crash.IsSanitizer(f.Said) && (isExit(e, f) || areLastWords(e.Mono, f))
}

// hindrance says which fault hindered a process from its start to its exit; "" if none did. The members of a cluster have no such
// excuse, because they must start while others are away.
func (s *starts) hindrance(e cluster.Exit) string {
	nodes := system.NodeNames(s.system, s.system.Nodes)
	own := slices.Index(nodes, e.Node)
	if !s.plan.BestEffort || own < 0 || s.system.Votes(own) || e.Started == 0 || e.Restarted {
		return ""
	}
	if e.Crashed && !passesOnError(e) { // a bug is no way to give up
		return ""
	}
	sameStack := func(node string) bool {
		i := slices.Index(nodes, node)
		return i >= 0 && s.system.StackOf(i) == s.system.StackOf(own)
	}
	ownLink := func(link [2]string) bool {
		return !slices.Contains(link[:], record.Clients) && slices.ContainsFunc(link[:], sameStack)
	}
	lasted := func(from, to int64) bool { return from <= e.Started && e.Started < to && e.Mono-exitLag <= to }
	down := map[string]bool{}
	for _, f := range s.course.Faults {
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
		case f.HampersDisk() && !f.Affects(e.Node) && !s.onlySlows(f):
			return f.Name + " hindered another service"
		}
	}
	for _, role := range s.system.Roles {
		replicas := role.NodeNames()
		if len(replicas) > 0 && !slices.ContainsFunc(replicas, func(node string) bool { return !down[node] || node == e.Node }) {
			return role.Name + " was down or paused"
		}
	}
	return ""
}

// onlySlows asks the plan whether a fault does nothing but delay.
func (s *starts) onlySlows(fault check.Fault) (slows bool) {
	plan.Walk(s.plan.Timeline, func(st *plan.Step) {
		if action, is := st.Action.(stage.Slowing); is && st.Name == fault.Name {
			slows = action.OnlySlows()
		}
	})
	return slows
}

// disturbedStart explains the end of a process whose first start a fault has hit. To panic is a common way to give up a start.
func (s *starts) disturbedStart(f check.Finding) []trouble {
	for _, e := range s.course.Exits {
		if e.Disturbed && e.Node == f.Node && !crash.IsSanitizer(f.Said) && (isExit(e, f) || areLastWords(e.Mono, f)) {
			return because("but a fault had hit a request of the first start")
		}
	}
	return nil
}
