package view

import (
	"cmp"
	"math"
	"slices"
	"time"

	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// Heartbeats is how many heartbeats the nodes sent to one peer in a second.
type Heartbeats struct {
	Limit int                `json:"limit"`
	Peak  int                `json:"peak"`  // in the busiest second of any node
	Rates map[string][]Point `json:"rates"` // by node: the mean of about a second, to the peer that got the most
	Peaks map[string][]Point `json:"peaks"` // by node: the busiest second of its process so far
}

// heartbeats reads the samples, if the nodes have reported their heartbeats.
func (r *reader) heartbeats() {
	if r.result.HeartbeatPeak == 0 {
		return
	}
	b := newHeartbeatBuilder(r.result.Start)
	if err := runfolder.Each(r.folder, runfolder.SamplesFile, b.add); err != nil {
		r.run.missing("The chart of heartbeats is incomplete: %v.", err)
	}
	for _, n := range r.run.Nodes {
		b.rates[n.ID] = thin(withDowntimes(b.rates[n.ID], n.Spans))
		b.peaks[n.ID] = thin(withDowntimes(b.peaks[n.ID], n.Spans))
	}
	r.run.Heartbeats = &Heartbeats{Limit: raft.HeartbeatLimit, Peak: r.result.HeartbeatPeak, Rates: b.rates, Peaks: b.peaks}
}

// heartbeatBuilder turns samples into the lines of [Heartbeats].
type heartbeatBuilder struct {
	start        int64
	rates, peaks map[string][]Point
	windows      map[string][]observe.Sample // by node: the samples of the last second, and one before
}

func newHeartbeatBuilder(start int64) *heartbeatBuilder {
	return &heartbeatBuilder{start: start, rates: map[string][]Point{}, peaks: map[string][]Point{}, windows: map[string][]observe.Sample{}}
}

func (b *heartbeatBuilder) add(s observe.Sample) {
	if s.Err != "" || s.Node == runfolder.ProxyName {
		return
	}
	window := b.windows[s.Node]
	if len(window) > 0 && window[0].Start != s.Start {
		window = nil
	}
	window = append(window, s)
	for len(window) > 2 && s.End()-window[1].End() >= int64(time.Second) {
		window = window[1:]
	}
	b.windows[s.Node] = window

	rate, peak := raft.HeartbeatsBetween(window[0], s)
	at := time.Duration(s.End() - b.start)
	b.rates[s.Node] = append(b.rates[s.Node], Point{at, int64(math.Round(rate))})
	b.peaks[s.Node] = append(b.peaks[s.Node], Point{at, int64(peak)})
}

// withDowntimes interrupts a line while its node was down, and drops points that repeat a value.
func withDowntimes(line []Point, spans []Span) []Point {
	for _, s := range spans {
		if s.Role == Down {
			line = slices.DeleteFunc(line, func(p Point) bool { return s.From <= p.At && p.At < s.To })
			line = append(line, Point{s.From, -1})
		}
	}
	slices.SortStableFunc(line, func(a, b Point) int { return cmp.Compare(a.At, b.At) })
	return slices.CompactFunc(line, func(a, b Point) bool { return a.Value == b.Value })
}
