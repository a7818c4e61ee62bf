package raft

import (
	"testing"

	"whitewater/mutants"
)

// TestMutants: with the planted bug, a leader serves a read that began after it was cut off.
func TestMutants(t *testing.T) {
	mutants.Use(t, "read-joins-batch")
	if err := readAfterPartition(t); err != nil {
		t.Errorf("the bug had no effect: %v", err)
	}
}
