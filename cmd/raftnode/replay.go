package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// replayBytes is how much of the log replay reads at once.
const replayBytes = 4 << 20

// replay returns the keys and sessions after the last entry of a log, whether that entry is committed or not.
func replay(log *storage.Log, state protocol.State) (*kv.Machine, error) {
	ctx, machine := context.Background(), kv.NewMachine()
	if meta := state.Snapshot; !meta.IsZero() {
		data, err := log.OpenSnapshot(meta)
		if err != nil {
			return nil, err
		}
		if err := errors.Join(machine.Restore(ctx, meta.Position, io.NewSectionReader(data, 0, meta.Size)), data.Close()); err != nil {
			return nil, err
		}
	}
	for last := state.Last().Index; machine.Applied().Index < last; {
		next := machine.Applied().Index + 1
		entries, err := log.ReadEntries(next, replayBytes)
		if err != nil {
			return nil, err
		}
		if len(entries) == 0 {
			return nil, fmt.Errorf("entry %d is missing from a log that ends at %d", next, last)
		}
		if err := machine.Apply(ctx, entries); err != nil {
			return nil, err
		}
	}
	return machine, nil
}

// firstState returns the snapshot with which a new cluster begins. Its index is above all that the old cluster has given out.
func firstState(machine *kv.Machine, term protocol.Term) (storage.FirstState, error) {
	at := machine.BeginCluster(term, time.Now())
	write, err := machine.Snapshot()
	return storage.FirstState{At: at, Write: write}, err
}
