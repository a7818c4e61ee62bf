package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Limits in virtual time.
const (
	electionTimeout = 600 * time.Millisecond
	liveLimit       = 20 * electionTimeout
	settleTime      = 5 * electionTimeout
	calmTime        = 10 * electionTimeout
	convergeLimit   = 100 * electionTimeout

	mostChanges = 1 // leader changes allowed within calmTime
)

// heal ends the faults for one majority, which must then commit something in time. The other nodes stay broken, and some of
// them can still disturb the majority.
func (r *run) heal() {
	if r.failure != nil {
		return
	}
	r.faults.over = true
	core := r.drawCore()
	r.network.core = map[protocol.NodeID]bool{}
	var names []string
	for _, s := range core {
		r.network.core[s.id] = true
		names = append(names, string(s.id))
	}
	r.trace("", Phase(strings.Join(names, " ")+" are healed, the rest stays broken"))
	for i := range r.faults.ends {
		r.faults.end(i)
	}
	for _, s := range r.servers {
		if r.network.core[s.id] {
			r.repair(s)
		} else {
			r.degrade(s)
		}
	}
	r.liveness.begin(core)
	probe := newClient(r, len(r.clients))
	r.clients = append(r.clients, probe)
	probe.ask(Request{Kind: Get}) // before any write, because a leader must serve reads without one
	probe.ask(Request{Kind: Put})
	if limit := liveLimit + r.backlog(core); !r.advance(limit, probe.idle) {
		r.broken(Liveness, "nothing commits within %v although %s can all reach one another\n%s", limit, strings.Join(names, ", "), r.liveness.explain())
		return
	}
	r.counts["live ms"] = int((r.now - r.liveness.began) / time.Millisecond)
	if !r.plan.Tuning.DisablePreVote {
		r.advance(settleTime, never)
		r.liveness.begin(core)
		r.advance(calmTime, never)
		if changes := r.liveness.changes(); changes > mostChanges {
			r.broken(Calm, "%s lost their leader %s in %v although all of them can reach one another\n%s", strings.Join(names, ", "), times(changes), calmTime, r.liveness.explain())
		}
	}
	r.liveness.open = false
}

// backlog estimates the longest time that one of the nodes needs to apply its remaining entries. If that node becomes the leader,
// clients must wait this long.
func (r *run) backlog(nodes []*server) time.Duration {
	var last, applied protocol.Index
	for i, s := range nodes {
		last = max(last, s.LastIndex())
		if i == 0 || s.AppliedIndex() < applied {
			applied = s.AppliedIndex()
		}
	}
	t := r.plan.Tuning
	if t.ApplyBatch == 0 || applied >= last {
		return 0
	}
	return time.Duration(int(last-applied)/t.ApplyBatch) * t.ApplyLatency
}

