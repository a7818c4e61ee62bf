package listdriver

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// lostAt returns the item of the nth effect, which has a call of its own.
func lostAt(n int) listed.Fault {
	name := fmt.Sprint("POST /effect", n)
	return listed.Fault{
		Kind: listed.LostReply, Place: "api → pay", Subject: name, Title: "reply lost",
		Aim:   request.Aim{From: "api", To: "pay", Name: name, Then: request.LoseReply},
		Sites: []listed.Site{{Request: name, Call: fmt.Sprint("POST /call", n), Times: 1}},
	}
}

func lostReplies(count int) (all []listed.Fault) {
	for n := range count {
		all = append(all, lostAt(n))
	}
	return all
}

func TestDriver_MakesEachFaultOfASoundSystemOnce(t *testing.T) {
	records, runs := checklisttest.SuiteRuns(3, checklisttest.Shop()...)
	for _, ofSuite := range [][]survey.Span{runs, nil} {
		o, shown := optionsOf(t), 0
		o.Judged = func(row []listed.Result) { shown += len(row) }
		items, _ := survey.List(checklisttest.Source(o.Repertoire, records, ofSuite))
		items[1].NeedsOneClient = true
		w := newWorld(t, o, items, nil).finish()
		w.want(listed.Survived)
		if len(w.made) != len(items) || shown != len(items) || w.tried != len(items) {
			t.Errorf("of %d faults, %d were made, %d shown and %d counted", len(items), len(w.made), shown, w.tried)
		}
		w.wantValidPlans()
	}
}

func TestDriver_JudgesOneFaultAmongOthers(t *testing.T) {
	culprit := lostAt(5).Name()
	for name, c := range map[string]struct {
		is              trait
		isKnown, isOnce bool
		want            listed.Standing
		made, findings  int
	}{
		"a wrong result is confirmed once": {is: wrong, want: listed.Failed, made: 2, findings: 1},
		"one that does not recur":          {is: wrong, isOnce: true, want: listed.Warned, made: 3},
		"one that is known":                {is: wrong, isKnown: true, want: listed.Known, made: 1},
		"damage is halved":                 {is: damages, want: listed.Failed, made: 5, findings: 1},
		"known damage":                     {is: damages, isKnown: true, want: listed.Known, made: 5},
		"an odd failure":                   {is: odd, want: listed.Warned, made: 1},
		"a warning with a time":            {is: warns, want: listed.Warned, made: 1},
		"one without is halved":            {is: warnsLate, want: listed.Warned, made: 5},
		"one miss":                         {is: missed, isOnce: true, want: listed.Survived, made: 2},
		"only misses":                      {is: missed, want: listed.Unjudged, made: mostTries},
		"no verdict":                       {is: undecided, want: listed.Unjudged, made: mostTries},
	} {
		t.Run(name, func(t *testing.T) {
			o := optionsOf(t)
			o.IsKnown = func(trial.Symptom) bool { return c.isKnown }
			traits := map[string]trait{culprit: c.is}
			w := newWorld(t, o, lostReplies(20), traits)
			for w.timesMade(culprit) == 0 && w.step() {
			}
			if c.isOnce {
				clear(traits)
			}
			w.finish().want(c.want, culprit)
			needsRun := c.want == listed.Warned || c.want == listed.Unjudged
			if kept := w.Entries()[5].Folder; needsRun && kept == "" {
				t.Error("no run is kept for it")
			}
			if w.timesMade(culprit) != c.made || w.findings != c.findings || w.failedRounds > 0 {
				t.Errorf("made %d times, with %d findings and %d failed rounds", w.timesMade(culprit), w.findings, w.failedRounds)
			}
		})
	}
}

func TestDriver_AKnownWrongResultHidesNoDamage(t *testing.T) {
	o := optionsOf(t)
	o.IsKnown = func(s trial.Symptom) bool { return s.Check != "books" }
	for _, at := range []int{0, 19} {
		culprit := lostAt(at).Name()
		newWorld(t, o, lostReplies(20), map[string]trait{culprit: harms}).finish().want(listed.Failed, culprit)
	}
}

func TestDriver_AKnownWrongResultNeedsItsCheckpoint(t *testing.T) {
	o := optionsOf(t)
	o.Copies = 1
	o.IsKnown = func(trial.Symptom) bool { return true }
	w := newWorld(t, o, lostReplies(3), map[string]trait{lostAt(0).Name(): wrong})
	for len(w.made) < 2 && w.step() {
	}
	w.running[0].copy.Abandon()
	w.must(w.running[0].Discard())
	w.running = nil
	if e := w.Entries()[0]; e.Standing != listed.Untried {
		t.Errorf("without its checks, it is %q", e.Standing)
	}
	w.finish().want(listed.Known, lostAt(0).Name())
}

