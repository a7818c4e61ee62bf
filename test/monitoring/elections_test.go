package monitoring_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// panelExpr returns the query of a panel of Elections, for a step and a range in seconds.
func panelExpr(t *testing.T, title string, step, chosen int) string {
	t.Helper()
	queries := readDashboards(t)
	i := slices.IndexFunc(queries, func(q query) bool { return q.dashboard == "elections.json" && q.title == title })
	if i < 0 {
		t.Fatalf("no panel %q", title)
	}
	times := strings.NewReplacer("$__interval", fmt.Sprint(step, "s"), "$__range", fmt.Sprint(chosen, "s"))
	return substitute(times.Replace(queries[i].expr), "c", []string{"n1", "n2"})
}

func TestElectionsAreCountedOnce(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("runs promtool")
	}
	cases := []struct {
		name, n1, n2 string // the term at each scrape
		from, want   int    // the chosen time lasts from this scrape to scrape 20
	}{
		{"none", "7x20", "7x20", 0, 0},
		{"several between two scrapes", "7 7 10 10 16x16", "7 7 9 10 16x16", 0, 9},
		{"some before the chosen time", "1 5 5 5 5 5 6x14", "1 5 5 5 5 5 6x14", 4, 1},
		{"all nodes restart twice", "3 3 stale _x8 4 stale 5x7", "3 3 stale _x8 4 stale 5x7", 0, 2},
		{"all are down at the beginning", "3 3 stale _x8 4x9", "3 3 stale _x8 4x9", 8, 1},
		{"a node catches up", "9x20", "2 2 2 9x17", 0, 0},
		{"the highest term misses a scrape", "9 9 stale 9x17", "8x20", 0, 0},
		{"a new cluster of the same name", "8 8 9 9 0 0 1 2x13", "8 8 9 9 0 0 1 2x13", 0, 3},
	}
	atEachInterval(t, func(t *testing.T, seconds int) {
		var tests []replay
		for _, c := range cases {
			r := replay{Name: c.name, Interval: fmt.Sprint(seconds, "s")}
			r.add(`raft_term{cluster="c",node="n1"}`, []string{c.n1})
			r.add(`raft_term{cluster="c",node="n2"}`, []string{c.n2})
			for _, step := range []int{seconds, 2 * seconds} {
				r.expect(true, 20*seconds, fmt.Sprintf("%s == %d", panelExpr(t, "Elections", step, (20-c.from)*seconds), c.want))
			}
			tests = append(tests, r)
		}
		runReplays(t, append(tests, attemptsAcrossRestart(t, seconds)))
	})
}

func TestChurnPanels(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("runs promtool")
	}
	// One node stands for the cluster. The chosen time is from scrape 0 to scrape 12.
	cases := []struct {
		name                              string
		up, start, term, won, wins, leads string
		changes, withoutWinner, scrapes   int
	}{
		{"the first election", "1x12", "1x12", "0 1 2 2x9", "0 0 0 2x9", "0 0 0 1x9", "0 0 0 1x9", 0, 0, 0},
		{"split votes", "1x12", "1x12", "1 1 2 3 4 4x7", "1 1 1 1 1 4x7", "1 1 1 1 1 2x7", "1 1 0 0 0 1x7", 1, 2, 3},
		{"all are down", "1 1 0 0 0 0 1x6", "1 1 stale _x3 9x6", "1 1 stale _x3 2x6", "1 1 stale _x3 2x6", "1 1 stale _x3 1x6", "1 1 stale _x3 1x6", 1, 0, 4},
		{"the scenario runs again", "1 1 stale _x3 1x6", "1 1 stale _x3 9x6", "1 1 stale _x3 1x6", "1 1 stale _x3 1x6", "1 1 stale _x3 1x6", "1 1 stale _x3 1x6", 0, 0, 0},
	}
	atEachInterval(t, func(t *testing.T, seconds int) {
		var tests []replay
		for _, c := range cases {
			r := replay{Name: c.name, Interval: fmt.Sprint(seconds, "s")}
			for name, values := range map[string]string{
				`up{`: c.up, `process_start_time_seconds{`: c.start, `raft_term{`: c.term, `raft_last_won_term{`: c.won, `raft_last_log_index{`: c.won,
				`raft_elections_finished_total{kind="vote",outcome="won",`: c.wins, `raft_role{role="leader",`: c.leads,
			} {
				r.add(name+`cluster="c",job="raft",node="n1"}`, []string{values})
			}
			for title, want := range map[string]int{
				"Leader changes": c.changes, "Elections without a winner": c.withoutWinner, "Longest time without a leader": c.scrapes * seconds,
			} {
				r.expect(true, 12*seconds, fmt.Sprintf("(%s) == %d", panelExpr(t, title, seconds, 12*seconds), want))
			}
			r.expect(true, 30*seconds, "vector(1)") // so that promtool loads all samples
			tests = append(tests, r)
		}
		runReplays(t, append(tests, winsThatAreScrapedLate(t, seconds)))
	})
}

// winsThatAreScrapedLate has n2 win the terms 2 and 4, and n1 the terms 3 and 5. The last win of n2 shows a scrape later than that of n1.
func winsThatAreScrapedLate(t *testing.T, seconds int) replay {
	t.Helper()
	r := replay{Name: "the nodes are scraped at different times", Interval: fmt.Sprint(seconds, "s")}
	for name, byNode := range map[string][2]string{
		`up{`:                         {"1x12", "1x12"},
		`process_start_time_seconds{`: {"1x12", "1x12"},
		`raft_last_log_index{`:        {"1 1 1 5x9", "1 1 1 2 5x8"},
		`raft_term{`:                  {"1 1 1 5x9", "1 1 1 2 5x8"},
		`raft_last_won_term{`:         {"1 1 1 5x9", "0 0 0 2 4x8"},
		`raft_elections_finished_total{kind="vote",outcome="won",`: {"1 1 1 3x9", "0 0 0 1 2x8"},
	} {
		r.add(name+`cluster="c",job="raft",node="n1"}`, byNode[:1])
		r.add(name+`cluster="c",job="raft",node="n2"}`, byNode[1:])
	}
	for title, want := range map[string]int{"Leader changes": 4, "Elections without a winner": 0} {
		r.expect(true, 12*seconds, fmt.Sprintf("(%s) == %d", panelExpr(t, title, seconds, 12*seconds), want))
	}
	r.expect(true, 30*seconds, "vector(1)") // so that promtool loads all samples
	return r
}

// attemptsAcrossRestart has two attempts before a restart and two after it. One vote is scraped later than its pre-vote.
func attemptsAcrossRestart(t *testing.T, seconds int) replay {
	t.Helper()
	r := replay{Name: "the bars add up", Interval: fmt.Sprint(seconds, "s")}
	r.add(`process_start_time_seconds{cluster="c",job="raft",node="n1"}`, []string{"1 1 1 1 stale 9x15"})
	r.add(`raft_elections_started_total{cluster="c",node="n1",reason="timeout",kind="pre_vote"}`, []string{"0 1 1 2 stale 2x15"})
	r.add(`raft_elections_started_total{cluster="c",node="n1",reason="timeout",kind="vote"}`, []string{"0 0 1 2 stale 1x15"})
	bars := panelExpr(t, "Elections started", seconds, 20*seconds)
	r.expect(true, 20*seconds, fmt.Sprintf("sum_over_time((%s)[1h:%ds]) == 4", bars, seconds))
	return r
}
