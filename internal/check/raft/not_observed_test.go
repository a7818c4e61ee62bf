package raft

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// TestUnknown: a check that has seen too little does not pass.
func TestUnknown(t *testing.T) {
	for _, tc := range []struct {
		check, what string
		change      func(*check.Run)
	}{
		{"heartbeat-rate", "one node was never scraped", func(r *check.Run) { delete(r.Samples, "n3") }},
		{"heartbeat-rate", "a node does not count", func(r *check.Run) {
			for _, s := range r.Samples["n3"] {
				delete(s.Series, heartbeatsSent+`{peer="n1"}`)
				delete(s.Series, heartbeatsSent+`{peer="n2"}`)
			}
		}},
		{"heartbeat-agreement", "the proxy was never scraped", func(r *check.Run) { r.Proxy = nil }},
		{"heartbeat-agreement", "the proxy does not watch", func(r *check.Run) {
			for _, s := range r.Proxy {
				clear(s.Series)
			}
		}},
		{"heartbeat-agreement", "a node was never scraped", func(r *check.Run) { delete(r.Samples, "n2") }},
		{"election-safety", "a node's events are missing", func(r *check.Run) { delete(r.Events, "n3") }},
		{"vote-once", "no vote", func(r *check.Run) {
			for _, node := range r.Nodes {
				drop(r, node, observe.EventVote)
			}
		}},
		{"commit-rule", "no commit by a leader", func(r *check.Run) {
			drop(r, "n1", observe.EventCommit)
			drop(r, "n2", observe.EventCommit)
		}},
		{"log-matching", "a node's events are missing", func(r *check.Run) { delete(r.Events, "n3") }},
		{"leader-completeness", "no leader", func(r *check.Run) {
			drop(r, "n1", observe.EventRole)
			drop(r, "n2", observe.EventRole)
		}},
		{"state-machine-safety", "nothing applied", func(r *check.Run) {
			for _, node := range r.Nodes {
				drop(r, node, observe.EventApply)
			}
		}},
		{"stale-leader", "a node's events are missing", func(r *check.Run) { delete(r.Events, "n3") }},
		{"linearizability", "nothing answered", func(r *check.Run) { r.History = nil }},
		{"durability", "no final read of a key", func(r *check.Run) { r.History = r.History[:8] }},
		{"durability", "no final logs", func(r *check.Run) { r.Logs = nil }},
		{"durability", "too few final logs", func(r *check.Run) { delete(r.Logs, "n1"); delete(r.Logs, "n3") }},
		{"exactly-once", "no final read", func(r *check.Run) { r.History = r.History[:8] }},
		{"witness", "it was not asked", func(r *check.Run) { r.Witness = nil }},
		{"witness", "it saw nothing", func(r *check.Run) { r.Witness.Links = nil }},
		{"witness-agreement", "it was not asked", func(r *check.Run) { r.Witness = nil }},
		{"witness-agreement", "it saw no vote", func(r *check.Run) { r.Witness.Clusters = nil }},
		{"witness-agreement", "a node's events are missing", func(r *check.Run) { r.Events["n2"], r.Witness.Clusters = nil, r.Witness.Clusters[:0] }},
		{"traffic-agreement", "it was not asked", func(r *check.Run) { r.Witness = nil }},
		{"traffic-agreement", "all links corrupted", func(r *check.Run) {
			for _, node := range r.Nodes {
				r.Proxy[len(r.Proxy)-1].Series[observe.Key("chaosproxy_frames_affected_total", "action", "corrupt", "link", "n0->"+node)] = 1
			}
		}},
		{"load", "too few operations", func(r *check.Run) { r.Expect.MinOKTotal = 50 }},
		{"load", "too few of a kind", func(r *check.Run) { r.Expect.MinOK[load.Put] = 2 }},
		{"load", "a kind that never succeeded", func(r *check.Run) {
			r.History[5].Outcome = load.Failed
		}},
		{"load", "a fault without effect", func(r *check.Run) { r.Faults[0].Effect = nil }},
	} {
		t.Run(tc.check+"/"+tc.what, func(t *testing.T) {
			run := soundRun()
			tc.change(run)
			if f := judgeOf(t, tc.check)(t.Context(), run); f.Verdict != check.Unknown || f.Summary == "" {
				t.Errorf("finding: %s", checktest.Show(f))
			}
		})
	}
}

func TestBreach_NamesWhatWhenAndUnderWhichFault(t *testing.T) {
	run := soundRun()
	become(run, "n3", 2, observe.RoleLeader)
	run.Faults = append(run.Faults, check.Fault{Name: "p1", Kind: check.FaultPartition, Target: "minority", Nodes: []string{"n3"}, From: 12 * second})
	f := judgeOf(t, "election-safety")(t.Context(), run)
	for _, want := range []string{"+13.000s", "n3 won the election of term 2", "n2 had already won it at +9.000s", "during partition p1 of minority (n3)"} {
		if !strings.Contains(f.Summary, want) {
			t.Errorf("%q is missing in %q", want, f.Summary)
		}
	}
	if f.Node != "n3" || f.When != 13*second {
		t.Errorf("node %s, when %d", f.Node, f.When)
	}
}
