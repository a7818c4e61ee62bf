package hunt

import (
	"errors"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// This file reports what a round has shown, although its faults have passed since. A test may see the damage only if it loses a race.

// warnOfUnconfirmed takes a round before its run is recorded. The caller holds mu.
func (h *Hunt) warnOfUnconfirmed(s *suspicion) error {
	const remark = "; no single fault of its round has confirmed that"
	var warnings []runfolder.Warning
	for _, f := range s.unconfirmed() {
		d := trial.Doubt{Symptom: trial.SymptomOf(f).After(h.system, s.ran.Result.Faults), Excuse: f.Excuse}
		isLeft := slices.ContainsFunc(s.ran.Doubts, func(left trial.Doubt) bool { return left.Cause == d.Cause })
		if !isLeft && !h.lists(d) && !h.isKnown(failureOf(d)) {
			warnings = append(warnings, runfolder.Warning{Check: f.Check, Text: phrase.Cut(f.Summary, maxSummary-2*len(remark)) + remark, When: f.When})
		}
	}
	if len(warnings) == 0 {
		return nil
	}
	if err := h.warnOfSoleSuspects(s); err != nil {
		return err
	}
	lacksMark := func(i checklist.Item) bool { return h.list.board.Outcome(i).Standing != checklist.Warned }
	if !slices.ContainsFunc(s.items, lacksMark) {
		return nil
	}
	s.ran.Result.Warnings = append(warnings, s.ran.Result.Warnings...)
	return h.keepWarned(&huntfolder.Run{Warnings: warningsOf(s.ran.Spec.Plan, s.ran.Result)}, s.ran.Spec.Dir)
}

// warnOfSoleSuspects takes back the ticks of the items at which a round points. Each leads to the round's failure, or else to its run.
func (h *Hunt) warnOfSoleSuspects(s *suspicion) (err error) {
	l := h.list
	for _, d := range s.sole {
		items := d.likely
		if first := items[0].After; first != nil {
			items = union(l.itemsAt(*first), items)
		}
		text := plan.FindCommand + ": " + phrase.Cut(d.words, maxSummary) + "; a round points at this fault, but that did not recur when it was tried again"
		o := checklist.Outcome{Standing: checklist.Warned, Text: text, Cause: s.run.run.Cause}
		for _, i := range items {
			switch {
			case l.board.Outcome(i).Standing != checklist.Survived:
			case s.isFailure():
				l.board.Settle(o, i)
			default:
				err = errors.Join(err, h.keepFor(i, o, s.ran.Spec.Dir, l.board.Blame))
			}
		}
	}
	return err
}
