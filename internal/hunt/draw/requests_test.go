package draw_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaign/repertoire/repertoiretest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/step"
)

func TestPlan_TriesEachRequestWithEachAction(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoiretest.WithFaults(t, "request", "kill", "pause", "forget")}
	aims := repertoiretest.OrderAims(d.Repertoire)
	for seed := range uint64(20) {
		p, err := d.Plan(seed, repertoire.Known{Aims: aims})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		plan.Walk(p.Timeline, func(st *plan.Step) {
			list, ok := st.Action.(*fault.Requests)
			for i, a := range aims {
				if ok && slices.ContainsFunc(list.Each, func(r fault.Request) bool { return r.Aim() == a.Aim }) {
					aims[i].Hit++
				}
			}
		})
	}
	if untried := slices.DeleteFunc(slices.Clone(aims), func(a repertoire.Aim) bool { return a.Hit > 0 }); len(untried) > 0 || len(aims) != 2+4+10*14+5*3+2*3 {
		t.Errorf("of %d aims, these were not tried: %v", len(aims), untried)
	}
}

func TestChoose_AddsAndLeavesOutEachAction(t *testing.T) {
	learned := repertoiretest.OrderAims(repertoiretest.WithFaults(t, "+forget")) // as by an earlier part of the same hunt
	for _, action := range request.Actions() {
		for _, sign := range []string{"", "-"} {
			d := draw.Drawer{Repertoire: repertoiretest.WithFaults(t, sign+string(action))}
			for seed := range uint64(4) {
				p, err := d.Plan(seed, repertoire.Known{Aims: learned, Number: int(seed) + 1})
				if err != nil {
					t.Fatalf("%s%s, seed %d: %v", sign, action, seed, err)
				}
				if got := actionsOf(p); slices.ContainsFunc(got, func(a request.Action) bool { return (a == action) != (sign == "") }) {
					t.Errorf("%s%s, seed %d: the plan has %v", sign, action, seed, got)
				}
			}
		}
	}
	if _, err := repertoire.Choose([]string{"nothing"}); err == nil || !strings.Contains(repertoire.Choices(), "forget") {
		t.Errorf("the error is %v, and the choices must have the actions", err)
	}
}

func actionsOf(p *plan.Plan) (all []request.Action) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		switch f := st.Action.(type) {
		case *fault.Request:
			all = append(all, f.Then)
		case *fault.Requests:
			for _, r := range f.Each {
				all = append(all, r.Then)
			}
		}
	})
	return all
}

// stepsDrawn returns the steps of many plans, as lists of keys and of the actions at requests.
func stepsDrawn(t *testing.T, d draw.Drawer, aims []repertoire.Aim) (all []string) {
	for seed := range uint64(60) {
		p, err := d.Plan(seed, repertoire.Known{Aims: aims, Number: int(seed)})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		var words []string
		plan.Walk(p.Timeline, func(st *plan.Step) {
			switch a := st.Action.(type) {
			case *fault.Request:
				words = append(words, string(a.Then))
			case *step.Load:
				words = append(words, string(*a))
			default:
				words = append(words, st.Key())
			}
		})
		all = append(all, strings.Join(words, " "))
	}
	return all
}

func TestPlan_HasOutagesAtRestAndLongPausesAtWrites(t *testing.T) {
	d := draw.Drawer{Repertoire: repertoire.Repertoire{System: repertoiretest.Orders(t)}}
	d.System.LongestTimeout = yamlfile.Duration(time.Minute)
	d.System.Tests.Parallel = 0
	aims := repertoiretest.OrderAims(d.Repertoire)
	for i := range aims {
		aims[i].Writes = true
	}
	drawn := stepsDrawn(t, d, aims)
	for _, steps := range []string{"toxic flood heal drain", "drain kill heal resume", "pause-caller skip heal"} {
		if !slices.ContainsFunc(drawn, func(plan string) bool { return strings.Contains(plan, steps) }) {
			t.Errorf("no plan has: %s", steps)
		}
	}
}
