package jepsen

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestJudge_EllesModels judges textbook anomalies by each model, on lists and on registers. Models that a row does not name allow it.
func TestJudge_EllesModels(t *testing.T) {
	const (
		serial   = " conflict-serializable view-serializable 1SR PL-3 session-serializable sequential linearizable PL-SS PL-2.99"
		snapshot = serial + " PL-SI"
		single   = snapshot + " consistent-view PL-2+ parallel-snapshot-isolation forward-consistent-view PL-FCV update-serializable PL-3U"
		causal   = single + " causal-cerone causal prefix"
		starts   = "monotonic-snapshot-read PL-MSR"
		views    = starts + " monotonic-view PL-2L"
		sessions = " session-serializable sequential linearizable PL-SS causal"
	)
	for _, e := range []struct{ name, history, fails, unknown string }{
		{"serial", "0 do txn [[:append 1 1]]; 1 do txn [[:r 1 [1]]]", "", ""},
		{"write skew", "0 do txn [[:r 1 nil] [:append 2 1]]; 1 do txn [[:r 2 nil] [:append 1 1]]", serial + " update-serializable PL-3U", ""},
		{
			"long fork", "0 do txn [[:append 1 1]]; 1 do txn [[:append 2 1]]; 2 do txn [[:r 1 [1]] [:r 2 nil]]; 3 do txn [[:r 2 [1]] [:r 1 nil]]",
			snapshot + " prefix", starts + " forward-consistent-view PL-FCV update-serializable PL-3U",
		},
		{
			"fracture", "0 do txn [[:append 1 1] [:append 2 1]]; 1 do txn [[:r 1 nil] [:r 2 [1]]]",
			causal + " read-atomic update-atomic ROLA", views,
		},
		{
			"vanishing", "0 do txn [[:append 1 1] [:append 2 1]]; 1 do txn [[:r 2 [1]] [:r 1 nil]]",
			causal + " read-atomic update-atomic ROLA monotonic-atomic-view monotonic-view PL-2L", starts,
		},
		{
			"effect before cause", "0 do txn [[:append 1 1]]; 1 do txn [[:r 1 [1]] [:append 2 1]]; 2 do txn [[:r 2 [1]] [:r 1 nil]]",
			causal + " writes-follow-reads", views,
		},
		{"own write", "0 do txn [[:append 1 1]]; 0 do txn [[:r 1 nil]]", sessions + " read-your-writes PRAM", ""},
		{"going back", "0 do txn [[:append 1 1]]; 1 do txn [[:r 1 [1]]]; 1 do txn [[:r 1 nil]]", sessions + " monotonic-reads PRAM", ""},
		{"second write only", "0 do txn [[:append 1 1]]; 0 do txn [[:append 2 1]]; 1 do txn [[:r 2 [1]] [:r 1 nil]]", sessions + " monotonic-writes PRAM", ""},
	} {
		registers := regexp.MustCompile(`\[(\d)\]`).ReplaceAllString(strings.ReplaceAll(e.history, ":append", ":w"), "$1")
		for _, name := range namesOf(modelRules()) {
			want := "pass"
			if slices.Contains(strings.Fields(e.fails), name) {
				want = "fail"
			} else if slices.Contains(strings.Fields(e.unknown), name) {
				want = "unknown"
			}
			for _, c := range []struct{ model, initial, history string }{
				{"list-append", "", e.history}, {"rw-register", "", registers}, {"rw-register", "0", strings.ReplaceAll(registers, "nil", "0")},
			} {
				j, err := Judge(t.Context(), strings.NewReader(file(c.history)), Options{Model: c.model, Initial: c.initial, ConsistencyModels: []string{name}})
				if err != nil {
					t.Fatal(err)
				} else if string(j.Finding.Verdict) != want {
					t.Errorf("%s, %v, %s: want %s, got %s: %s", e.name, c, name, want, j.Finding.Verdict, j.Finding.Summary)
				}
			}
		}
	}
}

func TestJudge_EllesNames(t *testing.T) {
	const (
		lost  = "0 do txn [[:r 1 nil] [:append 1 1]]; 1 do txn [[:r 1 nil] [:append 1 2]]"
		blind = "0 do txn [[:append 1 1]]; 1 do txn [[:r 1 nil] [:append 1 2]]; 2 do txn [[:r 1 [1 2]]]"
		stale = "0 do txn [[:append 1 1]]; 1 do txn [[:r 1 nil]]"
		fork  = "3 do txn [[:w 3 1]]; 4 do txn [[:w 4 1]]; 5 do txn [[:r 3 1] [:r 4 nil]]; 6 do txn [[:r 4 1] [:r 3 nil]]"
		older = "0 do txn [[:w 1 1] [:w 2 1]]; 1 do txn [[:r 1 1] [:w 1 2] [:w 2 2]]; 2 do txn [[:r 1 2] [:r 2 1]]"
	)
	for _, e := range []struct{ model, history, models, anomalies, want string }{
		{"list-append", lost, "read-atomic", "", "pass: 2 committed transactions show nothing that read-atomic forbids"},
		{"list-append", lost, "update-atomic", "", "fail: not update-atomic: lost-update"},
		{"list-append", lost, "[:read-committed]", ":lost-update", "fail: lost-update"},
		{"list-append", lost, "read-committed", "G1 internal G0-realtime predicate-read-miss", "pass"},
		{"list-append", lost, "read-committed", "PL-SI-cycle-exists", "fail"},
		{"list-append", blind, "cursor-stability", "", "fail: not cursor-stability: G-single"},
		{"list-append", stale, "serializable", "G-single-item-process", "pass"},
		{"list-append", stale, "serializable", "G2-item-realtime", "fail: G-single-realtime"},
		{"list-append", stale, "serializable", "G3", `--anomalies "G3": choose from G0, G0-process`},
		{"rw-register", "0 do txn [[:w 1 1] [:w 2 1]]; 1 do txn [[:r 1 1] [:r 2 0]]", "read-atomic", "", "fail: not read-atomic: fractured-read"},
		{"rw-register", fork + "; " + older, "consistent-view", "", "fail: not consistent-view"},
		{"rw-register", older, "read-atomic", "", "fail: not read-atomic: fractured-read: T3 read key 2 as 1, but had to see that T2 wrote 2 to key 2: it read from T2."},
	} {
		o := Options{Model: e.model, ConsistencyModels: []string{e.models}, Anomalies: []string{e.anomalies}}
		if got := outcome(t, strings.NewReader(file(e.history)), o); !strings.HasPrefix(got, e.want) {
			t.Errorf("%s by %s and %s\ngot %s, want %s", e.history, e.models, e.anomalies, got, e.want)
		}
	}
}
