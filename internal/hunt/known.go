package hunt

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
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

func sightingsOf(symptoms []trial.Symptom) (all []known.Sighting) {
	for _, s := range symptoms {
		all = append(all, s.Sightings...)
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

// settleKnown gives an item its outcome after a run with only known symptoms. It leaves out no similar fault: nobody is going to fix
// this bug and run the list again, so a new bug there would stay hidden. The caller holds mu.
func (h *Hunt) settleKnown(f finding, result runfolder.Result) {
	o := checklist.Outcome{Standing: checklist.Known, Text: f.symptoms[0].Summary}
	doubts := h.doubtsIn(result)
	o.Sightings = sightingsOf(slices.Concat(h.failuresIn(result), doubts))
	for _, d := range slices.DeleteFunc(doubts, h.known) {
		o.Text += "; also unconfirmed: " + d.Summary
	}
	h.list.board.Settle(o, f.item)
}
