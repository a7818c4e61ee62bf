package checklist_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/checklist/checklisttest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
)

var survived = checklist.Outcome{Standing: checklist.Survived}

func boardOf(d draw.Drawer, items []checklist.Item) *checklist.Board {
	b := checklist.NewBoard(d.System, nil)
	b.Add(items...)
	return b
}

func drawTiming(t *rapid.T) checklist.Timing {
	return checklist.Timing{Suite: rapid.SampledFrom([]time.Duration{0, time.Second, time.Minute}).Draw(t, "suite")}
}

// eachRound hands out all items, in runs of up to three rounds.
func eachRound(t *rapid.T, b *checklist.Board, visit func(checklist.Demand, *checklist.Round)) {
	d := checklist.Demand{Timing: drawTiming(t)}
	for left := 10 * len(b.Entries()); !b.IsDone(); left-- {
		round := b.Next(d)
		if left == 0 || (round == nil && d.Number == 0) {
			t.Fatalf("the list does not end: %v", b.Entries())
		}
		if round == nil {
			d.Number = 0
			continue
		}
		visit(d, round)
		d.Number = (d.Number + 1) % 3
	}
}

func TestBoard_HandsOutEachItemOnceInValidPlans(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	d := checklisttest.Drawer(t)
	rapid.Check(t, func(t *rapid.T) {
		items, _ := listOf(d, checklisttest.Passes(3, drawConnections(t)...))
		b := boardOf(d, items)
		var p *plan.Plan
		tried := 0
		eachRound(t, b, func(demand checklist.Demand, round *checklist.Round) {
			var err error
			if demand.Number == 0 {
				p, err = d.Around(round.Steps)
			} else {
				p, err = draw.WithRound(p, round.Steps).Checked()
			}
			if err != nil || len(plan.Rounds(p)) != demand.Number+1 {
				t.Fatalf("round %d with %v: %v", demand.Number, round.Items, err)
			}
			if round.Items[0].OnlyWarns && demand.Number > 0 {
				t.Fatalf("%v follows another round", round.Items)
			}
			tried += len(round.Items)
			b.Settle(survived, round.Items...)
		})
		if tried != len(items) {
			t.Fatalf("%d of %d items were tried", tried, len(items))
		}
	})
}

func TestBoard_NoRestartFollowsAFaultThatItWouldMend(t *testing.T) {
	d := checklisttest.Drawer(t)
	restarts := func(i checklist.Item) bool {
		return slices.Contains([]checklist.Kind{checklist.Crash, checklist.Kill, checklist.Restart, checklist.Power, checklist.StartAlone}, i.Kind)
	}
	rapid.Check(t, func(t *rapid.T) {
		items, _ := listOf(d, checklisttest.Passes(3, drawConnections(t)...))
		calls := func(from, to string) bool {
			return slices.ContainsFunc(items, func(i checklist.Item) bool { return i.Aim.From == from && i.Aim.To == to })
		}
		b := boardOf(d, items)
		eachRound(t, b, func(_ checklist.Demand, round *checklist.Round) {
			for n, later := range round.Items {
				for _, earlier := range round.Items[:n] {
					if restarts(later) && (!restarts(earlier) || calls(later.Service, earlier.Service)) {
						t.Fatalf("%s follows %s", later.Name(), earlier.Name())
					}
				}
			}
			b.Settle(survived, round.Items...)
		})
	})
}

func TestBoard_NarrowsARoundDownToItsCulprit(t *testing.T) {
	d := checklisttest.Drawer(t)
	items := shopList(d)
	rapid.Check(t, func(t *rapid.T) {
		culprit := rapid.SampledFrom(items).Draw(t, "culprit")
		b := boardOf(d, items)
		failures := 0
		eachRound(t, b, func(_ checklist.Demand, round *checklist.Round) {
			switch {
			case !slices.ContainsFunc(round.Items, func(i checklist.Item) bool { return i.Name() == culprit.Name() }):
				b.Settle(survived, round.Items...)
			case round.IsAlone:
				b.Blame(culprit, checklist.Outcome{Standing: checklist.Failed})
			default:
				failures++
				guesses := rapid.IntRange(0, len(round.Items)).Draw(t, "guesses")
				b.Suspect(round.Items, round.Items[:guesses])
			}
		})
		if b.Outcome(culprit).Standing != checklist.Failed || failures > 5 {
			t.Fatalf("after %d failed rounds, the culprit has %+v", failures, b.Outcome(culprit))
		}
		for _, e := range b.Entries() {
			if e.Standing == checklist.LeftOut && (e.Place != culprit.Place || e.Aim.Name != culprit.Aim.Name) {
				t.Fatalf("%s was left out", e.Name())
			}
		}
	})
}

