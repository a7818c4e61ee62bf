package shrink_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/campaign/shrink"
	"whitewater/internal/plan"
)

const long = `
name: long
best_effort: true
cluster: {snapshots: 10, vary: [fast, small]}
load: {clients: 16}
timeline:
  - await: {ops: 10}
  - {kill: leader, as: N1, name: kill-1}
  - await: {elected: any}
  - heal: kill-1
  - {bind: leader, as: N2}
  - pin: {node: N2, clients: 8}
  - {partition: {groups: [N2, rest]}, name: partition-2}
  - {pause: follower, as: N3, name: pause-3}
  - heal: partition-2
  - {power: N3, name: power-4}
  - heal: pause-3
  - heal: power-4
  - unpin: true
  - {stop: all, name: stop-5}
  - heal: stop-5
  - {kill: all, name: kill-6}
  - heal: kill-6
expect: {ok: {get: 1}}
`

// bug is a simulated system. A round takes a second for each fault, and fails by chance if it has all that the bug needs.
type bug struct {
	needs  []string
	chance float64
	random *rand.Rand
	runs   int
	spent  time.Duration
}

const budget = 20 * time.Minute // with one run at a time

func (b *bug) try(_ context.Context, p *plan.Plan) (shrink.Outcome, error) {
	o, length, has := shrink.Outcome{}, time.Second, slices.Clone([]string(p.Cluster.Vary))
	plan.Walk(p.Timeline, func(st *plan.Step) {
		has, o.Begun = append(has, st.Key()), append(o.Begun, st.Name)
		if length = max(length, time.Duration(st.After)); st.Repeat != nil {
			length = time.Duration(st.Repeat.For)
		}
	})
	possible := !slices.ContainsFunc(b.needs, func(need string) bool { return !slices.Contains(has, need) }) && p.Load.Clients >= 4
	for ; o.Took < length && !o.Failed; o.Took += time.Duration(max(1, shrink.Faults(p))) * time.Second {
		o.Failed = possible && b.random.Float64() < b.chance
	}
	b.runs, b.spent = b.runs+1, b.spent+o.Took
	return o, nil
}

func (b *bug) shrink(ctx context.Context, t *testing.T, try func(context.Context, *plan.Plan) (shrink.Outcome, error)) (shrink.Result, error) {
	t.Helper()
	p, found := failure(t)
	return shrink.Shrink(ctx, p, found, shrink.Options{Try: try, Parallel: 1, Left: func() time.Duration { return budget - b.spent }})
}

func failure(t *testing.T) (*plan.Plan, shrink.Outcome) {
	t.Helper()
	p, err := plan.Parse("long.yaml", []byte(long))
	if err != nil {
		t.Fatal(err)
	}
	return p, shrink.Outcome{Failed: true, Took: 6 * time.Second, Begun: []string{"kill-1", "partition-2", "pause-3", "power-4", "stop-5"}, Suspect: "power-4"}
}

