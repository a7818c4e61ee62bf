package check

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/pkg/harness/load"
)

// loss is an acknowledged write that is gone.
type loss struct {
	acknowledged, seen    int64
	id                    int
	node, text, kind, why string
}

// Lose reports that an acknowledged write is lost. The failure is dated when the write was acknowledged; seen is when the loss came to
// light, or 0. A write counts once, however often it is reported.
func (r *Result) Lose(write load.Operation, seen int64, format string, args ...any) {
	r.LoseAs(KindLostWrite, "", write, seen, format, args...)
}

// LoseAs is like Lose, for a write that may be missing for another reason, such as KindReplicasDiffer. See [Result.Classify].
func (r *Result) LoseAs(kind, why string, write load.Operation, seen int64, format string, args ...any) {
	if _, known := r.losses[write.ID]; known {
		return
	}
	if r.losses == nil {
		r.losses = map[int]loss{}
	}
	r.blame(LastNode(write))
	r.losses[write.ID] = loss{write.Return, seen, write.ID, LastNode(write), fmt.Sprintf(format, args...), kind, why}
}

// reportLosses turns the losses into failures, the earliest first. They come before the other failures, which can only be their causes,
// and they alone make the count.
func (r *Result) reportLosses() {
	if len(r.losses) == 0 {
		return
	}
	losses := slices.SortedFunc(maps.Values(r.losses), func(a, b loss) int {
		return cmp.Or(cmp.Compare(a.acknowledged, b.acknowledged), cmp.Compare(a.id, b.id))
	})
	var lines []string
	for _, l := range losses[:min(len(losses), maxEvidence)] {
		lines = append(lines, fmt.Sprintf("%s %s (%s)", r.Run.Offset(l.acknowledged), l.text, r.Run.ActiveFaults(l.acknowledged)))
	}
	first, last := losses[0], losses[len(losses)-1]
	what := fmt.Sprintf("%s (%s)", first.text, r.Run.ActiveFaults(first.acknowledged))
	if len(losses) > 1 {
		what += fmt.Sprintf("; %d acknowledged writes are lost in all, the last at %s", len(losses), r.Run.Offset(last.acknowledged))
	}
	r.first = Finding{Kind: first.kind, Why: first.why, When: first.acknowledged, Seen: first.seen, Node: first.node, What: what}
	r.first.Summary = r.Run.Offset(first.acknowledged) + " " + what
	if more := len(losses) - len(lines); more > 0 {
		lines = append(lines, "and "+plural.Count(more, "more lost write"))
	}
	r.evidence, r.named = append(lines, r.evidence...), nil
	for _, l := range losses[:min(len(losses), maxOperations)] {
		r.named = append(r.named, l.id)
	}
}
