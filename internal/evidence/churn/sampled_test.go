package churn

import (
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"whitewater/internal/evidence/observe"
)

// world is a cluster of three nodes whose true churn is known.
type world struct {
	now     int64
	term    uint64
	nodes   map[string]*reading
	truth   Meter
	sampled sampledMeter
}

func newWorld() *world {
	w := &world{now: 1, nodes: map[string]*reading{}}
	for _, name := range []string{"n1", "n2", "n3"} {
		w.nodes[name] = &reading{Sighting: Sighting{Node: name}, process: 1, members: []string{"n1", "n2", "n3"}}
	}
	w.elect("n1")
	w.scrape()
	w.sampled.begin(w.now)
	return w
}

// campaign begins a term, which all running nodes learn of.
func (w *world) campaign() {
	w.term++
	for _, n := range w.nodes {
		if !n.isGone {
			n.Term, n.Leads, n.leader = w.term, false, ""
			w.truth.See(Sighting{At: w.now, Node: n.Node, Term: w.term})
		}
	}
}

func (w *world) elect(name string) {
	w.campaign()
	winner := w.nodes[name]
	winner.Leads, winner.Won = true, w.term
	winner.wins++
	for _, n := range w.nodes {
		if !n.isGone {
			n.leader = name
		}
	}
	w.truth.See(leads(w.now, name, w.term))
}

func (w *world) kill(name string) {
	n := w.nodes[name]
	*n = reading{Sighting: Sighting{Node: name, Term: n.Term}, process: n.process + 1, members: n.members, isGone: true}
	w.truth.See(Sighting{At: w.now, Node: name})
}

func (w *world) scrape() {
	for _, name := range slices.Sorted(maps.Keys(w.nodes)) {
		r := *w.nodes[name]
		if r.isGone {
			r = reading{Sighting: Sighting{Node: name}, isGone: true}
		}
		r.At = w.now
		w.sampled.see(r)
	}
}

func (w *world) wait(d time.Duration) { w.now += int64(d) }

func TestSampled_CountsWinsThatNoSampleSaw(t *testing.T) {
	w := newWorld()
	for i := range 30 {
		w.wait(20 * time.Millisecond)
		w.elect([]string{"n2", "n3", "n1"}[i%3])
		if i%10 == 9 {
			w.scrape()
		}
	}
	if got, want := w.sampled.churn(w.now).String(), "30 leader changes, at most 0.2 s without a leader"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestSampled_BoundsWhatAKilledNodeMayHaveWon(t *testing.T) {
	w := newWorld()
	w.wait(100 * time.Millisecond)
	w.elect("n2")
	w.kill("n2")
	w.campaign()
	for range 5 {
		w.wait(200 * time.Millisecond)
		w.scrape()
	}
	w.wait(200 * time.Millisecond)
	w.elect("n3")
	w.scrape()
	want := "at least 1 leader change, at most 2 elections without a winner, 0.8 to 1.3 s without a leader"
	if got := w.sampled.churn(w.now).String(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// answer gives the meter the sample of a node that follows n1 in term 1. Its scrape ends now.
func (w *world) answer(name string, took, contactAge time.Duration) {
	role := "follower"
	series := map[string]float64{termMetric: 1, contactMetric: contactAge.Seconds(), observe.Key(leaderMetric, "leader", "n1"): 1}
	if name == "n1" {
		role = observe.RoleLeader
		series[lastWonMetric] = 1
		series[observe.Key(electionsMetric, "kind", "vote", "outcome", "won")] = 1
	}
	series[observe.Key(roleMetric, "role", role)] = 1
	w.sampled.see(readingOf(observe.Sample{Node: name, Start: 1, Mono: w.now - int64(took), ScrapeDuration: took, Series: series}))
}

func TestSampled_BoundsAFreezeThatEndsBeforeTheTimeout(t *testing.T) {
	w := newWorld()
	w.wait(200 * time.Millisecond)
	w.answer("n1", time.Millisecond, 0)
	if got, want := w.sampled.churn(w.now).String(), "0 leader changes"; got != want {
		t.Errorf("before the freeze: %q, want %q", got, want)
	}
	w.wait(900 * time.Millisecond)
	w.answer("n1", 700*time.Millisecond, 0)
	if got, want := w.sampled.churn(w.now).String(), "0 leader changes, at most 0.9 s without a leader"; got != want {
		t.Errorf("after the freeze: %q, want %q", got, want)
	}
}

func TestSampled_AsksTheFollowersOfALeaderThatDoesNotAnswer(t *testing.T) {
	for want, isFrozen := range map[string]bool{"at most 2.2 s": false, "1.8 to 2.2 s": true} {
		w := newWorld()
		began := w.now
		for range 10 {
			w.wait(200 * time.Millisecond)
			w.sampled.see(reading{Sighting: Sighting{At: w.now, Node: "n1"}, isGone: true})
			contactAge := 50 * time.Millisecond
			if isFrozen {
				contactAge = time.Duration(w.now - began)
			}
			w.answer("n2", 0, contactAge)
		}
		w.wait(200 * time.Millisecond)
		w.answer("n1", 0, 0)
		if got := w.sampled.churn(w.now).LeaderlessText(); got != want {
			t.Errorf("frozen: %v: %q, want %q", isFrozen, got, want)
		}
	}
}

// Whenever the nodes are scraped, the truth lies within the bounds. Counts that are not marked as bounds are exact.
func TestSampled_AgreesWithTheEvents(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld()
		hasKills := rapid.Bool().Draw(t, "kills")
		for range rapid.IntRange(0, 40).Draw(t, "steps") {
			w.now += rapid.Int64Range(1, 9).Draw(t, "wait")
			name := rapid.SampledFrom([]string{"n1", "n2", "n3"}).Draw(t, "node")
			step := rapid.SampledFrom([]string{"elect", "split", "kill", "scrape"}).Draw(t, "step")
			switch {
			case step == "scrape":
				w.scrape()
			case w.nodes[name].isGone:
				w.nodes[name].isGone = false
			case step == "elect":
				w.elect(name)
			case step == "split":
				w.campaign()
			case hasKills && !w.nodes["n1"].isGone && !w.nodes["n2"].isGone && !w.nodes["n3"].isGone:
				w.kill(name)
			}
		}
		w.now++
		w.scrape()
		got, truth := *w.sampled.churn(w.now), *w.truth.Churn(w.now)
		if got.Elections() != truth.Elections() || got.LeaderChanges > truth.LeaderChanges {
			t.Errorf("%#v, but the events have %#v", got, truth)
		}
		if !got.MayLackWinners && got.LeaderChanges != truth.LeaderChanges {
			t.Errorf("%#v is stated as a fact, but the events have %#v", got, truth)
		}
		if got.MayLackWinners && !hasKills {
			t.Errorf("%#v is only a bound, although no counter was lost", got)
		}
		if truth.Leaderless > got.LeaderlessAtMost {
			t.Errorf("%#v, but the events have a longer time without a leader: %#v", got, truth)
		}
		if truth.Leaderless < got.Leaderless && !got.MayLackWinners {
			t.Errorf("%#v, but the events have a shorter time without a leader: %#v", got, truth)
		}
	})
}
