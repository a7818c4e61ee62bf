package listdriver

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/trial"
)

// tracedTo returns a symptom that has shown after a try, with its origin.
func tracedTo(one *try, s trial.Symptom) trial.Symptom {
	if a := one.judged; one.isOdd() && len(a.Failures) > 0 && s.Check == plan.FindCommand {
		f := a.Failures[0]
		s.Origin = attempt.Origin{
			Failed: cmp.Or(f.Test, f.Gist()), Place: cmp.Or(one.Aim.From, one.Service),
			Call: a.Run.Evidence.Call, Request: one.Aim.Name, Gist: f.Gist(), Doubled: a.Run.Doubled,
		}
		return s
	}
	words := []string{phrase.WithoutValues(s.Summary)}
	for _, seen := range s.Sightings {
		words = append(words, seen.Failed)
	}
	s.Origin = attempt.Origin{Failed: phrase.WithFormerPlurals(strings.Join(words, "; ")), Place: one.Place}
	if s.Check == plan.FindExit && one.Aim.Name != "" {
		s.Origin.EndedBy = s.Node + ": " + one.Aim.Name + strings.TrimPrefix(s.Cause, s.Broad)
	}
	return s
}

// isFindingOf reports whether a result is the failure of a traced symptom. Those of earlier releases have no origin.
func isFindingOf(o listed.Result, s trial.Symptom) bool {
	return o.Standing == listed.Failed && o.Origin.IsKnown() && trial.SameFailure(s, trial.Identity{Origin: o.Origin})
}

// isTwinOf reports whether two tasks wait to have the same wrong result confirmed.
func (t *task) isTwinOf(other *task) bool {
	areBothWrong := t.wrong != nil && other.wrong != nil
	return t != other && areBothWrong && trial.SameFailure(*t.wrong, other.wrong.Identity)
}

// news returns the symptoms that the user does not know.
func (d *Driver) news(all []trial.Symptom) []trial.Symptom {
	return slices.DeleteFunc(slices.Clone(all), d.o.IsKnown)
}

// findingOf returns an entry that has failed with a traced symptom; nil if none has.
func (d *Driver) findingOf(s trial.Symptom) *entry {
	for _, e := range d.entries {
		if isFindingOf(e.Result, s) {
			return e
		}
	}
	return nil
}

// causeRepeatedBy returns that of the finding which an entry has shown only as a warning; "" if there is none. A warning of a check, such
// as that of a doubled write, repeats a finding if their faults leave the same request in the same state.
func (d *Driver) causeRepeatedBy(warned *entry) string {
	for _, e := range d.entries {
		isAlike := e.Standing == listed.Failed && e.LeavesAs(warned.Aim)
		if warned.Origin.IsKnown() {
			isAlike = isFindingOf(e.Result, trial.Symptom{Identity: trial.Identity{Origin: warned.Origin}})
		}
		if isAlike {
			return e.Cause
		}
	}
	return ""
}

// symptomOf returns that of an attempt that has failed.
func (d *Driver) symptomOf(one *try, faults []check.Fault) trial.Symptom {
	own := slices.DeleteFunc(slices.Clone(faults), func(f check.Fault) bool { return !one.IsBehind(f) })
	return tracedTo(one, trial.SymptomOf(judge.FindingOf(*one.judged)).After(d.o.Repertoire.System, own))
}

// concludeKnown settles the wrong results that the user knows, if the checks of their round have passed without a warning.
// They accuse nobody, so they need no new system. Otherwise one shows whether their faults have done more harm.
func (r *round) concludeKnown() {
	for _, one := range r.round {
		switch t := one.task; {
		case !one.awaitsChecksOfKnown():
		case !t.isOpen():
			r.d.decide(t, settledElsewhere())
		case r.hasPassedCleanly():
			r.d.decide(t, knownAndClean(*t.known))
			r.d.dropRepeats(t)
		default:
			r.d.suspectWrong(t, *t.known)
		}
	}
}

// suspectWrong takes a task whose attempt has failed. It needs a new system, unless another fault has confirmed the same failure.
func (d *Driver) suspectWrong(t *task, symptom trial.Symptom) {
	isAwaited := t.wrong != nil
	d.decide(t, wrongResult(symptom))
	t.wrong = &symptom
	isAwaited = isAwaited || slices.ContainsFunc(slices.Collect(d.openTasks()), t.isTwinOf)
	t.isDoubted = d.o.MayStayOpen && !d.o.IsKnown(symptom)
	d.parts++
	t.part = d.parts
	if found := d.findingOf(symptom); found != nil {
		d.join(found.Result)
	} else if !isAwaited && t.isOpen() {
		d.o.Suspected(1, symptom.Summary)
	}
}

