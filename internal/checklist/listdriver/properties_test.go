package listdriver

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/network/request"
	"whitewater/internal/trial"
)

// mayHave reports whether an item with a trait can rightly end with a standing. Any can be left out beside a finding.
func mayHave(e listed.Result, is trait) bool {
	switch e.Standing {
	case listed.Survived:
		return is == sound || is == masked
	case listed.Failed, listed.Known:
		return is == wrong || is == damages
	case listed.Warned:
		return slices.Contains([]trait{odd, warns, warnsLate}, is) || (e.OnlyWarns && (is == wrong || is == damages))
	case listed.Unjudged, listed.NotApplicable:
		return is == missed || is == undecided
	}
	return e.Standing == listed.LeftOut && e.Cause != ""
}

func shopWithRenewal() [][]request.Record {
	return append(checklisttest.Shop(),
		checklisttest.Connection("clients", "api", "POST /renewals"), checklisttest.Connection("api", "pay", "POST /charges", "POST /charges"))
}

func TestDriver_BlamesTheCulpritsAndNoOthers(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	o := optionsOf(t)
	all := itemsOf(o, shopWithRenewal()...)
	rapid.Check(t, func(rt *rapid.T) {
		o.Copies = rapid.IntRange(1, 4).Draw(rt, "copies")
		o.BusyCopies = rapid.IntRange(1, o.Copies).Draw(rt, "busy")
		o.First = rapid.Bool().Draw(rt, "first")
		known := rapid.SampledFrom([]string{"", "books", "command"}).Draw(rt, "known")
		o.IsKnown = func(s trial.Symptom) bool { return s.Check == known }
		var items []listed.Fault
		for _, n := range rapid.SliceOfNDistinct(rapid.IntRange(0, len(all)-1), 1, 25, rapid.ID).Draw(rt, "items") {
			items = append(items, all[n])
		}
		traits := map[string]trait{}
		for range rapid.IntRange(0, 5).Draw(rt, "culprits") {
			i := items[rapid.IntRange(0, len(items)-1).Draw(rt, "culprit")]
			choices := []trait{damages, missed, warns, warnsLate}
			if i.IsAttempt() {
				choices = append(choices, wrong, masked, odd, undecided)
			}
			traits[i.Name()] = rapid.SampledFrom(choices).Draw(rt, i.Name())
		}
		w := newWorld(t, o, items, traits)
		w.t = rt
		w.pick = func(choices int) int { return rapid.IntRange(0, choices-1).Draw(rt, "next") }
		for _, e := range w.finish().Entries() {
			if !mayHave(e, traits[e.Name()]) {
				rt.Fatalf("%s has %+v after %q", e.Name(), e, w.made)
			}
			for _, a := range e.Attempts {
				if !mayHave(listed.Result{Fault: e.Fault, Standing: a.Standing, Cause: "any"}, traits[e.Name()]) {
					rt.Fatalf("%s has %+v at one site, after %q", e.Name(), a, w.made)
				}
			}
		}
		w.wantJournal()
		w.wantValidPlans()
		if w.failedRounds > 0 {
			rt.Fatalf("a failure has no fault after %q", w.made)
		}
	})
}

func TestDriver_EndsAndTicksNoWrongResultOfAnErraticSystem(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	o := optionsOf(t)
	items := lostReplies(6)
	for n := range items[:3] {
		items[n].Sites = append(items[n].Sites, listed.Site{Request: items[n].Aim.Name, Call: "POST /shared", Times: 2})
	}
	traits := rapid.SampledFrom([]trait{sound, sound, sound, masked, missed, undecided, odd, wrong, damages, warns, warnsLate})
	rapid.Check(t, func(rt *rapid.T) {
		o.Copies = rapid.IntRange(1, 3).Draw(rt, "copies")
		o.BusyCopies = o.Copies
		w := newWorld(t, o, items, nil)
		w.t = rt
		w.pick = func(choices int) int { return rapid.IntRange(0, choices-1).Draw(rt, "next") }
		timeFor, wasWrong := 60-rapid.IntRange(0, 59).Draw(rt, "less time"), map[string]bool{}
		lastAtSite := map[string]trait{}
		w.traitOf = func(one *try) trait {
			is := traits.Draw(rt, fmt.Sprint(one.Step, one.Site, one.Nth))
			wasWrong[one.Name()] = wasWrong[one.Name()] || is == wrong
			lastAtSite[fmt.Sprint(one.Name(), one.Site, one.task.Nth)] = is
			w.terms.IsLate = len(w.made) >= timeFor
			return is
		}
		for _, e := range w.finish().Entries() {
			isForgotten := e.Standing == listed.Untried && !w.terms.IsLate
			if isForgotten || (wasWrong[e.Name()] && e.Standing == listed.Survived) {
				rt.Fatalf("%s has %+v", e.Name(), e)
			}
			for _, a := range e.Attempts {
				last := lastAtSite[fmt.Sprint(e.Name(), a.Site, a.Nth)]
				if a.Standing == listed.Survived && slices.Contains([]trait{wrong, odd, missed, undecided}, last) {
					rt.Fatalf("%s has a tick at %+v, where it was last %s", e.Name(), a.Site, last)
				}
			}
		}
		w.wantJournal()
	})
}
