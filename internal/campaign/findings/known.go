package findings

import (
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/known"
)

// findingOf returns the record of a symptom, which must have its sightings.
func (k *Keeper) findingOf(s trial.Symptom) campaignfolder.Finding {
	f := campaignfolder.Finding{Check: s.Check, Subject: s.Subject, Cause: s.Cause, Broad: s.Broad, Former: s.Former, Summary: s.Summary, Sightings: s.Sightings}
	f.Known = k.known.Has(f)
	return f
}

// Knows reports whether the user has accepted such a symptom.
func (k *Keeper) Knows(s trial.Symptom) bool { return k.findingOf(s).Known }

func (k *Keeper) isKnown(f campaignfolder.Failure) bool { return k.known.Has(f.Finding()) }

// FailuresIn returns the symptoms of a run with their sightings.
func (k *Keeper) FailuresIn(result runfolder.Result) (all []trial.Symptom) {
	for _, s := range trial.Symptoms(result.Findings) {
		s = s.After(k.system, result.Faults)
		s.Summary = k.known.Accepted.Headline(s.Summary, s.Sightings)
		all = append(all, s)
	}
	return all
}

// DoubtsIn is like FailuresIn for the failures that have an excuse.
func (k *Keeper) DoubtsIn(result runfolder.Result) (all []trial.Symptom) {
	for _, f := range result.Findings {
		if f.Verdict == check.Unknown && f.Excuse != "" {
			all = append(all, trial.SymptomOf(f).After(k.system, result.Faults))
		}
	}
	return all
}

// narrowSightings keeps only the faults that the shrinking has left, so that the proposed entry names one that is to blame.
func (k *Keeper) narrowSightings(f *campaignfolder.Failure, left []check.Fault) {
	names := known.FaultNames(k.system, left, 0)
	f.Sightings = slices.Clone(f.Sightings)
	for i, s := range f.Sightings {
		needed := slices.DeleteFunc(slices.Clone(s.Faults), func(name string) bool { return !slices.Contains(names, name) })
		if len(needed) > 0 {
			f.Sightings[i].Faults = needed
		}
	}
}
