package check

import "whitewater/pkg/harness/load"

// Kinds of wrong answers, besides KindLostWrite. A check sets one only if the history shows it.
const (
	KindStaleRead      = "stale-read"      // a read has missed a write that was not lost
	KindAppliedTwice   = "applied-twice"   // one write was executed more than once
	KindRefusedWrite   = "refused-write"   // a write took effect, although its client was told that it had not
	KindReplicasDiffer = "replicas-differ" // nodes give different answers after all writes have ended
	KindUnwrittenValue = "unwritten-value" // a read has a value that no client had written there
)

// Anomaly returns the kind of a wrong answer in words, as in "stale read". It returns "" for any other finding. Hunts store these words.
func (f Finding) Anomaly() string {
	return map[string]string{
		KindStaleRead:      "stale read",
		KindLostWrite:      "lost write",
		KindAppliedTwice:   "write applied twice",
		KindRefusedWrite:   "refused write took effect",
		KindReplicasDiffer: "replicas differ",
		KindUnwrittenValue: "value that nobody wrote",
	}[f.Kind]
}

// Classify gives a kind to the failure that was reported last. Its summary stays as it is, because users' patterns match it. "why" says
// what shows the kind, unless the summary does.
func (r *Result) Classify(kind, why string, proof ...load.Operation) {
	if !r.lastIsFirst {
		return
	}
	r.first.Kind, r.first.Why = kind, why
	for _, op := range proof {
		r.first.Proof = append(r.first.Proof, op.ID)
	}
}
