package view

import (
	"cmp"
	"slices"
)

// LostWrite is a write that was acknowledged and is gone.
type LostWrite struct {
	Operation Operation `json:"operation"`
	Seen      string    `json:"seen"` // where it was last seen: "in the log of n1 until …"; "" if the nodes write no events
}

// lostWrites returns the writes that the durability check names.
func (r *reader) lostWrites() []LostWrite {
	c := r.run.failed("durability")
	if c == nil {
		return nil
	}
	var lost []LostWrite
	for _, op := range r.run.operationsOf(*c) {
		lost = append(lost, LostWrite{Operation: op, Seen: r.lives.lastSeen(op, r.run.nodeIDs())})
	}
	slices.SortStableFunc(lost, func(a, b LostWrite) int { return cmp.Compare(a.Operation.Return, b.Operation.Return) })
	if len(lost) > 0 {
		r.run.LostCount = max(c.Count, len(lost))
	}
	return lost
}

// lostIndexes returns the log indexes of the lost writes, sorted.
func (r *Run) lostIndexes() (indexes []uint64) {
	if c := r.failed("durability"); c != nil {
		for _, op := range r.operationsOf(*c) {
			indexes = append(indexes, op.Index)
		}
	}
	slices.Sort(indexes)
	return indexes
}

// firstAcknowledged returns the operation that returned first.
func firstAcknowledged(ops []Operation) Operation {
	return slices.MinFunc(ops, func(a, b Operation) int { return cmp.Compare(a.Return, b.Return) })
}

// dateLoss dates a failure of durability by the first lost write. Releases dated it by the final read that showed the loss.
func (r *Run) dateLoss() {
	c := r.failed("durability")
	if c == nil || c.At == nil || c.Seen != nil {
		return
	}
	if ops := r.operationsOf(*c); len(ops) > 0 && firstAcknowledged(ops).Return < *c.At {
		c.At, c.Seen = new(firstAcknowledged(ops).Return), c.At
	}
}
