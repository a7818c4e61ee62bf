package raft

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Start is Propose with the signature that package lab needs. It returns the index and term of the command. If Propose fails for any
// reason, isLeader is false and nothing was appended.
func (r *Replica) Start(command []byte) (index protocol.Index, term protocol.Term, isLeader bool) {
	position, err := r.Propose(command)
	if err != nil {
		term, _ = r.GetState()
		return 0, term, false
	}
	return position.Index, position.Term, true
}

// Propose appends a command to the leader's log and returns its position at once. The command is committed when the state
// machine gets an entry with this position. If it gets an entry of another term at this index, the command is lost. The
// replica keeps the slice: do not write to it again. Errors: ErrNotLeader, ErrOverloaded, ErrDiskFull, ErrTransferring,
// ErrTooLarge, ErrStopped; in each case nothing was appended.
func (r *Replica) Propose(command []byte) (protocol.Position, error) {
	if len(command) > r.opts.MaxCommandBytes {
		r.count(func(s *stats) { s.proposals["too_large"]++ })
		return protocol.Position{}, fmt.Errorf("%w: %d bytes, at most %d", ErrTooLarge, len(command), r.opts.MaxCommandBytes)
	}
	r.lock()
	defer r.mu.Unlock()
	position, queued := r.queueLocked(command)
	if queued {
		return position, nil
	}
	var refusal error
	err := r.stepLocked(time.Now(), func(n *protocol.Node, now time.Time) (out protocol.Output) {
		position, out, refusal = n.Propose(now, command)
		r.stats.proposed(position, refusal, now)
		return out
	})
	if err != nil {
		return protocol.Position{}, err
	}
	return position, refusal
}

// TransferLeadership transfers leadership to another voter. If "to" is empty, it chooses the voter with the longest log. It returns when
// this member is no longer the leader. Meanwhile the member accepts no proposals.
//
// ErrTransferFailed means that the target did not take over within an election timeout, and this member still leads. After the context's
// error, the transfer continues. Other errors: ErrNotLeader, ErrTransferring, ErrTransferTarget, ErrTransferSilent, ErrStopped.
func (r *Replica) TransferLeadership(ctx context.Context, to protocol.NodeID) error {
	result := make(chan protocol.TransferResult, 1)
	var refusal error
	err := r.step(func(n *protocol.Node, now time.Time) (out protocol.Output) {
		if out, refusal = n.Transfer(now, to); refusal == nil {
			r.transfer = result
		}
		return out
	})
	if err = cmp.Or(err, refusal); err != nil {
		return err
	}
	ended, err := await(ctx, r, result)
	return cmp.Or(err, ended.Err)
}
