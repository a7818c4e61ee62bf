package sim

import (
	"slices"

	"whitewater/pkg/raft/protocol"
)

// crossing is the last phase of a run with the mistake Crossed. A twin cluster has the same id and the same names as the first one. Its
// address of one founder leads to the first cluster's node of that name, and that founder never starts.
type crossing struct {
	first, twin *run
	target      *server // the node of the first cluster at the mistyped address
}

// cross runs that phase. Both clusters must go on, and the twin must find out that the other is unrelated.
func (r *run) cross() {
	var voters []protocol.NodeID
	for _, m := range r.leader().Configuration().Members {
		if m.Suffrage == protocol.Voter {
			voters = append(voters, m.ID)
		}
	}
	if len(voters) < 3 { // the twin needs a majority without one founder
		return
	}
	draw := stream(r.plan.Seed, "crossed", 0)
	c := &crossing{first: r, target: r.byID[one(draw, voters...)]}
	r.trace("", Phase("a second cluster with the same names starts, and has the address of "+c.target.id+" by mistake"))
	c.addTwin(voters)
	if draw.IntN(2) == 0 {
		c.startTwinFirst()
	} else {
		c.startAll(c.twin)
	}
	c.first.loss.write()
	c.twin.loss.write()
	c.checkReported()
	c.checkCommits(c.first)
	c.checkCommits(c.twin)
	r.counts["unrelated clusters"]++
}

// addTwin makes a second run on the same clock. It has an oracle of its own, and no link of either cluster loses anything.
func (c *crossing) addTwin(founders []protocol.NodeID) {
	r := c.first
	plan := Plan{Seed: ^r.plan.Seed, Tuning: r.plan.Tuning, Network: Network{Delay: r.plan.Network.Delay}}
	c.twin = newRun(Options{Service: r.o.Service}, plan)
	c.twin.queue = r.queue
	r.network.core = map[protocol.NodeID]bool{}
	c.twin.network.core = r.network.core
	for _, id := range founders {
		r.network.core[id] = true
		if id == c.target.id {
			continue
		}
		s := newServer(c.twin, r.byID[id].index, founders)
		s.joins = false
		s.address += " in the twin"
		c.twin.servers = append(c.twin.servers, s)
		c.twin.byID[id] = s
	}
	c.twin.byID[c.target.id] = c.target
	for _, each := range []*run{r, c.twin} {
		each.crossing = c
		each.loss = diskLoss{r: each}
	}
}

// startTwinFirst lets the twin serve before the first cluster comes back.
func (c *crossing) startTwinFirst() {
	for _, s := range c.first.servers {
		s.stop("all nodes go down")
	}
	c.startAll(c.twin)
	c.await(func() bool { return len(c.twin.oracle.committed) > 0 })
	c.startAll(c.first)
}

func (c *crossing) startAll(r *run) {
	for _, s := range r.servers {
		r.after(upTo(s.rand, electionTimeout/4), s.start)
	}
}

// await advances both clusters, and reports whether a condition became true. A failure of the twin ends the run.
func (c *crossing) await(condition func() bool) bool {
	isMet := c.first.advance(convergeLimit, func() bool { return c.twin.failure != nil || condition() })
	if f := c.twin.failure; f != nil {
		c.first.broken(f.Check, "in the second cluster, %s", f.Message)
	}
	return isMet
}

func (c *crossing) checkReported() {
	want := protocol.UnrelatedPeer{Peer: c.target.id}
	reports := func(s *server) bool {
		want.Address = c.target.address
		return s.leads() && slices.Contains(s.Status().Unrelated, want)
	}
	if !c.await(func() bool { return slices.ContainsFunc(c.twin.servers, reports) }) {
		c.first.broken(OneHistory, "no leader of the second cluster reports that %s is in an unrelated one", c.target.id)
	}
}

// checkCommits checks that a cluster still commits after the time in which a node would stop.
func (c *crossing) checkCommits(r *run) {
	end := r.now + lossTime
	c.await(func() bool { return r.now >= end })
	before := len(r.oracle.committed)
	if !c.await(func() bool { return len(r.oracle.committed) > before }) {
		c.first.broken(Liveness, "nothing commits beside an unrelated cluster\n%s", r.standings())
	}
}

// reachable returns the nodes that the addresses of this run's nodes lead to.
func (r *run) reachable() []*server {
	if r.crossing == nil || r != r.crossing.twin {
		return r.servers
	}
	return append(slices.Clip(r.servers), r.crossing.target)
}

// isCrossed reports whether a message comes from the other of the two clusters.
func (c *crossing) isCrossed(to *server, m protocol.Message) bool {
	isFromTwin := slices.ContainsFunc(c.twin.servers, func(s *server) bool { return s.directory == m.FromDirectory })
	return isFromTwin != (to.r == c.twin)
}
