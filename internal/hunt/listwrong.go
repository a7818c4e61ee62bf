package hunt

import (
	"cmp"
	"math"
	"slices"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/trial"
)

// onlyWrongResults returns those of a run in which nothing else has gone wrong, if a fault has acted in the pass of each.
func (r *listRun) onlyWrongResults(ran trial.Case) (wrong []judge.Oddity) {
	if !ran.PassesOtherwise || ran.Result.Starved || ran.Result.Verdict == check.Pass || r.hunt.o.ShrinkFor == 0 {
		return nil
	}
	for _, o := range ran.Oddities {
		if o.Grade != judge.WrongResult {
			continue
		}
		if len(r.behind(o)) == 0 {
			return nil
		}
		wrong = append(wrong, o)
	}
	return wrong
}

// behind returns the items that have probably caused a wrong result, the likeliest first.
func (r *listRun) behind(o judge.Oddity) []checklist.Item {
	faults := o.Unnoticed
	if len(faults) == 0 {
		faults = o.During
	}
	return r.itemsOf(slices.SortedStableFunc(slices.Values(faults), byDoubtOfCause))
}

// concludeWrongResults takes a run whose checkpoints have all passed. So each of its rounds counts, but for the passes with wrong results.
func (r *listRun) concludeWrongResults(ran trial.Case, source checklist.Source, wrong []judge.Oddity) error {
	l, result := r.hunt.list, ran.Result
	var taken, repeating []checklist.Item
	var repeated finding
	var t trouble
	last := 0 // of the rounds with a suspect
	for _, o := range wrong {
		likely := r.behind(o)
		taken = union(taken, likely)
		if f, repeats := l.repeatedBy(o, likely); repeats {
			repeated = f
			repeating = union(repeating, likely)
			l.board.LeaveOut(f.item, likely...)
			continue
		}
		last = roundAt(r.plan, result, o.Warning.When)
		earlier, _ := made(r.rounds[last], result.Faults, o.Warning.When)
		t.round = cmp.Or(t.round, r.rounds[last])
		t.wrongResult = cmp.Or(t.wrongResult, phrase.Cut(o.Said, maxSummary))
		t.suspects = union(t.suspects, likely)
		l.leads = append(l.leads, lead{o.Said, likely, without(earlier, likely)})
		if len(likely) == 1 {
			t.sole = append(t.sole, lead{words: o.Said, likely: likely})
		}
	}
	for n, round := range r.rounds {
		hit, missed := made(round, result.Faults, math.MaxInt64)
		l.board.Forgive(missed, hit)
		r.retryMissed(without(missed, taken), source, result)
		if err := r.concludeRound(n, hit, taken, ran); err != nil {
			return err
		}
	}
	if len(t.suspects) == 0 {
		return r.hunt.closeExplained(&suspicion{run: r, ran: ran}, repeated)
	}
	ran.Spec.Plan = plan.OnlyRounds(r.plan, 0, last)
	l.board.Reopen(within(repeating, t.suspects)...) // they may have caused another wrong result, too
	for _, i := range t.suspects {
		if i.After != nil { // its first fault may be enough
			wasReopened := func(first checklist.Item) bool { return l.reopened[first.Name()] > 0 }
			t.suspects = union(l.reopen(slices.DeleteFunc(l.itemsAt(*i.After), wasReopened)), t.suspects)
		}
	}
	l.board.Spread(t.suspects...)
	return r.narrow(ran, t)
}

// repeatedBy returns the finding that a single item has shown again: with a like fault, or in the same words on the same link.
func (l *listing) repeatedBy(o judge.Oddity, likely []checklist.Item) (finding, bool) {
	for _, f := range l.findings {
		i := likely[0]
		isAlike := f.item.LeavesAs(i.Aim) || (i.After != nil && f.item.LeavesAs(*i.After))
		saysTheSame := f.item.Place == i.Place && f.says(o.Said)
		if len(likely) == 1 && f.failure != nil && (isAlike || saysTheSame) {
			return f, true
		}
	}
	return finding{}, false
}
