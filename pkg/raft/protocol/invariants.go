package protocol

import (
	"cmp"
	"fmt"
)

// Checkpoint is a node's state before an input. Check compares it with the state after the input.
type Checkpoint struct {
	hard        HardState
	role        Role
	commitIndex Index
	applied     Index
	log         raftLog
}

// Checkpoint returns the present state. It copies no entries.
func (n *Node) Checkpoint() Checkpoint {
	return Checkpoint{n.hard, n.role, n.commitIndex, n.lastApplied, n.log}
}

// Check returns an error if the node breaks a property of Figure 3. Pass the Checkpoint taken before the last input. Check looks only
// at what that input changed, so call it after every input.
func (n *Node) Check(before Checkpoint) error {
	if err := n.checkState(); err != nil {
		return err
	}
	if err := n.checkStep(before); err != nil {
		return err
	}
	return n.checkLog(before)
}

func (n *Node) checkState() error {
	last := n.log.last()
	switch {
	case last.Term > n.hard.Term:
		return fmt.Errorf("LogMatching: last entry %v is of a higher term than %d", last, n.hard.Term)
	case n.commitIndex > last.Index:
		return fmt.Errorf("LeaderCompleteness: commit index %d is after the end, %v", n.commitIndex, last)
	case n.lastApplied > n.commitIndex:
		return fmt.Errorf("StateMachineSafety: applied %d of %d committed", n.lastApplied, n.commitIndex)
	case n.disk.durable > last.Index:
		return fmt.Errorf("LogMatching: durable %d of a log that ends at %v", n.disk.durable, last)
	case n.log.compacted.Index > n.snapshot.Index || n.snapshot.Index > n.commitIndex:
		return fmt.Errorf("LeaderCompleteness: compacted to %v, snapshot at %v, committed %d", n.log.compacted, n.snapshot.Position, n.commitIndex)
	case n.role == Leader && n.leader != n.opts.ID:
		return fmt.Errorf("ElectionSafety: it leads, but believes that %q does", n.leader)
	}
	for _, peer := range n.peers {
		if n.role == Leader && n.progress[peer] == nil {
			return fmt.Errorf("progress: it leads %q but does not track %s", n.peers, peer)
		}
	}
	for peer, p := range n.progress {
		if p.next <= p.match || p.match > last.Index || p.next > last.Index+1 {
			return fmt.Errorf("progress of %s: match %d, next %d, log ends at %v", peer, p.match, p.next, last)
		}
	}
	return nil
}

// checkStep checks that term, commit index and applied index did not fall, and that the vote did not change within a term. It also
// checks that a leader's new commit index is at an entry of its own term.
func (n *Node) checkStep(before Checkpoint) error {
	switch {
	case n.hard.Term < before.hard.Term:
		return fmt.Errorf("ElectionSafety: term fell from %d to %d", before.hard.Term, n.hard.Term)
	case n.hard.Term == before.hard.Term && before.hard.VotedFor != "" && n.hard.VotedFor != before.hard.VotedFor:
		return fmt.Errorf("ElectionSafety: voted for %s and %s in term %d", before.hard.VotedFor, cmp.Or(n.hard.VotedFor, "nobody"), n.hard.Term)
	case n.commitIndex < before.commitIndex:
		return fmt.Errorf("StateMachineSafety: commit index fell from %d to %d", before.commitIndex, n.commitIndex)
	case n.lastApplied < before.applied:
		return fmt.Errorf("StateMachineSafety: applied fell from %d to %d", before.applied, n.lastApplied)
	}
	if n.role == Leader && n.commitIndex > before.commitIndex {
		if term, _ := n.log.term(n.commitIndex); term != n.hard.Term {
			return fmt.Errorf("LeaderCompleteness: leader of term %d committed %d of term %d by counting", n.hard.Term, n.commitIndex, term)
		}
	}
	return nil
}

// checkLog checks the part of the log that the input may have changed.
func (n *Node) checkLog(before Checkpoint) error {
	log, from := n.log.entries, 0
	if n.log.extends(before.log) {
		from = len(before.log.entries)
	} else if err := n.checkKept(before); err != nil {
		return err
	}
	last := n.log.before()
	if from > 0 {
		last = log[from-1].Position()
	}
	for _, e := range log[from:] {
		if e.Index != last.Index+1 || e.Term < last.Term {
			return fmt.Errorf("LogMatching: %v follows %v", e.Position(), last)
		}
		last = e.Position()
	}
	return nil
}

// checkKept checks that no committed entry, and on a leader no entry at all, was removed.
func (n *Node) checkKept(before Checkpoint) error {
	stays, property := before.commitIndex, "LeaderCompleteness"
	if before.role == Leader && n.role == Leader {
		stays, property = before.log.last().Index, "LeaderAppendOnly"
	}
	for i := max(before.log.first(), n.log.first()); i <= stays; i++ {
		was := before.log.position(i)
		if term, ok := n.log.term(i); !ok || term != was.Term {
			return fmt.Errorf("%s: entry %v is gone", property, was)
		}
	}
	return nil
}
