package anomaly

import (
	"strings"

	"whitewater/internal/check"
)

// missingToken decides by the later reads why a response does not count an earlier append.
func (k *key) missingToken() *Anomaly {
	write := k.missedAppend()
	if write == nil {
		return nil
	}
	has := func(op operation) bool { return k.times(op, write.Input) > 0 }
	with, without := first(k.finals, has), first(k.finals, func(op operation) bool { return !has(op) })
	later := first(k.ops, func(op operation) bool { return op.Call > k.wrong.Return && has(op) })
	switch {
	case with != nil && without != nil && node(with) != node(without):
		return shown(check.KindReplicasDiffer, []operation{write, with, without}, "in the end %s has %s, and %s does not", node(with), name(write), node(without))
	case with == nil && without != nil && later == nil && changed(write):
		return shown(check.KindLostWrite, []operation{write, without}, "%s was acknowledged, but no node has it in the end", name(write))
	case len(k.finals) == 0 && later == nil && changed(write):
		return k.skipped(write)
	case without == nil && later != nil && isRead(k.wrong) && strings.HasPrefix(later.Output, k.wrong.Output) && (write.Return < k.wrong.Call || !retried(write)):
		return shown(check.KindStaleRead, []operation{write, later}, "the read lacks %s, which was not lost: %s returned it afterwards", name(write), node(later))
	}
	return nil
}

// skipped finds a read which shows that the value has grown without an append that no later read has.
func (k *key) skipped(write operation) *Anomaly {
	next := first(k.ops, func(op operation) bool { return changed(op) && op.Call > k.wrong.Return })
	read := first(k.ops, func(op operation) bool { return next != nil && op.Call > k.wrong.Return && k.times(op, next.Input) > 0 })
	if read == nil {
		return nil
	}
	return shown(check.KindLostWrite, []operation{write, next, read}, "%s was acknowledged, but the value has grown without it, and no later read has it", name(write))
}

// missedAppend returns the first append that the wrong response lacks, although it had been acknowledged or read before.
func (k *key) missedAppend() operation {
	if !isRead(k.wrong) {
		return first(k.ops, func(op operation) bool { return changed(op) && k.ahead(op) })
	}
	has, longest := map[string]bool{}, k.wrong
	for _, token := range k.parts(k.wrong) {
		has[token] = true
	}
	for _, op := range k.ops {
		switch {
		case op.Return >= k.wrong.Call:
		case changed(op) && !has[op.Input]:
			return op
		case len(op.Output) > len(longest.Output):
			longest = op
		}
	}
	for _, token := range k.parts(longest) {
		if !has[token] && len(k.writers[token]) == 1 {
			return k.writers[token][0]
		}
	}
	return nil
}
