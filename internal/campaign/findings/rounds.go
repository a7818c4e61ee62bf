package findings

import (
	"os"
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// explainedBy returns the causes of the earlier failures that a named fault explains: their run had that fault among others, and the same
// symptom. A list keeps such a failure if it ends while it halves a round, and names the fault when it is continued.
func (k *Keeper) explainedBy(s trial.Symptom, fault campaignfolder.Trigger) (causes []string) {
	for _, f := range k.failures {
		needsFaults := f.Control == nil || f.Control.Outcome == runfolder.NeedsFaults
		if f.Item != "" || !needsFaults || !trial.SameFailure(s, identityOf(f)) {
			continue
		}
		_, result, err := k.readExample(f, f.Best())
		if err != nil { // without its example, it stays a finding of its own
			continue
		}
		round := k.triggerOf(k.outcomeOf(result, f, result.Folder))
		saysTheSame := round.SoundsLike(fault) || len(round.Messages)+len(fault.Messages) == 0
		if len(fault.Kinds) > 0 && round.Has(fault) && saysTheSame {
			causes = append(causes, f.Cause)
		}
	}
	return causes
}

// runsOf returns the numbers of the runs that count under some causes.
func (k *Keeper) runsOf(causes []string) (numbers []int, _ error) {
	if len(causes) == 0 {
		return nil, nil
	}
	runs, err := k.o.Folder.Runs()
	for _, r := range runs {
		if slices.Contains(causes, r.Cause) {
			numbers = append(numbers, r.Number)
		}
	}
	return numbers, err
}

// drop deletes the failures with some causes.
func (k *Keeper) drop(causes []string) error {
	k.failures = slices.DeleteFunc(k.failures, func(f campaignfolder.Failure) bool { return slices.Contains(causes, f.Cause) })
	for _, cause := range causes {
		if err := os.RemoveAll(k.o.Folder.FailureDir(cause)); err != nil {
			return err
		}
	}
	return nil
}
