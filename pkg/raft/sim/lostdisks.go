package sim

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Times of the last phase of a run.
const (
	startSpread = 6 * electionTimeout // long enough for the first nodes to found a cluster and compact its log
	lossTime    = startSpread + 8*electionTimeout
	writePeriod = 150 * time.Millisecond
)

// diskLoss is the last phase of a run: the nodes in Plan.Wiped lose their disks at once, and start with their first settings. They may
// found a second cluster, which an oracle of its own checks. The new nodes of Plan.MorePeers count as wiped.
type diskLoss struct {
	r         *run
	oracle    oracle
	wiped     []*server
	survivors []*server
	old       map[string]bool // the data directories from before the loss
}

// oracle returns the oracle of the cluster that this node's directory belongs to.
func (s *server) oracle() *oracle {
	if s.r.loss.hasWiped(s) {
		return &s.r.loss.oracle
	}
	return &s.r.oracle
}

func (l *diskLoss) hasWiped(s *server) bool { return slices.Contains(l.wiped, s) }

// loseDisks runs the last phase.
func (r *run) loseDisks() {
	if r.failure != nil || len(r.plan.Wiped) == 0 || !r.awaitQuiet() {
		return
	}
	members := r.leader().Configuration()
	r.trace("", Phase("disks are lost, and all nodes start with their first settings"))
	r.loss = diskLoss{r: r, oracle: newOracle(r), old: map[string]bool{}}
	for _, s := range r.servers {
		r.loss.strike(s)
	}
	r.loss.write()
	r.advance(lossTime, never)
	if len(r.loss.oracle.leaders) > 0 {
		r.counts["second clusters"]++
	}
	r.loss.checkFoundersStop()
	r.loss.checkMajorityCommits(members)
}

// awaitQuiet reports whether the clients have finished and the nodes agree.
func (r *run) awaitQuiet() bool {
	r.advance(settleTime, never)                  // until the leader has stopped sending to removed members
	if count := len(r.plan.Requests); count > 0 { // a client's session would be unknown to a second cluster
		r.advance(max(0, r.plan.Requests[count-1].At-r.now)+time.Millisecond, never)
	}
	return r.advance(convergeLimit, r.agree)
}

// strike wipes a node if the plan says so, and draws when it starts again. Some survivors keep running.
func (l *diskLoss) strike(s *server) {
	draw := stream(l.r.plan.Seed, "lost disks", uint64(s.index))
	l.old[s.directory] = true
	switch {
	case slices.Contains(l.r.plan.Wiped, s.index):
		s.stop("its disk is lost")
		s.disk.replace()
		s.joins = s.index >= len(s.founders)
		l.wiped = append(l.wiped, s)
		l.r.counts["disks lost"]++
	case !knowsAllDirectories(s.Configuration()):
		s.stop("it is no member, and could not tell a wiped node from a new one")
		s.broken = true
	default:
		l.survivors = append(l.survivors, s)
		if draw.IntN(4) > 0 {
			s.stop("all nodes go down")
		}
	}
	latest := startSpread
	if l.hasWiped(s) {
		latest = one(draw, electionTimeout, electionTimeout, startSpread)
	}
	l.r.after(upTo(draw, latest), s.start)
}

func knowsAllDirectories(c protocol.Configuration) bool {
	return len(c.Members) > 0 && !slices.ContainsFunc(c.Members, func(m protocol.Member) bool { return m.Directory == "" })
}

// write keeps the logs of all leaders growing.
func (l *diskLoss) write() {
	for _, s := range l.r.servers {
		if s.leads() {
			l.r.operations++
			s.request(Operation{ID: l.r.operations, Kind: Open}, func(reply) {})
		}
	}
	l.r.after(writePeriod, l.write)
}

func (s *server) leads() bool { return s.up && s.Role() == protocol.Leader }

// checkFoundersStop checks that no wiped founder goes on calling a surviving founder that knows its old directory. A follower calls nobody.
func (l *diskLoss) checkFoundersStop() {
	exposed := func(s *server) bool {
		return s.up && !s.joins && (s.leads() || s.Leader() == "") && l.isKnownToFounder(s)
	}
	l.r.advance(liveLimit, func() bool { return !slices.ContainsFunc(l.wiped, exposed) })
	for _, s := range l.wiped {
		if exposed(s) {
			l.r.broken(OneHistory, "%s goes on, although another founder knows that it has lost its directory", s.id)
		}
	}
	for _, s := range l.wiped {
		s.start()
	}
	leadsAgain := func(s *server) bool { return s.leads() && exposed(s) }
	if l.r.advance(lossTime, func() bool { return slices.ContainsFunc(l.wiped, leadsAgain) }) {
		l.r.broken(OneHistory, "a founder that has lost its directory leads after a restart\n%s", l.r.standings())
	}
}

func (l *diskLoss) isKnownToFounder(wiped *server) bool {
	return slices.ContainsFunc(l.survivors, func(s *server) bool {
		_, knows := s.Configuration().Member(wiped.id)
		return knows && slices.Contains(s.founders, s.id)
	})
}

// checkMajorityCommits checks that the wiped nodes cannot stop a cluster that has kept a majority.
func (l *diskLoss) checkMajorityCommits(members protocol.Configuration) {
	r := l.r
	if !members.Decides(func(id protocol.NodeID) bool { return slices.Contains(l.survivors, r.byID[id]) }) {
		return
	}
	before := len(r.oracle.committed)
	if !r.advance(convergeLimit, func() bool { return len(r.oracle.committed) > before }) {
		r.broken(Liveness, "nothing commits although a majority has kept its disks\n%s", r.standings())
	}
}