func TestDriver_AKnownWrongResultDropsNoRepeatBeforeItsCheckpoint(t *testing.T) {
	o := optionsOf(t)
	o.Copies = 1
	isKnown := true
	o.IsKnown = func(trial.Symptom) bool { return isKnown }
	items := lostReplies(2)
	items[0].Sites[0].Times = 6
	items[1].Sites[0].Times = 9
	w := newWorld(t, o, items, nil)
	w.traitOf = func(one *try) trait {
		if one.Name() == items[0].Name() && ((isKnown && one.Nth == 2) || one.Nth == 5) {
			return wrong
		}
		return masked
	}
	for !slices.ContainsFunc(w.entries[0].tasks, func(t *task) bool { return t.phase == wrongButKnown }) && w.step() {
	}
	w.running[0].copy.Abandon()
	w.must(w.running[0].Discard())
	w.running = nil
	isKnown = false
	w.finish().want(listed.Failed, items[0].Name())
}

func TestDriver_AKnownWrongResultEndsTheRepeatsOfItsSite(t *testing.T) {
	o := optionsOf(t)
	o.IsKnown = func(trial.Symptom) bool { return true }
	items := lostReplies(1)
	items[0].Sites[0].Times = 6
	w := newWorld(t, o, items, nil)
	w.traitOf = func(one *try) trait {
		if one.Nth == 2 {
			return wrong
		}
		return masked
	}
	w.finish().want(listed.Known, items[0].Name())
	if len(w.made) != 2 {
		t.Errorf("it was made %d times", len(w.made))
	}
}

func TestDriver_AFindingKeepsTheKnownSightingsOfItsFault(t *testing.T) {
	o := optionsOf(t)
	o.IsKnown = func(s trial.Symptom) bool { return s.Origin.Call == "POST /call0" }
	items := lostReplies(9)
	items[0].Sites = append(items[0].Sites, listed.Site{Request: items[0].Aim.Name, Call: "POST /other", Times: 1})
	for _, isKnownFirst := range []bool{true, false} {
		w := newWorld(t, o, items, map[string]trait{items[0].Name(): wrong})
		w.step()
		for isKnownFirst && w.entries[0].tasks[0].phase != wrongButKnown && w.step() {
		}
		w.decide(w.entries[0].tasks[1], confirmed(listed.Result{Standing: listed.Failed}))
		w.update()
		if e := w.finish().Entries()[0]; e.Standing != listed.Failed || len(e.Sightings) == 0 {
			t.Errorf("known first is %v: it has %+v", isKnownFirst, e)
		}
	}
}

func TestDriver_AKnownWrongResultBesideAWarningIsTriedAlone(t *testing.T) {
	o := optionsOf(t)
	o.IsKnown = func(trial.Symptom) bool { return true }
	culprit := lostAt(0).Name()
	w := newWorld(t, o, lostReplies(1), map[string]trait{culprit: wrong})
	w.step()
	w.running[0].warnings = []runfolder.Warning{{Check: "writes", Text: "one is gone", Until: 1}}
	w.finish().want(listed.Known, culprit)
	if w.timesMade(culprit) != 2 {
		t.Errorf("it was made %d times", w.timesMade(culprit))
	}
}

func TestDriver_RepeatsWhatATestCouldStillNotice(t *testing.T) {
	for name, c := range map[string]struct {
		kind                 listed.Kind
		then                 request.Action
		is                   trait
		times, made, skipped int
	}{
		"not masked":        {listed.LostReply, request.LoseReply, sound, 5, 1, 0},
		"masked":            {listed.LostReply, request.LoseReply, masked, 5, 6, 0},
		"masked very often": {listed.LostReply, request.LoseReply, masked, 39, 16, 24},
		"a masked crash":    {listed.Crash, request.KillCallee, masked, 5, 3, 3},
		"a timeout":         {listed.Late, request.LateReply, timedOut, 5, 2, 0},
	} {
		i := lostAt(0)
		i.Kind = c.kind
		i.Aim.Then = c.then
		i.Sites[0].Times = c.times
		i.Sites = append(i.Sites, listed.Site{Request: i.Aim.Name, Call: "POST /other", Times: 1, IsSpare: true})
		w := newWorld(t, optionsOf(t), []listed.Fault{i}, map[string]trait{i.Name(): c.is}).finish()
		if e := w.Entries()[0]; len(w.made) != c.made || len(e.Attempts) != c.made || e.Skipped != c.skipped {
			t.Errorf("%s: %d were made, %d stored and %d skipped", name, len(w.made), len(e.Attempts), e.Skipped)
		}
	}
}

