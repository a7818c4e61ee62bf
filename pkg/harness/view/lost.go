package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/observe"
)

// LostWrite is a write that was acknowledged and is gone.
type LostWrite struct {
	Operation Operation `json:"operation"`
	Seen      string    `json:"seen"` // where it was last seen: "in the log of n1 until …"; "" if the nodes write no events
}

// lostWrites returns the writes that the durability check names.
func (r *reader) lostWrites() []LostWrite {
	c := r.failed("durability")
	if c == nil {
		return nil
	}
	var lost []LostWrite
	for _, op := range r.operationsOf(*c) {
		lost = append(lost, LostWrite{Operation: op, Seen: r.lastSeen(op)})
	}
	slices.SortStableFunc(lost, func(a, b LostWrite) int { return cmp.Compare(a.Operation.Return, b.Operation.Return) })
	if len(lost) > 0 {
		r.run.LostCount = max(c.Count, len(lost))
	}
	return lost
}

// lostIndexes returns the log indexes of the lost writes, sorted.
func (r *reader) lostIndexes() (indexes []uint64) {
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
func (r *reader) dateLoss() {
	c := r.failed("durability")
	if c == nil || c.At == nil || c.Seen != nil {
		return
	}
	if ops := r.operationsOf(*c); len(ops) > 0 && firstAcknowledged(ops).Return < *c.At {
		c.At, c.Seen = new(firstAcknowledged(ops).Return), c.At
	}
}

// lastSeen says which nodes had the entry of an operation in their log, and what became of it.
func (r *reader) lastSeen(op Operation) string {
	var fates []string
	nodes := map[string][]string{} // the key is the text returned by r.held
	kept := 0
	for _, n := range r.run.Nodes {
		fate, last := r.held(n.ID, op.Index, op.Term)
		if last {
			kept++
		}
		if fate != "" && nodes[fate] == nil {
			fates = append(fates, fate)
		}
		nodes[fate] = append(nodes[fate], n.ID)
	}
	if len(fates) == 0 || op.Index == 0 {
		return ""
	}
	var parts []string
	for _, fate := range fates {
		text := list(nodes[fate]) + " " + fate
		if len(nodes[fate]) > 1 {
			text = strings.Replace(text, "until it ", "until they ", 1)
		}
		parts = append(parts, text)
	}
	seen := "in the log of " + strings.Join(parts, ", and of ") + "."
	if kept > 0 && 2*kept <= len(r.run.Nodes) {
		seen += " That is not enough: the cluster keeps a write only if a majority of the nodes has it."
	}
	return seen
}

// held describes how long an entry stayed in a node's log, as in "until the end". The text is "" if the node never had the entry. "last" is
// true if the entry was still there when the node's final process ended.
func (r *reader) held(node string, index, term uint64) (text string, last bool) {
	holds := false
	events := r.events[node]
	for i, e := range events {
		switch {
		case e.Event == observe.EventAppend && e.First <= index && index <= e.Last:
			holds = e.Entries[index-e.First].Term() == term
			if holds {
				text = "until the end"
			}
		case !holds:
		case e.Event == observe.EventTruncate && e.From <= index:
			text, holds = fmt.Sprintf("until %s, when a new leader replaced that part of the log", precise(r.since(e.Mono))), false
		case e.Event == observe.EventStart && e.Last < index, e.Event == observe.EventWipe:
			text, holds = fmt.Sprintf("until it went down at %s", precise(r.since(r.exit(node, events[max(i, 1)-1].Mono, e.Mono)))), false
		}
	}
	if !holds {
		return text, false
	}
	for _, exit := range r.exits(node) {
		if exit >= events[len(events)-1].Mono {
			return "until it stopped by itself at " + precise(r.since(exit)), true
		}
	}
	return text, true
}

func precise(t time.Duration) string { return fmt.Sprintf("%.2f s", t.Seconds()) }
