package judge

import (
	"cmp"
	"fmt"
	"strings"

	"whitewater/internal/check"
)

// wholeRun returns what a check observes whose source records everything.
func (r *run) wholeRun(what string) check.Observed {
	o := check.Observed{What: what, From: r.course.Ready, To: r.course.At}
	for _, n := range r.course.Nodes {
		o.Add(n.ID, r.course.At)
	}
	return o
}

// uncovered says why a check has observed too little for a pass; "" if it has observed enough. It must have looked after the last fault
// began, and must not have lost sight of a node for most of the run or of a fault.
func (r *run) uncovered(o check.Observed) string {
	if r.cutShort() { // such a run never passes
		return ""
	}
	if o.To == 0 {
		return "not observed: " + cmp.Or(o.What, "anything")
	}
	if why := blindness(o, span{r.course.Start, r.course.End}, "the run"); why != "" {
		return why
	}
	for _, f := range r.course.Faults {
		if !f.HadEffect() && !f.Kills() || o.Bounded { // a power loss that meets no file still takes the memory
			continue
		}
		name := fmt.Sprintf("the fault %q at %+.3fs", f, span{r.course.Start, f.From}.length().Seconds())
		if o.To < f.From {
			return strings.TrimSuffix(fmt.Sprintf("not observed after %s: %s; %s", name, o.What, o.Remedy), "; ")
		}
		if why := blindness(o, span{f.From, min(f.End(), r.course.End)}, name); why != "" {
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
