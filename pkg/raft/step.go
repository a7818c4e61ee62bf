package raft

import (
	"context"
	"time"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// step gives the protocol one input and delivers the output. Errors: ErrStopped.
func (r *Replica) step(input engine.Input) error {
	return r.advance(func(now time.Time) protocol.Output { return r.engine.Step(now, input) })
}

// stepLocked is step for a caller that holds the mutex.
func (r *Replica) stepLocked(now time.Time, input engine.Input) error {
	return r.advanceLocked(now, func(now time.Time) protocol.Output { return r.engine.Step(now, input) })
}

// advance changes the engine under the mutex and delivers the output.
func (r *Replica) advance(change func(now time.Time) protocol.Output) error {
	r.lock()
	defer r.mu.Unlock()
	return r.advanceLocked(time.Now(), change)
}

// lock locks the mutex, and counts the time that this takes.
func (r *Replica) lock() {
	if !r.mu.TryLock() {
		waited := time.Now()
		r.mu.Lock()
		r.stats.busy["lock"] += time.Since(waited)
	}
}

func (r *Replica) advanceLocked(now time.Time, change func(now time.Time) protocol.Output) error {
	r.appendQueuedLocked(now)
	if r.ctx.Err() != nil {
		return ErrStopped
	}
	r.deliver(now, change(now))
	if r.node.Role() == protocol.Leader && r.ctx.Err() == nil {
		r.replicateAll(now) // the input may have left something to send
	}
	return nil
}

// deliver gives each part of an Output to the goroutine responsible for it. It never blocks.
func (r *Replica) deliver(now time.Time, out protocol.Output) {
	r.storeLeader()
	for _, e := range out.Events { // first: messages may depend on them
		r.observe(now, e)
	}
	if out.Err != nil {
		r.failLocked(out.Err)
		return
	}
	for _, m := range out.Send {
		r.send(m)
	}
	for _, read := range out.Reads {
		r.endReads(now, read)
	}
	if out.Transfer != nil && r.transfer != nil {
		r.transfer <- *out.Transfer
		r.transfer = nil
	}
	r.endChange(out.Change)
	r.wake()
}

// wake raises the signals of the goroutines that have something to do.
func (r *Replica) wake() {
	if deadline := r.node.Deadline(); deadline.Before(r.deadline) { // a later deadline needs no signal: the timer reads it when it fires
		r.deadline = deadline
		r.timerMoved.raise()
	}
	for w := range engine.WorkerCount {
		if r.engine.Ready(w) {
			r.work[w].raise()
		}
	}
}

// observe records one event of the protocol, counts it and passes it on.
func (r *Replica) observe(now time.Time, e protocol.Event) {
	r.stats.observe(now, e)
	if record, ok := eventOf(e); ok {
		r.eventPos = r.opts.Events.Record(record)
	}
	switch e := e.(type) {
	case protocol.RoleChanged:
		if e.From == protocol.Leader || e.To == protocol.Leader {
			r.wakeReplicators()
		}
		r.opts.Logger.Info("changed role", "role", e.To.String(), "term", e.Term, "reason", string(e.Trigger))
	case protocol.LeaderChanged:
		r.publish(Leadership{Term: e.Term, Leader: e.Leader, Self: e.Leader == r.opts.ID})
	case protocol.ConfigurationChanged:
		r.opts.Logger.Info("members", "configuration", e.Configuration.String(), "index", e.Index, "committed", e.Committed)
		r.configureLocked(e.Configuration)
	case protocol.DiskFull:
		if e.Full {
			r.opts.Logger.Warn("the disk is nearly full: this node refuses writes", "free_bytes", e.Free, "needed_bytes", e.Reserve)
		} else {
			r.opts.Logger.Info("the disk has space again: this node accepts writes", "free_bytes", e.Free, "needed_bytes", e.Reserve)
		}
	case protocol.SecondClusterFound:
		r.opts.Logger.Error("peer belongs to a second cluster with the same id", "peer", e.Peer,
			"advice", "if an address is mistyped, correct it. If disks were lost, "+protocol.SecondClusterAdvice)
	case protocol.UnrelatedPeerFound:
		r.opts.Logger.Error("peer belongs to an unrelated cluster with the same id, so this node refuses it and goes on",
			"peer", e.Peer, "address", e.Address, "advice", protocol.UnrelatedAdvice)
	case protocol.OutsiderFound:
		text := "peer belongs to a second cluster, which was founded with other members"
		if e.FoundsNothing {
			text = "this node founds no cluster, because a peer belongs to another cluster already"
		}
		r.opts.Logger.Error(text, "peer", e.Peer, "advice", protocol.OutsiderAdvice)
	case protocol.WipedPeerFound:
		r.opts.Logger.Warn("peer has lost its data directory", "peer", e.Peer, "advice", protocol.WipedAdvice)
	case protocol.ProtocolViolated:
		r.opts.Logger.Error("peer broke the protocol", "peer", e.Peer, "what", e.What)
	}
}

// storeLeader updates the value that Replica.Leader returns.
func (r *Replica) storeLeader() {
	now := Leadership{Term: r.node.Term(), Leader: r.node.Leader(), Self: r.node.Role() == protocol.Leader}
	if old := r.leader.Load(); old == nil || *old != now {
		r.leader.Store(new(now))
	}
}

// publish sends change on the Leadership channel. It first drops an unread older change.
func (r *Replica) publish(change Leadership) {
	select {
	case <-r.changes:
	default:
	}
	r.changes <- change
}

// count changes the statistics under the mutex.
func (r *Replica) count(change func(*stats)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	change(&r.stats)
}

// awaitEvent returns once Options.Events holds all events up to and including the given position.
func (r *Replica) awaitEvent(position uint64) error {
	if err := r.opts.Events.Await(r.ctx, position); err != nil {
		r.fail(err)
		return ErrStopped
	}
	return nil
}

// await returns the result of a call that the protocol has accepted. Errors: ErrStopped, the context's error.
func await[T any](ctx context.Context, r *Replica, result <-chan T) (T, error) {
	var none T
	select {
	case value := <-result:
		return value, nil
	case <-ctx.Done():
		return none, ctx.Err()
	case <-r.ctx.Done():
		return none, ErrStopped
	}
}
