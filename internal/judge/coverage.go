package judge

import (
	"cmp"
	"fmt"
	"strings"

	"whitewater/internal/check"
)

// coverage says whether a check has observed enough of a run for a pass.
type coverage struct {
	*facts
}

// wholeRun returns what a check observes whose source records everything.
func (cv *coverage) wholeRun(what string) check.Observed {
	o := check.Observed{What: what, From: cv.course.Ready, To: cv.course.At}
	for _, n := range cv.course.Nodes {
		o.Add(n.ID, cv.course.At)
	}
	return o
}

// uncovered says why a check has observed too little for a pass; "" if it has observed enough. It must have looked after the last fault
// began, and must not have lost sight of a node for most of the run or of a fault.
func (cv *coverage) uncovered(o check.Observed) string {
	if cv.cutShort() { // such a run never passes
		return ""
	}
	if o.To == 0 {
		return "not observed: " + cmp.Or(o.What, "anything")
	}
	if why := blindness(o, span{cv.course.Start, cv.course.End}, "the run"); why != "" {
		return why
	}
	for _, f := range cv.course.Faults {
		if !f.HadEffect() && !f.Kills() || o.Bounded { // a power loss that meets no file still takes the memory
			continue
		}
		name := fmt.Sprintf("the fault %q at %+.3fs", f, span{cv.course.Start, f.From}.length().Seconds())
		if o.To < f.From {
			return strings.TrimSuffix(fmt.Sprintf("not observed after %s: %s; %s", name, o.What, o.Remedy), "; ")
		}
		if why := blindness(o, span{f.From, min(f.End(), cv.course.End)}, name); why != "" {
			return why
		}
	}
	return ""
}

// blindness describes the first node that a check could not see for most of a time; "" if there is none.
func blindness(o check.Observed, during span, name string) string {
	gaps := map[string][]span{}
	for _, g := range o.Gaps {
		if s := (span{g.From, g.To}); s.length() >= shortestGap {
			gaps[g.Node] = append(gaps[g.Node], s)
		}
		if lost := covered(gaps[g.Node], during); lost > 0 && lost > during.length()/blindShare {
			return fmt.Sprintf("not observed on %s for most of %s: %s: %s", cmp.Or(g.Node, "any node"), name, o.What, g.Why)
		}
	}
	return ""
}