// join puts the wrong results under a finding that are the same failure.
func (d *Driver) join(found listed.Result) {
	for t := range d.openTasks() {
		if !t.isBusy() && d.isNewlyWrong(t) && isFindingOf(found, *t.wrong) {
			found.Text = t.wrong.Summary
			found.Sightings = t.wrong.Sightings
			d.explain(t.search, []trial.Symptom{*t.wrong}, true)
			d.decide(t, confirmedByOther(found))
		}
	}
}

// confirm takes a suspect that has gone wrong again, alone on a new system.
func (r *round) confirm() error {
	d, one := r.d, r.round[0]
	t := one.task
	if !t.isOpen() { // another attempt has settled its fault meanwhile
		d.decide(t, settledElsewhere())
		return r.run.Discard()
	}
	symptoms := r.run.Symptoms(r.Result)
	if len(symptoms) == 0 { // an excuse has allowed the failure
		return r.concludeUnjudged(true)
	}
	news := d.news(symptoms)
	d.explain(t.search, symptoms, len(news) > 0 && r.Result.Verdict == check.Fail)
	switch {
	case len(news) == 0:
		return r.confirmKnown(one, symptoms[0])
	case r.Result.Verdict != check.Fail:
		return errors.Join(r.keep(one, confirmedInDoubt(news[0], symptoms)), r.run.Discard())
	}
	traced := tracedTo(one, news[0])
	o := listed.Result{Standing: listed.Failed, Text: traced.Summary, Origin: traced.Origin}
	var err error
	if found := d.findingOf(traced); found != nil {
		o.Cause = found.Cause
		o.Sightings = trial.SightingsOf(symptoms) // the finding has only those of its own fault
		err = r.run.Discard()
	} else {
		o.Cause, err = r.run.KeepFinding(r.asMade(one), news[0])
	}
	t.entry.Fault = r.asMade(one)
	d.decide(t, confirmed(o))
	d.join(o)
	if !d.hasFailed(one) {
		d.leaveOutLike(one, o.Cause)
		if trial.HasOnlyStayedBroken(news) {
			d.hangs = append(d.hangs, one.Place)
		}
		d.update() // the finding is now that of its fault
		d.endRepeatedSearches()
	}
	return err
}

// confirmKnown leaves out no similar fault: nobody is going to fix this bug and run the list again, so a new bug there would stay hidden.
func (r *round) confirmKnown(one *try, first trial.Symptom) error {
	o := r.run.ResultOfKnown(first)
	switch {
	case o.Standing == listed.Known:
		r.d.decide(one.task, confirmedAsKnown(o))
		r.d.dropRepeats(one.task)
		return r.run.Record(r.Result, nil)
	case one.task.tries == 0:
		one.task.search = nil
		r.d.decide(one.task, knownWithGap(o, true))
		return r.run.Discard()
	}
	return errors.Join(r.keep(one, knownWithGap(o, false)), r.run.Discard())
}

// asMade returns a fault of two steps as its first, if the second has not hit.
func (r *round) asMade(one *try) listed.Fault {
	i := one.Fault
	if i.After != nil && !slices.ContainsFunc(r.Faults, one.IsMadeBy) {
		i.Aim = *i.After
		i.After = nil
	}
	return i
}

// leaveOutLike settles the tasks that leave a request as a try does whose damage has shown late. Each would cost another search.
func (d *Driver) leaveOutLike(one *try, cause string) {
	for t := range d.openTasks() {
		isAlike := t.entry != one.task.entry && t.Site.Call == one.Site.Call && t.fault().Repeats(one.Fault)
		if isAlike && !t.isBusy() && t.wrong == nil {
			d.decide(t, leftOut(one.Name(), cause))
		}
	}
}

// leaveOutRepeats settles the suspects whose failure is that of a finding at their place. It reports whether there are any.
func (d *Driver) leaveOutRepeats(suspects []*try, symptoms []trial.Symptom) (has bool) {
	news := d.news(symptoms)
	if len(news) == 0 {
		return false
	}
	for _, one := range suspects {
		if found := d.findingOf(tracedTo(one, news[0])); found != nil {
			d.decide(one.task, repeatsFinding(found.Name(), found.Cause))
			has = true
		}
	}
	return has
}

// endRepeatedSearches spares the halving of rounds that have failed as a new finding does, on other copies and at its place.
func (d *Driver) endRepeatedSearches() {
	for _, s := range d.searches {
		waiting := slices.DeleteFunc(slices.Clone(s.suspects), func(one *try) bool {
			return !one.task.isOpen() || one.task.isBusy() || one.task.wrong != nil
		})
		s.isExplained = s.isExplained || d.leaveOutRepeats(waiting, s.symptoms)
	}
}
