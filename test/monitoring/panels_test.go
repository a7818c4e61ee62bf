package monitoring_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/link"
)

// TestPanelsShowWhatHappened kills two leaders, and then all nodes but the leader, while a real Prometheus scrapes the cluster:
//
//	n1 ──leads──╳ killed        restarted, follows
//	n2 ─────────── leads ──╳    killed, restarted
//	n3 ────────────────────── leads ─ alone ─ steps down ─ …
//
// Then it disturbs the network and repeats a write. After that, every panel of every dashboard must show data.
func TestPanelsShowWhatHappened(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("takes a minute")
	}
	findPrometheus(t)
	c := startCluster(t, cluster.Options{Snapshots: 20})
	p := startPrometheus(t, c.targets())
	start := time.Now()
	c.operate(30)
	p.awaitUp(3)
	leader, term := p.awaitLeader(0)
	for range 2 {
		p.awaitCalm()
		killed := leader
		c.kill(killed)
		leader, term = p.awaitLeader(term)
		c.restart(killed)
		p.awaitUp(3)
	}
	p.awaitCalm()
	for tries := 0; tries < 10 && len(p.now(`sum(raft_proposals_lost_total) > 0`)) == 0; tries++ {
		leader, term = c.leaveAlone(p, leader, term) // a client writes in vain, unless all of them are reading or looking for another node
	}
	p.awaitCalm()
	c.disturb(p)
	p.await("a leader for a repeated write", func() bool { return c.writeTwice(leader) })

	answers, names := map[string][]series{}, legends{}
	for _, q := range readDashboards(t) {
		t.Run(strings.TrimSuffix(q.dashboard, ".json")+"/"+q.title, func(t *testing.T) {
			shown := p.in(t).showsWhatHappened(q, start, substitute(q.expr, clusterName, c.Nodes()))
			for _, problem := range names.misleading(q, shown, time.Since(start)) {
				t.Error(problem)
			}
			answers[q.expr] = shown
		})
	}
	draw(t, answers)
	p.replayPanels(start, c.Nodes(), answers)
}

// showsWhatHappened waits until a panel has data, with a value above 0 if what it counts must have happened, and returns the data.
// No rule may have been broken.
func (s *server) showsWhatHappened(q query, start time.Time, expr string) []series {
	s.t.Helper()
	mayBeZero := []string{
		"Broken rules of Raft",
		"Elections without a winner",
		"Heartbeats beyond the limit",
		"Heartbeats suppressed by pacing",
		"Queues",
		"Refused votes",
		"Uncommitted writes",
	}
	var shown []series
	s.await("data on panel "+q.title, func() bool {
		shown = s.since(start, expr)
		return highest(shown) > 0 || slices.Contains(mayBeZero, q.title) && (len(shown) > 0 || strings.HasPrefix(q.field.NoValue, "None"))
	})
	limits := map[string]float64{"Broken rules of Raft": 0, "Heartbeats beyond the limit": 0, "Most heartbeats in any one second": 10}
	if limit, limited := limits[q.title]; limited && highest(shown) > limit {
		s.t.Errorf("%v on panel %s, want at most %v", highest(shown), q.title, limit)
	}
	return shown
}

// awaitCalm waits a while if the test takes pictures, so that one can tell the events apart there.
func (s *server) awaitCalm() {
	if *pictures == "" {
		return
	}
	start := time.Now()
	s.await("a calm while", func() bool { return time.Since(start) > 12*time.Second })
}

// awaitSnapshotBeyond waits until the other nodes have removed entries that an isolated node lacks. So the node needs a snapshot.
func (s *server) awaitSnapshotBeyond(isolated string) {
	s.t.Helper()
	last := highest(s.now(`raft_last_log_index`))
	s.await("snapshots of entries that "+isolated+" lacks", func() bool {
		return len(s.now(fmt.Sprintf(`min(raft_first_log_index{node!=%q}) > %v`, isolated, last+1))) == 1
	})
}

// disturb delays all messages and then cuts a node off, each until Prometheus has seen the effect.
func (c *nodes) disturb(p *server) {
	c.t.Helper()
	ctx, proxy := c.t.Context(), c.network.Client
	_, err := chaos.Do(ctx, proxy, chaos.AddFault{Targets: chaos.Targets{All: true}, Fault: fault.Fault{Name: "slow", Type: fault.Delay, DelayMS: 20}})
	c.do(err)
	p.awaitAffected("delay")
	_, err = chaos.Do(ctx, proxy, chaos.RemoveFault{Name: "slow"})
	c.do(err)
	_, err = chaos.Do(ctx, proxy, chaos.Partition{Name: "cut", Groups: [][]string{{"n1"}, {"n2", "n3"}}})
	c.do(err)
	p.awaitAffected(link.BlackHole)
	// The snapshot must go to a running node. A restarted one installs it before the first scrape, so Prometheus may see no increase.
	p.awaitSnapshotBeyond("n1")
	_, err = chaos.Do(ctx, proxy, chaos.Heal{Name: "cut"})
	c.do(err)
}

// awaitAffected waits until a kind of fault has affected messages between two scrapes.
func (s *server) awaitAffected(action string) {
	s.t.Helper()
	s.await("messages affected by "+action, func() bool {
		return len(s.now(`sum(increase(chaosproxy_frames_affected_total{action="`+action+`"}[4s])) > 0`)) == 1
	})
}

// leaveAlone kills all nodes but the leader, waits until the leader has stepped down for lack of a quorum, and restarts the
// others. It returns the next leader and its term.
func (c *nodes) leaveAlone(p *server, leader string, term float64) (string, float64) {
	c.t.Helper()
	c.kill(c.others(leader)...)
	p.await("the leader without followers to step down", func() bool {
		return len(p.now(`raft_role{role="leader",node="`+leader+`"} == 0`)) == 1
	})
	c.restart(c.others(leader)...)
	return p.awaitLeader(term)
}

// awaitUp waits until Prometheus can scrape n nodes.
func (s *server) awaitUp(n int) {
	s.t.Helper()
	s.await(fmt.Sprintf("%d nodes up", n), func() bool {
		return highest(s.now(`sum(up{job="raft"})`)) == float64(n)
	})
}

// awaitLeader waits for a leader of a term above after that a majority knows. It returns the leader and its term.
func (s *server) awaitLeader(after float64) (leader string, term float64) {
	s.t.Helper()
	s.await(fmt.Sprintf("a leader of a term above %v", after), func() bool {
		leading := s.now(`raft_term and on (node) (raft_role{role="leader"} == 1)` +
			` and on () (max(sum by (leader) (raft_known_leader)) >= 2)`)
		if len(leading) != 1 || leading[0].values[0] <= after {
			return false
		}
		leader, term = leading[0].labels["node"], leading[0].values[0]
		return true
	})
	return leader, term
}

// highest returns the highest value of all series, at least 0.
func highest(answer []series) float64 {
	top := 0.0
	for _, line := range answer {
		top = max(top, slices.Max(line.values))
	}
	return top
}
