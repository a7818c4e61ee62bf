package sim

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// The cluster ids of the first founders, and of those that Plan.MorePeers adds.
const (
	firstCluster  = "sim"
	largerCluster = "sim with more peers"
)

// PeersMistake says when an operator starts new nodes whose first voters are the old founders and themselves. They are a majority of these.
type PeersMistake string

// The times of the mistake.
const (
	WhileUp   PeersMistake = "while-up"   // the old nodes run, so the new ones must found nothing
	WhileDown PeersMistake = "while-down" // the old nodes start later, so the new ones found a cluster, and must then report the old one

	// Crossed is another mistake: the new nodes have the old names, and the address of one old node. Both clusters must go on.
	Crossed PeersMistake = "crossed"
)

// nameMorePeers runs the last phase of a plan with MorePeers.
func (r *run) nameMorePeers() {
	if r.failure != nil || r.plan.MorePeers == "" || !r.awaitQuiet() {
		return
	}
	if r.plan.MorePeers == Crossed {
		r.cross()
		return
	}
	old := slices.Clone(r.servers)
	founderRuns := slices.ContainsFunc(old[:r.plan.Nodes], func(s *server) bool { return s.up })
	if !founderRuns {
		return
	}
	members := r.leader().Configuration()
	r.trace("", Phase("new nodes start, and name the old founders and themselves as first voters"))
	r.loss = diskLoss{r: r, oracle: newOracle(r), survivors: old}
	if r.plan.MorePeers == WhileDown {
		for _, s := range old {
			s.stop("all nodes go down")
		}
	}
	r.loss.addFounders()
	if r.plan.MorePeers == WhileDown {
		r.loss.checkFoundsAndReports()
	} else {
		r.loss.checkFoundsNothing()
	}
	r.loss.write()
	r.loss.checkMajorityCommits(members)
}

// addFounders starts one more node than the cluster had founders. Their links lose nothing.
func (l *diskLoss) addFounders() {
	r := l.r
	founders := slices.Clone(r.servers[0].founders)
	first, count := len(r.servers), r.plan.Nodes+1
	for i := range count {
		founders = append(founders, nodeID(first+i))
	}
	r.network.core = map[protocol.NodeID]bool{}
	for i := range count {
		s := newServer(r, first+i, founders)
		s.cluster, s.joins = largerCluster, false
		r.servers, r.byID[s.id] = append(r.servers, s), s
		r.network.core[s.id] = true
		l.wiped = append(l.wiped, s)
		r.after(upTo(s.rand, electionTimeout/4), s.start)
	}
}

func (l *diskLoss) checkFoundsNothing() {
	l.r.advance(lossTime, func() bool { return len(l.oracle.leaders) > 0 })
	for _, s := range l.wiped {
		if s.leads() {
			l.r.broken(OneHistory, "%s founds a second cluster, although a founder that it names runs in another one", s.id)
		}
	}
	l.r.counts["foundings refused"]++
}

func (l *diskLoss) checkFoundsAndReports() {
	r := l.r
	if !r.advance(convergeLimit, func() bool { return len(l.oracle.committed) > 0 }) {
		r.broken(Liveness, "a majority founds no cluster while the other founders are down\n%s", r.standings())
	}
	for _, s := range l.survivors {
		s.start()
	}
	reports := func(s *server) bool { return s.leads() && len(s.Status().ForeignPeers) > 0 }
	if !r.advance(convergeLimit, func() bool { return slices.ContainsFunc(l.wiped, reports) }) {
		r.broken(OneHistory, "no leader of the second cluster reports that one of its founders is in another cluster")
	}
	r.counts["second clusters"]++
}

// refuseOtherCluster answers a request with another cluster id, as the transport does. life is the sender's incarnation.
func (n *network) refuseOtherCluster(from, to *server, life int, m protocol.Message) {
	to.input(func(node *protocol.Node, now time.Time) protocol.Output {
		return node.CalledByOtherCluster(now, from.id)
	})
	n.r.after(upTo(n.random(to, from), electionTimeout/10), func() {
		from.now(life, func() {
			delete(from.calls, m.RequestID)
			from.input(func(node *protocol.Node, now time.Time) protocol.Output {
				return node.RefusedByOtherCluster(now, to.id, m.RequestID)
			})
		})
	})
}
