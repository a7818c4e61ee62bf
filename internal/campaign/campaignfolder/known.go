package campaignfolder

import (
	"fmt"
	"regexp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/trial/known"
)

// Known is the failures that the user knows.
type Known struct {
	Patterns []*regexp.Regexp // from --known
	Accepted known.List       // from --known-findings
}

// Has reports whether a pattern matches one of the texts of a finding, or entries accept all its sightings.
func (k Known) Has(f Finding) bool {
	texts := []string{f.Cause, withoutExcuse(f.Cause), f.WithoutFault, f.Former, f.Broad, f.Summary}
	matches := func(pattern *regexp.Regexp) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return slices.ContainsFunc(phrase.Wordings(text), pattern.MatchString) })
	}
	return slices.ContainsFunc(k.Patterns, matches) || k.Accepted.Covers(f.Sightings)
}

// Finding returns what the failure's first run has shown.
func (f Failure) Finding() Finding {
	return Finding{Cause: f.Cause, WithoutFault: f.WithoutFault, Former: f.Former, Broad: f.Broad, Summary: f.Summary, Sightings: f.Sightings}
}

// results returns the runs and the failures of a folder under the patterns that the user has listed last. The records of a merged folder
// already follow the patterns of their shards.
func (f *Folder) results() ([]Run, []Failure, error) {
	runs, err := f.Runs()
	if err != nil {
		return nil, nil, err
	}
	for i, r := range runs {
		if r.Verdict == check.Fail && len(r.Findings) == 0 { // format 1 has only the cause
			runs[i].Findings = []Finding{{Check: r.Check, Cause: r.cause(), Summary: r.Summary, Known: r.Known, staysKnown: r.Known}}
		}
	}
	failures, err := f.Failures()
	if err != nil || f.Manifest.Shard == 0 {
		return runs, failures, err
	}
	claimFirstRuns(runs, failures)
	k := Known{Accepted: f.Manifest.Accepted}
	for _, text := range f.Manifest.Known {
		pattern, err := regexp.Compile(text)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", f.path(manifestFile), err)
		}
		k.Patterns = append(k.Patterns, pattern)
	}
	list, err := f.Checklist()
	if err != nil {
		return nil, nil, err
	}
	open := slices.DeleteFunc(slices.Clone(failures), func(one Failure) bool { return k.Has(one.Finding()) })
	present := presentCauses(list, failures, open)
	for i := range runs {
		cause := present[runs[i].Cause]
		k.mark(&runs[i])
		if cause != "" && !runs[i].Known {
			runs[i].CountUnder(Failure{Cause: cause})
		}
	}
	isReplaced := func(one Failure) bool { return present[one.Cause] != "" && present[one.Cause] != one.Cause }
	return runs, slices.DeleteFunc(open, isReplaced), nil
}

// mark decides which findings of a run are known. While one of them is not, the run counts under that one.
func (k Known) mark(r *Run) {
	for i, d := range r.Doubts {
		r.Doubts[i].Known = k.Has(d.Finding)
	}
	if r.Verdict != check.Fail {
		return
	}
	for i, f := range r.Findings {
		r.Findings[i].Known = f.staysKnown || k.Has(f)
	}
	i := slices.IndexFunc(r.Findings, func(f Finding) bool { return !f.Known })
	listed := slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Known && f.Summary == r.Summary })
	r.Known = i < 0
	if !r.Known && (listed || k.Has(Finding{Cause: r.Cause, Broad: r.Broad, Summary: r.Summary})) {
		r.Check, r.Cause, r.Broad, r.Summary = r.Findings[i].Check, r.Findings[i].Cause, r.Findings[i].Broad, r.Findings[i].Summary
	}
}

// findings returns the first finding of each cause among those of a failed run that are known, or among the others.
func (r Run) findings(known bool) (all []Finding) {
	for _, f := range r.Findings {
		if f.Known == known && !slices.ContainsFunc(all, func(other Finding) bool { return other.Cause == f.Cause }) {
			all = append(all, f)
		}
	}
	return all
}
