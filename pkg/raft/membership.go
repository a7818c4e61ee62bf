package raft

import (
	"cmp"
	"context"
	"errors"
	"time"

	"whitewater/pkg/raft/protocol"
)

// ChangeMembers changes the members of the cluster. Call it on the leader. It returns when the final configuration of the change is
// committed.
//
// After ErrNotLeader, ErrTransferring, ErrChanging, ErrChange or ErrNoQuorum, nothing was appended. ErrCanceled means that another call
// canceled the change. After ErrLeadershipLost or ErrStopped, the change may still happen. After the context's error, the change continues.
//
// Set change.AliveSince to time.Now() to refuse a change that would stop the cluster. The voters then get an election timeout to reply.
func (r *Replica) ChangeMembers(ctx context.Context, change protocol.Change) error {
	deadline := time.Now().Add(r.opts.ElectionTimeout)
	for {
		err := r.tryChange(ctx, change)
		if !errors.Is(err, ErrNoQuorum) || time.Now().After(deadline) {
			return err
		}
		select {
		case <-time.After(r.opts.HeartbeatInterval / 8):
		case <-ctx.Done():
			return err
		}
	}
}

// tryChange gives a change to the protocol once, and waits for its end unless it is refused.
func (r *Replica) tryChange(ctx context.Context, change protocol.Change) error {
	result := make(chan protocol.ChangeResult, 1)
	var refusal error
	err := r.step(func(n *protocol.Node, now time.Time) (out protocol.Output) {
		if out, refusal = n.Change(now, change); refusal == nil {
			r.endChange(out.Change) // the result of an earlier change that this one cancels
			out.Change, r.change = nil, result
		}
		return out
	})
	if err = cmp.Or(err, refusal); err != nil {
		return err
	}
	ended, err := await(ctx, r, result)
	if errors.Is(ended.Err, protocol.ErrNotLeader) {
		return ErrLeadershipLost
	}
	return cmp.Or(err, ended.Err)
}

// endChange gives the result of a change to the waiting ChangeMembers call. It does nothing if result is nil.
func (r *Replica) endChange(result *protocol.ChangeResult) {
	if result != nil && r.change != nil {
		r.change <- *result
		r.change = nil
	}
}

// configureLocked applies a configuration: each new peer gets a replicator.
func (r *Replica) configureLocked(c protocol.Configuration) {
	for _, id := range c.IDs() {
		if id != r.opts.ID {
			r.peerLocked(id)
		}
	}
	r.wakeReplicators() // the replicator of a removed peer then ends by itself
	if r.opts.Configured != nil {
		r.opts.Configured(c)
	}
}
