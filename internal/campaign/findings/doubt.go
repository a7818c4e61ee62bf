package findings

import (
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// failureOf returns the record under which the hunt lists a doubt.
func failureOf(d trial.Doubt) campaignfolder.Failure {
	return campaignfolder.Failure{Cause: campaignfolder.WithExcuse(d.Cause, d.Excuse), Broad: d.Broad, Summary: d.Summary, Excuse: d.Excuse, Sightings: d.Sightings}
}

// Spares reports whether a doubt of a run with some faults needs no repeat.
func (k *Keeper) Spares(d trial.Doubt, faults []check.Fault) bool {
	k.campaign.Lock()
	defer k.campaign.Unlock()
	d.Symptom = d.After(k.system, faults)
	return k.lists(d) || k.isKnown(failureOf(d))
}

// lists reports whether a doubt has recurred for an earlier run. The caller holds the lock.
func (k *Keeper) lists(d trial.Doubt) bool { return slices.Contains(k.doubted, failureOf(d).Cause) }

// recurrenceOf counts a doubt that the hunt lists as one that has recurred, unless the host is blamed for it. The caller holds the lock.
func (k *Keeper) recurrenceOf(d trial.Doubt) runfolder.Recurrence {
	if k.lists(d) && !judge.BlamesHost(d.Excuse) {
		return runfolder.Recurs
	}
	return d.Outcome()
}

// NoteDoubts records the doubts of a run. It keeps the run's folder for the first that recurs and is new, and reports whether it has.
// "isOutOfTime" says that their repeats have not ended. The caller holds the lock.
func (k *Keeper) NoteDoubts(run *campaignfolder.Run, ran trial.Case, p *plan.Plan, isOutOfTime bool) (kept bool, err error) {
	for _, d := range ran.Doubts {
		d.Symptom = d.After(k.system, ran.Result.Faults)
		f := failureOf(d)
		run.Doubts = append(run.Doubts, campaignfolder.Doubt{
			Finding: campaignfolder.Finding{Check: d.Check, Cause: f.Cause, Broad: f.Broad, Summary: f.Summary, Known: k.isKnown(f), Sightings: f.Sightings},
			Excuse:  d.Excuse, OfHost: judge.BlamesHost(d.Excuse), Outcome: k.recurrenceOf(d),
			OutOfTime: k.recurrenceOf(d) == runfolder.NotRepeated && (isOutOfTime || d.Recurred > 0),
		})
		recursAnew := d.Outcome() == runfolder.Recurs && !k.lists(d)
		if kept || !recursAnew || len(k.doubted) >= MaxCauses {
			continue
		}
		f.Run, f.At = run.Number, run.At
		example := shrink.Outcome{Folder: ran.Spec.Dir, Took: Seconds(run.Seconds)}
		f.Found, err = k.keep(&f, found, shrink.Result{Plan: p, Example: example, Failed: 1 + d.Recurred, Tried: 1 + d.Repeats})
		if err != nil {
			return false, err
		}
		f.Story = "" // the story of an unknown run may be about another finding
		if err := k.o.Folder.SaveFailure(f); err != nil {
			return false, err
		}
		kept = true
		k.doubted = append(k.doubted, f.Cause)
		k.o.Found(f)
	}
	return kept, nil
}
