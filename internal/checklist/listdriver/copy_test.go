package listdriver

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/campaign/listed"
)

func TestCopy_GetsOnlyAsManyAttemptsAtOnceAsAreQuick(t *testing.T) {
	for oneTest, want := range map[time.Duration]int{600 * time.Millisecond: 6, 4 * time.Second: 1} {
		items := lostReplies(10)
		for n := range items {
			items[n].Picks = [][]listed.Pick{{{Test: "total", Nth: 1, InSuite: 1}}}
		}
		o := optionsOf(t)
		o.Copies = 1
		w := newWorld(t, o, items, nil)
		w.terms.Timing.OneTest = oneTest
		w.step()
		w.step()
		if got := len(w.running[0].copy.round) - 1; got != want {
			t.Errorf("with tests of %v, it gets %d, want %d", oneTest, got, want)
		}
	}
}

func TestCopy_ASeriesMeetsTheSuiteIfOneTestIsTooSlow(t *testing.T) {
	type suite struct{ tests, requests int }
	for s, want := range map[suite][]string{{2, 20}: {""}, {2, 1}: {"total", ""}, {50, 500}: {"total", ""}} {
		series := lostAt(0)
		series.PerPass = s.requests
		series.Kind, series.IsOptional = listed.Series, true
		series.Aim.Times = 32
		series.Picks = [][]listed.Pick{{{Test: "total", Nth: 1, InSuite: 1}}}
		o := optionsOf(t)
		o.TestsPerSuite = s.tests
		w := newWorld(t, o, []listed.Fault{series}, nil)
		w.traitOf = func(one *try) trait { return map[string]trait{"total": missed}[one.Test] }
		w.finish().want(listed.Survived)
		var got []string
		for _, one := range w.made {
			got = append(got, one.Test)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with %+v, it meets %q, want %q", s, got, want)
		}
	}
}
