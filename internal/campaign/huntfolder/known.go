package huntfolder

import (
	"fmt"
	"regexp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/trial/known"
)

// Patterns are the regular expressions for the failures that the user knows.
type Patterns []*regexp.Regexp

// Match reports whether a pattern matches one of the texts about a failure.
func (p Patterns) Match(texts ...string) bool {
	if len(p) == 0 {
		return false
	}
	var wordings []string
	for _, text := range texts {
		wordings = append(wordings, phrase.Wordings(text)...)
	}
	return slices.ContainsFunc(p, func(pattern *regexp.Regexp) bool { return slices.ContainsFunc(wordings, pattern.MatchString) })
}

// Lists reports whether the user has listed a failure.
func (p Patterns) Lists(f Failure) bool { return p.Match(f.Cause, f.Broad, f.Former, f.Summary) }

// results returns the runs and the failures of a folder under the patterns that the user has listed last. The records of a merged folder
// already follow the patterns of their shards.
func (f *Folder) results() ([]Run, []Failure, error) {
	runs, err := f.Runs()
	if err != nil {
		return nil, nil, err
	}
	failures, err := f.Failures()
	if err != nil || f.Manifest.Shard == 0 {
		return runs, failures, err
	}
	claimFirstRuns(runs, failures)
	var patterns Patterns
	for _, text := range f.Manifest.Known {
		pattern, err := regexp.Compile(text)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", f.path(manifestFile), err)
		}
		patterns = append(patterns, pattern)
	}
	list, err := f.Checklist()
	if err != nil {
		return nil, nil, err
	}
	isKnown := func(one Failure) bool { return patterns.Lists(one) || f.Manifest.Accepted.Covers(one.Sightings) }
	open := slices.DeleteFunc(slices.Clone(failures), isKnown)
	present := presentCauses(list, failures, open)
	for i := range runs {
		cause := present[runs[i].Cause]
		patterns.mark(&runs[i], f.Manifest.Accepted)
		if cause != "" && !runs[i].Known {
			runs[i].CountUnder(Failure{Cause: cause})
		}
	}
	isReplaced := func(one Failure) bool { return present[one.Cause] != "" && present[one.Cause] != one.Cause }
	return runs, slices.DeleteFunc(open, isReplaced), nil
}

// mark decides which findings of a run are known. While one of them is not, the run counts under that one.
func (p Patterns) mark(r *Run, accepted known.List) {
	for i, d := range r.Doubts {
		r.Doubts[i].Known = p.Match(d.Cause, d.Broad, d.Former, d.Summary) || accepted.Covers(d.Sightings)
	}
	if r.Verdict != check.Fail {
		return
	}
	if len(r.Findings) == 0 { // format 1 has only the cause
		r.Known = r.Known || p.Match(r.Cause, r.Summary)
		return
	}
	for i, f := range r.Findings {
		r.Findings[i].Known = p.Match(f.Cause, f.Broad, f.Former, f.Summary) || accepted.Covers(f.Sightings)
	}
	i := slices.IndexFunc(r.Findings, func(f Finding) bool { return !f.Known })
	listed := slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Known && f.Summary == r.Summary })
	if r.Known = i < 0; !r.Known && (listed || p.Match(r.Cause, r.Broad, r.Summary)) {
		r.Check, r.Cause, r.Broad, r.Summary = r.Findings[i].Check, r.Findings[i].Cause, r.Findings[i].Broad, r.Findings[i].Summary
	}
}

// findings returns the first finding of each cause among those of a failed run that are known, or among the others.
func (r Run) findings(known bool) (all []Finding) {
	if len(r.Findings) == 0 && r.Known == known {
		return []Finding{{Check: r.Check, Cause: r.cause(), Summary: r.Summary, Known: known}}
	}
	for _, f := range r.Findings {
		if f.Known == known && !slices.ContainsFunc(all, func(other Finding) bool { return other.Cause == f.Cause }) {
			all = append(all, f)
		}
	}
	return all
}
