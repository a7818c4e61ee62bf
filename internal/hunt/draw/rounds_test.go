package draw_test

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaign/repertoire/repertoiretest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

func TestRound_KeepsWhatTheRunHasBegunWith(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: repertoiretest.Orders(t)}}
	known := repertoire.Known{Aims: repertoiretest.OrderAims(d.Repertoire)[:20], InRounds: true}
	known.Aims[0].Planned = 1
	seeds := uint64(30)
	if testing.Short() {
		seeds = 4
	}
	for seed := range seeds {
		known.Number = int(seed)
		first, err := d.Plan(seed, known)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		p := first
		for round := 0; round < 3 && p != nil; round++ {
			known.Number++
			p = d.Round(p, seed, known)
		}
		if p == nil {
			t.Fatalf("seed %d: no further round", seed)
		}
		hasSameStart := slices.EqualFunc(first.Timeline, p.Timeline[:len(first.Timeline)], func(a, b plan.Step) bool { return a.Name == b.Name })
		if !hasSameStart || len(plan.Rounds(p)) < 3 || !slices.Equal(p.Instruments(d.System), first.Instruments(d.System)) {
			t.Errorf("seed %d:\n%s", seed, p.Source())
		}
	}
}

func TestRound_StrikesTheWritesThatTheRunHasJustShown(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: repertoiretest.Orders(t)}}
	calm, err := d.Plan(1, repertoire.Known{Number: 1, InRounds: true})
	if err != nil {
		t.Fatal(err)
	}
	aims := repertoiretest.OrderAims(d.Repertoire)
	for range 3 { // more than one round has room for
		for _, a := range repertoiretest.OrderAims(d.Repertoire) {
			a.Name += string(rune('a' + len(aims)%26))
			aims = append(aims, a)
		}
	}
	write := request.Aim{From: "worker", To: "db", Name: "INSERT INTO t", Then: request.Lose}
	aims = append(aims, repertoire.Aim{Aim: write, Writes: true})
	p := d.Round(calm, 1, repertoire.Known{Number: 2, InRounds: true, Aims: aims})
	strikes := plan.HasStep(p, func(st *plan.Step) bool {
		list, is := st.Action.(*fault.Requests)
		return is && slices.ContainsFunc(list.Each, func(r fault.Request) bool { return r.Aim() == write })
	})
	if !strikes || len(plan.Rounds(p)) != 1 {
		t.Errorf("%s", p.Source())
	}
	for number := 3; number < 6; number++ {
		p = d.Round(p, 1, repertoire.Known{Number: number, InRounds: true, SlowStart: true, Aims: aims})
		if p == nil {
			t.Fatalf("there is no round %d", number)
		}
	}
}

func TestRound_AfterASlowStartLosesTheRepliesToWritesFirst(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: repertoiretest.Orders(t)}}
	calm, err := d.Plan(1, repertoire.Known{Number: 1, InRounds: true})
	if err != nil {
		t.Fatal(err)
	}
	aims := repertoiretest.OrderAims(d.Repertoire)
	for _, then := range []request.Action{request.Lose, request.Refuse, request.LoseReply} {
		aims = append(aims, repertoire.Aim{Aim: request.Aim{From: "worker", To: "db", Name: "INSERT INTO t", Then: then}, Writes: true})
	}
	p := d.Round(calm, 1, repertoire.Known{Number: 2, InRounds: true, SlowStart: true, Aims: aims})
	var lists [][]fault.Request
	plan.Walk(p.Timeline, func(st *plan.Step) {
		if list, is := st.Action.(*fault.Requests); is {
			lists = append(lists, list.Each)
		}
	})
	if len(lists) == 0 || len(lists[0]) != 1 || lists[0][0].Then != request.LoseReply {
		t.Errorf("%s", p.Source())
	}
}
