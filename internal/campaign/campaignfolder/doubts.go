package campaignfolder

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
)

// doubts returns every reason why a hunt would not pass even without failures.
func (s *Summary) doubts(m Manifest, searches map[int]Search) (all []string) {
	for _, g := range s.InDoubt {
		all = append(all, "an unconfirmed failure recurs: "+g.Cause)
	}
	if len(s.InDoubt) == 0 && len(s.Unrepeated) > 0 {
		all = append(all, s.Unrepeated[0])
	}
	for _, g := range s.Instrumented {
		all = append(all, "a failure showed only under the harness's instrumentation: "+g.Cause)
	}
	all = append(all, s.doubtsOfList(m)...)
	switch {
	case m.IsChecklist: // its other runs were repeated
	case s.Runs == 0:
		all = append(all, "no run has ended")
	case s.Unknown > 0 && (s.Passed == 0 || 2*s.Unknown > s.Runs):
		all = append(all, fmt.Sprintf("%d of %s %s unknown, most often for this reason: %s",
			s.Unknown, plural.Count(s.Runs, "run"), plural.Agree(s.Unknown, "is", "are"), s.Unknowns[0].Text()))
	case s.Passed == 0:
		all = append(all, "every run ended with a known failure")
	case len(s.Unjudged) > 0:
		var kinds []string
		for _, c := range s.Unjudged {
			kinds = append(kinds, fmt.Sprintf("%s (%d)", c.Name, c.Runs))
		}
		all = append(all, "every run with one of these faults is unknown: "+strings.Join(kinds, ", "))
	case len(m.Faults) > 0 && s.Faults[0].Times == 0:
		all = append(all, "no fault had an effect")
	case len(s.Requests) > 0 && !slices.ContainsFunc(slices.Collect(maps.Values(s.Requests)), func(a Attempts) bool { return a.Hit }):
		all = append(all, fmt.Sprintf("it has tried none of the %s at requests that it knows: hunt for longer", plural.Count(len(s.Requests), "fault")))
	}
	if missing := s.MissingText(m); missing != "" {
		all = append(all, missing)
	}
	if search := ending(m, searches, Unfinished); search != "" && !m.IsChecklist {
		all = append(all, search+" is unfinished: it was interrupted or killed, or is still under way")
	}
	if search := ending(m, searches, CutShort); search != "" && !m.IsChecklist {
		all = append(all, "the deadline left less than half of "+search)
	}
	if len(m.Changed) > 0 {
		all = append(all, some(m.Changed)+" changed during the "+m.Noun())
	}
	return all
}

// notes returns what a reader should know about a hunt, and what does not change its verdict.
func (s *Summary) notes(m Manifest, searches map[int]Search) (all []string) {
	if search := ending(m, searches, Shortened); search != "" {
		all = append(all, "the deadline shortened "+search)
	}
	if len(s.Idle) > 0 && !m.IsChecklist {
		all = append(all, "these faults never had an effect, and so tested nothing: "+strings.Join(s.Idle, ", "))
	}
	if s.Uncounted > 0 {
		all = append(all, fmt.Sprintf("runs that do not count, because an older harness did not record their programs: %d", s.Uncounted))
	}
	if !m.identified() && m.Digest != "" {
		all = append(all, "an older harness made these runs, and did not record the contents of their programs")
	}
	return all
}

// unjudged counts the runs of each kind of fault that began only in runs that are unknown. A fault that met nothing does not count.
func unjudged(runs []Run) []Count {
	unknown, judged := counts{}, map[string]bool{}
	for _, r := range runs {
		for _, kind := range (seen{}).add(slices.AppendSeq(slices.Clone(r.Begun), maps.Keys(r.Faults))) {
			if slices.Contains(r.Idle, kind) {
				continue
			}
			if r.Verdict == check.Pass || r.Verdict == check.Fail {
				judged[kind] = true
			} else {
				unknown.add(kind, 1)
			}
		}
	}
	maps.DeleteFunc(unknown, func(kind string, _ Count) bool { return judged[kind] })
	return unknown.sorted()
}

// idle returns the kinds of faults that have begun, and never had an effect, in order.
func idle(runs []Run) []string {
	effects := map[string]int{}
	for _, r := range runs {
		for _, kind := range r.Begun {
			effects[kind] += r.Faults[kind]
		}
	}
	maps.DeleteFunc(effects, func(_ string, n int) bool { return n > 0 })
	return slices.Sorted(maps.Keys(effects))
}
