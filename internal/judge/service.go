package judge

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// service says whether a run had enough faults and served enough operations to test anything.
type service struct {
	*facts
}

// loadCheck returns the check "load", which also asks whether enough steps happened, and whether the system served anybody.
func (sv *service) loadCheck() check.Check {
	c := check.Load()
	suffices := c.Examine
	c.Examine = func(ctx context.Context, result *check.Result) string {
		summary := suffices(ctx, result)
		if why := sv.testedLittle(result.Run.History); why != "" {
			result.Unknown("%s", why)
		}
		if misses := sv.misses(); len(misses) > 0 {
			result.Remark("these faults did not hit, so the run proves nothing about them: %s", strings.Join(misses, ", "))
		}
		return summary
	}
	return c
}

// testedLittle says why the run has tested too little; "" if it has tested enough.
func (sv *service) testedLittle(history []load.Operation) string {
	switch s := sv.course.Steps; {
	case sv.cutShort():
		return ""
	case 2*s.Skipped > s.Tried:
		return fmt.Sprintf("%d of %s %s skipped; the first was %s",
			s.Skipped, plural.Count(s.Tried, "step"), plural.Agree(s.Skipped, "was", "were"), s.FirstSkipped)
	case s.Skipped > 0 && len(sv.course.Faults) == 0 && plan.HasStep(sv.plan, isFault):
		return "no fault happened; the first step that was skipped was " + s.FirstSkipped
	}
	return sv.poorService(history)
}

func isFault(st *plan.Step) bool {
	_, is := st.Action.(stage.Fault)
	return is
}

// poorService says how the system served almost nobody; "" if it served enough. A scenario may stop the service on purpose, so the time of
// its faults does not count, nor does the recovery from them. A drawn plan has no such purpose, and most of its faults must meet a system
// that serves.
func (sv *service) poorService(history []load.Operation) string {
	var served []int64
	var asking []span
	for _, op := range history {
		if op.Final || op.Setup {
			continue
		}
		if asking = append(asking, span{op.Call, op.Ended()}); op.Outcome == load.OK {
			served = append(served, op.Return)
		}
	}
	slices.Sort(served)
	whole, faulty := span{sv.course.Start, sv.course.End}, sv.faultyTimes(served)
	length, failover := time.Duration(whole.to-whole.from), sv.system.Failover.Or(system.UsualFailover)
	var unserved, unexplained time.Duration
	last := whole.from
	for _, at := range append(served, whole.to) {
		if gap := (span{last, at}); at-last > int64(time.Second) {
			waited := covered(asking, gap)
			unserved, unexplained = unserved+waited, unexplained+max(0, waited-covered(faulty, gap))
		}
		last = at
	}
	text := fmt.Sprintf("the system served nobody for %v of %v", unserved.Round(time.Second), length.Round(time.Second))
	if idle := idleFaults(sv.course.Faults, served); sv.plan.BestEffort && 4*unserved > 3*length && idle >= 3 && 2*idle > len(sv.course.Faults) {
		return fmt.Sprintf("%s, so %d of %s met no operation", text, idle, plural.Count(len(sv.course.Faults), "fault"))
	}
	if calm := length - covered(faulty, whole); 4*unexplained > 3*calm && 2*unexplained > length && unexplained > 2*failover {
		return text + ", mostly without a fault"
	}
	return sv.mostlyRefused(history, faulty)
}

// faultyTimes returns the times from each fault until the first success after its end, or until the system's patience is over.
func (sv *service) faultyTimes(served []int64) (spans []span) {
	for _, f := range sv.course.Faults {
		s := span{f.From, f.End()}
		if f.To != 0 {
			s.to += int64(sv.system.Patience())
			if i, _ := slices.BinarySearch(served, f.To); i < len(served) {
				s.to = min(s.to, served[i])
			}
		}
		spans = append(spans, s)
	}
	return spans
}

// idleFaults counts the faults before which nobody was served since the previous fault began.
func idleFaults(faults []check.Fault, served []int64) (idle int) {
	for i := 1; i < len(faults); i++ {
		if next, _ := slices.BinarySearch(served, faults[i-1].From); next == len(served) || served[next] > faults[i].From {
			idle++
		}
	}
	return idle
}

// mostlyRefused describes a run in which less than a twentieth of the operations outside of faults succeeded, and only a few in all.
func (sv *service) mostlyRefused(history []load.Operation, faulty []span) string {
	const leastAsked, plenty = 100, 200
	var ok, okInAll int
	var failed []load.Operation
	for _, op := range history {
		if op.Outcome == load.OK && !op.Final {
			okInAll++
		}
		switch {
		case okInAll >= plenty || sv.plan.Load.LikeJepsen: // such clients stay with nodes that may always refuse
			return ""
		case op.Final || op.Setup || slices.ContainsFunc(faulty, func(s span) bool { return s.from < op.Ended() && op.Call < s.to }):
		case op.Outcome == load.OK:
			ok++
		default:
			failed = append(failed, op)
		}
	}
	if asked := ok + len(failed); asked >= leastAsked && 20*ok < asked {
		return fmt.Sprintf("only %d of %s succeeded while no fault was active; the first that did not: %s",
			ok, plural.Count(asked, "operation"), load.FirstProblem(failed, ""))
	}
	return ""
}
