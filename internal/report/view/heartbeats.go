package view

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// Heartbeats is how many heartbeats the nodes sent in a second to the peer that got the most. A node has a line only while it led.
// Each point of a line holds until the next one, and the value -1 begins a gap.
type Heartbeats struct {
	Limit   int                `json:"limit"`
	Peak    int                `json:"peak"`    // in the busiest second of any node
	Busiest Range              `json:"busiest"` // the time between the two scrapes in which a node first reached Peak
	Counts  map[string][]Point `json:"counts"`  // by node: those of the last second, where the record of messages can tell
	Rates   map[string][]Point `json:"rates"`   // by node: elsewhere, a mean over its time as leader
	Peaks   map[string][]Point `json:"peaks"`   // by node: one point for its own busiest second, unless it was not seen to lead then
}

// heartbeats reads the samples, if the nodes have reported their heartbeats. It needs the nodes and the messages.
func (r *reader) heartbeats() {
	if r.result.HeartbeatPeak == 0 {
		return
	}
	b := newHeartbeatBuilder(r.result.Start, r.result.Clock)
	b.record = r.heartbeatRecord
	b.faults = r.run.Faults
	b.led = r.timesAsLeader()
	if err := runfolder.Each(r.folder, runfolder.SamplesFile, b.add); err != nil {
		r.run.missing("The chart of heartbeats is incomplete: %v.", err)
	}
	r.run.Heartbeats = b.finish()
}

// timesAsLeader returns when each node led. The reigns leave out that a leader was frozen, but they end with the load, and the results
// of older releases have none. For the remaining time, the roles of the nodes decide.
func (r *reader) timesAsLeader() map[string]ranges {
	all := map[string][]Range{}
	reignsEnd := sinceEver
	for _, reign := range r.result.Reigns {
		all[reign.Node] = append(all[reign.Node], Range{r.since(reign.From), r.since(reign.To)})
		reignsEnd = max(reignsEnd, r.since(reign.To), r.run.End)
	}
	led := map[string]ranges{}
	for _, n := range r.run.Nodes {
		for _, span := range n.Spans {
			if span.Role == observe.RoleLeader {
				all[n.ID] = append(all[n.ID], Range{max(span.From, reignsEnd), span.To})
			}
		}
		led[n.ID] = unionOf(all[n.ID])
	}
	return led
}

// heartbeatBuilder turns samples, and what else is known of a run, into [Heartbeats].
type heartbeatBuilder struct {
	zero     int64 // time 0 of the chart
	earliest int64 // a process that is older is measured only from its first sample
	scrapes  map[string]*heartbeatScrapes

	record heartbeatRecord
	faults []Fault
	led    map[string]ranges // by node; nil: only the samples tell
}

func newHeartbeatBuilder(zero, earliest int64) *heartbeatBuilder {
	return &heartbeatBuilder{zero: zero, earliest: earliest, scrapes: map[string]*heartbeatScrapes{}}
}

func (b *heartbeatBuilder) add(s observe.Sample) {
	if s.Err != "" || s.Node == runfolder.ProxyName {
		return
	}
	h := b.scrapesOf(s.Node)
	if len(h.intervals) == 0 || h.latest.Start != s.Start {
		h.latest = raft.AtProcessStart(s)
		if h.latest.Mono < b.earliest {
			h.latest = s
		}
	}
	h.add(s, b.zero)
}

func (b *heartbeatBuilder) scrapesOf(node string) *heartbeatScrapes {
	if b.scrapes[node] == nil {
		b.scrapes[node] = &heartbeatScrapes{}
	}
	return b.scrapes[node]
}

func (b *heartbeatBuilder) finish() *Heartbeats {
	if b.led == nil {
		b.led = map[string]ranges{}
		for node, h := range b.scrapes {
			b.led[node] = unionOf(h.seenLeading)
		}
	}
	chart := &Heartbeats{Limit: raft.HeartbeatLimit, Counts: map[string][]Point{}, Rates: map[string][]Point{}, Peaks: map[string][]Point{}}
	for _, node := range slices.Sorted(maps.Keys(b.led)) {
		b.draw(chart, node)
	}
	return chart
}

// draw adds the lines and the peak of one node.
func (b *heartbeatBuilder) draw(chart *Heartbeats, node string) {
	h := b.scrapesOf(node)
	led := b.led[node]
	countable := b.record.countable(node, b.faults)
	uncounted := led.without(countable)

	var counts, means []level
	for _, part := range led.without(uncounted) {
		for _, l := range b.record.counts(node, part) {
			counts = append(counts, h.capped(l))
		}
	}
	scraped := h.means(led)
	for _, l := range slices.Concat(scraped, b.record.means(node, unscraped(led, scraped))) {
		for _, part := range uncounted.within(l.Range) {
			means = append(means, level{part, l.value})
		}
	}
	slices.SortFunc(means, func(a, b level) int { return cmp.Compare(a.From, b.From) })
	chart.Counts[node] = lineOf(counts)
	chart.Rates[node] = lineOf(means)

	if parts := led.within(h.peakDuring); len(parts) > 0 {
		chart.Peaks[node] = []Point{{timeOfPeak(h.peak, parts, counts), int64(h.peak)}}
	}
	isEarlier := h.peak == chart.Peak && h.peakDuring.To < chart.Busiest.To
	if h.peak > chart.Peak || isEarlier {
		chart.Peak = h.peak
		chart.Busiest = h.peakDuring
	}
}

// unscraped returns the times as leader for which the scrapes give no mean at all, because the process ended before the next one.
func unscraped(led ranges, means []level) ranges {
	var known []Range
	for _, l := range means {
		known = append(known, l.Range)
	}
	scraped := unionOf(known)
	return slices.DeleteFunc(slices.Clone(led), func(r Range) bool { return len(scraped.within(r)) > 0 })
}

// timeOfPeak places a node's peak within its time as leader between two scrapes: where the count reaches it, or else at the end.
func timeOfPeak(peak int, led ranges, counts []level) time.Duration {
	end := led[len(led)-1].To
	for _, l := range counts {
		if l.value == peak && led[0].From <= l.From && l.From < end {
			return l.From
		}
	}
	return end
}

// level is the height of a line during a time.
type level struct {
	Range
	value int
}

// lineOf returns the points of levels that are sorted and do not overlap.
func lineOf(levels []level) (line []Point) {
	for i, l := range levels {
		line = append(line, Point{l.From, int64(l.value)})
		if i+1 == len(levels) || levels[i+1].From > l.To {
			line = append(line, Point{l.To, -1})
		}
	}
	return thin(slices.CompactFunc(line, func(a, b Point) bool { return a.Value == b.Value }))
}
