package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/metric"
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

const excuseStride = "merged-ticks"

func (r *run) mergedTicks(f check.Finding) (all []trouble) {
	for _, s := range r.course.Skips {
		if s.Stride > 0 {
			all = append(all, canCause(fmt.Sprintf("a stride let timers fire up to %v late", s.Stride), since(s.From, f)...)...)
		}
	}
	return all
}

// IsUnconfirmed reports whether a run would have failed, had its skips been exact.
func IsUnconfirmed(result runfolder.Result) bool {
	return result.Verdict == check.Unknown && slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return f.Excuse == excuseStride })
}

// isFirstTry reports whether assertions are those of a last check that runs again after the longest time-out, or may do so.
func (r *run) isFirstTry(f assertion.File) bool {
	if r.system.LongestTimeout == 0 || f.Home != runfolder.CommandsDir {
		return false
	}
	i := slices.IndexFunc(r.commands.Executions, func(x runfolder.Execution) bool { return x.StartName() == f.Start })
	if i < 0 { // it has begun since the commands were read
		return r.course.Ending == ""
	}
	x := r.commands.Executions[i]
	return x.Kind.IsLast() && (x.Outcome == runfolder.Tolerated || x.To == 0)
}

// secondTries names the last check that failed until the longest time-out had passed. What it saw may only have expired.
func (r *run) secondTries() (notes []string) {
	i := slices.IndexFunc(r.course.Skips, func(s record.Skip) bool { return s.For == record.SkipForTimeouts })
	if i < 0 {
		return nil
	}
	for _, x := range slices.Backward(r.commands.Executions) {
		if !x.Kind.IsLast() || x.To > r.course.Skips[i].From {
			continue
		}
		if x.Outcome != runfolder.Tolerated { // something else has needed the time
			break
		}
		return []string{fmt.Sprintf("%s passed only after the longest time-out; before it: %s", x.Name, cmp.Or(x.Said, x.How, "a false assertion"))}
	}
	return nil
}

// LatePass returns the note of secondTries if a run has passed with one.
func LatePass(result runfolder.Result) string {
	i := slices.IndexFunc(result.Findings, func(f check.Finding) bool { return f.Check == plan.FindCommand })
	if i < 0 || result.Verdict != check.Pass {
		return ""
	}
	return strings.Join(result.Findings[i].Notes, "; ")
}

func (r *run) lingeringPort(f check.Finding) []trouble {
	said := strings.ToLower(f.Summary + strings.Join(f.Evidence, "\n"))
	if !slices.ContainsFunc([]string{"address already in use", "address in use", "addrinuse"}, func(text string) bool { return strings.Contains(said, text) }) {
		return nil
	}
	var spans []span
	for _, s := range r.course.Skips {
		spans = append(spans, span{s.From, s.To + int64(time.Minute)})
	}
	return canCause("closed connections linger by the true time", spans...)
}

// despite judges a rule that must hold at all times but these.
func (r *run) despite(outages []metric.Outage, w *metric.Watch) metric.Outcome {
	if across, broken := w.Across(r.course.Skips, outages); broken {
		return across
	}
	return w.Always(slices.Concat(outages, r.unscraped()))
}

// unscraped returns the skips, in which no metrics are read.
func (r *run) unscraped() (all []metric.Outage) {
	for _, s := range r.course.Skips {
		for _, n := range r.course.Nodes {
			all = append(all, metric.Outage{Node: n.ID, From: s.From, To: s.To})
		}
	}
	return all
}

// doubtElections keeps an upper bound from passing if a skip can hide elections. No status is read in it, so only the terms tell.
func (r *run) doubtElections(b plan.Bounds, f check.Finding) check.Finding {
	if b.Max == nil || f.Verdict != check.Pass || len(r.course.Skips) == 0 || r.course.Skips[0].From >= r.course.End {
		return f
	}
	possible, terms := 0, map[string]uint64{}
	for _, l := range r.course.Leaders {
		switch old, later := terms[l.Group]; {
		case l.Term == 0:
			possible += *b.Max + 1
		case later && l.Mono < r.course.Skips[0].From:
			possible++
		case later && l.Mono <= r.course.End:
			possible += max(1, int(l.Term)-int(old))
		}
		terms[l.Group] = l.Term
	}
	if possible > *b.Max {
		f.Verdict, f.Summary = check.Unknown, f.Summary+", but the terms do not rule out more during a skip"
	}
	return f
}
