package engine

import (
	"testing"

	"whitewater/mutants"
	"whitewater/pkg/raft/protocol"
)

// TestMutants: a log above SnapshotBytes causes a snapshot, but not with the planted bug.
func TestMutants(t *testing.T) {
	for mutant, want := range map[string]bool{"": true, "snap-ignores-bytes": false} {
		mutants.Use(t, mutant)
		m := newLeader(t, func(o *protocol.Options) { o.SnapshotEntries, o.SnapshotBytes = 0, 200 })
		m.propose(10)
		m.runAll(DiskWriter, Applier, SnapshotWriter)
		if got := !m.Node().Snapshot().IsZero(); got != want {
			t.Errorf("with the bug %q, a snapshot was taken: %t, want %t", mutant, got, want)
		}
	}
}
