package sim

import (
	"strings"

	"whitewater/pkg/raft/protocol"
)

// observe handles one event of a node.
func (s *server) observe(e protocol.Event) {
	o := s.oracle()
	switch e := e.(type) {
	case protocol.RoleChanged:
		if e.To == protocol.Leader {
			o.leaderElected(s, e.Term)
		}
		s.leadershipChanged()
	case protocol.LeaderChanged:
		s.leadershipChanged()
	case protocol.VoteCast:
		o.votes(s, e.Term, e.Candidate)
	case protocol.EntriesDurable:
		o.acknowledges(s, e.Term, e.Last)
	case protocol.EntriesCommitted:
		o.commits(s, e)
	case protocol.SecondClusterFound:
		s.foundSecondCluster(s.r.byID[e.Peer])
	case protocol.UnrelatedPeerFound:
		if s.r.crossing == nil && len(s.r.plan.Wiped) > 0 {
			s.r.broken(OneHistory, "%s takes %s for a node of an unrelated cluster, although disks were lost", s.id, e.Peer)
		}
	case protocol.ProtocolViolated:
		if s.r.counts["disks lost"] > 0 && strings.Contains(e.What, "directory") {
			break // this is how a node learns that it lost its disk
		}
		s.r.broken(panicCheck(e.What), "%s reports that %s broke the protocol: %s", s.id, e.Peer, e.What)
	}
	s.r.liveness.observe(s, e)
	s.r.trace(s.id, Changed{e})
}

// leadershipChanged tells the state machine who leads.
func (s *server) leadershipChanged() {
	s.machine.LeadershipChanged(s.Term(), s.Role() == protocol.Leader, s.CommitIndex())
	s.later(0, s.serve)
}

// applies checks entries before the state machine gets them.
func (o *oracle) applies(s *server, entries []protocol.Entry) {
	for _, e := range entries {
		if int(e.Index) > len(o.committed) {
			o.r.broken(StateMachineSafety, "%s applies %v, which no node has committed", s.id, e.Position())
			return
		}
		if c := o.committed[e.Index-1]; c.Term != e.Term || c.Checksum() != e.Checksum() {
			o.r.broken(StateMachineSafety, "%s applies %v where %v is committed", s.id, e.Position(), c.Position())
			return
		}
	}
}

// digestEvery is the distance in indices between two comparisons of whole states.
const digestEvery = 16

// applied checks what the entries did.
func (o *oracle) applied(s *server, entries []protocol.Entry) {
	for _, e := range s.machine.Effects() {
		o.effect(s, e)
	}
	if last := entries[len(entries)-1].Index; last/digestEvery != (entries[0].Index-1)/digestEvery {
		o.compare(s, last)
	}
}

// effect compares what an entry did with what it did on other nodes, and with earlier attempts of the same operation.
func (o *oracle) effect(s *server, e Effect) {
	for len(o.at) < int(e.Index) {
		o.at = append(o.at, effectAt{})
	}
	if at := &o.at[e.Index-1]; !at.known {
		*at = effectAt{true, e}
	} else if at.effect != e {
		o.r.broken(StateMachineSafety, "%s: entry %d of session %s did %+v, on another node %+v", s.id, e.Index, e.Client, e, at.effect)
	}
	if !e.TookPlace {
		return
	}
	key := effectKey{e.Client, e.Number}
	if before, ok := o.effects[key]; ok && before.Index != e.Index {
		o.r.broken(ExactlyOnce, "%s: operation %d of session %s took effect at %d and at %d", s.id, e.Number, e.Client, before.Index, e.Index)
	}
	o.effects[key] = e
}

// compare compares the whole state with that of other nodes at the same index.
func (o *oracle) compare(s *server, index protocol.Index) {
	digest := s.machine.Digest()
	o.r.digest.add(digest)
	if other, ok := o.digests[index]; ok && other.digest != digest {
		o.r.broken(StateMachineSafety, "after entry %d the states of %s and %s differ", index, s.id, other.by)
	}
	o.digests[index] = seen{digest, s.id}
}

func (o *oracle) restored(s *server, meta protocol.SnapshotMeta) { o.compare(s, meta.Index) }

// answeredClient checks the result of a write that a client gets.
func (o *oracle) answeredClient(s *server, op Operation, a Answer) {
	key := effectKey{op.Session, op.Number}
	effect, took := o.effects[key]
	switch {
	case op.Kind == Open:
	case a.Outcome == Refused:
		if took {
			o.r.broken(Acknowledged, "%s refuses operation %v (%s), which took place at %d", s.id, op, a.Reason, effect.Index)
		}
		o.r.broken(ExactlyOnce, "%s refuses operation %v of the live session %s: %s", s.id, op, op.Session, a.Reason)
	case a.Outcome == Unknown:
	case !took:
		o.r.broken(Acknowledged, "%s answers operation %v, which never took place", s.id, op)
	case effect.Answer != a.Outcome:
		o.r.broken(Acknowledged, "%s answers operation %v otherwise than entry %d, where it took place", s.id, op, effect.Index)
	case int(effect.Index) > len(o.committed):
		o.r.broken(Acknowledged, "%s answers operation %v before entry %d is committed", s.id, op, effect.Index)
	}
}
