package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/metric"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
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
