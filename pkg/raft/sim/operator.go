package sim

import (
	"errors"
	"math/rand/v2"
	"time"

	"whitewater/pkg/raft/protocol"
)

// operatorPeriod is how often the operator checks for a member that lost its disk.
const operatorPeriod = 500 * time.Millisecond

// operate checks every operatorPeriod whether a member has lost its disk, and replaces that member.
func (f *faults) operate() {
	f.r.after(operatorPeriod, func() {
		if f.wiped != nil {
			f.removeWiped()
		}
		f.operate()
	})
}

// changeMembers asks the leader to add a node, to remove one, to do both, or to cancel the present change.
func (f *faults) changeMembers(r *rand.Rand) {
	leader := f.r.leader()
	if leader == nil || leader.paused || f.wiped != nil {
		return
	}
	var change protocol.Change
	config, kind := leader.Configuration(), r.IntN(4)
	for _, i := range r.Perm(len(f.r.servers)) {
		id := f.r.servers[i].id
		m, member := config.Member(id)
		switch {
		case !member && kind != 1 && len(change.Add) == 0:
			change.Add = []protocol.Member{{ID: id, Suffrage: one(r, protocol.Voter, protocol.Voter, protocol.Learner)}}
		case member && kind == 3 && m.Suffrage == protocol.Joining,
			member && kind > 0 && kind < 3 && len(change.Remove) == 0 && len(config.Members) > 2:
			change.Remove = []protocol.NodeID{id}
		case member && kind == 0 && m.Suffrage == protocol.Learner && len(change.Add) == 0:
			change.Add = []protocol.Member{{ID: id}}
		}
	}
	if kind == 3 {
		change.Add = nil
	}
	f.ask(leader, change)
}

// remove asks the leader to remove a member.
func (f *faults) remove(s *server) {
	leader := f.r.leader()
	if leader == nil || leader.paused || f.wiped != nil {
		return
	}
	if c := leader.Configuration(); len(c.Members) > 2 {
		f.ask(leader, protocol.Change{Remove: []protocol.NodeID{s.id}})
	}
}

// ask asks the leader for a change of members.
func (f *faults) ask(leader *server, change protocol.Change) {
	leader.input(func(n *protocol.Node, now time.Time) protocol.Output {
		out, refusal := n.Change(now, change)
		if refusal == nil {
			f.trace("members %+v", change)
			f.r.counts["changes"]++
		}
		return out
	})
}

// mayLoseDisk reports whether the cluster survives the loss of a member's disk: only one at a time, and only if a majority
// of the others remains.
func (f *faults) mayLoseDisk(s *server) bool {
	leader := f.r.leader()
	if leader == nil || f.wiped != nil || !s.up || s.disk.faulted() {
		return false
	}
	status := leader.Status()
	m, member := status.Configuration.Member(s.id)
	for _, other := range f.r.servers { // a newer configuration might need this disk
		if other.Node != nil && other.Status().ConfigurationIndex > status.ConfigurationIndex {
			return false
		}
	}
	voters := 0
	for _, other := range status.Configuration.Members {
		if other.Suffrage == protocol.Voter {
			voters++
		}
	}
	return status.ConfigurationCommitted && !status.Configuration.Changing() && voters >= 3 && member && m.Directory != ""
}

// wipe replaces a member's disk by an empty one. The node then waits to be added.
func (f *faults) wipe(s *server) {
	if f.mayLoseDisk(s) {
		s.stop("its disk is lost")
		f.replace(s)
		s.start()
	}
}

func (f *faults) replace(s *server) {
	s.disk.stopped()
	s.disk.replace()
	s.joins = true
	f.wiped = s
	f.r.counts["disks lost"]++
	f.trace("wipe %s", s.id)
}

// flip restarts a node after one bit of its log has flipped. Storage must refuse to start if it cannot read what it
// acknowledged. The disk is then replaced.
func (f *faults) flip(s *server, r *rand.Rand) {
	if !f.mayLoseDisk(s) {
		return
	}
	s.stop("a bit of its log flips")
	s.disk.lose(Kill)
	s.disk.flipBit(r)
	f.r.counts["bits flipped"]++
	s.start()
}

// removeWiped asks the leader to remove the member that lost its disk, and then to add it again.
func (f *faults) removeWiped() {
	leader := f.r.leader()
	if leader == nil || leader.paused {
		return
	}
	m, member := leader.Configuration().Member(f.wiped.id)
	if !member || m.Directory == f.wiped.directory {
		if !leader.Status().ConfigurationCommitted {
			return
		}
		again := f.wiped.id
		f.wiped = nil
		if !member && !f.over {
			f.ask(leader, protocol.Change{Add: []protocol.Member{{ID: again}}})
		}
		return
	}
	f.ask(leader, protocol.Change{Remove: []protocol.NodeID{f.wiped.id}})
}

// otherDirectory handles a node that stops because the cluster knows it by another data directory. Like raftnode, it only notes
// the stop if the node has not called that cluster itself. No operator corrects an address here, so any other bar lasts.
func (f *faults) otherDirectory(s *server, cause error) {
	other, _ := errors.AsType[*protocol.OtherDirectoryError](cause)
	var conditions []string
	if !other.IsCertain && len(other.Called) == 0 {
		conditions = []string{"called"}
	}
	if err := s.log.BarWith(conditions); err != nil {
		s.storageFailed(err)
	}
	s.stop("its cluster knows it by another directory")
	if f.wiped != s && !f.r.loss.hasWiped(s) {
		f.r.broken(StorageRecovers, "%s ends as if it had lost its disk", s.id)
	}
}
