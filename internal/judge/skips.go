package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const excuseStride = "merged-ticks"

// skips explains what a skip of time can cause or hide.
type skips struct {
	course *runfolder.Course
}

func (sk *skips) mergedTicks(f check.Finding) (all []trouble) {
	for _, s := range sk.course.Skips {
		if s.Stride > 0 {
			all = append(all, canCause(fmt.Sprintf("fast-forwarding in coarse steps let timers fire up to %v late", s.Stride), since(s.From, f)...)...)
		}
	}
	return all
}

// IsUnconfirmed reports whether a run would have failed, had its skips been exact.
func IsUnconfirmed(result runfolder.Result) bool {
	return result.Verdict == check.Unknown && slices.ContainsFunc(result.Findings, func(f check.Finding) bool { return f.Excuse == excuseStride })
}

func (sk *skips) lingeringPort(f check.Finding) []trouble {
	if len(sk.course.Skips) == 0 {
		return nil
	}
	said := strings.ToLower(quotesOf(sk.course).of(f))
	if !slices.ContainsFunc([]string{"address already in use", "address in use", "addrinuse"}, func(text string) bool { return strings.Contains(said, text) }) {
		return nil
	}
	var spans []span
	for _, s := range sk.course.Skips {
		spans = append(spans, span{s.From, s.To + int64(time.Minute)})
	}
	return canCause("closed connections linger by real time", spans...)
}

// doubtElections keeps an upper bound from passing if a skip can hide elections. No status is read in it, so only the terms tell.
func (sk *skips) doubtElections(b plan.Bounds, f check.Finding) check.Finding {
	if b.Max == nil || f.Verdict != check.Pass || len(sk.course.Skips) == 0 || sk.course.Skips[0].From >= sk.course.End {
		return f
	}
	possible, terms := 0, map[string]uint64{}
	for _, l := range sk.course.Leaders {
		switch old, later := terms[l.Group]; {
		case l.Term == 0:
			possible += *b.Max + 1
		case later && l.Mono < sk.course.Skips[0].From:
			possible++
		case later && l.Mono <= sk.course.End:
			possible += max(1, int(l.Term)-int(old))
		}
		terms[l.Group] = l.Term
	}
	if possible > *b.Max {
		f.Verdict, f.Summary = check.Unknown, f.Summary+", but the terms do not rule out more during a skip"
	}
	return f
}
