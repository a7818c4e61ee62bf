package campaignfolder

import (
	"cmp"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

// Attempts is what has become of one action at one request.
type Attempts struct {
	Hit      bool     // in any run
	Survived bool     // in a run or a round that passed
	Failure  *Failure // one that has it in a shrunk scenario
}

// attempts returns all aims that any run has shown to be possible, with what the runs that count have done with them.
func attempts(all, counted []Run, failures []Failure) map[request.Aim]Attempts {
	aims := map[request.Aim]Attempts{}
	for _, r := range all {
		for _, a := range r.NewAims {
			aims[a] = Attempts{}
		}
	}
	for _, r := range counted {
		for _, a := range r.Struck {
			aims[a] = Attempts{Hit: true, Survived: aims[a].Survived || r.Verdict == check.Pass}
		}
		for _, a := range r.Survived {
			aims[a] = Attempts{Hit: true, Survived: true}
		}
	}
	for _, f := range failures {
		for _, t := range f.Triggers {
			for _, a := range t.Aims {
				aims[a] = Attempts{Hit: true, Failure: &f}
			}
		}
	}
	if len(aims) == 0 {
		return nil
	}
	return aims
}

// addTo counts the faults that a list has survived. Their run has no record if it was interrupted after their checkpoint. c may be nil.
func (c *Checklist) addTo(aims map[request.Aim]Attempts) {
	for _, r := range cmp.Or(c, &Checklist{}).Entries {
		if a, isKnown := aims[r.Aim]; isKnown && r.Standing == listed.Survived {
			aims[r.Aim] = Attempts{Hit: true, Survived: true, Failure: a.Failure}
		}
	}
}
