package main

import (
	"testing"

	"whitewater/cmd/cmdtest"
)

// TestRun: the current source compiles with all planted bugs in it.
func TestRun(t *testing.T) {
	cmdtest.DependOnSources(t)
	t.Chdir("../..")
	command := []string{"build", "./pkg/kv", "./cmd/raftnode"} // make build has compiled these
	if !testing.Short() {
		command = append(command, "./pkg/raft/...")
	}
	if err := run(command); err != nil {
		t.Errorf("the bugs in mutants/*.txt no longer fit the source: %v", err)
	}
}
