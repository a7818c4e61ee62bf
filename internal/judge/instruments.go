package judge

import (
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
)

// instruments returns a finding if nodes have met something that differs from plain Linux.
func (r *run) instruments() []check.Finding {
	f := check.Finding{Check: "instruments", Verdict: check.Pass}
	for _, d := range r.course.Differences {
		if d.Lasted > 0 { // a stall takes nothing from a pass
			continue
		}
		if d.Broke {
			f.Verdict, f.Node, f.When, f.Summary = check.Unknown, d.Node, d.From, "on "+d.Node+", "+d.What
			return []check.Finding{f}
		}
		if f.Evidence = append(f.Evidence, d.Node+": "+d.What); !slices.Contains(f.Notes, d.What) {
			f.Notes = append(f.Notes, d.What)
		}
	}
	if f.Summary = strings.Join(f.Notes, "; "); f.Summary == "" {
		return nil
	}
	return []check.Finding{f}
}

// differentLinux holds for all nodes, because what one of them does about a difference reaches the others.
func (r *run) differentLinux(f check.Finding) (all []trouble) {
	for _, d := range r.course.Differences {
		if d.Lasted == 0 && !d.Harmless && (!d.Slight || !r.isWrongAnswer(f)) {
			all = append(all, canCause("on "+d.Node+" "+d.What, since(d.From, f)...)...)
		}
	}
	return all
}

// stalledTracer adds up the stalls of all nodes, each with the election or the exit that it may have caused.
func (r *run) stalledTracer(f check.Finding) []trouble {
	after := r.aftermath()
	if f.Class == check.Crash { // a watchdog can act only once the tracer goes on
		after += int64(time.Second)
	}
	spans := r.stalls()
	for i, s := range spans {
		spans[i].to = r.later(s.to, after)
	}
	return canCause("the tracer held up a node", spans...)
}
