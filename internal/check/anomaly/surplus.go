package anomaly

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// This file has the rules for a key that shows more than the clients have written.

func (k *key) unwritten() *Anomaly {
	for _, part := range k.parts(k.wrong) {
		if len(k.writersBefore(part, k.wrong)) == 0 {
			return shown(check.KindUnwrittenValue, nil, "no client had written %s to this key", kv.Shorten(part))
		}
	}
	return nil
}

// witnesses returns the reads that show what the wrong response is about: itself, or those of its value or its revision.
func (k *key) witnesses() []operation {
	if isRead(k.wrong) {
		return []operation{k.wrong}
	}
	return those(k.ops, func(op operation) bool {
		return isRead(op) && (k.times(op, k.wrong.Input) > 0 || op.Revision != 0 && op.Revision == k.wrong.Revision)
	})
}

// misapplied finds a read with a token twice, or with a value whose write was refused.
func (k *key) misapplied() *Anomaly {
	for _, read := range k.witnesses() {
		seen := map[string]bool{}
		for _, part := range k.parts(read) {
			writers := k.writersBefore(part, read)
			if len(writers) != 1 || k.appends && read != k.wrong && part != k.wrong.Input {
				continue
			}
			switch write, proof := writers[0], []operation{writers[0], read}; {
			case seen[part]:
				return shown(check.KindAppliedTwice, proof, "%s is twice in the value that %s returned", name(write), node(read))
			case refused(write) && retried(write):
				return shown(check.KindAppliedTwice, proof, "%s took effect, but its retry was executed again and refused", name(write))
			case refused(write):
				return shown(check.KindRefusedWrite, proof, "%s was refused, but %s returned that value", name(write), node(read))
			}
			seen[part] = true
		}
	}
	return nil
}

// twoRevisions finds the value of a retried write at two revisions.
func (k *key) twoRevisions() *Anomaly {
	for _, read := range k.witnesses() {
		writers := k.writers[read.Output]
		if len(writers) != 1 || !retried(writers[0]) || read.Revision == 0 || k.wentBack() {
			continue
		}
		other := first(slices.Concat(writers, k.readers[read.Output]), func(op operation) bool { return op.Revision != 0 && op.Revision != read.Revision })
		if other != nil {
			return shown(check.KindAppliedTwice, []operation{writers[0], read, other}, "%s was retried, and took effect at revision %d and again at %d",
				name(writers[0]), min(read.Revision, other.Revision), max(read.Revision, other.Revision))
		}
	}
	return nil
}

// wentBack reports whether the wrong response has a revision that an earlier response rules out.
func (k *key) wentBack() bool { return slices.ContainsFunc(k.ops, k.ahead) }

// ahead reports whether an operation had shown a later revision before the wrong one began.
func (k *key) ahead(op operation) bool {
	w := k.wrong
	return w.Revision != 0 && op.Return < w.Call && (op.Revision > w.Revision || op.Revision == w.Revision && changed(w))
}

// extraRevision finds a revision that was never read, and that only an unanswered attempt of a retried write can have made.
func (k *key) extraRevision() *Anomaly {
	if !retried(k.wrong) || !k.ordered || k.wentBack() {
		return nil
	}
	made := map[uint64]bool{}
	for _, op := range k.ops {
		if changed(op) && op.Revision == 0 {
			return nil
		}
		made[op.Revision] = made[op.Revision] || changed(op) || isRead(op)
	}
	for _, seen := range k.ops {
		if seen.Kind != load.CAS || !refused(seen) || seen.Revision == 0 || seen.Return < k.wrong.Call || seen.Return > k.wrong.Return {
			continue
		}
		if !made[seen.Revision] && !k.mayBeUnacknowledged(seen) {
			return shown(check.KindAppliedTwice, []operation{seen}, "%s was retried, and the key reached revision %d, which only the first attempt of a retried write explains",
				name(k.wrong), seen.Revision)
		}
	}
	return nil
}

// mayBeUnacknowledged reports whether a write that failed or got no answer can have made the revision that a refusal has shown.
func (k *key) mayBeUnacknowledged(seen operation) bool {
	var since int64 // the key had not reached that revision yet
	for _, op := range k.ops {
		if op.Revision != 0 && op.Revision < seen.Revision {
			since = op.Call
		}
	}
	return slices.ContainsFunc(k.ops, func(op operation) bool {
		return op.Kind.Write() && op.Outcome != load.OK && op.Call <= seen.Return && op.Return >= since
	})
}
