package shrink_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

// manyRequests has the request r0 in the first start, and r1 to r90 in three steps that begin with a follow-up.
func manyRequests() string {
	text := "  - {request: {from: api, to: db, name: r0, during: first-start, then: lose}, name: start}\n"
	for i := range 90 {
		if i%30 == 0 {
			text += fmt.Sprintf("  - name: list-%d\n    within: 1s\n    requests:\n      limit: 2s\n      each:\n", i)
			text += "        - {from: all, new: true, then: lose, for: 300ms}\n"
		}
		text += fmt.Sprintf("        - {from: api, to: db, name: r%d, finds: something, then: lose-reply, for: 1s}\n", i+1)
	}
	return text
}

// hitRequests simulates a run. Requests that end in 9 never come, and a refund comes only after a fault at r40, and is retried.
func hitRequests(p *plan.Plan) (faults []check.Fault, lost []string) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		var each []fault.Request
		if one, ok := st.Action.(*fault.Request); ok {
			each = append(each, *one)
		} else if list, ok := st.Action.(*fault.Requests); ok {
			each = list.Each
		}
		refunds := slices.ContainsFunc(each, func(r fault.Request) bool { return r.Name == "r40" })
		for i, r := range each {
			a := r.Aim()
			if r.New {
				a.From, a.To, a.Name = "worker", "pay", "refund"
			}
			if !strings.HasSuffix(a.Name, "9") && (a.Name != "refund" || refunds && r.For > 0) {
				faults, lost = append(faults, check.Fault{Name: st.Name, Request: &request.Hit{Aim: a, Rule: i}}), append(lost, a.Name)
			}
		}
	})
	return faults, lost
}

// shrinkSlowly shrinks for five simulated minutes, with runs of 4 s.
func shrinkSlowly(t *testing.T, timeline string, run func(*plan.Plan) shrink.Outcome) (r shrink.Result) {
	t.Helper()
	p, err := plan.Parse("found.yaml", []byte("name: found\nbest_effort: true\nload: {clients: 1}\nexpect: {ok: {get: 1}}\ntimeline:\n"+timeline))
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		end := time.Now().Add(5 * time.Minute)
		r, err = shrink.Shrink(t.Context(), p, run(p), shrink.Options{
			Parallel: 1, Left: func() time.Duration { return time.Until(end) },
			Services: map[string][]string{"api": {"api-1", "api-2"}, "db": {"db"}, "worker": {"worker-1", "worker-2"}},
			Try: func(_ context.Context, p *plan.Plan) (shrink.Outcome, error) {
				time.Sleep(4 * time.Second)
				o := run(p)
				o.Took = 4 * time.Second
				return o, nil
			},
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestShrink_Requests(t *testing.T) {
	if testing.Short() {
		t.Skip("it writes and reads hundreds of plans")
	}
	for _, c := range []struct {
		needs       string
		chance      float64
		has, hasNot []string
	}{
		{"r17", 1, []string{"request: {from: api, to: db, name: r17, then: lose-reply}", "within: 10s"}, []string{"repeat", "requests"}},
		{"r0", 1, []string{"first-start"}, []string{"requests"}},
		{"r40 refund", 1, []string{"{from: worker, to: pay, name: refund, then: lose, for: 300ms}"}, []string{"new", "limit", "finds", "for: 1s"}},
		{"r3 r88", 1, nil, []string{"requests"}},
		{"r31 r37 r44 r52 r60", 1, nil, []string{"limit"}},
		{"r71", 0.7, nil, []string{"requests"}},
	} {
		needs, random := strings.Fields(c.needs), rand.New(rand.NewPCG(1, 1))
		r := shrinkSlowly(t, manyRequests(), func(p *plan.Plan) shrink.Outcome {
			faults, lost := hitRequests(p)
			lacks := slices.ContainsFunc(needs, func(name string) bool { return !slices.Contains(lost, name) })
			return shrink.Outcome{Failed: !lacks && random.Float64() < c.chance, Faults: faults}
		})
		has := func(part string) bool { return strings.Contains(string(r.Plan.Source()), part) }
		if shrink.Faults(r.Plan) != len(needs) || r.Tried != 10 || len(slices.DeleteFunc(c.has, has)) > 0 || slices.ContainsFunc(c.hasNot, has) {
			t.Errorf("the bug needs %s, and %d of %d runs fail with:\n%s", c.needs, r.Failed, r.Tried, r.Plan.Source())
		}
	}
}

func TestShrink_NamesTheService(t *testing.T) {
	for _, c := range [][2]string{{"all", "worker"}, {"1 all", "1 worker"}, {"1 all", "db"}, {"all", "all"}} {
		r := shrinkSlowly(t, "  - {kill: "+c[0]+", name: it}\n  - heal: it\n", func(p *plan.Plan) shrink.Outcome {
			fails := plan.HasStep(p, func(st *plan.Step) bool {
				kill, ok := st.Action.(*fault.Kill)
				return ok && slices.Contains(c[:], kill.Selector.String())
			})
			return shrink.Outcome{Failed: fails, Begun: []string{"it"}, Faults: []check.Fault{{Name: "it", Nodes: []string{"api-1", "db", "worker-2"}}}}
		})
		if !strings.Contains(string(r.Plan.Source()), "kill: "+c[1]) {
			t.Errorf("%q should become %q:\n%s", c[0], c[1], r.Plan.Source())
		}
	}
}
