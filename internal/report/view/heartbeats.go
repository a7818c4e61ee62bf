package view

import (
	"math"
	"slices"
	"time"

	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// shortestMean is the least time over which a rate is measured. It is a little less than a second, because scrapes are not punctual.
const shortestMean = 900 * time.Millisecond

// Heartbeats is how many heartbeats the nodes sent to one peer in a second. Each point stands at the beginning of the time that it
// measures, and holds until the next one.
type Heartbeats struct {
	Limit   int                `json:"limit"`
	Peak    int                `json:"peak"`    // in the busiest second of any node
	Busiest Range              `json:"busiest"` // the time between the two scrapes in which a node first reached Peak
	Rates   map[string][]Point `json:"rates"`   // by node: the mean of about a second, to the peer that got the most
	Peaks   map[string][]Point `json:"peaks"`   // by node: the busiest second of its process so far
}

// heartbeats reads the samples, if the nodes have reported their heartbeats.
func (r *reader) heartbeats() {
	if r.result.HeartbeatPeak == 0 {
		return
	}
	b := newHeartbeatBuilder(r.result.Start, r.result.Clock)
	if err := runfolder.Each(r.folder, runfolder.SamplesFile, b.add); err != nil {
		r.run.missing("The chart of heartbeats is incomplete: %v.", err)
	}
	r.run.Heartbeats = b.finish()
}

// heartbeatBuilder turns samples into [Heartbeats].
type heartbeatBuilder struct {
	Heartbeats
	zero      int64 // time 0 of the chart
	earliest  int64 // a process that is older is measured only from its first sample
	processes map[string]*heartbeatProcess
}

// heartbeatProcess has those samples of a node's present process that are still needed.
type heartbeatProcess struct {
	drawnFrom *observe.Sample // where its last point begins; nil: it has none
	drawnTo   observe.Sample
	latest    observe.Sample
}

func newHeartbeatBuilder(zero, earliest int64) *heartbeatBuilder {
	lines := Heartbeats{Limit: raft.HeartbeatLimit, Rates: map[string][]Point{}, Peaks: map[string][]Point{}}
	return &heartbeatBuilder{Heartbeats: lines, zero: zero, earliest: earliest, processes: map[string]*heartbeatProcess{}}
}

func (b *heartbeatBuilder) add(s observe.Sample) {
	if s.Err != "" || s.Node == runfolder.ProxyName {
		return
	}
	p := b.processes[s.Node]
	if p != nil && p.latest.Start != s.Start {
		b.endProcess(s.Node)
		p = nil
	}
	if p == nil {
		p = &heartbeatProcess{drawnTo: raft.AtProcessStart(s)}
		if p.drawnTo.Mono < b.earliest {
			p.drawnTo = s
		}
		b.processes[s.Node] = p
	}
	p.latest = s
	if time.Duration(s.End()-p.drawnTo.End()) >= shortestMean {
		b.draw(p.drawnTo, s)
		p.drawnFrom = new(p.drawnTo)
		p.drawnTo = s
	}
}

// draw adds the points for the time between two samples.
func (b *heartbeatBuilder) draw(first, last observe.Sample) {
	rate, peak := raft.HeartbeatsBetween(first, last)
	during := Range{time.Duration(first.End() - b.zero), time.Duration(last.End() - b.zero)}
	b.Rates[last.Node] = append(b.Rates[last.Node], Point{during.From, int64(math.Round(rate))})
	b.Peaks[last.Node] = append(b.Peaks[last.Node], Point{during.From, int64(peak)})
	if peak > b.Peak {
		b.Peak = peak
		b.Busiest = during
	}
}

// endProcess ends the lines of a node at its last sample. A rest that is too short for a mean joins the time before it.
func (b *heartbeatBuilder) endProcess(node string) {
	p := b.processes[node]
	if p.drawnFrom == nil {
		b.draw(p.drawnTo, p.latest)
	} else {
		b.Rates[node] = b.Rates[node][:len(b.Rates[node])-1]
		b.Peaks[node] = b.Peaks[node][:len(b.Peaks[node])-1]
		b.draw(*p.drawnFrom, p.latest)
	}
	gap := Point{time.Duration(p.latest.End() - b.zero), -1}
	b.Rates[node] = append(b.Rates[node], gap)
	b.Peaks[node] = append(b.Peaks[node], gap)
}

func (b *heartbeatBuilder) finish() *Heartbeats {
	isRepeat := func(a, b Point) bool { return a.Value == b.Value }
	for node := range b.processes {
		b.endProcess(node)
		b.Rates[node] = thin(slices.CompactFunc(b.Rates[node], isRepeat))
		b.Peaks[node] = thin(slices.CompactFunc(b.Peaks[node], isRepeat))
	}
	return &b.Heartbeats
}
