package hunt

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// mostOddSearches limits the searches for the faults behind the warnings about tests. A suite may have other words in each test.
const mostOddSearches = 6

// passedRound is a round whose checkpoint has passed, while its warnings are traced to their faults.
type passedRound struct {
	*listRun
	number int
	ran    trial.Case
	hit    []checklist.Item
	open   []checklist.Item // those of them that are no suspects
}

// concludeRound takes the items of a round that has passed. The caller deals with the "taken" ones.
func (r *listRun) concludeRound(n int, hit, taken []checklist.Item, ran trial.Case) error {
	board := r.hunt.list.board
	p := &passedRound{listRun: r, number: n, ran: ran, hit: hit, open: without(hit, taken)}
	warnings := p.warnings()
	r.hunt.list.showsLate = r.hunt.list.showsLate || slices.ContainsFunc(warnings, p.spansRounds)
	isUnstudied := ran.Result.Verdict == check.Fail && !ran.PassesOtherwise // the run had failed anyway
	switch {
	case len(p.open) == 0:
		return nil
	case isUnstudied && slices.ContainsFunc(warnings, isOfTest):
		board.Release(p.open...)
		return nil
	case len(warnings) > 0 && !p.spansRounds(warnings[0]) && r.rounds[n].IsOnly(hit[0], ran.Result.Faults):
		p.reopenCleanFault(warnings)
		return r.hunt.keepFor(hit[0], checklist.Outcome{Standing: checklist.Warned, Text: textOf(warnings[0])}, ran.Spec.Dir, board.Blame)
	case r.hunt.o.ShrinkFor > 0:
		for _, w := range warnings {
			p.trace(w)
		}
	}
	p.spreadMasked()
	board.Settle(checklist.Outcome{Standing: checklist.Survived}, p.open...)
	return nil
}

// reopenCleanFault takes back the tick for a lost request if the control of the round's only item has shown a wrong result with that.
func (p *passedRound) reopenCleanFault(warnings []runfolder.Warning) {
	l := p.hunt.list
	at := slices.IndexFunc(p.ran.Oddities, func(o judge.Oddity) bool { return o.IsAlsoClean && slices.Contains(warnings, o.Warning) })
	if at < 0 {
		return
	}
	clean := p.hit[0].Aim
	clean.Then, _ = judge.CleanAction(clean.Then)
	items := l.itemsAt(clean)
	l.leads = append(l.leads, lead{p.ran.Oddities[at].Said, items, items}) // they may not have their ticks yet
}

func isOfTest(w runfolder.Warning) bool { return w.Check == plan.FindCommand }

func textOf(w runfolder.Warning) string { return w.Check + ": " + phrase.Cut(w.Text, maxSummary) }

// warnings returns those of the round, also if an earlier one has had them. Those about a test come last, because they say least about the cause.
func (p *passedRound) warnings() []runfolder.Warning {
	all := slices.Clone(p.ran.Result.Warnings)
	for _, o := range p.ran.Oddities {
		if o.Grade != judge.WrongResult && !slices.Contains(all, o.Warning) {
			all = append(all, o.Warning)
		}
	}
	var ofTests, others []runfolder.Warning
	for _, w := range all {
		first, last := p.roundsOf(w)
		switch {
		case w.When == 0 && w.Until == 0, w.Check == check.NameLoad:
		case p.number < first || last < p.number:
		case isOfTest(w):
			ofTests = append(ofTests, w)
		default:
			others = append(others, w)
		}
	}
	return append(others, ofTests...)
}

// roundsOf returns the first and the last round in which the cause of a warning can lie.
func (p *passedRound) roundsOf(w runfolder.Warning) (first, last int) {
	first = roundAt(p.plan, p.ran.Result, cmp.Or(w.When, w.Since))
	last = roundAt(p.plan, p.ran.Result, cmp.Or(w.When, w.Until))
	return first, last
}

func (p *passedRound) spansRounds(w runfolder.Warning) bool {
	first, last := p.roundsOf(w)
	return first < last
}

// trace makes suspects of the items that may have caused a warning, if that is worth the time.
func (p *passedRound) trace(w runfolder.Warning) {
	l := p.hunt.list
	isNew := !slices.ContainsFunc(l.narrowed, func(known string) bool { return huntfolder.SameWords(known, textOf(w)) })
	isSought := p.rounds[p.number].IsSuspect || p.hit[0].Kind.Hangs() || w.Until != 0
	at := slices.IndexFunc(p.ran.Oddities, func(o judge.Oddity) bool { return o.Warning == w })
	switch {
	case at >= 0 && !p.hit[0].Kind.Hangs():
		p.traceOddity(p.ran.Oddities[at], isNew)
	case !isSought && (!isNew || isOfTest(w)):
	case len(p.behindDoubledWrite(w)) > 0:
		likely := p.behindDoubledWrite(w)
		p.suspectLikely(w, likely)
		l.leads = append(l.leads, lead{w.Check, likely, p.open})
	case len(p.open) > 0:
		l.narrowed = append(l.narrowed, textOf(w))
		l.suspect(&suspicion{items: p.open, since: time.Now()}, p.named(w.Text, p.ran, p.open))
		p.open = nil
	}
}

// traceOddity follows the failure of a test. Alone, its fault may give a wrong result.
func (p *passedRound) traceOddity(o judge.Oddity, isNew bool) {
	l := p.hunt.list
	likely := p.itemsOf(o.Unnoticed)
	isSlow := func(i checklist.Item) bool { return !i.Kind.IsInstant() }
	switch {
	case o.Grade == judge.Excusable && slices.ContainsFunc(p.itemsOf(o.During), isSlow):
	case p.rounds[p.number].IsSuspect, l.hasFound(o.Said):
		p.suspectLikely(o.Warning, likely)
	case isNew && l.oddSearches < mostOddSearches && len(within(likely, p.open)) > 0:
		l.oddSearches++
		p.suspectLikely(o.Warning, likely)
	case o.Grade == judge.Unexplained:
		l.untraced = append(l.untraced, lead{words: o.Said, likely: likely})
	}
}

// behindDoubledWrite returns the item that has last kept an outcome from its caller, if a warning is about a single write that was repeated.
func (p *passedRound) behindDoubledWrite(w runfolder.Warning) []checklist.Item {
	isSingle := func(f check.Finding) bool { return f.Check == w.Check && f.When == w.When && f.Count == 1 }
	if w.Check != writes.NameDoubled || !slices.ContainsFunc(p.ran.Result.Findings, isSingle) {
		return nil
	}
	for _, f := range slices.Backward(p.ran.Result.Faults) {
		if f.From <= w.When && doubtOfCause(f) == 0 {
			return within(p.itemsOf([]check.Fault{f}), p.hit)
		}
	}
	return nil
}

// suspectLikely has some items tried again.
func (p *passedRound) suspectLikely(w runfolder.Warning, likely []checklist.Item) {
	l := p.hunt.list
	likely = within(likely, p.open)
	if len(likely) == 0 {
		return
	}
	l.narrowed = append(l.narrowed, textOf(w))
	l.suspect(&suspicion{items: likely, since: time.Now()}, p.named(w.Text, p.ran, likely))
	l.board.Spread(likely...)
	p.open = without(p.open, likely)
}
