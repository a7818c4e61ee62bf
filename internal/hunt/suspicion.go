package hunt

import (
	"cmp"
	"errors"
	"os"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/shrink"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// suspicion is a round of the checklist that has gone wrong, while its faults are tried in smaller rounds.
type suspicion struct {
	items []checklist.Item
	since time.Time // when its allowance began

	// These are empty for a warning. The run is recorded only when it is known which failure it belongs to.
	run      *listRun
	ran      trial.Case
	symptoms []trial.Symptom
	isPart   bool   // of another suspicion
	sole     []lead // see [trouble]
}

func (s *suspicion) isFailure() bool { return s.run != nil && s.ran.Result.Verdict == check.Fail }

// unconfirmed returns the doubts of a round that has not failed, apart from those that a busy host explains.
func (s *suspicion) unconfirmed() (all []check.Finding) {
	for _, f := range s.ran.Result.Findings {
		if !s.isFailure() && runfolder.IsDoubt(f) && !judge.BlamesHost(f.Excuse) {
			all = append(all, f)
		}
	}
	return all
}

// open returns the items that have no outcome yet.
func (s *suspicion) open(board *checklist.Board) []checklist.Item {
	return slices.DeleteFunc(slices.Clone(s.items), func(i checklist.Item) bool { return board.Outcome(i).Standing != checklist.Untried })
}

// finding is an item that has failed alone, or whose doubt has recurred.
type finding struct {
	item     checklist.Item
	symptoms []trial.Symptom
	failure  *huntfolder.Failure // nil: it is known, or in doubt
	isKnown  bool                // see settleKnown
}

// symptomsOf returns the failures of a run, or else its doubts.
func (h *Hunt) symptomsOf(result runfolder.Result) []trial.Symptom {
	all := h.failuresIn(result)
	if result.Verdict == check.Unknown {
		all = append(all, h.doubtsIn(result)...)
	}
	return all
}

// isLike reports whether a finding has one of some symptoms, in the wide sense of a repeat.
func (f finding) isLike(symptoms []trial.Symptom) bool {
	return slices.ContainsFunc(symptoms, func(s trial.Symptom) bool {
		return slices.ContainsFunc(f.symptoms, func(own trial.Symptom) bool { return trial.SameFailure(s, own.Identity) })
	})
}

// saysAll reports whether a finding has each of some symptoms, in the same words.
func (f finding) saysAll(symptoms []trial.Symptom) bool {
	return !slices.ContainsFunc(symptoms, func(s trial.Symptom) bool {
		return !slices.ContainsFunc(f.symptoms, func(own trial.Symptom) bool { return huntfolder.SameWords(s.Summary, own.Summary) })
	})
}

// covers reports whether a run may count under a finding. One that is known or in doubt must not hide a new failure.
func (h *Hunt) covers(f finding, s *suspicion) bool {
	isNew := func(one trial.Symptom) bool { return !h.known(one) }
	return f.failure != nil || !s.isFailure() || !slices.ContainsFunc(s.symptoms, isNew)
}

// drop ends a suspicion. Its items share rounds again, unless another still waits for them.
func (l *listing) drop(s *suspicion) {
	l.suspicions = slices.DeleteFunc(l.suspicions, func(other *suspicion) bool { return other == s })
	for _, i := range s.items {
		if !slices.ContainsFunc(l.suspicions, func(other *suspicion) bool { return has(other.items, i) }) {
			l.board.Clear(i)
		}
	}
}

func (l *listing) suspect(s *suspicion, named []checklist.Item) {
	l.suspicions = append(l.suspicions, s)
	l.board.Suspect(s.items, named)
}

// trouble says which faults of a run may have made it go wrong.
type trouble struct {
	round    *checklist.Round // the first with a suspect
	suspects []checklist.Item
	// wrongResult is set if the system has worked again after it. One bug then hides no other, and the likeliest suspect is first.
	wrongResult string
	sole        []lead // the wrong results that point at only one item
}

// narrow takes a run that has failed or is in doubt after some faults. The caller holds mu.
func (r *listRun) narrow(ran trial.Case, t trouble) error {
	h, l := r.hunt, r.hunt.list
	round, suspects := t.round, t.suspects
	symptoms := h.symptomsOf(ran.Result)
	s := &suspicion{items: suspects, since: h.beginningFor(suspects), run: r, ran: ran, symptoms: symptoms, isPart: round.IsSuspect, sole: t.sole}
	for _, f := range l.findings {
		isElsewhere := func(i checklist.Item) bool { return i.Place != f.item.Place }
		if t.wrongResult == "" && !f.isKnown && f.saysAll(symptoms) && h.covers(f, s) && !slices.ContainsFunc(suspects, isElsewhere) {
			l.board.LeaveOut(f.item, suspects...)
			return h.closeExplained(s, f)
		}
	}
	if round.IsAlone && len(suspects) == 1 {
		return r.confirm(ran, finding{item: asMade(round, suspects[0], ran.Result), symptoms: symptoms})
	}
	r.run.At = h.elapsed().Seconds()
	leading := symptoms[max(0, slices.IndexFunc(symptoms, func(one trial.Symptom) bool { return !h.known(one) }))]
	message := cmp.Or(t.wrongResult, leading.Summary)
	named := r.named(message, ran, suspects)
	if t.wrongResult != "" && len(named) == 0 {
		named = suspects[:1]
	}
	s.ran.Spec.Dir += ".suspect"
	if !s.isPart && h.o.Suspected != nil {
		h.o.Suspected(len(suspects), message)
	}
	l.suspect(s, named)
	return os.Rename(ran.Spec.Dir, s.ran.Spec.Dir)
}

// asMade returns an item of two faults as its first, if the second has not hit.
func asMade(round *checklist.Round, i checklist.Item, result runfolder.Result) checklist.Item {
	if hit, _ := made(round, result.Faults, shownAt(result)); i.After != nil && len(hit) == 0 {
		i.Aim = *i.After
		i.After = nil
	}
	return i
}

// confirm takes a run of one fault on a new system that has gone wrong, like the round in which that fault was before.
func (r *listRun) confirm(ran trial.Case, f finding) (err error) {
	h, l := r.hunt, r.hunt.list
	news := slices.DeleteFunc(slices.Clone(f.symptoms), h.known)
	switch {
	case len(news) == 0:
		o := h.outcomeOfKnown(ran, f.symptoms[0])
		if o.Standing == checklist.Unjudged && l.board.RetryOnce(f.item) { // it may have been chance
			return nil
		}
		f.isKnown = true
		err = h.settleKnown(f.item, o, ran.Spec.Dir)
	case ran.Result.Verdict != check.Fail:
		o := checklist.Outcome{Standing: checklist.Unjudged, Text: news[0].Summary, InDoubt: true, Sightings: sightingsOf(f.symptoms)}
		err = h.keepFor(f.item, o, ran.Spec.Dir, l.board.Blame)
	default:
		f.failure, err = r.keepFinding(ran, f.item, news[0])
	}
	l.findings = append(l.findings, f)
	hasRun := false
	for _, s := range slices.Clone(l.suspicions) {
		if s.run != nil && has(s.items, f.item) && f.isLike(s.symptoms) && h.covers(f, s) {
			hasRun = hasRun || !s.isPart
			l.drop(s)
			err = errors.Join(err, h.closeExplained(s, f))
		}
	}
	if !hasRun && l.board.Outcome(f.item).Standing == checklist.Known {
		err = errors.Join(err, r.record(ran, ran.Result.Faults, h.noteFailure))
	}
	return err
}

// keepFinding adds the failure of an item to the hunt. Its scenario has one fault, so it needs no shrinking.
func (r *listRun) keepFinding(ran trial.Case, i checklist.Item, s trial.Symptom) (*huntfolder.Failure, error) {
	h := r.hunt
	f := huntfolder.Failure{
		Cause: s.Cause + ", after " + i.Name(), Broad: s.Broad, Former: s.Cause, Key: s.Key, Item: i.Name(), Summary: s.Summary,
		Run: r.run.Number, At: h.elapsed().Seconds(), Sightings: sightingsOf(h.failuresIn(ran.Result)),
	}
	for _, earlier := range h.list.suspicions {
		if earlier.isFailure() && !earlier.isPart && has(earlier.items, i) {
			f.Run = earlier.run.run.Number
		}
	}
	example := h.outcomeOf(ran.Result, f, ran.Spec.Dir)
	f.Triggers = []huntfolder.Trigger{h.triggerOf(example)}
	p := *ran.Spec.Plan
	p.Description = "One fault of a checklist: " + i.String() + "."
	var err error
	f.Found, err = h.keep(&f, found, shrink.Result{Plan: &p, Example: example, Failed: 1, Tried: 1})
	if err != nil {
		return nil, err
	}
	f.Smallest = new(f.Found)
	h.failures = append(h.failures, f)
	h.printedAt[f.Cause] = time.Now()
	if h.elapsed() >= h.o.For { // until then, the search has paid for finding its fault
		h.printedAt[f.Cause] = h.beginningFor([]checklist.Item{i})
	}
	o := checklist.Outcome{Standing: checklist.Failed, Text: s.Summary, Cause: f.Cause}
	h.list.board.Blame(i, o)
	h.o.Found(f)
	return &f, h.o.Folder.SaveFailure(f)
}

// closeExplained records the run of a suspicion under a finding.
func (h *Hunt) closeExplained(s *suspicion, f finding) error {
	if s.isPart {
		return os.RemoveAll(s.ran.Spec.Dir)
	}
	count := func(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error {
		if f.failure == nil {
			return h.noteFailure(run, p, result, dir)
		}
		first := h.describeFailure(run, result)[0]
		run.Check, run.Summary, run.Cause, run.Broad = first.Check, first.Summary, first.Cause, first.Broad
		run.CountUnder(*f.failure)
		return nil
	}
	return errors.Join(s.run.record(s.ran, s.ran.Result.Faults, count), os.RemoveAll(s.ran.Spec.Dir))
}

// closeSuspicions ends those that no single fault has explained, or all if the search is over. Their runs count as those of any hunt do.
// The caller holds mu.
func (h *Hunt) closeSuspicions(all bool) (err error) {
	l := h.list
	if l == nil {
		return nil
	}
	if l.board != nil {
		l.board.LeaveOutSequels()
	}
	l.followLeads(all)
	for _, s := range slices.Backward(slices.Clone(l.suspicions)) { // a part is smaller, and so the better example
		if !all && len(s.open(l.board)) > 0 {
			continue
		}
		l.drop(s)
		if s.run != nil {
			err = errors.Join(err, h.closeUnexplained(s))
		}
	}
	return err
}

func (h *Hunt) closeUnexplained(s *suspicion) error {
	for _, f := range h.list.findings {
		isRepeated := func(i checklist.Item) bool {
			o := h.list.board.Outcome(i)
			return o.Standing == checklist.LeftOut && (i.Place == f.item.Place || i.After != nil)
		}
		hasRepeated := slices.ContainsFunc(s.items, isRepeated) && f.isLike(s.symptoms) && h.covers(f, s)
		isCutShort := len(s.open(h.list.board)) > 0 && f.failure != nil && f.saysAll(s.symptoms) // its untried faults stay on the list
		if hasRepeated || isCutShort {
			return h.closeExplained(s, f)
		}
	}
	s.ran.Doubts = h.doubtsLeftBy(s)
	if err := h.warnOfUnconfirmed(s); err != nil {
		return err
	}
	before := len(h.failures)
	err := s.run.record(s.ran, s.ran.Result.Faults, h.noteFailure)
	if len(h.failures) > before { // the time for it has begun with its round
		h.printedAt[h.failures[before].Cause] = s.since
	}
	if s.isFailure() && !s.run.run.Known {
		err = errors.Join(err, h.warnOfSoleSuspects(s))
	}
	return errors.Join(err, os.RemoveAll(s.ran.Spec.Dir))
}

// doubtsLeftBy returns the doubts of a round that its smaller rounds have not dispelled: they have recurred after several faults together,
// or no time was left to try them. A list that is all of its hunt says the latter itself, and can be continued.
func (h *Hunt) doubtsLeftBy(s *suspicion) (all []trial.Doubt) {
	for _, f := range s.unconfirmed() {
		d := trial.Doubt{Symptom: trial.SymptomOf(f), Excuse: f.Excuse}
		hadIt := func(whole *suspicion) bool {
			return has(whole.items, s.items[0]) && finding{symptoms: whole.symptoms}.isLike([]trial.Symptom{d.Symptom})
		}
		if slices.ContainsFunc(h.list.suspicions, hadIt) {
			d.Repeats = 1
			d.Recurred = 1
		}
		if d.Recurred > 0 || (!h.o.OnlyList && len(s.open(h.list.board)) > 0) {
			all = append(all, d)
		}
	}
	return all
}

// needsNoControl reports whether the list itself shows that a failure needs its fault, and no instrument. The caller holds mu.
func (h *Hunt) needsNoControl(f huntfolder.Failure) bool {
	if f.Item == "" || h.list == nil || h.list.board == nil {
		return f.Item != ""
	}
	isInstrumented := slices.ContainsFunc(h.list.findings, func(one finding) bool { return one.item.Name() == f.Item && one.item.Kind.HasInstrument() })
	return h.list.hasSurvived() && !isInstrumented
}
