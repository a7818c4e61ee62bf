package raft

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// compactedRun is the sound run with another end. n1 is down until 14 s. Meanwhile n2 and n3 take snapshots up to entry 6,
// and their logs then begin with entry 6. n1 installs the snapshot of n2. After entry 7, n3 restarts from its snapshot, and
// entry 8 follows.
//
//	index   …  6           7           8
//	entry      append t2;  put r0=v3   append t3;
func compactedRun() *check.Run {
	run := soundRun()
	run.Faults[0].To = 14 * second
	run.Faults = append(run.Faults, check.Fault{Name: "stop", Kind: check.FaultRestart, Target: "n3", From: 16 * second, To: 17 * second})
	compactedEvents(run)
	run.Logs["n1"] = logOf(7, m(2, 7), m(2, 8))
	for _, node := range []string{"n2", "n3"} {
		run.Logs[node] = logOf(6, m(2, 6), m(2, 7), m(2, 8))
	}
	for _, node := range run.Nodes {
		for i := range run.Samples[node] {
			compactedSample(run, node, &run.Samples[node][i])
		}
	}
	put, token := checktest.Wrote(checktest.OK(11, "c1", load.Put, "r0", 14.9, 15.1), "v3", 7, 2), checktest.Wrote(checktest.OK(12, "c2", load.Append, "a0", 17.9, 18.1), "t3;", 8, 2)
	run.History[7], run.History[8] = checktest.ReadOf(run.History[7], "v3", 7), checktest.ReadOf(run.History[8], "t1;t2;t3;", 8)
	run.History = append(run.History, put, token)
	return run
}

func compactedEvents(run *check.Run) {
	tapes := map[string]*tape{}
	for _, node := range run.Nodes {
		inc := map[string]int{"n1": 1}
		t := &tape{node: node, inc: max(inc[node], 1), term: 2}
		for _, e := range run.Events[node] {
			if e.Event != observe.EventStop && (node != "n1" || e.Mono < 8*second) {
				t.events, t.seq = append(t.events, e), e.Seq
			}
		}
		tapes[node] = t
	}
	n1, n2, n3 := tapes["n1"], tapes["n2"], tapes["n3"]
	for _, t := range []*tape{n2, n3} {
		t.add(13, observe.Event{Event: observe.EventSnapshot, First: 5, Last: 6, LastTerm: 2})
	}
	n1.start(14, 1, "n1", 3, 1)
	n1.term = 2
	n1.add(14.2, observe.Event{Event: observe.EventInstall, Last: 6, LastTerm: 2})
	n2.lead(15, 7, m(2, 7))
	n1.follow(15, 7, m(2, 7))
	n3.follow(15, 7, m(2, 7))
	n3.add(16, observe.Event{Event: observe.EventStop, Reason: "told to"})
	n3.start(17, 2, "n2", 7, 2)
	n3.events[len(n3.events)-3].First = 6
	n3.batch(17.2, observe.EventCommit, 7, m(2, 7))
	n3.batch(17.3, observe.EventApply, 7, m(2, 7))
	n2.lead(18, 8, m(2, 8))
	n1.follow(18, 8, m(2, 8))
	n3.follow(18, 8, m(2, 8))
	for node, t := range tapes {
		t.add(20.5, observe.Event{Event: observe.EventStop, Reason: "told to"})
		run.Events[node] = t.events
	}
}

func compactedSample(run *check.Run, node string, s *observe.Sample) {
	if node == "n1" && s.Mono >= 8*second && s.Mono < 14*second || node == "n3" && s.Mono >= 16*second && s.Mono < 17*second {
		*s = observe.Sample{Node: node, Mono: s.Mono, Err: "connection refused"}
	}
	if s.Err != "" {
		return
	}
	if node == "n3" && s.Mono > 17*second {
		s.Start, s.Series["raft_monotonic_seconds"] = 117, float64(s.Mono)/float64(second)-17
		s.Series["raft_heartbeats_received_total"], s.Series[`raft_append_entries_received_total{result="success"}`] = 0, 0
	}
	index := map[bool]float64{true: 6}[node == "n1" && s.Mono > 14200*second/1000 || node != "n1" && s.Mono > 13*second]
	s.Series["raft_snapshot_index"] = index
	for after, last := range map[int64]float64{15: 7, 18: 8} {
		if s.Mono > after*second+second/10 {
			for _, series := range []string{"raft_commit_index", "raft_applied_index", "raft_last_log_index"} {
				s.Series[series] = max(s.Series[series], last)
			}
		}
	}
}

// kill removes the events of one incarnation from a moment on, as if a kill had lost them.
func kill(r *check.Run, node, inc string, from float64) {
	keep(r, node, func(e observe.Event) bool { return e.Inc != inc || e.Mono < int64(from*float64(second)) })
}

