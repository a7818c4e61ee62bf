package engine

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"whitewater/pkg/raft/protocol"
)

// ReadLog reads entries that are no longer in memory.
type ReadLog struct {
	Load    protocol.Load
	log     Log
	entries []protocol.Entry
}

func (e *Engine) nextRead() Job {
	load, _ := e.node.NextLoad()
	return &ReadLog{Load: load, log: e.parts.Log}
}

// Run implements Job.
func (j *ReadLog) Run(context.Context) error {
	entries, err := j.log.ReadEntries(j.Load.First, j.Load.Bytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // ErrNotExist: a snapshot replaced the entries, so they are not needed
		return fmt.Errorf("read the log from entry %d on: %w", j.Load.First, err)
	}
	j.entries = entries
	return nil
}

func (j *ReadLog) finish(e *Engine, _ time.Time) protocol.Output {
	return e.node.Loaded(j.Load, j.entries)
}
