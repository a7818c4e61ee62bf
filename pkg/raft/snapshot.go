package raft

import (
	"io"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// TakeSnapshot makes the state machine take a snapshot now, and returns before it is stored. It does nothing if the last
// snapshot covers everything. Errors: ErrSnapshot, ErrStopped.
func (r *Replica) TakeSnapshot() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return ErrStopped
	}
	err := r.engine.RequestSnapshot()
	r.wake()
	return err
}

// Snapshot stores a snapshot that the program took itself, as package lab does. state is what the state machine held after the entry at
// index. Calls run one after another, and Kill waits for the one that runs. Errors: ErrSnapshot, ErrStopped.
func (r *Replica) Snapshot(index protocol.Index, state []byte) error {
	select {
	case r.snapshots <- struct{}{}:
		defer func() { <-r.snapshots }()
	case <-r.ctx.Done():
		return ErrStopped
	}
	job, err := r.beginSnapshot(index, state)
	if err != nil {
		return err
	}
	defer r.wg.Done()
	return r.runJob(engine.SnapshotWriter, job)
}

// beginSnapshot returns the job that stores state. The caller must call wg.Done after the job, because Kill waits for it.
func (r *Replica) beginSnapshot(index protocol.Index, state []byte) (engine.Job, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return nil, ErrStopped
	}
	job, err := r.engine.BeginSnapshot(index, func(w io.Writer) error {
		_, err := w.Write(state)
		return err
	})
	if err == nil {
		r.wg.Add(1)
	}
	return job, err
}