// hideSnapshots makes a node's metrics show no snapshot.
func hideSnapshots(r *check.Run, node string) {
	for _, s := range r.Samples[node] {
		if s.Err == "" {
			s.Series["raft_snapshot_index"] = 0
		}
	}
}

// compactedDoctored returns changes to the compacted run that break a rule, by the check that must fail.
func compactedDoctored() map[string]map[string]func(*check.Run) {
	start3 := func(change func(*observe.Event)) func(*check.Run) {
		return func(r *check.Run) {
			edit(r, "n3", observe.EventStart, func(e *observe.Event) {
				if e.Inc == "n3-2" {
					change(e)
				}
			})
		}
	}
	return map[string]map[string]func(*check.Run){
		"state-machine-safety": {
			"installs a snapshot with uncommitted entries": func(r *check.Run) {
				edit(r, "n1", observe.EventInstall, func(e *observe.Event) { e.Last = 60 })
			},
			"installs a snapshot before its last entry was committed": func(r *check.Run) {
				edit(r, "n1", observe.EventInstall, func(e *observe.Event) { e.Mono = 11 * second })
			},
			"installs a snapshot whose last entry has another term": func(r *check.Run) {
				edit(r, "n1", observe.EventInstall, func(e *observe.Event) { e.LastTerm = 1 })
			},
			"takes a snapshot whose last entry has another term": func(r *check.Run) {
				edit(r, "n3", observe.EventSnapshot, func(e *observe.Event) { e.LastTerm = 1 })
			},
			"takes a snapshot of uncommitted entries": func(r *check.Run) {
				edit(r, "n3", observe.EventSnapshot, func(e *observe.Event) { e.Last = 9 })
			},
			"skips entries without installing a snapshot": func(r *check.Run) { drop(r, "n1", observe.EventInstall) },
			"skips the entry after an installed snapshot": func(r *check.Run) {
				keep(r, "n1", func(e observe.Event) bool { return e.First != 7 })
			},
			"skips entries after a start": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Inc != "n3-2" || e.First != 7 })
			},
			"skips entries after a start without a snapshot": func(r *check.Run) {
				drop(r, "n3", observe.EventSnapshot)
				hideSnapshots(r, "n3")
			},
			"skips entries that no snapshot in its metrics covers": func(r *check.Run) {
				kill(r, "n3", "n3-1", 12.9)
				hideSnapshots(r, "n3")
			},
			"does not recover its snapshot": func(r *check.Run) {
				insert(r, "n3", 17.1, observe.Event{Event: observe.EventCommit, First: 6, Last: 6, Entries: []observe.Entry{m(2, 6)}})
			},
			"the first process begins in the middle of the log": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Inc != "n3-1" || e.First != 1 })
			},
		},
		"applied-behind-commit": {
			"takes a snapshot of entries that it has not applied": func(r *check.Run) {
				edit(r, "n3", observe.EventSnapshot, func(e *observe.Event) { e.Mono = 11 * second })
				reorder(r, "n3")
			},
			"takes a snapshot of committed entries that it has not applied, and that no other node has": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Event != observe.EventApply || e.Last != 6 })
				drop(r, "n2", observe.EventSnapshot)
			},
			"applies a stored entry that no node has committed": func(r *check.Run) {
				start3(func(e *observe.Event) { e.Last = 8 })(r)
				insert(r, "n3", 17.1, observe.Event{Event: observe.EventApply, Term: 2, First: 7, Last: 8, Entries: []observe.Entry{m(2, 7), m(2, 8)}})
			},
			"applies a new entry after a restart, without a commit": func(r *check.Run) {
				keep(r, "n3", func(e observe.Event) bool { return e.Inc != "n3-2" || e.Event != observe.EventCommit })
			},
			"compacts the log beyond the snapshot": func(r *check.Run) {
				edit(r, "n3", observe.EventSnapshot, func(e *observe.Event) { e.First = 8 })
			},
			"a sample shows it": func(r *check.Run) { set(r, "n2", 80, "raft_snapshot_index", 9) },
		},
		"commit-monotonic": {
			"installs a snapshot below its commit index": func(r *check.Run) {
				insert(r, "n1", 19, observe.Event{Event: observe.EventInstall, Term: 2, Last: 6, LastTerm: 2})
			},
		},
		"log-matching": {
			"a gap in the log without an installed snapshot": func(r *check.Run) { drop(r, "n1", observe.EventInstall) },
			"the entry after the snapshot follows an entry of another term": func(r *check.Run) {
				edit(r, "n1", observe.EventInstall, func(e *observe.Event) { e.LastTerm = 1 })
			},
			"in the final logs":      func(r *check.Run) { r.Logs["n1"].Entries[0].Checksum++ },
			"a final log with a gap": func(r *check.Run) { r.Logs["n1"].Entries[1].Index = 9 },
		},
		"leader-completeness": {
			"a leader lacks entries that another node's snapshot covers": func(r *check.Run) {
				insert(r, "n1", 14.1, observe.Event{Event: observe.EventRole, Term: 3, Role: observe.RoleLeader})
				insert(r, "n1", 14.15, observe.Event{Event: observe.EventRole, Term: 3, Role: "follower"})
			},
			"a leader's snapshot ends with another term": func(r *check.Run) {
				edit(r, "n1", observe.EventInstall, func(e *observe.Event) { e.LastTerm = 1 })
				insert(r, "n1", 14.3, observe.Event{Event: observe.EventRole, Term: 3, Role: observe.RoleLeader})
			},
		},
		"term-monotonic": {
			"does not recover the term of its snapshot": func(r *check.Run) {
				kill(r, "n3", "n3-1", 13.5)
				keep(r, "n3", func(e observe.Event) bool {
					return e.Inc != "n3-1" || e.Event == observe.EventSnapshot || e.Mono < 8*second
				})
				start3(func(e *observe.Event) { e.Term = 1 })(r)
			},
		},
		"durability": {
			"the log begins later than before a clean stop": start3(func(e *observe.Event) { e.First = 7 }),
			"the log begins after the applied index, where no snapshot ends": func(r *check.Run) {
				kill(r, "n3", "n3-1", 11.9)
			},
			"the log begins earlier than it did on disk": func(r *check.Run) {
				insert(r, "n3", 16.5, observe.Event{Event: observe.EventStart, Term: 2, VotedFor: "n2", First: 6, Last: 7, LastTerm: 2})
				start3(func(e *observe.Event) { e.First = 2 })(r)
			},
			"a restart recovers fewer entries": start3(func(e *observe.Event) { e.Last = 6 }),
			"the snapshots cover an acknowledged entry that was never committed": func(r *check.Run) {
				for _, node := range r.Nodes {
					edit(r, node, observe.EventCommit, func(e *observe.Event) { e.Entries = otherwise(e) })
					edit(r, node, observe.EventApply, func(e *observe.Event) { e.Entries = otherwise(e) })
				}
			},
			"the snapshots cover another entry than the acknowledged one": func(r *check.Run) {
				for _, node := range []string{"n2", "n3"} {
					edit(r, node, observe.EventAppend, func(e *observe.Event) { e.Entries = otherwise(e) })
				}
			},
			"final logs that begin later than any event explains": func(r *check.Run) { r.Logs["n2"] = logOf(8, m(2, 8)) },
			"two final logs end before the acknowledged entry": func(r *check.Run) {
				cutLogs(r, 7, "n1", "n2")
			},
			"a value that a snapshot lost": func(r *check.Run) { r.History[7] = checktest.ReadOf(r.History[7], "v2", 5) },
		},
		"exactly-once": {
			"a token that a snapshot lost":   func(r *check.Run) { r.History[8] = checktest.ReadOf(r.History[8], "t1;t3;", 8) },
			"a session that a snapshot lost": func(r *check.Run) { r.History[8] = checktest.ReadOf(r.History[8], "t1;t2;t3;t2;", 8) },
		},
	}
}

