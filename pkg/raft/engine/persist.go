package engine

import (
	"context"
	"fmt"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Persist appends batches to the log, and measures the free space.
type Persist struct {
	Batches []protocol.Persist // may be empty
	parts   Parts
	free    int64
}

// nextPersist takes every batch that was issued while the last job ran: group commit.
func (e *Engine) nextPersist() Job {
	job := &Persist{Batches: e.unsaved, parts: e.parts}
	e.unsaved = nil
	return job
}

// Run implements Job.
func (j *Persist) Run(context.Context) error {
	if len(j.Batches) > 0 {
		if err := j.parts.Storage.Persist(j.Batches...); err != nil {
			return fmt.Errorf("persist: %w", err)
		}
	}
	if j.parts.Log == nil {
		return nil
	}
	free, err := j.parts.Log.FreeSpace()
	if err != nil {
		return fmt.Errorf("measure the free space: %w", err)
	}
	j.free = free
	return nil
}

func (j *Persist) finish(e *Engine, now time.Time) protocol.Output {
	if j.parts.Log != nil {
		e.spaceStale = false
		defer e.node.SetFreeSpace(j.free)
	}
	if len(j.Batches) == 0 {
		return protocol.Output{}
	}
	return e.node.Persisted(now, j.Batches[len(j.Batches)-1].Number)
}
