package judge

import (
	"cmp"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/harness/load"
)

// failedDisk explains what a node does about a disk that has failed it: many programs exit or panic on purpose then.
func (r *run) failedDisk(f check.Finding) []trouble {
	if f.Node == "" || f.Class == check.Crash && crash.IsSanitizer(f.Said) {
		return nil
	}
	var spans []span
	for _, fault := range r.course.Faults {
		switch {
		case !fault.Affects(f.Node):
		case fault.Kind == check.FaultDamage:
			spans = append(spans, span{fault.From, fault.End()})
		case f.Check != plan.FindExit: // an exit itself says whether its process had such a disk
			spans = append(spans, r.harm(fault, f)...)
		}
	}
	// Folders of some releases do not date what was printed.
	if f.When == 0 && len(spans) > 0 || slices.ContainsFunc(r.course.Exits, func(e cluster.Exit) bool { return e.DiskFailed && isExit(e, f) }) {
		spans = always()
	}
	return []trouble{{node: f.Node, spans: spans, why: "that is allowed, because a fault had broken the disk or a file of " + f.Node}}
}

// harm returns when the node of a finding may have complained about a fault of its disk.
func (r *run) harm(fault check.Fault, f check.Finding) (spans []span) {
	fails, loses := r.harms(fault)
	first, known := fault.Erred[f.Node]
	met := first != 0 || !known && (fault.To == 0 || fault.Effect[stage.EffectHits] > 0) // hits are counted at its end
	if fault.Then == check.ThenError {
		spans = append(spans, span{fault.From - fileTimeTick, r.nextStart(f.Node, fault.From)})
	}
	if fails && met { // its end restarts the node
		spans = append(spans, span{cmp.Or(first, fault.From) - fileTimeTick, fault.End()})
	}
	for _, e := range r.course.Exits { // a program may see that the disk is full before any call fails
		if fails && e.DiskFailed && e.Node == f.Node && areLastWords(e.Mono, f) && e.Says(f.Said) {
			spans = append(spans, span{fault.From - fileTimeTick, e.Mono + exitLag})
		}
	}
	for _, later := range r.course.Faults {
		if loses && met && cmp.Or(later.Then, later.Kind) == check.FaultPower && later.Affects(f.Node) && later.From > fault.From {
			spans = append(spans, span{later.From, load.Forever})
		}
	}
	return spans
}

// harms asks the plan what a fault can do to a disk: see [stage.Harming].
func (r *run) harms(fault check.Fault) (fails, loses bool) {
	plan.Walk(r.plan.Timeline, func(st *plan.Step) {
		if action, is := st.Action.(stage.Harming); is && st.Name == fault.Name && st.Action.Key() == fault.Kind {
			f, l := action.Harms()
			fails, loses = fails || f, loses || l
		}
	})
	return fails, loses
}

// nextStart returns when the processes that a node had at a moment had been replaced.
func (r *run) nextStart(node string, after int64) int64 {
	next := int64(load.Forever)
	for _, f := range r.course.Faults {
		if f.Kills() && f.Affects(node) && f.From > after {
			next = min(next, f.End())
		}
	}
	for _, e := range r.course.Exits {
		if e.Node == node && e.Process == "" && e.Mono > after {
			next = min(next, cmp.Or(e.Back, next))
		}
	}
	return next
}