// TestFalseAlarms_Compacted changes the compacted run in ways that are correct.
func TestFalseAlarms_Compacted(t *testing.T) {
	checks := []string{
		"state-machine-safety", "durability", "log-matching", "leader-completeness", "applied-behind-commit", "commit-monotonic", "term-monotonic", "vote-once",
	}
	start := func(r *check.Run, inc string, change func(*observe.Event)) {
		edit(r, inc[:2], observe.EventStart, func(e *observe.Event) {
			if e.Inc == inc {
				change(e)
			}
		})
	}
	for what, change := range map[string]func(*check.Run){
		"a kill loses the event of a snapshot": func(r *check.Run) { kill(r, "n3", "n3-1", 12.9) },
		"a restarted node commits entries that are not in memory, which has no event": func(r *check.Run) {
			keep(r, "n3", func(e observe.Event) bool { return e.Inc != "n3-2" || e.Event != observe.EventCommit || e.Last != 7 })
		},
		"a snapshot is stored during a clean stop, and has no event": func(r *check.Run) {
			drop(r, "n3", observe.EventSnapshot)
			start(r, "n3-2", func(e *observe.Event) { e.First = 1 })
			insert(r, "n3", 19, observe.Event{Event: observe.EventSnapshot, Term: 2, First: 5, Last: 8, LastTerm: 2})
		},
		"a node restarts from a leader's snapshot that it stored and did not install": func(r *check.Run) {
			drop(r, "n3", observe.EventSnapshot)
			start(r, "n3-2", func(e *observe.Event) { e.First = 1 })
			insert(r, "n3", 19, observe.Event{Event: observe.EventSnapshot, Term: 2, First: 5, Last: 8, LastTerm: 2})
			keep(r, "n3", func(e observe.Event) bool { return e.Inc != "n3-1" || e.Event != observe.EventApply || e.Last < 6 })
		},
		"a node reports a leader's snapshot that is ahead of its state machine": func(r *check.Run) {
			keep(r, "n3", func(e observe.Event) bool { return e.Event != observe.EventApply || e.Last != 6 })
		},
		"a leader's snapshot replaces a log whose committed end was not on disk": func(r *check.Run) {
			insert(r, "n1", 14.1, observe.Event{Event: observe.EventAppend, Term: 2, First: 4, Last: 6, Entries: []observe.Entry{m(2, 4), m(2, 5), m(2, 6)}})
			insert(r, "n1", 14.15, observe.Event{Event: observe.EventCommit, Term: 2, First: 1, Last: 6, Entries: []observe.Entry{
				m(1, 1), m(1, 2), m(1, 3), m(2, 4), m(2, 5), m(2, 6),
			}})
			drop(r, "n1", observe.EventInstall)
			insert(r, "n1", 14.3, observe.Event{Event: observe.EventStart, Term: 2, First: 7, Last: 6, LastTerm: 2})
			rename(r, "n1", "n1-2", "n1-3", 14.25)
		},
		"a kill loses the event of a snapshot, and no sample shows the next process": func(r *check.Run) {
			kill(r, "n3", "n3-1", 12.9)
			for at, name := range map[float64]string{15: observe.EventStart, 15.1: observe.EventStop} {
				insert(r, "n3", at, observe.Event{Event: name, Term: 2, VotedFor: "n2", First: 6, Last: 6, LastTerm: 2})
			}
			rename(r, "n3", "n3-1", "n3-1b", 14)
		},
		"a kill loses the event of an installed snapshot": func(r *check.Run) {
			drop(r, "n1", observe.EventInstall)
			insert(r, "n1", 14.3, observe.Event{Event: observe.EventStart, Term: 2, First: 7, Last: 6, LastTerm: 2})
			rename(r, "n1", "n1-2", "n1-3", 14.25)
		},
		"a compaction was reported but is not on disk yet": func(r *check.Run) {
			kill(r, "n3", "n3-1", 15.5)
			start(r, "n3-2", func(e *observe.Event) { e.First = 3 })
		},
		"an installed snapshot replaces uncommitted entries": func(r *check.Run) {
			start(r, "n1-2", func(e *observe.Event) { e.Last, e.LastTerm = 9, 1 })
		},
		"a kill loses the event of an installed snapshot that replaced uncommitted entries": func(r *check.Run) {
			insert(r, "n1", 7, observe.Event{Event: observe.EventAppend, Term: 1, First: 4, Last: 9, Durable: true, Entries: []observe.Entry{
				m(1, 40), m(1, 50), m(1, 60), m(1, 70), m(1, 80), m(1, 90),
			}})
			start(r, "n1-2", func(e *observe.Event) { e.First, e.Last, e.LastTerm = 7, 6, 2 })
			drop(r, "n1", observe.EventInstall)
			for i := range r.Samples["n1"] {
				if s := &r.Samples["n1"][i]; s.Start == 110 && s.Err == "" {
					s.Series["raft_snapshot_index"] = 6
				}
			}
		},
		"a kill loses the events of a truncation and of the new entries": func(r *check.Run) {
			insert(r, "n1", 7, observe.Event{Event: observe.EventAppend, Term: 1, First: 4, Last: 6, Durable: true, Entries: []observe.Entry{
				m(1, 40), m(1, 50), m(1, 60),
			}})
			start(r, "n1-2", func(e *observe.Event) { e.Last, e.LastTerm = 4, 2 })
		},
		"a final log without entries, because all are compacted": func(r *check.Run) {
			insert(r, "n1", 19, observe.Event{Event: observe.EventSnapshot, Term: 2, First: 8, Last: 8, LastTerm: 2})
			r.Logs["n1"] = logOf(9)
		},
		"a final log that was fetched before the last compaction": func(r *check.Run) {
			insert(r, "n2", 19, observe.Event{Event: observe.EventSnapshot, Term: 2, First: 7, Last: 8, LastTerm: 2})
		},
	} {
		t.Run(what, func(t *testing.T) {
			run := compactedRun()
			change(run)
			wantPass(t, run, checks...)
		})
	}
}