func TestDriver_FindsTheOnlyOccurrenceThatATestChecks(t *testing.T) {
	items := lostReplies(2)
	items[0].Sites[0].Times = 6
	w := newWorld(t, optionsOf(t), items, nil)
	w.traitOf = func(one *try) trait {
		if one.Nth == 5 {
			return wrong
		}
		return masked
	}
	w.finish().want(listed.Failed, items[0].Name())
}

func TestDriver_OneBugIsOneFinding(t *testing.T) {
	for call, findings := range map[string]int{"POST /call0": 1, "POST /other": 2} {
		items := lostReplies(3)
		items[2].Sites[0].Call = call
		w := newWorld(t, optionsOf(t), items, map[string]trait{items[0].Name(): wrong, items[2].Name(): wrong}).finish()
		w.want(listed.Failed, items[0].Name(), items[2].Name())
		if w.findings != findings || len(w.runs) != 1+findings {
			t.Errorf("within %s: %d findings on %d copies", call, w.findings, len(w.runs))
		}
	}
}

func TestDriver_FirstTriesNothingElseUntilItsLeadIsConfirmed(t *testing.T) {
	o := optionsOf(t)
	o.First = true
	w := newWorld(t, o, lostReplies(9), map[string]trait{lostAt(1).Name(): wrong})
	for w.findings == 0 && w.step() {
	}
	if len(w.made) != 3 {
		t.Errorf("it has made %v", w.made)
	}
}

func TestDriver_AFailedRoundCountsWithoutTimeToHalveIt(t *testing.T) {
	o := optionsOf(t)
	o.HalveFor = 0
	w := newWorld(t, o, lostReplies(2), map[string]trait{lostAt(1).Name(): damages}).finish()
	w.want(listed.Unjudged, lostAt(0).Name(), lostAt(1).Name())
	if w.failedRounds != 1 {
		t.Errorf("%d rounds have failed", w.failedRounds)
	}
}

func TestDriver_AnInterruptLosesOnlyTheLastRound(t *testing.T) {
	items := lostReplies(11)
	items[10].Sites[0].Times = 12
	traits := map[string]trait{items[10].Name(): masked}
	first := newWorld(t, optionsOf(t), items, traits)
	for len(first.made) < roundSize+2 && first.step() {
	}
	first.interrupt()
	second := newWorld(t, first.o, nil, traits)
	second.Driver = New(first.o, first.Entries())
	second.finish().want(listed.Survived)
	if stored := second.Entries()[10].Attempts; len(second.made) != 22-roundSize || len(stored) != 12 {
		t.Errorf("the second call has made %d faults, and has stored %v", len(second.made), stored)
	}
}

func TestDriver_CountsAFaultBeforeItsCheckpoint(t *testing.T) {
	w := newWorld(t, optionsOf(t), lostReplies(5), nil)
	for len(w.made) < 3 && w.step() {
	}
	if w.tried != 3 || w.Entries()[0].Standing != listed.Untried {
		t.Errorf("%d are counted, and the first has %+v", w.tried, w.Entries()[0])
	}
}

func TestDriver_AMissBehindAHitOnTheSameLinkIsNotTheLast(t *testing.T) {
	w := newWorld(t, optionsOf(t), lostReplies(2), nil)
	needs := map[string]int{lostAt(0).Name(): mostTries, lostAt(1).Name(): mostTries + 1}
	w.traitOf = func(one *try) trait {
		if w.timesMade(one.Name())+1 < needs[one.Name()] {
			return missed
		}
		return sound
	}
	w.finish().want(listed.Survived)
}

func TestDriver_LeavesOutWhatBeginsWithAFailedFault(t *testing.T) {
	for first, want := range map[request.Action]listed.Standing{request.CloseReply: listed.LeftOut, request.Lose: listed.Untried} {
		failed := listed.Result{Fault: lostAt(0), Standing: listed.Failed}
		sequel := listed.Fault{Kind: listed.FollowUp, After: new(failed.Aim)}
		sequel.After.Then = first
		if got := New(optionsOf(t), []listed.Result{failed, {Fault: sequel}}).Entries()[1].Standing; got != want {
			t.Errorf("after %s: %q", first, got)
		}
	}
}

// BenchmarkDriver hands out a whole list.
func BenchmarkDriver(b *testing.B) {
	o := optionsOf(b)
	for _, effects := range []int{100, 1000} {
		items := lostReplies(effects)
		b.Run(fmt.Sprint(effects), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				newWorld(b, o, items, nil).finish()
			}
		})
	}
}

