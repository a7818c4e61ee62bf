package view

import (
	"math"
	"slices"
	"time"
)

// heartbeatRecord has the heartbeats that passed the proxy, and knows where the record of messages has gaps.
type heartbeatRecord struct {
	passed map[string]map[string][]time.Duration // by sender and receiver
	whole  []Range                               // from the first message after a gap to the last one before the next
	isOpen bool                                  // no gap has followed the last message
	// lacksStart says that the oldest messages may have been discarded.
	lacksStart bool
}

// add takes the messages in the order of the record.
func (h *heartbeatRecord) add(m Message) {
	if !h.isOpen {
		h.whole = append(h.whole, Range{m.At, m.At})
		h.isOpen = true
	}
	last := &h.whole[len(h.whole)-1]
	last.To = max(last.To, m.At)

	entries, _ := m.Fields["Entries"].(float64)
	if m.Method != "AppendEntries" || m.Reply || entries > 0 {
		return
	}
	if h.passed == nil {
		h.passed = map[string]map[string][]time.Duration{}
	}
	if h.passed[m.From] == nil {
		h.passed[m.From] = map[string][]time.Duration{}
	}
	times := h.passed[m.From][m.To]
	place, _ := slices.BinarySearch(times, m.At)
	h.passed[m.From][m.To] = slices.Insert(times, place, m.At)
}

// noteGap says that messages are missing after the last one.
func (h *heartbeatRecord) noteGap() {
	h.lacksStart = h.lacksStart || len(h.whole) == 0
	h.isOpen = false
}

// countable returns the times at which the record has all of a node's heartbeats of the last second, as the node has sent them.
// A fault of its links can drop them, or hold them and release them together.
func (h *heartbeatRecord) countable(node string, faults []Fault) ranges {
	var whole, disturbed []Range
	for i, r := range h.whole {
		if i > 0 || h.lacksStart {
			r.From += time.Second
		}
		whole = append(whole, r)
	}
	isToPeer := func(link [2]string) bool { return link[0] == node }
	for _, f := range faults {
		if slices.ContainsFunc(f.Links, isToPeer) {
			disturbed = append(disturbed, Range{f.From, f.To + time.Second})
		}
	}
	return unionOf(whole).without(unionOf(disturbed))
}

// counts returns how many heartbeats a node had sent in the last second to the peer that got the most, at each time of a range.
func (h *heartbeatRecord) counts(node string, during Range) (levels []level) {
	changes := []time.Duration{during.From, during.To}
	for _, times := range h.passed[node] {
		for _, at := range times[countUntil(times, during.From-time.Second):countUntil(times, during.To)] {
			changes = append(changes, max(at, during.From), min(at+time.Second, during.To))
		}
	}
	slices.Sort(changes)
	changes = slices.Compact(changes)
	for i, at := range changes[:len(changes)-1] {
		most := 0
		for _, times := range h.passed[node] {
			most = max(most, countUntil(times, at)-countUntil(times, at-time.Second))
		}
		levels = append(levels, level{Range{at, changes[i+1]}, most})
	}
	return levels
}

// means returns a node's mean rate in each of the times, as far as the record is whole.
func (h *heartbeatRecord) means(node string, all ranges) (levels []level) {
	whole := unionOf(h.whole)
	for _, during := range all {
		for _, part := range whole.within(during) {
			most := 0
			for _, times := range h.passed[node] {
				most = max(most, countUntil(times, part.To)-countUntil(times, part.From-1))
			}
			levels = append(levels, level{part, perSecond(float64(most), part.To-part.From)})
		}
	}
	return levels
}

// perSecond returns a mean rate. The heartbeats of less than a second are not scaled up, because no second has had that many.
func perSecond(heartbeats float64, within time.Duration) int {
	return int(math.Round(heartbeats / max(within, time.Second).Seconds()))
}

// countUntil returns how many of the sorted times are not later than a moment.
func countUntil(times []time.Duration, at time.Duration) int {
	n, _ := slices.BinarySearch(times, at+1)
	return n
}
