package listdriver

import (
	"errors"
	"slices"
	"time"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// search is a round whose checkpoint has failed or warned, while its faults are tried in halves.
type search struct {
	round    *round
	suspects []*try
	tasks    []*task
	text     string
	symptoms []trial.Symptom // none for a warning
	since    time.Time
	whole    *search // of which this round was a half; may be nil

	isExplained bool
}

func (s *search) isOfWarning() bool { return len(s.symptoms) == 0 }

// isLike reports whether two searches are for the same failure, as the halves of one round are.
func (s *search) isLike(other *search) bool {
	return s == other || showsAgain(s.symptoms, other.symptoms)
}

func (s *search) hasFailed() bool { return s.round.checks.Verdict == check.Fail }

func (d *Driver) hasNewFailure(s *search) bool { return s.hasFailed() && len(d.news(s.symptoms)) > 0 }

// searchFailure takes a round that has failed or is in doubt.
func (r *round) searchFailure() error {
	symptoms := r.run.Symptoms(r.checks)
	if r.d.leaveOutRepeats(r.acted, symptoms) {
		r.d.drop(r.acted, roundSpoilt(r.summary()))
		return r.run.Discard()
	}
	if r.d.o.HalveFor == 0 && r.checks.Verdict == check.Fail {
		return errors.Join(r.keepAll(r.acted, noTimeToBisect(len(r.acted))), r.run.Record(r.checks, nil))
	}
	leading := append(r.d.news(symptoms), symptoms...)[0]
	r.halve(&search{suspects: r.acted, symptoms: symptoms, text: leading.Summary})
	return nil
}

// searchWarning takes a round that has passed with a warning.
func (r *round) searchWarning(suspects []*try, w runfolder.Warning) error {
	if r.d.o.HalveFor > 0 {
		r.halve(&search{suspects: suspects, text: textOf(w)})
		return nil
	}
	r.d.decideAll(suspects, noTimeToBisectWarning(textOf(w)))
	return r.run.Record(r.checks, nil)
}

// halve begins a search. If the record points at one fault, that is the first half.
func (r *round) halve(s *search) {
	d := r.d
	s.round = r
	s.tasks = tasksOf(s.suspects)
	s.since = r.run.BeginSearch(!slices.ContainsFunc(d.searches, (*search).hasFailed))
	if s.tasks[0].isSuspect() {
		s.whole = s.tasks[0].search
	}
	first := s.tasks[:(len(s.tasks)+1)/2]
	if s.whole == nil {
		d.o.Suspected(len(s.tasks), s.text)
	} else if !s.whole.isOfWarning() {
		s.since = s.whole.since
	}
	if one := r.likeliest(s); one != nil && (s.whole == nil || len(s.whole.tasks) > len(s.tasks)+1) { // unless such a guess has just failed
		first = []*task{one.task}
	}
	d.parts += 2
	for _, t := range s.tasks {
		d.decide(t, bisected(len(s.tasks), s.text))
		t.search = s
		t.part = d.parts - 1
		if slices.Contains(first, t) {
			t.part = d.parts
		}
	}
	d.searches = append(d.searches, s)
}

// likeliest returns the suspect after which the suite got stuck, whose request a message names, or the last before a crash; or else nil.
func (r *round) likeliest(s *search) *try {
	if at := slices.IndexFunc(r.round, (*try).isStuck); at >= 0 {
		for _, one := range slices.Backward(r.round[:at+1]) { // the next attempt with that test may be the first to notice
			if one.Test == r.round[at].Test && slices.Contains(s.suspects, one) {
				return one
			}
		}
	}
	faults := r.run.Named(s.text)
	if at := slices.IndexFunc(r.checks.Findings, func(f check.Finding) bool { return f.Kind == check.KindCrash && f.Verdict != check.Pass }); at >= 0 {
		for _, f := range slices.Backward(r.Faults) {
			if f.From <= r.checks.Findings[at].When {
				faults = append(faults, f)
			}
		}
	}
	for _, f := range faults {
		if at := slices.IndexFunc(s.suspects, func(one *try) bool { return one.IsBehind(f) }); at >= 0 {
			return s.suspects[at]
		}
	}
	return nil
}

// explain ends the searches for a task that have had one of some symptoms. What is known or in doubt must not hide a new failure.
func (d *Driver) explain(s *search, symptoms []trial.Symptom, isNewFailure bool) {
	for ; s != nil; s = s.whole {
		isCovered := isNewFailure || !d.hasNewFailure(s)
		isSame := showsAgain(symptoms, s.symptoms) || (trial.HasOnlyStayedBroken(symptoms) && trial.HasOnlyStayedBroken(s.symptoms))
		isSettled := s.isOfWarning() || (isCovered && isSame)
		s.isExplained = s.isExplained || isSettled
	}
}

func showsAgain(now, before []trial.Symptom) bool {
	return slices.ContainsFunc(now, func(s trial.Symptom) bool {
		return slices.ContainsFunc(before, func(earlier trial.Symptom) bool { return trial.SameFailure(s, earlier.Identity) })
	})
}

// closeSearches ends those that are explained or have no suspect left, or else all.
func (d *Driver) closeSearches(all bool) (err error) {
	for _, s := range slices.Backward(slices.Clone(d.searches)) { // a half is smaller, and so the better example
		isUnconfirmed := func(one *try) bool { return one.isHandedOn && one.task.isUnconfirmed() }
		isOpen := slices.ContainsFunc(s.tasks, (*task).isOpen) || slices.ContainsFunc(s.round.round, isUnconfirmed)
		s.isExplained = s.isExplained || s.round.hasFinding()
		if isOpen && !s.isExplained && !all {
			continue
		}
		d.searches = slices.DeleteFunc(d.searches, func(other *search) bool { return other == s })
		for _, t := range s.tasks {
			if t.search == s && t.wrong == nil {
				t.part = 0
			}
		}
		if s.isExplained || slices.ContainsFunc(s.tasks, (*task).isUnderFinding) {
			err = errors.Join(err, s.round.run.Discard())
		} else {
			err = errors.Join(err, d.closeUnexplained(s, isOpen))
		}
	}
	return err
}

// isUnderFinding reports whether a finding stands for the task, which has then not been tried alone.
func (t *task) isUnderFinding() bool {
	return t.Standing == listed.LeftOut || (t.Standing == listed.Untried && !t.entry.isOpen())
}

// closeUnexplained counts the run of a round whose trouble no single fault has brought back.
func (d *Driver) closeUnexplained(s *search, isCutShort bool) (err error) {
	const remark = "; no single fault of its round has confirmed that"
	r := s.round
	var doubts []trial.Doubt
	isWorthALook := s.hasFailed() || s.isOfWarning()
	warning := ""
	if s.isOfWarning() {
		warning = s.text + remark
	}
	for _, f := range r.checks.Findings {
		if s.hasFailed() || !runfolder.IsDoubt(f) || judge.BlamesHost(f.Excuse) {
			continue
		}
		isWorthALook = true
		doubt := trial.Doubt{Symptom: trial.SymptomOf(f), Excuse: f.Excuse}
		switch {
		case s.whole != nil && showsAgain([]trial.Symptom{doubt.Symptom}, s.whole.symptoms):
			doubt.Repeats = 1
			doubt.Recurred = 1
			doubts = append(doubts, doubt)
		case isCutShort && d.o.MayStayOpen: // a list says so itself, and can be continued
			doubts = append(doubts, doubt)
		case len(d.news(s.symptoms)) > 0 && len(s.tasks) > 1:
			w := runfolder.Warning{Check: f.Check, Text: phrase.Cut(f.Summary, longestText-2*len(remark)) + remark, When: f.When}
			r.checks.Warnings = slices.Insert(r.checks.Warnings, 0, w)
			warning = textOf(w)
		}
	}
	hasSurvivedAlone := len(s.tasks) == 1 && s.tasks[0].hasSurvived()
	if isWorthALook && hasSurvivedAlone && !r.hadWrongResult() {
		err = r.warn(s.suspects[0], checkpointNotConfirmed(s.text+"; that did not recur on a new system"))
		r.checks.Warnings = slices.DeleteFunc(r.checks.Warnings, mayHaveFault)
	} else if warning != "" {
		d.takeTicks(s, warning)
	}
	d.explain(s.whole, s.symptoms, d.hasNewFailure(s))
	return errors.Join(err, r.run.Record(r.checks, doubts))
}

// takeTicks gives a warning to each suspect that has survived since. Any of them may have caused it.
func (d *Driver) takeTicks(s *search, warning string) {
	for _, t := range s.tasks {
		if t.hasSurvived() {
			d.decide(t, roundWarned(warning))
		}
	}
}

// mayLoseTick reports whether a search may still end with a warning for a fault.
func (d *Driver) mayLoseTick(e *entry) bool {
	isOfEntry := func(t *task) bool { return t.entry == e && t.hasSurvived() }
	return slices.ContainsFunc(d.searches, func(s *search) bool { return !s.hasFailed() && slices.ContainsFunc(s.tasks, isOfEntry) })
}
