package judge

import (
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const nameInstruments = "instruments"

// instruments judges where the instruments have made a run differ from plain Linux.
type instruments struct {
	course *runfolder.Course
	timing *timing
	table  check.Table
}

// findings returns a finding if nodes have met something that differs from plain Linux.
func (in *instruments) findings() []check.Finding {
	f := check.Finding{Check: nameInstruments, Verdict: check.Pass}
	for _, d := range in.course.Differences {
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

// stuckSkips returns a warning for each time that the longest time-out could not pass.
func (in *instruments) stuckSkips() (all []runfolder.Warning) {
	for _, d := range in.course.Differences {
		if !d.Broke && slices.ContainsFunc(in.course.Skips, func(s record.Skip) bool { return s.To == d.From }) {
			all = append(all, runfolder.Warning{Check: nameInstruments, Text: d.What, When: d.From})
		}
	}
	return all
}

// differentLinux holds for all nodes, because what one of them does about a difference reaches the others.
func (in *instruments) differentLinux(f check.Finding) (all []trouble) {
	for _, d := range in.course.Differences {
		if d.Lasted == 0 && !d.Harmless && (!d.Slight || !isWrongAnswer(in.table, f)) {
			all = append(all, canCause("on "+d.Node+" "+d.What, since(d.From, f)...)...)
		}
	}
	return all
}

// stalledTracer adds up the stalls of all nodes, each with the election or the exit that it may have caused.
func (in *instruments) stalledTracer(f check.Finding) []trouble {
	after := in.timing.aftermath()
	if f.Class == check.Crash { // a watchdog can act only once the tracer goes on
		after += int64(time.Second)
	}
	spans := in.timing.stalls()
	for i, s := range spans {
		spans[i].to = in.timing.later(s.to, after)
	}
	return canCause("the tracer held up a node", spans...)
}