// drawCore randomly chooses the nodes that are healed first, called the core. The core is a minimal set that forms a majority of every
// configuration that some node uses.
func (r *run) drawCore() []*server {
	var configs []protocol.Configuration
	for _, s := range r.servers {
		if s.Node != nil {
			c := s.Configuration()
			c.Joint = c.Joint || c.Changing() // it may become joint
			configs = append(configs, c)
		}
	}
	draw := rand.New(rand.NewPCG(r.plan.Core, 3))
	in := map[protocol.NodeID]bool{}
	for _, i := range draw.Perm(len(r.servers)) {
		if s := r.servers[i]; s != r.faults.wiped {
			in[s.id] = true
		}
	}
	decides := func() bool {
		for _, c := range configs {
			if len(c.Members) > 0 && !c.Decides(func(id protocol.NodeID) bool { return in[id] }) {
				return false
			}
		}
		return true
	}
	for _, i := range draw.Perm(len(r.servers)) {
		id := r.servers[i].id
		if in[id] {
			if delete(in, id); !decides() {
				in[id] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(r.servers), func(s *server) bool { return !in[s.id] })
}

// repair ends all faults of a node and starts it.
func (r *run) repair(s *server) {
	if s.up && s.disk.dead { // an injected crash has hit the disk, but the process has not stopped yet
		s.crashNow(s.disk.crash)
	}
	s.disk.failSync, s.disk.crashIn, s.disk.stalledTo = false, 0, 0
	s.start()
}

// degrade breaks a node outside the core: it is down, or has only some links, some of them in one direction.
func (r *run) degrade(s *server) {
	draw := stream(r.plan.Core, "spoil", uint64(s.index))
	if !r.plan.Broken || draw.IntN(4) == 0 {
		s.stop("it stays broken")
		s.broken = true
		return
	}
	s.start()
	for _, other := range r.servers {
		if other == s {
			continue
		}
		for _, link := range [][2]protocol.NodeID{{s.id, other.id}, {other.id, s.id}} {
			r.network.cut[link] = draw.IntN(2)
		}
	}
}

// converge ends all faults. Then all members must apply the same entries, and every client must get its reply.
func (r *run) converge() {
	if r.failure != nil {
		return
	}
	r.trace("", Phase("all nodes are healed"))
	clear(r.network.cut)
	for _, c := range r.clients {
		c.queue = nil // no new operations
	}
	for _, s := range r.servers {
		r.network.core[s.id] = true
		s.broken = false
		r.repair(s)
	}
	if !r.advance(convergeLimit, r.agree) && r.failure == nil {
		r.broken(Convergence, "no agreement within %v of the end of all faults\n%s", convergeLimit, r.disagreement())
		return
	}
	if r.failure == nil {
		r.checkLinearizable()
	}
}

// agree reports whether all members have applied the whole log, the configuration has their addresses, no change of members
// is running, and no client waits.
func (r *run) agree() bool {
	leader := r.leader()
	if leader == nil || r.faults.wiped != nil || leader.Configuration().Changing() {
		return false
	}
	for _, c := range r.clients {
		if c.op != nil {
			return false
		}
	}
	if len(r.staleAddresses(leader)) > 0 {
		return false
	}
	last := leader.LastIndex()
	for _, id := range leader.Configuration().IDs() {
		if s := r.byID[id]; !s.up || s.AppliedIndex() != last || s.CommitIndex() != last || len(s.writes) > 0 {
			return false
		}
	}
	for _, id := range leader.Configuration().IDs() {
		r.oracle.compare(r.byID[id], last)
	}
	return true
}

// staleAddresses describes each member whose address differs from the one in the leader's configuration.
func (r *run) staleAddresses(leader *server) []string {
	var lines []string
	for _, m := range leader.Configuration().Members {
		if address := r.byID[m.ID].address; m.Address != address {
			lines = append(lines, fmt.Sprintf("%s has the address %q, but the configuration of %s has %q", m.ID, address, leader.id, m.Address))
		}
	}
	return lines
}

// disagreement says what each node and client waits for.
func (r *run) disagreement() string {
	lines := []string{r.standings()}
	if leader := r.leader(); leader != nil {
		lines = append(lines, r.staleAddresses(leader)...)
	}
	for _, c := range r.clients {
		if c.op != nil {
			lines = append(lines, fmt.Sprintf("%s waits since %v for #%d %s %s", c.name(), c.began, c.op.ID, c.op.Kind, c.op.Key))
		}
	}
	return strings.Join(lines, "\n")
}

// standings describes the state of each node.
func (r *run) standings() string {
	var lines []string
	for _, s := range r.servers {
		if !s.up {
			lines = append(lines, fmt.Sprintf("%s is down", s.id))
			continue
		}
		st := s.Status()
		lines = append(lines, fmt.Sprintf("%s: %v of term %d, leader %q, log ends at %d.%d, committed %d, applied %d, members %v",
			s.id, st.Role, st.Term, st.Leader, st.LastTerm, st.LastIndex, st.CommitIndex, st.AppliedIndex, st.Configuration))
	}
	return strings.Join(lines, "\n")
}
