package hunt

import (
	"cmp"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/known"
)

// known reports whether the user has accepted a symptom, which must have its sightings.
func (h *Hunt) known(s trial.Symptom) bool {
	return h.o.Known.Match(s.Cause, s.Broad, s.Former, s.Summary) || h.accepted.Covers(s.Sightings)
}

func (h *Hunt) isKnown(f huntfolder.Failure) bool {
	return h.o.Known.Lists(f) || h.accepted.Covers(f.Sightings)
}

// failuresIn returns the symptoms of a run with their sightings.
func (h *Hunt) failuresIn(result runfolder.Result) (all []trial.Symptom) {
	for _, s := range trial.Symptoms(result.Findings) {
		s = s.After(h.system, result.Faults)
		s.Summary = h.accepted.Headline(s.Summary, s.Sightings)
		all = append(all, s)
	}
	return all
}

// doubtsIn is like failuresIn for the failures that have an excuse.
func (h *Hunt) doubtsIn(result runfolder.Result) (all []trial.Symptom) {
	for _, f := range result.Findings {
		if f.Verdict == check.Unknown && f.Excuse != "" {
			all = append(all, trial.SymptomOf(f).After(h.system, result.Faults))
		}
	}
	return all
}

// narrowSightings keeps only the faults that the shrinking has left, so that the proposed entry names one that is to blame.
func (h *Hunt) narrowSightings(f *huntfolder.Failure, left []check.Fault) {
	names := known.FaultNames(h.system, left, 0)
	f.Sightings = slices.Clone(f.Sightings)
	for i, s := range f.Sightings {
		needed := slices.DeleteFunc(slices.Clone(s.Faults), func(name string) bool { return !slices.Contains(names, name) })
		if len(needed) > 0 {
			f.Sightings[i].Faults = needed
		}
	}
}

// outcomeOfKnown returns the outcome of a fault whose run has only known symptoms. These do not stand in for the other checks: if one
// has a new doubt, or could not look, the fault is unjudged.
func (h *Hunt) outcomeOfKnown(ran trial.Case, first trial.Symptom) listed.Result {
	result := ran.Result
	o := listed.Result{Standing: listed.Known, Text: first.Summary}
	o.Sightings = trial.SightingsOf(slices.Concat(h.failuresIn(result), h.doubtsIn(result)))
	gap := ""
	commands, _ := (&runfolder.Folder{Dir: ran.Spec.Dir}).Commands() // the judge has read them
	if err := trial.MissedFinalCheck(commands); err != nil {
		gap = err.Error()
	}
	for _, f := range result.Findings {
		isDoubt := runfolder.IsDoubt(f)
		if f.Verdict != check.Unknown || (isDoubt && h.known(trial.SymptomOf(f).After(h.system, result.Faults))) {
			continue
		}
		if isDoubt && !judge.BlamesHost(f.Excuse) && !result.Starved {
			o.InDoubt = true
			gap = f.Summary
			break
		}
		gap = cmp.Or(gap, f.Summary)
	}
	if gap != "" {
		o.Standing = listed.Unjudged
		o.Text = phrase.Cut("beside a known finding: "+gap, maxSummary)
	}
	return o
}
