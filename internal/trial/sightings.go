package trial

import (
	"context"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial/known"
)

// gistsOf says what has failed in a finding, in words that are the same in each run. Users commit them, so their form must stay.
func gistsOf(f check.Finding, id Identity) []string {
	source := check.Rows().Row(f.Check).Source
	switch {
	case len(f.Gists) > 0:
		return f.Gists
	case f.Kind == check.KindCrash && id.Broad != f.Check: // without its place, which moves when the code is edited
		return []string{phrase.WithoutValues(id.Broad)}
	case f.Kind == check.KindProperty, source == check.Answers, source == check.Protocol:
		return []string{id.Cause}
	}
	return []string{f.Check + ": " + phrase.WithoutValues(f.Summary)}
}

// WithSummary returns a finding with another summary. It keeps its gists, although these can be made of the summary.
func WithSummary(f check.Finding, summary string) check.Finding {
	if summary != f.Summary {
		f.Gists = SymptomOf(f).gists
		f.Summary = summary
	}
	return f
}

// After returns the symptom with its Sightings, given the faults of its run.
func (s Symptom) After(sys *system.System, faults []check.Fault) Symptom {
	names := known.FaultNames(sys, faults, s.Shown)
	s.Sightings = nil
	for _, gist := range s.gists {
		parts := slices.DeleteFunc(slices.Clone(s.wordings), func(w check.Wording) bool { return w.Gist != gist })
		s.Sightings = append(s.Sightings, known.Sighting{Failed: gist, Former: s.formerGist, Faults: names, Parts: parts})
	}
	return s
}

// SightingsOf returns those of some symptoms.
func SightingsOf(symptoms []Symptom) (all []known.Sighting) {
	for _, s := range symptoms {
		all = append(all, s.Sightings...)
	}
	return all
}

// hasFailedAnew is like [judge.Failed], but lets a run go on after a known failure, because its last checks may find a new one.
func (r *Processes) hasFailedAnew(ctx context.Context, folder *runfolder.Folder) bool {
	result, err := judge.SoFar(ctx, folder)
	return err == nil && r.hasUnlisted(result)
}

func (r *Processes) hasUnlisted(result runfolder.Result) bool {
	return slices.ContainsFunc(Symptoms(result.Findings), func(s Symptom) bool {
		return !r.Accepted.Covers(s.After(r.Shared.System, result.Faults).Sightings)
	})
}

// untilFailure adds no round after a known failure, because the new faults would get the blame. It returns nil for nil.
func untilFailure(ctx context.Context, next func(*runfolder.Folder) *plan.Plan) func(*runfolder.Folder) *plan.Plan {
	if next == nil {
		return nil
	}
	return func(folder *runfolder.Folder) *plan.Plan {
		if judge.Failed(ctx, folder) {
			return nil
		}
		return next(folder)
	}
}
