package sim

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// receive gives a message to the protocol. One from the other cluster must have no effect on a node that has a history.
func (s *server) receive(m protocol.Message) {
	s.input(func(n *protocol.Node, now time.Time) protocol.Output {
		if !s.isFromOtherCluster(m) {
			return n.Receive(now, m)
		}
		before := n.Status()
		out := n.Receive(now, m)
		if before.ConfigurationIndex > 0 {
			s.checkUntouched(m, before, out)
		}
		return out
	})
}

func (s *server) isFromOtherCluster(m protocol.Message) bool {
	if s.r.crossing != nil {
		return s.r.crossing.isCrossed(s, m)
	}
	loss := &s.r.loss
	return loss.old != nil && loss.old[m.FromDirectory] != loss.old[s.directory]
}

func (s *server) checkUntouched(m protocol.Message, before protocol.Status, out protocol.Output) {
	after := s.Status()
	stores := out.Persist != nil || len(out.Chunks) > 0
	follows := after.CommitIndex != before.CommitIndex || after.LeaderContact != before.LeaderContact
	grants := slices.ContainsFunc(out.Send, func(reply protocol.Message) bool { return accepted(reply.Body) })
	if stores || follows || grants {
		s.r.broken(OneHistory, "%s takes %v from %s, which is not in its cluster", s.id, Delivery{Message: m}, m.From)
	}
	request, isAppend := m.Body.(protocol.AppendEntriesRequest)
	if isAppend && request.ToDirectory == "" && !slices.Contains(after.ForeignPeers, m.From) {
		s.r.broken(OneHistory, "%s does not report that %s leads a second cluster", s.id, m.From)
	}
}

// foundSecondCluster checks a report. Within one cluster, it is right only if all members that one of the two nodes knew have been
// replaced. If a leader is adding such a node, the operator empties its directory, as the report advises.
func (s *server) foundSecondCluster(peer *server) {
	if s.r.crossing != nil || s.r.loss.hasWiped(s) != s.r.loss.hasWiped(peer) {
		return
	}
	for _, m := range s.Configuration().Members {
		if theirs, _ := peer.Configuration().Member(m.ID); m.Directory != "" && m.Directory == theirs.Directory {
			s.r.broken(OneHistory, "%s reports that %s is in a second cluster, but both know the directory of %s", s.id, peer.id, m.ID)
		}
	}
	s.r.counts["nodes without a known peer"]++
	if m, member := s.Configuration().Member(peer.id); s.leads() && member && m.Directory == "" {
		s.r.after(0, func() {
			peer.stop("it knows no present member")
			peer.disk.replace()
			peer.joins = true
			s.r.counts["disks lost"]++
			peer.start()
		})
	}
}
