package raft

import (
	"context"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// commitMonotonic: the commit index and the applied index of a process never decrease.
//
// A restarted process begins with a low commit index again, so only values of one process are compared. A node must not
// install a snapshot that ends at or below its commit index.
func commitMonotonic(_ context.Context, r *check.Result) string {
	for _, node := range r.Run.Nodes {
		for _, samples := range samplesByProcess(r.Run.Samples[node]) {
			neverDecreases(r, node, samples, "raft_commit_index")
			neverDecreases(r, node, samples, "raft_applied_index")
		}
		for _, p := range processes(r.Run, node) {
			commitsIncrease(r, p)
		}
	}
	return "no commit index decreased in " + plural.Count(r.Judged, "observation")
}

// neverDecreases compares the values of a metric over the samples of one process.
func neverDecreases(r *check.Result, node string, samples []observe.Sample, metric string) {
	before := 0.0
	for _, s := range samples {
		value, has := s.Series[metric]
		if !has {
			continue
		}
		r.Judged++
		if value < before {
			r.Fail(s.Mono, node, "%s of %s decreased from %.0f to %.0f without a restart", metric, node, before, value)
		}
		before = value
	}
}

func commitsIncrease(r *check.Result, p process) {
	before := uint64(0)
	for e := range p.events() {
		switch {
		case e.Event != observe.EventCommit && e.Event != observe.EventInstall:
			continue
		case e.Event == observe.EventCommit && e.First <= before:
			failEvent(r, e, "%s committed entry %d after it had already committed up to entry %d", e.Node, e.First, before)
		case e.Event == observe.EventInstall && e.Last <= before:
			failEvent(r, e, "%s installed a snapshot up to entry %d after it had already committed up to entry %d", e.Node, e.Last, before)
		}
		r.Judged++
		before = e.Last
	}
}