func TestDriver_KeepsADoubtUntilItsFaultIsTriedAgain(t *testing.T) {
	doubt := listed.Result{Fault: lostAt(0), Standing: listed.Unjudged, InDoubt: true, IsPartial: true}
	d := New(optionsOf(t), []listed.Result{doubt})
	if d.IsDone() {
		t.Error("the fault is not tried again")
	}
	if err := d.Close(); err != nil || !d.Entries()[0].InDoubt {
		t.Errorf("after a call without time: %+v, %v", d.Entries()[0], err)
	}
}

func TestDriver_ConfirmsOnlyTheFirstTestThatShowsABug(t *testing.T) {
	items := lostReplies(1)
	items[0].Sites[0].Times = 5
	items[0].Picks = [][]listed.Pick{nil}
	for _, test := range []string{"a", "b", "c", "d", "e"} {
		items[0].Picks[0] = append(items[0].Picks[0], listed.Pick{Test: test, Nth: 1, InSuite: 1})
	}
	w, last := newWorld(t, optionsOf(t), items, nil), ""
	w.traitOf = func(one *try) trait {
		last = one.Test
		if one.Test == "a" {
			return masked
		}
		return wrong
	}
	w.finish().want(listed.Failed, items[0].Name())
	if last != "b" || len(w.runs) != 2 {
		t.Errorf("the test %q was confirmed, and %d copies were started", last, len(w.runs))
	}
}

func TestDriver_KeepsEachCopyToOneTemplate(t *testing.T) {
	o, items := optionsOf(t), lostReplies(8)
	o.Repertoire.Templates = []string{"first", "second"}
	listed.Under("second", items[2:6])
	w := newWorld(t, o, items, map[string]trait{items[3].Name(): damages})
	for w.step() {
		for _, r := range w.running {
			for _, one := range r.copy.round {
				if got := r.copy.Plan().Load.Template; got != cmp.Or(one.Template, "first") {
					t.Fatalf("%s is made under %s", one.Name(), got)
				}
			}
		}
	}
	w.finish().want(listed.Failed, items[3].Name())
}

func TestDriver_AWarningThatNoSingleFaultBringsBackTakesTheTicksOfItsRound(t *testing.T) {
	o, items := optionsOf(t), lostReplies(4)
	o.Copies = 1
	o.Judged = func(row []listed.Result) {
		if row[0].Standing != listed.Warned {
			t.Errorf("%s was shown as %q", row[0].Name(), row[0].Standing)
		}
	}
	traits := map[string]trait{items[1].Name(): warnsLate}
	w := newWorld(t, o, items, traits)
	for w.timesMade(items[1].Name()) == 0 && w.step() {
	}
	clear(traits)
	w.finish().want(listed.Warned, items[0].Name(), items[1].Name(), items[2].Name(), items[3].Name())
}

func TestDriver_AnInterruptedSearchForAWarningLeavesNoTick(t *testing.T) {
	o, items := optionsOf(t), lostReplies(4)
	o.Copies = 1
	w := newWorld(t, o, items, map[string]trait{items[3].Name(): warnsLate})
	for !w.entries[0].tasks[0].hasSurvived() && w.step() {
	}
	if stored := w.Entries()[0]; len(stored.Attempts) > 0 {
		t.Errorf("after a crash, the next call would take over %+v", stored.Attempts)
	}
	w.interrupt()
	for _, e := range w.Entries() {
		if e.Standing == listed.Survived {
			t.Errorf("%s has its tick", e.Name())
		}
	}
}

func TestDriver_TellsOfARoundThatIsThrownAway(t *testing.T) {
	o := optionsOf(t)
	o.Copies = 1
	w := newWorld(t, o, lostReplies(5), nil)
	for len(w.made) < 3 && w.step() {
	}
	w.interrupt()
	if last := w.journal[len(w.journal)-1]; w.dropped != 3 || last.Outcome != "run-abandoned" || last.Run != 1 {
		t.Errorf("%d faults were dropped, and the journal ends with %+v", w.dropped, last)
	}
}

func TestDriver_AWarnedSiteOfAFailedFaultGetsNoTick(t *testing.T) {
	items := lostReplies(1)
	for _, call := range []string{"POST /warns", "POST /fails"} {
		items[0].Sites = append(items[0].Sites, listed.Site{Request: items[0].Aim.Name, Call: call, Times: 1})
	}
	o := optionsOf(t)
	o.Copies = 1
	w := newWorld(t, o, items, nil)
	w.traitOf = func(one *try) trait { return map[string]trait{"POST /warns": odd}[one.Site.Call] }
	for len(w.made) < 2 && w.step() {
	}
	w.decide(w.entries[0].tasks[2], confirmed(listed.Result{Standing: listed.Failed}))
	w.decide(w.entries[0].tasks[0], survived())
	w.update()
	if got := w.finish().Entries()[0].Attempts[1]; got.Standing != listed.Warned {
		t.Errorf("the site has %+v", got)
	}
}
