package churn

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func leads(at int64, node string, term uint64) Sighting {
	return Sighting{At: at, Node: node, Term: term, Leads: true}
}

func TestMeter(t *testing.T) {
	const end = 100
	for name, c := range map[string]struct {
		seen []Sighting
		want Churn
	}{
		"the first leader is no churn, nor what came before it": {
			[]Sighting{{At: 1, Node: "n1", Term: 2}, leads(30, "n1", 3)}, Churn{},
		},
		"split votes after a kill": {
			[]Sighting{leads(0, "n1", 1), {At: 10, Node: "n1"}, {At: 12, Node: "n2", Term: 2}, {At: 20, Node: "n3", Term: 3}, leads(35, "n2", 4)},
			Churn{LeaderChanges: 1, WithoutWinner: 2, Leaderless: 25},
		},
		"the same node wins again": {
			[]Sighting{leads(0, "n1", 1), {At: 10, Node: "n1", Term: 1}, leads(14, "n1", 2)}, Churn{LeaderChanges: 1, Leaderless: 4},
		},
		"a leader that is cut off overlaps with its successor": {
			[]Sighting{leads(0, "n1", 1), leads(10, "n2", 2), {At: 50, Node: "n1", Term: 2}}, Churn{LeaderChanges: 1},
		},
		"a frozen leader goes on in its term": {
			[]Sighting{leads(0, "n1", 1), {At: 10, Node: "n1"}, leads(17, "n1", 1)}, Churn{Leaderless: 7},
		},
		"only a follower tells of a winner": {
			[]Sighting{leads(0, "n1", 1), {At: 10, Node: "n3", Term: 2, Won: 2}}, Churn{LeaderChanges: 1},
		},
		"no leader until the end": {
			[]Sighting{leads(0, "n1", 1), {At: 10, Node: "n1", Term: 2}}, Churn{WithoutWinner: 1, Leaderless: end - 10},
		},
	} {
		var m Meter
		for _, s := range c.seen {
			m.See(s)
		}
		if got := m.Churn(end); got == nil || *got != c.want {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}

func TestMeter_BeginsInARunningCluster(t *testing.T) {
	var m Meter
	m.See(Sighting{At: 1, Node: "n1", Term: 7, Won: 6})
	if got := m.Churn(2); got != nil {
		t.Errorf("before Begin: %+v", got)
	}
	m.Begin(10)
	m.See(leads(40, "n1", 9))
	if got, want := *m.Churn(50), (Churn{LeaderChanges: 1, WithoutWinner: 1, Leaderless: 30}); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
}

// The longest time without a leader is the longest gap between the reigns, and each term after the first is counted once.
func TestMeter_AgreesWithItsReigns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var m Meter
		m.See(leads(0, "n1", 1))
		now, term := int64(0), uint64(1)
		for range rapid.IntRange(0, 30).Draw(t, "sightings") {
			now += rapid.Int64Range(0, 5).Draw(t, "wait")
			term += rapid.Uint64Range(0, 2).Draw(t, "terms")
			m.See(Sighting{At: now, Node: rapid.SampledFrom([]string{"n1", "n2"}).Draw(t, "node"), Term: term, Leads: rapid.Bool().Draw(t, "leads")})
		}
		var want Churn
		var terms []uint64
		ledUntil := int64(0)
		for _, r := range m.Reigns(now) {
			want.Leaderless = max(want.Leaderless, time.Duration(r.From-ledUntil))
			ledUntil = max(ledUntil, r.To)
			terms = append(terms, r.Term)
		}
		want.Leaderless = max(want.Leaderless, time.Duration(now-ledUntil))
		want.LeaderChanges = len(slices.Compact(terms)) - 1
		want.WithoutWinner = int(term) - 1 - want.LeaderChanges
		if got := *m.Churn(now); got != want {
			t.Errorf("%+v, want %+v", got, want)
		}
	})
}
