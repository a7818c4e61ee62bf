package raft

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// neverKilled removes the kill of n1 from the run: the fault, the second process, and the samples that show them.
func neverKilled(r *check.Run) {
	r.Faults = nil
	r.Events["n1"] = r.Events["n1"][:13]
	for i := range r.Samples["n1"] {
		s := &r.Samples["n1"][i]
		if s.Mono > 8*second {
			s.Err, s.Start = "", 100
			s.Series = map[string]float64{observe.Key("raft_role", "role", observe.RoleLeader): 1, "raft_term": 1}
		}
	}
}

// cutOff adds a partition of n1 from the others.
func cutOff(r *check.Run, from, to float64, direction string) {
	f := check.Fault{Name: "cut", Kind: check.FaultPartition, From: int64(from * float64(second)), To: int64(to * float64(second)), Direction: direction}
	for _, other := range []string{"n2", "n3"} {
		f.Links = append(f.Links, [2]string{"n1", other}, [2]string{other, "n1"})
	}
	r.Faults = append(r.Faults, f)
}

// TestFalseAlarms changes the sound run in ways that are correct.
func TestFalseAlarms(t *testing.T) {
	for _, tc := range []struct {
		what   string
		checks []string
		change func(*check.Run)
	}{
		{"a leader that is cut off keeps leading beside the new one", []string{"election-safety", "stale-leader"}, func(r *check.Run) {
			neverKilled(r)
			cutOff(r, 7, 19, check.DirectionBoth)
		}},
		{"a restarted node commits entries that are only on its disk", []string{"state-machine-safety"}, func(r *check.Run) {
			edit(r, "n1", observe.EventCommit, func(e *observe.Event) {
				if e.First == 1 && e.Last == 4 {
					e.First, e.Entries = 3, e.Entries[2:]
				}
			})
		}},
		{"the clients are not told the entries of their writes", []string{"durability"}, func(r *check.Run) {
			for i := range r.History {
				r.History[i].Index, r.History[i].Term = 0, 0
			}
		}},
		{"a leader that gets no replies keeps leading", []string{"stale-leader"}, func(r *check.Run) {
			neverKilled(r)
			r.Faults = append(r.Faults, check.Fault{
				Name: "mute", Kind: check.FaultPartition, From: 7 * second, Direction: check.DirectionPackets,
				Links: [][2]string{{"n2", "n1"}, {"n3", "n1"}}, // replies to n1 are lost
			})
		}},
		{"nothing is committed while the clients are cut off", []string{"commit-progress"}, func(r *check.Run) {
			vain := checktest.OK(20, "c3", load.Put, "r1", 12.3, 19.5)
			vain.Outcome, vain.Return, vain.Input = load.Unknown, load.Forever, "v9"
			r.History = append(r.History, vain)
			r.Faults = append(r.Faults, check.Fault{Kind: check.FaultPartition, From: 12 * second, Links: [][2]string{{"clients", "n2"}}})
		}},
		{"a paused leader stays leader", []string{"stale-leader"}, func(r *check.Run) {
			neverKilled(r)
			r.Faults = append(r.Faults, check.Fault{Name: "freeze", Kind: check.FaultPause, Target: "n1", From: 7 * second, To: 19 * second})
		}},
		{"a leader behind lossy links steps down late", []string{"stale-leader"}, func(r *check.Run) {
			neverKilled(r)
			cutOff(r, 7, 20, "")
			r.Faults[0].Kind = "drop"
		}},
		{"a leader steps down soon after the partition heals", []string{"stale-leader"}, func(r *check.Run) {
			neverKilled(r)
			cutOff(r, 7, 16, check.DirectionBoth)
			insert(r, "n1", 18, observe.Event{Event: observe.EventRole, Role: "follower", Term: 2})
		}},
		{"a leader without a majority appends entries that are replaced later", []string{
			"log-matching", "leader-completeness", "state-machine-safety", "durability", "commit-rule",
		}, func(r *check.Run) {
			insert(r, "n1", 7, observe.Event{Event: observe.EventAppend, Term: 1, First: 4, Last: 5, Entries: []observe.Entry{m(1, 40), m(1, 50)}})
			edit(r, "n1", observe.EventStart, func(e *observe.Event) {
				if e.Inc == "n1-2" {
					e.Last, e.LastTerm = 5, 1
				}
			})
			insert(r, "n1", 10.15, observe.Event{Event: observe.EventTruncate, Term: 2, From: 4})
		}},
		{"a truncation was reported, but a kill lost it: the old entries are back", []string{"log-matching", "durability", "leader-completeness"}, func(r *check.Run) {
			insert(r, "n1", 6.9, observe.Event{Event: observe.EventRole, Term: 1, Role: "follower"})
			insert(r, "n1", 7, observe.Event{Event: observe.EventTruncate, Term: 1, From: 3})
		}},
		{"the killed process did not report entries that are on disk", []string{"log-matching", "durability", "leader-completeness"}, func(r *check.Run) {
			edit(r, "n1", observe.EventStart, func(e *observe.Event) {
				if e.Inc == "n1-2" {
					e.Last, e.LastTerm = 7, 1
				}
			})
		}},
		{"a write of unknown outcome takes effect late", []string{"linearizability", "durability", "exactly-once"}, func(r *check.Run) {
			r.History[0].Outcome, r.History[0].Return = load.Unknown, load.Forever
			r.History[0].Revision, r.History[0].Index = 0, 0
			r.History[6].Outcome, r.History[6].Return = load.Unknown, load.Forever
		}},
		{"a write of unknown outcome never takes effect", []string{"linearizability", "durability", "exactly-once"}, func(r *check.Run) {
			lost := checktest.Wrote(checktest.OK(20, "c3", load.Append, "a0", 4, 5), "t9;", 0, 0)
			lost.Outcome, lost.Return = load.Unknown, load.Forever
			gone := checktest.OK(21, "c3", load.Delete, "r0", 4, 5)
			gone.Outcome, gone.Return = load.Unknown, load.Forever
			put := checktest.Wrote(checktest.OK(22, "c3", load.Put, "r0", 4, 5), "v9", 0, 0)
			put.Outcome, put.Return = load.Unknown, load.Forever
			r.History = append(r.History, lost, gone, put)
		}},
		{"a deletion of unknown outcome took effect", []string{"linearizability", "durability"}, func(r *check.Run) {
			gone := checktest.OK(21, "c3", load.Delete, "r0", 13, 14)
			gone.Outcome, gone.Return = load.Unknown, load.Forever
			r.History = append(r.History, gone)
			r.History[7] = checktest.ReadOf(r.History[7], "", 0)
		}},
		{"a read overlaps a newer write and sees the old value", []string{"linearizability"}, func(r *check.Run) {
			r.History = append(r.History, checktest.ReadOf(checktest.OK(20, "c3", load.Get, "r0", 12, 19), "v1", 2))
		}},
		{"refused operations around a leader change", []string{"linearizability", "durability", "exactly-once", "load", "commit-progress"}, func(r *check.Run) {
			refused := checktest.Wrote(checktest.OK(20, "c3", load.Put, "r0", 8.1, 9.5), "v8", 0, 0)
			refused.Outcome = load.Failed
			refused.Attempts[0].Outcome, refused.Attempts[0].Status = load.Refused, 503
			r.History = append(r.History, refused)
		}},
		{"some votes and leaders never appeared on the wire", []string{"witness-agreement", "traffic-agreement"}, func(r *check.Run) {
			r.Witness.Clusters[0].Votes, r.Witness.Clusters[0].Leaders = r.Witness.Clusters[0].Votes[3:], nil
			for _, s := range r.Samples["n3"] {
				s.Series["raft_heartbeats_received_total"] = 3
			}
		}},
		{"a node votes for the same candidate again", []string{"vote-once", "term-monotonic"}, func(r *check.Run) { votes(r, "n3", 2, "n2") }},
		{"terms without a leader, and a follower in a higher term than the leader", []string{"term-monotonic", "election-safety", "vote-once", "commit-rule"}, func(r *check.Run) {
			insert(r, "n3", 15, observe.Event{Event: observe.EventRole, Role: "candidate", Term: 7})
			votes(r, "n3", 9, "n3")
		}},
		{"a kill loses a term that was only in memory", []string{"term-monotonic", "vote-once"}, func(r *check.Run) {
			insert(r, "n1", 7.9, observe.Event{Event: observe.EventRole, Role: "candidate", Term: 5})
		}},
		{"a vote is reported after the term has increased", []string{"term-monotonic", "vote-once"}, func(r *check.Run) {
			insert(r, "n3", 12.5, observe.Event{Event: observe.EventRole, Role: "candidate", Term: 3})
			votes(r, "n3", 2, "n2")
		}},
		{"no progress without a majority", []string{"commit-progress"}, func(r *check.Run) {
			unanswered(r, 12.3, 19.5, "n2")
			cutOff(r, 12.2, 19.9, check.DirectionBoth)
			r.Faults = append(r.Faults, check.Fault{Kind: check.FaultKill, Target: "n3", From: 12 * second})
		}},
		{"each node can call only one of the other two", []string{"commit-progress"}, func(r *check.Run) {
			unanswered(r, 12.3, 19.5, "n2")
			r.Faults = append(r.Faults, check.Fault{
				Kind: check.FaultPartition, Direction: check.DirectionCall, From: 12 * second,
				Links: [][2]string{{"n1", "n2"}, {"n2", "n3"}, {"n3", "n1"}},
			})
		}},
		{"clients write only to a minority that is cut off", []string{"commit-progress"}, func(r *check.Run) {
			unanswered(r, 12.3, 19.5, "n1")
			cutOff(r, 12.2, 19.9, check.DirectionBoth)
		}},
		{"no progress without load", []string{"commit-progress"}, func(*check.Run) {}},
		{"two short series of writes with a pause between them", []string{"commit-progress"}, func(r *check.Run) {
			unanswered(r, 12.3, 14, "n2")
			unanswered(r, 17.5, 19.5, "n2")
		}},
		{"faults that change all the time", []string{"commit-progress"}, func(r *check.Run) {
			unanswered(r, 12.3, 19.5, "n2")
			r.Faults = append(r.Faults, check.Fault{Kind: check.FaultPause, Target: "n3", From: 15 * second, To: 16 * second})
		}},
		{"nine heartbeats between two scrapes, but not more than ten in a second", []string{"heartbeat-rate"}, func(r *check.Run) {
			for i, s := range r.Samples["n2"] {
				s.Series[heartbeatsSent+`{peer="n1"}`] = float64(9 * (i / 6)) // nine at once, every 1.2 s
			}
		}},
		{"exactly ten heartbeats a second, with irregular scrapes", []string{"heartbeat-rate"}, func(r *check.Run) {
			for i, s := range r.Samples["n2"] {
				at := float64(i)*0.2 + 0.03*float64(i%5)
				s.Series["raft_monotonic_seconds"] = at
				s.Series[heartbeatsSent+`{peer="n1"}`] = float64(int(at * 10))
			}
		}},
		{"heartbeats between the last scrape and a kill", []string{"heartbeat-agreement"}, func(r *check.Run) {
			for i, s := range r.Samples["n1"] {
				if at := s.Mono; at > 7*second && at < 8*second { // the last second was not scraped
					r.Samples["n1"][i] = observe.Sample{Node: "n1", Mono: at, Err: "time-out"}
				}
			}
		}},
		{"frames lost in connections that ended", []string{"heartbeat-agreement"}, func(r *check.Run) {
			for _, s := range r.Proxy {
				s.Series[observe.Key("chaosproxy_connections_total", "link", "n2->n3", "result", "refused")] = 4
			}
			add(r, "n2", 70, heartbeatsSent+`{peer="n3"}`, 10)
		}},
	} {
		t.Run(tc.what, func(t *testing.T) {
			run := soundRun()
			tc.change(run)
			wantPass(t, run, tc.checks...)
		})
	}
}

// unanswered adds a write that a client attempts on a node from one moment to another.
func unanswered(r *check.Run, from, to float64, node string) {
	op := checktest.OK(100+len(r.History), "c9", load.Put, "r1", from, to)
	op.Input, op.Attempts[0].Node = "v"+op.Client, node
	op.Outcome, op.Return = load.Unknown, load.Forever
	r.History = append(r.History, op)
}
