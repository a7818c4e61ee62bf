package view

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
)

// heartbeatScrapes is what the samples of one node say about its heartbeats.
type heartbeatScrapes struct {
	latest      observe.Sample
	intervals   []scrapeInterval
	seenLeading []Range // between two samples that show it as the leader of one term
	peak        int
	peakDuring  Range // the interval in which it first reached the peak; empty if that was before the first sample
}

// scrapeInterval is the time between two samples of one process.
type scrapeInterval struct {
	Range
	sent map[string]float64 // by peer
	peak int                // of the process, at the end of the interval
}

// add takes the next sample. "zero" is time 0 of the chart.
func (h *heartbeatScrapes) add(s observe.Sample, zero int64) {
	before := h.latest
	h.latest = s
	during := Range{time.Duration(before.End() - zero), time.Duration(s.End() - zero)}
	sent, peak := raft.HeartbeatsBetween(before, s)
	h.intervals = append(h.intervals, scrapeInterval{during, sent, peak})
	if peak > h.peak {
		h.peak = peak
		h.peakDuring = during
	}
	if leads(before) && leads(s) && before.Series["raft_term"] == s.Series["raft_term"] {
		h.seenLeading = append(h.seenLeading, during)
	}
}

func leads(s observe.Sample) bool {
	return observe.State(s.Series, "raft_role", "role") == observe.RoleLeader
}

// capped limits a count to the node's own peak at its next scrape. A busy proxy reads several heartbeats at once.
func (h *heartbeatScrapes) capped(l level) level {
	next, _ := slices.BinarySearchFunc(h.intervals, l.From, func(i scrapeInterval, at time.Duration) int { return cmp.Compare(i.To, at) })
	if next < len(h.intervals) && h.intervals[next].From <= l.From {
		l.value = min(l.value, h.intervals[next].peak)
	}
	return l
}

// means returns the mean rates over the times in which the node led. Each is taken over a second or more, if the node led that long.
func (h *heartbeatScrapes) means(led ranges) (levels []level) {
	var all []mean
	for _, i := range h.intervals {
		parts := led.within(i.Range)
		if len(parts) == 0 {
			continue
		}
		next := mean{led: parts, intervals: []scrapeInterval{i}}
		if last := len(all) - 1; last >= 0 && all[last].isShort() && all[last].isContinuedBy(next) {
			all[last].join(next)
		} else {
			all = append(all, next)
		}
	}
	for len(all) > 0 {
		m := all[0]
		all = all[1:]
		if len(all) > 0 && all[0].isShort() && m.isContinuedBy(all[0]) {
			m.join(all[0])
			all = all[1:]
		}
		for _, part := range m.led {
			levels = append(levels, level{part, m.rate()})
		}
	}
	return levels
}

// mean is a row of intervals, and the times in them in which the node led.
type mean struct {
	led       ranges
	intervals []scrapeInterval
}

func (m *mean) isShort() bool { return m.led.length() < time.Second }

func (m *mean) isContinuedBy(next mean) bool { return m.led[len(m.led)-1].To == next.led[0].From }

func (m *mean) join(next mean) {
	m.led = unionOf(append(m.led, next.led...))
	m.intervals = append(m.intervals, next.intervals...)
}

// rate returns the heartbeats a second to the peer that got the most.
// The times of scrapes are inexact, so the rate is capped at the node's peak.
func (m *mean) rate() int {
	byPeer := map[string]float64{}
	most := 0.0
	for _, i := range m.intervals {
		for peer, n := range i.sent {
			byPeer[peer] += n
			most = max(most, byPeer[peer])
		}
	}
	return min(perSecond(most, m.led.length()), m.intervals[len(m.intervals)-1].peak)
}
