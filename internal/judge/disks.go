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

// diskFaults explains what nodes do after a fault has broken their disks or files.
type diskFaults struct {
	*facts
	timing *timing
}

// failedDisk explains what a node does about a disk that has failed it: many programs exit or panic on purpose then.
func (d *diskFaults) failedDisk(f check.Finding) []trouble {
	if f.Node == "" || (f.Class == check.Crash && crash.IsSanitizer(f.Said)) {
		return nil
	}
	var spans []span
	for _, fault := range d.course.Faults {
		switch {
		case !fault.Affects(f.Node):
		case fault.Kind == check.FaultDamage:
			spans = append(spans, span{fault.From, fault.End()})
		case f.Check == plan.FindExit: // an exit itself says whether its process had such a disk
		case f.Check == plan.FindAssertions && !d.announcesExit(f): // a program that goes on after an error must keep its claims
			spans = append(spans, d.afterLostSyncs(fault, f.Node)...)
		default:
			spans = slices.Concat(spans, d.afterErrors(fault, f), d.afterLostSyncs(fault, f.Node))
		}
	}
	undated := f.When == 0 && len(spans) > 0 // folders of some releases do not date what was printed
	if undated || slices.ContainsFunc(d.course.Exits, func(e cluster.Exit) bool { return isExit(e, f) && d.exitedForDisk(e) }) {
		spans = always()
	}
	return []trouble{{node: f.Node, spans: spans, why: "that is allowed, because a fault had broken the disk or a file of " + f.Node}}
}

// announcesExit reports whether a false assertion was only a node's way to stop after an error of its disk.
func (d *diskFaults) announcesExit(f check.Finding) bool {
	return slices.ContainsFunc(d.course.Exits, func(e cluster.Exit) bool {
		justBefore := f.When == 0 || (e.Mono-exitLag <= f.When && f.When <= e.Mono+fileTimeTick)
		return e.Node == f.Node && justBefore && d.exitedForDisk(e)
	})
}

// exitedForDisk reports whether an error of its disk can explain an exit. A process that outlives the fault has the time of recovery for it.
func (d *diskFaults) exitedForDisk(e cluster.Exit) bool {
	if !e.DiskFailed {
		return false
	}
	healed := d.diskHealedBefore(e)
	return healed == 0 || e.Mono <= d.timing.later(healed, int64(d.system.Patience()))
}

// diskHealedBefore returns when the last fault that made a node's disk fail had ended before an exit; 0 if none had, or one still counts.
func (d *diskFaults) diskHealedBefore(e cluster.Exit) (healed int64) {
	for _, fault := range d.course.Faults {
		if !fault.Affects(e.Node) || fault.From > e.Mono {
			continue
		}
		fails, _ := harms(d.plan, fault)
		switch {
		case fault.Then == check.ThenError && e.Mono <= d.nextStart(e.Node, fault.From):
			return 0
		case fails && e.Mono <= fault.End():
			return 0
		case fails:
			healed = max(healed, fault.To)
		}
	}
	return healed
}

// lateDiskExit explains the waits for a node that exited too late for the heal of its disk to restart it.
func (d *diskFaults) lateDiskExit(f check.Finding) (all []trouble) {
	for _, e := range d.course.Exits {
		if !e.Restarted && d.exitedForDisk(e) && d.diskHealedBefore(e) != 0 {
			all = append(all, d.timing.untilNextStart(e, f, "but "+e.Node+" had exited after its disk was healed, and nothing had started it again"))
		}
	}
	return all
}

// hasMet reports whether a fault may have failed or lost a call of a node.
func hasMet(fault check.Fault, node string) bool {
	first, known := fault.Erred[node]
	if known {
		return first != 0
	}
	return fault.To == 0 || fault.Effect[stage.EffectHits] > 0
}

// afterErrors returns when the node of a finding may have complained about calls that a fault has failed.
func (d *diskFaults) afterErrors(fault check.Fault, f check.Finding) (spans []span) {
	fails, _ := harms(d.plan, fault)
	if fault.Then == check.ThenError {
		spans = append(spans, span{fault.From - fileTimeTick, d.nextStart(f.Node, fault.From)})
	}
	if fails && hasMet(fault, f.Node) { // its end includes the time that the node gets to exit
		spans = append(spans, span{cmp.Or(fault.Erred[f.Node], fault.From) - fileTimeTick, fault.End()})
	}
	for _, e := range d.course.Exits { // a program may see that the disk is full before any call fails
		if fails && e.Node == f.Node && areLastWords(e.Mono, f) && e.Says(f.Said) && d.exitedForDisk(e) {
			spans = append(spans, span{fault.From - fileTimeTick, e.Mono + exitLag})
		}
	}
	return spans
}

// afterLostSyncs returns when a node may have lacked data that its disk had reported as synced.
func (d *diskFaults) afterLostSyncs(fault check.Fault, node string) (spans []span) {
	if _, loses := harms(d.plan, fault); !loses || !hasMet(fault, node) {
		return nil
	}
	for _, later := range d.course.Faults {
		if cmp.Or(later.Then, later.Kind) == check.FaultPower && later.Affects(node) && later.From > fault.From {
			spans = append(spans, span{later.From, load.Forever})
		}
	}
	return spans
}

// harms asks the plan what a fault can do to a disk: see [stage.Harming].
func harms(p *plan.Plan, fault check.Fault) (fails, loses bool) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		if action, is := st.Action.(stage.Harming); is && st.Name == fault.Name && st.Action.Key() == fault.Kind {
			f, l := action.Harms()
			fails, loses = fails || f, loses || l
		}
	})
	return fails, loses
}

// nextStart returns when the processes that a node had at a moment had been replaced.
func (d *diskFaults) nextStart(node string, after int64) int64 {
	next := int64(load.Forever)
	for _, f := range d.course.Faults {
		if f.Kills() && f.Affects(node) && f.From > after {
			next = min(next, f.End())
		}
	}
	for _, e := range d.course.Exits {
		if e.Node == node && e.Process == "" && e.Mono > after {
			next = min(next, cmp.Or(e.Back, next))
		}
	}
	return next
}
