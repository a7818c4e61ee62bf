package linear

import (
	"whitewater/internal/check"
	"whitewater/internal/check/anomaly"
	"whitewater/pkg/harness/load"
)

// maxClassified is how many operations of a key are copied to name the kind of its failure. A longer history gets no name.
const maxClassified = 100_000

// classify gives the failure that was reported last its kind, if the history shows one.
func classify(r *check.Result, history History, wrong load.Operation) {
	var ops []load.Operation
	for _, op := range each(history) {
		if op.Key != wrong.Key {
			continue
		}
		if ops = append(ops, *op); len(ops) > maxClassified {
			return
		}
	}
	if found := anomaly.Of(wrong, ops); found != nil {
		r.Classify(found.Kind, found.Why, found.Proof...)
	}
}