func TestBoard_GivesUpAnItemAndTriesItAgainInTheNextCall(t *testing.T) {
	d := checklisttest.Drawer(t, "lose-reply")
	items := shopList(d)
	b := boardOf(d, items)
	b.Settle(survived, items[1:]...)
	attempts := 0
	for ; b.Next(checklist.Demand{}) != nil && attempts < 10; attempts++ {
		b.Retry(items[0], checklist.Outcome{Standing: checklist.Unjudged})
	}
	if attempts != 3 || b.Outcome(items[0]).Standing != checklist.Unjudged {
		t.Errorf("after %d attempts, it has %+v", attempts, b.Outcome(items[0]))
	}
	round := checklist.NewBoard(d.System, b.Entries()).Next(checklist.Demand{})
	if round == nil || len(round.Items) != 1 || round.Items[0].Name() != items[0].Name() {
		t.Errorf("the next call begins with %+v", round)
	}
}

func TestBoard_CountsARoundBeforeItsVerdict(t *testing.T) {
	d := checklisttest.Drawer(t)
	b := boardOf(d, shopList(d))
	round := b.Next(checklist.Demand{})
	b.NoteMade(round.Items...)
	if all, left := b.Count(); left != all-len(round.Items) {
		t.Errorf("after a round of %d, %d of %d are left", len(round.Items), left, all)
	}
	b.Suspect(round.Items, nil)
	b.Next(checklist.Demand{})
	if all, left := b.Count(); left != all {
		t.Errorf("after its run has failed, %d of %d are left", left, all)
	}
}

func TestBoard_AnItemForOneClientBeginsARunOfItsOwn(t *testing.T) {
	d := checklisttest.Drawer(t, "lose-reply")
	items := shopList(d)
	items[1].NeedsOneClient = true
	b := boardOf(d, items)
	others := b.Next(checklist.Demand{})
	later := b.Next(checklist.Demand{Number: 1})
	own := b.Next(checklist.Demand{})
	if len(others.Items) != len(items)-1 || later != nil || own == nil || !own.Items[0].NeedsOneClient {
		t.Errorf("the rounds are %+v, %+v and %+v", others, later, own)
	}
}

func TestBoard_ACostlySystemFirstTakesWhatNeedsANewOne(t *testing.T) {
	d := checklisttest.Drawer(t)
	for _, saves := range []bool{true, false} {
		round := boardOf(d, shopList(d)).Next(checklist.Demand{SavesStarts: saves})
		if got := round.Items[0].Kind == checklist.Forgotten; got != saves {
			t.Errorf("SavesStarts is %v, and the round begins with %s", saves, round.Items[0].Name())
		}
	}
}

func TestBoard_CrashesOfASlowServiceShareARound(t *testing.T) {
	d := checklisttest.Drawer(t, "kill-caller")
	round := boardOf(d, shopList(d)).Next(checklist.Demand{Timing: checklist.Timing{Starts: map[string]time.Duration{"api": time.Minute}}})
	ofAPI := slices.DeleteFunc(round.Items, func(i checklist.Item) bool { return i.Service != "api" })
	if len(ofAPI) < 2 || len(ofAPI) > 4 {
		t.Errorf("the round has %v", ofAPI)
	}
}

func TestBoard_AMissBesideAHitOnTheSameLinkIsNotTheLast(t *testing.T) {
	for place, want := range map[string]checklist.Standing{"api → db": checklist.Untried, "api → pay": checklist.Unjudged} {
		missed := checklist.Item{Kind: checklist.NotDone, Place: "api → db", Fault: "closed"}
		b := checklist.NewBoard(checklisttest.Drawer(t).System, nil)
		b.Add(missed)
		for range 3 {
			b.Forgive([]checklist.Item{missed}, []checklist.Item{{Place: place}})
			b.Retry(missed, checklist.Outcome{Standing: checklist.Unjudged})
		}
		if got := b.Outcome(missed).Standing; got != want {
			t.Errorf("after hits at %s: %q", place, got)
		}
	}
}

func TestBoard_LeavesOutWhatBeginsWithAFailedFault(t *testing.T) {
	at := func(then request.Action) request.Aim {
		return request.Aim{From: "api", To: "pay", Name: "POST /charges", Then: then}
	}
	failed := checklist.Item{Kind: checklist.LostReply, Fault: "reply lost", Aim: at(request.LoseReply)}
	for first, want := range map[request.Action]checklist.Standing{request.CloseReply: checklist.LeftOut, request.Lose: checklist.Untried} {
		b, sequel := checklist.NewBoard(nil, nil), checklist.Item{Kind: checklist.FollowUp, After: new(at(first))}
		b.Add(failed, sequel)
		b.Blame(failed, checklist.Outcome{Standing: checklist.Failed})
		b.LeaveOutSequels()
		if got := b.Outcome(sequel).Standing; got != want {
			t.Errorf("after %s: %q", first, got)
		}
	}
}
