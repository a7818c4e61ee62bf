package sim

import (
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// TestLostDisks_EverySet wipes each set of three nodes, and three of five. The seeds vary the order of the starts.
func TestLostDisks_EverySet(t *testing.T) {
	founded := 0
	for nodes, sets := range map[int][][]int{3: {{0}, {1}, {2}, {0, 1}, {0, 2}, {1, 2}, {0, 1, 2}}, 5: {{0, 2, 4}}} {
		for _, wiped := range sets {
			for seed := range uint64(3) {
				plan := Plan{Seed: seed, Nodes: nodes, Duration: time.Second, Wiped: wiped, Tuning: Tuning{SnapshotEntries: 4, SnapshotKeep: -1}}
				plan.Network.Delay = time.Millisecond
				report := Run(Options{Service: ledgers{}}, plan)
				if report.Failure != nil {
					t.Errorf("%v%v", plan, report.Failure)
				}
				if len(wiped) < nodes {
					founded += report.Counts["second clusters"]
				}
			}
		}
	}
	if founded == 0 {
		t.Error("no survivor has met a second cluster")
	}
}

// TestLostDisks_SoleFounder: it elects itself at once. With two members a candidate tells it of its loss, and with three a leader can.
func TestLostDisks_SoleFounder(t *testing.T) {
	for _, added := range [][]protocol.Member{{{ID: "n2"}}, {{ID: "n2"}, {ID: "n3"}}} {
		plan := quiet()
		plan.Nodes, plan.Spares, plan.Wiped = 1, len(added), []int{0}
		r := stage(t, plan, 4*time.Second)
		r.faults.ask(r.leader(), protocol.Change{Add: added})
		r.loseDisks()
		if r.failure != nil || r.byID["n1"].up {
			t.Errorf("with %v: n1 must stop; failure %v\n%s", added, r.failure, r.standings())
		}
	}
}

// TestLostDisks_AllPeersAreReplaced: a member that sleeps through that catches up. A removed node needs an empty directory, once no
// member remembers a directory that it knows.
func TestLostDisks_AllPeersAreReplaced(t *testing.T) {
	for _, removed := range [][]protocol.NodeID{{"n1", "n2"}, {"n1", "n2", "n3"}} {
		plan := quiet()
		plan.Spares = 3
		r := stage(t, plan, 4*time.Second)
		sleeper := r.byID["n3"]
		directory := sleeper.directory
		sleeper.stop("it sleeps")
		r.advance(settleTime, never)
		r.faults.ask(r.leader(), protocol.Change{Add: []protocol.Member{{ID: "n4"}, {ID: "n5"}, {ID: "n6"}}, Remove: removed})
		r.advance(calmTime, never)
		for _, s := range r.servers[3:] {
			r.faults.inject(Fault{Kind: Snapshot, Target: Target{Node: s.index}})
			r.advance(time.Second, never)
			s.stop("it forgets the former members")
			s.start()
		}
		sleeper.start()
		r.advance(calmTime, never)
		r.faults.ask(r.leader(), protocol.Change{Add: []protocol.Member{{ID: "n3"}}}) // refused if it is a member
		r.advance(calmTime, never)
		keeps := sleeper.directory == directory
		if r.failure != nil || sleeper.CommitIndex() != r.leader().CommitIndex() || keeps != (len(removed) == 2) {
			t.Errorf("without %v: keeps its directory: %v, failure %v\n%s", removed, keeps, r.failure, r.standings())
		}
	}
}

func historyBreaches() []breach {
	return []breach{
		{OneHistory, "a sound peer is reported", staged(4*time.Second, func(r *run) {
			r.servers[0].observe(protocol.SecondClusterFound{Peer: "n2"})
		}), []string{"n1 reports that n2 is in a second cluster"}},
		{OneHistory, "a survivor is taken for an unrelated node", staged(4*time.Second, func(r *run) {
			r.plan.Wiped = []int{0}
			r.servers[0].observe(protocol.UnrelatedPeerFound{UnrelatedPeer: protocol.UnrelatedPeer{Peer: "n2"}})
		}), []string{"n1 takes n2 for a node of an unrelated cluster"}},
		{OneHistory, "another cluster's leader is followed", staged(4*time.Second, func(r *run) {
			r.loss.old = map[string]bool{follower(r).directory: true}
			r.advance(time.Second, never)
		}), []string{" takes ", "which is not in its cluster"}},
		{OneHistory, "a wiped founder goes on", staged(4*time.Second, func(r *run) {
			loss := diskLoss{r: r, wiped: []*server{r.leader()}, survivors: []*server{follower(r)}}
			loss.checkFoundersStop()
		}), []string{"has lost its directory"}},
	}
}