func TestShrink_KeepsWhatTheBugNeeds(t *testing.T) {
	b := &bug{needs: []string{"partition", "power", "small"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}
	r, err := b.shrink(t.Context(), t, b.try)
	if err != nil {
		t.Fatal(err)
	}
	var keys []string
	plan.Walk(r.Plan.Timeline, func(st *plan.Step) { keys = append(keys, st.Key()) })
	want := []string{"await", "bind", "partition", "bind", "heal", "power", "heal", "await"}
	c := r.Plan.Cluster
	if !slices.Equal(keys, want) || !slices.Equal(c.Vary, []string{"small"}) || c.Snapshots != 0 || r.Plan.Load.Clients != 4 || r.Failed != 10 || r.Tried != 10 {
		t.Errorf("%d of %d runs fail:\n%s", r.Failed, r.Tried, r.Plan.Source())
	}
}

func TestShrink_MakesARareFailureReliable(t *testing.T) {
	for seed := range uint64(4) {
		b := &bug{needs: []string{"power"}, chance: 0.15, random: rand.New(rand.NewPCG(seed, 1))}
		r, err := b.shrink(t.Context(), t, b.try)
		if err != nil || shrink.Faults(r.Plan) != 1 || r.Failed < 8 || r.Tried != 10 {
			t.Errorf("seed %d: %v; %d of %d runs fail:\n%s", seed, err, r.Failed, r.Tried, r.Plan.Source())
		}
	}
}

// The power loss alone fails by luck in its first two runs, and then never.
func TestShrink_TakesBackARemovalThatMakesTheFailureRare(t *testing.T) {
	b, lucky := &bug{needs: []string{"pause", "power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}, 2
	r, err := b.shrink(t.Context(), t, func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		o, err := b.try(ctx, p)
		if lucky > 0 && shrink.Faults(p) == 1 && strings.Contains(string(p.Source()), "power") {
			o.Failed, lucky = true, lucky-1
		}
		return o, err
	})
	if err != nil || lucky > 0 || shrink.Faults(r.Plan) != 2 || r.Failed != 10 {
		t.Errorf("%v; %d of %d runs fail:\n%s", err, r.Failed, r.Tried, r.Plan.Source())
	}
}

func TestShrink_AFailureThatNeverReturnsStaysAsItIs(t *testing.T) {
	b := &bug{random: rand.New(rand.NewPCG(1, 1))}
	r, err := b.shrink(t.Context(), t, b.try)
	if err != nil || r.Plan.Name != "long" || shrink.Faults(r.Plan) != 6 || r.Failed != 1 || r.Tried <= 10 || b.spent > budget {
		t.Errorf("%v after %s; %d of %d runs fail:\n%s", err, b.spent, r.Failed, r.Tried, r.Plan.Source())
	}
}

func TestShrink_InterruptedKeepsTheSmallestSoFar(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	b := &bug{needs: []string{"power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}
	r, err := b.shrink(ctx, t, func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		if b.runs == 8 {
			cancel()
		}
		return b.try(ctx, p)
	})
	if !errors.Is(err, context.Canceled) || shrink.Faults(r.Plan) != 1 || !r.Example.Failed || b.runs != 9 {
		t.Errorf("%v after %d runs:\n%s", err, b.runs, r.Plan.Source())
	}
}

func TestShrink_BeginsWithTheFaultBeforeTheFailure(t *testing.T) {
	b := &bug{needs: []string{"power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}
	_, err := b.shrink(t.Context(), t, func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		o, err := b.try(ctx, p)
		if b.runs <= 2 && (!o.Failed || shrink.Faults(p) != 1) {
			t.Errorf("run %d:\n%s", b.runs, p.Source())
		}
		return o, err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// Here a plan with other faults than the power loss takes an hour.
func TestShrink_CancelsRunsThatNoLongerMatter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, found := failure(t)
		deadline := time.Now().Add(time.Minute)
		try := func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
			o, takes := shrink.Outcome{}, time.Hour
			if n := shrink.Faults(p); n == 0 || n == 1 && strings.Contains(string(p.Source()), "power") {
				o, takes = shrink.Outcome{Failed: n == 1, Took: time.Second}, time.Second
			}
			select {
			case <-time.After(takes):
				return o, nil
			case <-ctx.Done():
				return o, ctx.Err()
			}
		}
		r, err := shrink.Shrink(t.Context(), p, found, shrink.Options{Try: try, Parallel: 4, Left: func() time.Duration { return time.Until(deadline) }})
		if err != nil || shrink.Faults(r.Plan) != 1 || r.Failed != 10 || time.Until(deadline) < 0 {
			t.Errorf("%v with %s left; %d of %d runs fail:\n%s", err, time.Until(deadline), r.Failed, r.Tried, r.Plan.Source())
		}
	})
}

func TestShrink_DoesNotWaitForStuckRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, deadline := &bug{needs: []string{"power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}, time.Now().Add(budget)
		try := func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
			if o, _ := b.try(ctx, p); o.Failed {
				return o, nil
			}
			select {
			case <-ctx.Done():
				return shrink.Outcome{}, ctx.Err()
			case <-time.After(budget):
				return shrink.Outcome{Took: budget}, nil
			}
		}
		p, found := failure(t)
		r, err := shrink.Shrink(t.Context(), p, found, shrink.Options{Try: try, Parallel: 1, Left: func() time.Duration { return time.Until(deadline) }})
		if err != nil || shrink.Faults(r.Plan) != 1 || r.Failed != 10 || time.Now().After(deadline) {
			t.Errorf("%v; %v left; %d of %d runs fail:\n%s", err, time.Until(deadline), r.Failed, r.Tried, r.Plan.Source())
		}
	})
}

func TestShrink_CountsFailuresWithOtherCausesApart(t *testing.T) {
	b := &bug{needs: []string{"power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}
	r, err := b.shrink(t.Context(), t, func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		o, err := b.try(ctx, p)
		if o.Failed && b.runs%2 == 0 {
			o.Failed, o.Other = false, "crash"
		}
		return o, err
	})
	if err != nil || r.Failed != 5 || !slices.Equal(r.Others, slices.Repeat([]string{"crash"}, 5)) || r.Tried != 10 {
		t.Errorf("%v; %d of %d runs fail, and others with %q", err, r.Failed, r.Tried, r.Others)
	}
}

func TestShrink_AnnouncesItsMeasurements(t *testing.T) {
	b := &bug{needs: []string{"power"}, chance: 1, random: rand.New(rand.NewPCG(1, 1))}
	p, found := failure(t)
	var began, lengths []int
	_, err := shrink.Shrink(t.Context(), p, found, shrink.Options{
		Try: b.try, Parallel: 1, Left: func() time.Duration { return budget - b.spent },
		Measuring: func(begins bool) {
			if begins {
				began = append(began, b.runs)
			} else {
				lengths = append(lengths, b.runs-began[len(lengths)])
			}
		},
	})
	if err != nil || len(began) == 0 || !slices.Equal(lengths, slices.Repeat([]int{10}, len(began))) {
		t.Errorf("%v; measurements began after %v runs, and had %v", err, began, lengths)
	}
}
