package tracer

import "whitewater/pkg/harness/record"

// Record returns the difference as a run stores it for a node.
func (d Difference) Record(node string) record.Difference {
	return record.Difference{Node: node, What: d.What, From: record.MonotonicAt(d.At), Lasted: d.Lasted, Broke: d.Broke, Harmless: d.Harmless, Slight: d.Slight}
}
