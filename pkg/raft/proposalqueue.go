package raft

import (
	"fmt"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// proposalQueue holds commands that have their positions, but that the protocol has not got yet. They go to the protocol in one step, before
// its next input. So its state is still the one in which it has admitted them.
type proposalQueue struct {
	commands [][]byte
	bytes    int

	// crowded is true if the last proposal came before the one before it was committed. More are then likely to come, and waiting for them
	// saves syncs and messages.
	crowded bool
}

// queueLocked accepts a command without a step of the protocol. It returns false if the command should not wait, or may be refused.
func (r *Replica) queueLocked(command []byte) (protocol.Position, bool) {
	q := &r.proposals
	position, admitted := r.node.Admits(len(q.commands)+1, q.bytes+len(command))
	wasCrowded := q.crowded
	q.crowded = position.Index > r.node.CommitIndex()+1
	if !admitted || !wasCrowded && !q.crowded || r.ctx.Err() != nil {
		return position, false
	}
	q.commands, q.bytes = append(q.commands, command), q.bytes+len(command)
	r.stats.proposed(position, nil, time.Now())
	if len(q.commands) == 1 {
		r.work[engine.DiskWriter].raise()
		r.wakeReplicators()
	}
	return position, true
}

// appendQueuedLocked gives the protocol the queued commands.
func (r *Replica) appendQueuedLocked(now time.Time) {
	q := &r.proposals
	if len(q.commands) == 0 || r.ctx.Err() != nil {
		return
	}
	out := r.engine.Step(now, func(n *protocol.Node, now time.Time) protocol.Output {
		_, out, refusal := n.Propose(now, q.commands...)
		if refusal != nil {
			out.Err = fmt.Errorf("append %s: %w", plural.Count(len(q.commands), "admitted command"), refusal)
		}
		return out
	})
	clear(q.commands)
	q.commands, q.bytes = q.commands[:0], 0
	r.deliver(now, out)
}

// isCrowded reports whether more proposals are likely to come at once.
func (r *Replica) isCrowded() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.proposals.crowded && r.node.Role() == protocol.Leader
}
