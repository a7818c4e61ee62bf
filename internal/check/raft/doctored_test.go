package raft

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/load"
)

// TestDoctoredRunsFail changes one thing in a sound run and expects that the check fails. Every check must have such a run.
func TestDoctoredRunsFail(t *testing.T) {
	tested := map[string]bool{"load": true} // load never fails
	for _, runs := range []struct {
		sound    func() *check.Run
		doctored map[string]map[string]func(*check.Run)
	}{
		{soundRun, doctored()},
		{compactedRun, compactedDoctored()},
		{changedRun, changedDoctored()},
	} {
		for name, changes := range runs.doctored {
			for what, change := range changes {
				tested[name] = true
				t.Run(name+"/"+what, func(t *testing.T) {
					run := runs.sound()
					change(run)
					f := judgeOf(t, name)(t.Context(), run)
					if f.Verdict != check.Fail || f.Summary == "" || len(f.Evidence) < 2 || f.Check != name {
						t.Errorf("finding: %s", checktest.Show(f))
					}
				})
			}
		}
	}
	for _, c := range all() {
		if !tested[c.Name] {
			t.Errorf("%s has no doctored run", c.Name)
		}
	}
}

// doctored returns changes to the sound run that break a rule, by the check that must fail.
func doctored() map[string]map[string]func(*check.Run) {
	return map[string]map[string]func(*check.Run){
		"heartbeat-rate": {
			"a burst of twelve in 200 ms": func(r *check.Run) { add(r, "n2", 60, heartbeatsSent+`{peer="n3"}`, 12) },
			"thirteen in the first second of a process": func(r *check.Run) {
				first := map[string]bool{}
				for _, s := range r.Samples["n1"] {
					if s.Err == "" && s.Start == 110 && !first["n1"] {
						first["n1"] = true
						s.Series[heartbeatsSent+`{peer="n3"}`] = 13
					}
				}
			},
		},
		"heartbeat-agreement": {
			"the node counts too few":  func(r *check.Run) { add(r, "n2", 0, heartbeatsSent+`{peer="n3"}`, -20) },
			"the node counts too many": func(r *check.Run) { add(r, "n2", 0, heartbeatsSent+`{peer="n3"}`, 20) },
			"the witness saw more": func(r *check.Run) {
				l := r.Witness.Links["n2->n3"]
				l.Heartbeats += 20
				r.Witness.Links["n2->n3"] = l
			},
			"the witness saw fewer":              func(r *check.Run) { delete(r.Witness.Links, "n2->n3") },
			"the killed process counted too few": func(r *check.Run) { addWhere(r, "n1", 100, heartbeatsSent+`{peer="n3"}`, -20) },
		},
		"commit-progress": {
			"no write succeeds for eight seconds": func(r *check.Run) {
				vain := checktest.OK(20, "c3", load.Put, "r1", 12.3, 19.5)
				vain.Outcome, vain.Return, vain.Input = load.Unknown, load.Forever, "v9"
				r.History = append(r.History, vain)
			},
			"no session can be opened": func(r *check.Run) {
				vain := checktest.OK(20, "c3", load.Put, "r1", 12.3, 19.5)
				vain.Outcome, vain.Attempts = load.Failed, nil
				r.History = append(r.History, vain)
			},
		},
		"commit-monotonic": {
			"a sample is lower than the one before": func(r *check.Run) { set(r, "n3", 60, "raft_commit_index", 9) },
			"an entry is committed twice":           func(r *check.Run) { repeat(r, "n3", observe.EventCommit) },
		},
		"applied-behind-commit": {
			"a sample shows it":                        func(r *check.Run) { add(r, "n3", 40, "raft_applied_index", 1) },
			"the commit index is above the last index": func(r *check.Run) { set(r, "n3", 70, "raft_last_log_index", 5) },
			"applied without a commit":                 func(r *check.Run) { drop(r, "n2", observe.EventCommit) },
		},
		"election-safety": {
			"two winners by events":  func(r *check.Run) { become(r, "n3", 2, observe.RoleLeader) },
			"two winners by samples": func(r *check.Run) { set(r, "n3", 70, "raft_last_won_term", 2) },
			"one node wins a term twice": func(r *check.Run) {
				r.Events["n1"][len(r.Events["n1"])-1] = observe.Event{
					Seq: 10, Inc: "n1-2", Mono: 19 * second, Node: "n1", Term: 1, Event: observe.EventRole, Role: observe.RoleLeader,
				}
			},
		},
		"vote-once": {
			"two candidates": func(r *check.Run) { votes(r, "n3", 2, "n1") },
			"two candidates, one before and one after a restart": func(r *check.Run) { votes(r, "n1", 1, "n3") },
			"a restart forgets the vote":                         func(r *check.Run) { edit(r, "n1", observe.EventStart, func(e *observe.Event) { e.VotedFor = "" }) },
		},
		"term-monotonic": {
			"over a restart": func(r *check.Run) { edit(r, "n1", observe.EventStart, func(e *observe.Event) { e.Term = 0 }) },
			"by events":      func(r *check.Run) { edit(r, "n2", observe.EventRole, func(e *observe.Event) { e.Term = 5 - e.Term }) },
			"by samples":     func(r *check.Run) { set(r, "n3", 70, "raft_term", 1) },
		},
		"commit-rule": {
			"an entry of an earlier term is committed by counting": func(r *check.Run) {
				edit(r, "n2", observe.EventCommit, func(e *observe.Event) {
					if e.Role == observe.RoleLeader {
						e.Entries[len(e.Entries)-1][0] = 1
					}
				})
			},
		},
		"log-matching": {
			"another entry": func(r *check.Run) {
				edit(r, "n3", observe.EventAppend, func(e *observe.Event) { e.Entries[0][1] += 100 })
			},
			"in the final logs":          func(r *check.Run) { r.Logs["n2"].Entries[4].Checksum++ },
			"another entry before it":    func(r *check.Run) { r.Logs["n2"].Entries[3] = check.LogEntry{Index: 4, Term: 1, Checksum: 77} },
			"terms decrease along a log": func(r *check.Run) { r.Logs["n2"].Entries[3] = check.LogEntry{Index: 4, Term: 3, Checksum: 77} },
			"a leader truncates its own log": func(r *check.Run) {
				insert(r, "n2", 13, observe.Event{Event: observe.EventTruncate, Term: 2, From: 6})
			},
			"a final log with a gap": func(r *check.Run) { r.Logs["n2"].Entries[4].Index = 6 },
		},
		"leader-completeness": {
			"a short log": func(r *check.Run) {
				keep(r, "n2", func(e observe.Event) bool { return e.Event != observe.EventAppend || e.First != 2 })
			},
			"another entry": func(r *check.Run) {
				edit(r, "n2", observe.EventAppend, func(e *observe.Event) {
					if e.First == 2 {
						e.Entries[1][1] = 99
					}
				})
			},
		},
		"state-machine-safety": {
			"another entry applied": func(r *check.Run) {
				edit(r, "n3", observe.EventApply, func(e *observe.Event) { e.Entries[0][1] += 100 })
			},
			"an entry is skipped": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Event != observe.EventApply || e.First != 2 })
			},
			"a later process applies another entry": func(r *check.Run) {
				edit(r, "n1", observe.EventApply, func(e *observe.Event) {
					if e.Inc == "n1-2" {
						e.Entries[0][1] = 99
					}
				})
			},
		},
		"membership": {
			"elected by one vote": func(r *check.Run) {
				drop(r, "n1", observe.EventVote)
				drop(r, "n3", observe.EventVote)
			},
			"committed with a single copy": func(r *check.Run) { drop(r, "n1", observe.EventAppend); drop(r, "n3", observe.EventAppend) },
			"other voters": func(r *check.Run) {
				edit(r, "n3", observe.EventConfiguration, func(e *observe.Event) { e.Members = parseMembers("n1 n2 n3 n4").members })
			},
		},
		"stale-leader": {
			"an old leader never steps down": func(r *check.Run) {
				r.Faults = nil
				r.Events["n1"] = r.Events["n1"][:13]
				for i := range r.Samples["n1"] {
					s := &r.Samples["n1"][i]
					s.Err, s.Start = "", 100
					s.Series = map[string]float64{observe.Key("raft_role", "role", observe.RoleLeader): 1, "raft_term": 1}
				}
			},
			"an old leader steps down too late": func(r *check.Run) {
				r.Faults = nil
				r.Events["n1"] = r.Events["n1"][:13]
				insert(r, "n1", 15, observe.Event{Event: observe.EventRole, Role: "follower", Term: 2})
			},
		},
		"responses": {
			"a response lacks a field": func(r *check.Run) {
				r.History[3].Attempts = []load.Attempt{{Node: "n2", Outcome: load.Unknown, Invalid: true, Err: "the response has no value"}}
			},
		},
		"linearizability": {
			"a stale read":                                 func(r *check.Run) { r.History[7] = checktest.ReadOf(r.History[7], "v1", 2) },
			"a lost write":                                 func(r *check.Run) { r.History[3] = checktest.ReadOf(r.History[3], "", 0) },
			"a value that no client wrote":                 func(r *check.Run) { r.History[7] = checktest.ReadOf(r.History[7], "v7", 5) },
			"a read returns a failed write":                func(r *check.Run) { r.History[5].Outcome = load.Failed },
			"a revision decreases":                         func(r *check.Run) { r.History[6].Revision = 2 },
			"a swap although the revision was another one": func(r *check.Run) { r.History[5].Expect = 1 },
			"a swap refused although the revision was right": func(r *check.Run) {
				r.History[5].Swapped, r.History[5].Revision = false, 2
				r.History[7] = checktest.ReadOf(r.History[7], "v1", 2)
			},
			"a read of a value that was written later": func(r *check.Run) {
				r.History[4] = checktest.ReadOf(checktest.OK(5, "c2", load.Get, "r0", 3.2, 3.3), "v2", 5)
			},
			"a deletion of a key that did not exist": func(r *check.Run) {
				gone := checktest.Wrote(checktest.OK(21, "c3", load.Delete, "r9", 13, 13.1), "", 7, 2)
				gone.Found = true
				r.History = append(r.History, gone)
			},
		},
		"durability": {
			"an old value at the end":       func(r *check.Run) { r.History[7] = checktest.ReadOf(r.History[7], "v1", 2) },
			"the key is missing at the end": func(r *check.Run) { r.History[7] = checktest.ReadOf(r.History[7], "", 0) },
			"a majority lacks the entry":    func(r *check.Run) { cutLogs(r, 5, "n1", "n3") },
			"the entry has another term":    func(r *check.Run) { r.Logs["n1"].Entries[5].Term, r.Logs["n3"].Entries[5].Term = 1, 1 },
			"a restart recovers fewer entries": func(r *check.Run) {
				edit(r, "n1", observe.EventStart, func(e *observe.Event) { e.Last = min(e.Last, 2) })
			},
			"a restart recovers another entry": func(r *check.Run) {
				edit(r, "n1", observe.EventStart, func(e *observe.Event) { e.LastTerm = 7 })
			},
		},
		"exactly-once": {
			"a token twice":                   func(r *check.Run) { r.History[8] = checktest.ReadOf(r.History[8], "t1;t2;t1;", 6) },
			"a token missing":                 func(r *check.Run) { r.History[8] = checktest.ReadOf(r.History[8], "t2;", 6) },
			"a token that no client appended": func(r *check.Run) { r.History[3] = checktest.ReadOf(r.History[3], "t1;t9;", 3) },
			"a refused token":                 func(r *check.Run) { r.History[6].Outcome = load.Failed },
			"two writes have the same entry":  func(r *check.Run) { r.History[6].Index = 5 },
		},
		"witness": {
			"it found a violation": func(r *check.Run) {
				s := &witness.Sighting{Mono: 9 * second, Link: "n2->n3", Connection: 1, Method: "Raft.RequestVote", Kind: "response"}
				r.Witness.Violations[witness.RuleOneVote] = 1
				r.Witness.Findings = []witness.Finding{{Rule: witness.RuleOneVote, Node: "n3", Summary: "n3 voted twice", Message: s, Earlier: s}}
			},
		},
		"witness-agreement": {
			"a vote without an event": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Event != observe.EventVote || e.Term != 2 })
			},
			"a vote for another one": func(r *check.Run) { edit(r, "n2", observe.EventVote, func(e *observe.Event) { e.Candidate = "n3" }) },
			"a leader without an event": func(r *check.Run) {
				keep(r, "n2", func(e observe.Event) bool { return e.Role != observe.RoleLeader || e.Event != observe.EventRole })
			},
			"a leader of another term": func(r *check.Run) { r.Witness.Clusters[0].Leaders[1].Term = 3 },
		},
		"traffic-agreement": {
			"heartbeats that bypassed the proxy": func(r *check.Run) { add(r, "n3", 0, "raft_heartbeats_received_total", 40) },
			"AppendEntries that bypassed the proxy": func(r *check.Run) {
				add(r, "n3", 0, `raft_append_entries_received_total{result="stale"}`, 40)
			},
			"vote requests that no node sent": func(r *check.Run) { add(r, "n3", 0, `raft_votes_total{kind="vote",decision="granted"}`, 3) },
		},
	}
}
