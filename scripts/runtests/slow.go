package main

import (
	"slices"
	"strings"
)

// isSlow reports whether the quick suite leaves a whole package to the full one. Most tests of these packages start real clusters, machines
// or other projects' servers. To skip them one by one would still cost the time to compile and link them.
//
// test/compat stays in the quick suite as its smoke test: it starts a cluster of the three programs.
func isSlow(name string) bool {
	slow := strings.Fields(`
		cmd/harness cmd/raftnode deploy/hunt mutants/overlay packaging
		internal/cluster internal/cluster/host internal/cluster/host/container internal/cluster/host/local internal/cluster/host/machine
		internal/instrument/breakpoint internal/instrument/clock internal/instrument/disk
		internal/launch/labnode internal/plan/fault internal/report/console
		pkg/harness/harnesstest pkg/raft/lab
		test/conformance test/differential test/live test/scripts test/upgrade test/zoo`)
	return slices.Contains(slow, strings.TrimPrefix(name, "whitewater/"))
}
