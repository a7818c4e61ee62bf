package metric

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

const (
	// window is the shortest time over which the values of several nodes are compared.
	window = time.Second
	// maxGap is the longest time between two readings in which a value is taken to have stayed between them.
	maxGap = 3 * time.Second
	// Grace is how long after an outage the metrics of a node are not judged. It first catches up with its timers and its log.
	Grace = time.Second
)

// reading is a value that a series had at some moment between two times.
type reading struct {
	from, to int64
	value    float64
	scrape   int // successive answers of one process have successive numbers
}

// stretch is readings that can be compared.
type stretch []reading

// over returns the readings that enclose a time; nil if the stretch does not cover it.
func (s stretch) over(from, to int64) stretch {
	first := sort.Search(len(s), func(i int) bool { return s[i].to > from }) - 1
	last := sort.Search(len(s), func(i int) bool { return s[i].from >= to })
	if first < 0 || last == len(s) {
		return nil
	}
	return s[first : last+1]
}

func (s stretch) extremes() (low, high float64) {
	low, high = s[0].value, s[0].value
	for _, r := range s {
		low, high = min(low, r.value), max(high, r.value)
	}
	return low, high
}

// seriesID names one series of one node.
type seriesID struct{ node, key string }

// track is the stretches of one series, in order.
type track struct {
	seriesID
	stretches []stretch
}

// over returns the readings of one stretch that enclose a time, or nil.
func (t track) over(from, to int64) stretch {
	i := sort.Search(len(t.stretches), func(i int) bool { return t.stretches[i][0].to > from }) - 1
	if i < 0 {
		return nil
	}
	return t.stretches[i].over(from, to)
}

// Outage is a time in which a node was down, paused, or need not work.
type Outage struct {
	Node     string
	From, To int64 // To is math.MaxInt64 if it has not ended
}

// page is what is known about the scrapes of one node.
type page struct {
	scrapes int
	start   float64
	answers []reading // without values
	err     string    // of the last scrape that failed

	shows bool   // the last answer had a series of the rule
	nan   string // a series that had no number in the last answer
	blindness
}

// Watch collects the series of one rule.
type Watch struct {
	Rule
	pages    map[string]*page
	series   map[seriesID][]reading
	appeared bool
	observed check.Observed
	vanished blindness // no node showed any series
}

// NewWatch returns a watch without any readings.
func NewWatch(r Rule) *Watch {
	return &Watch{Rule: r, pages: map[string]*page{}, series: map[seriesID][]reading{}}
}

// Add takes a sample. Those of a node must come in order.
func (w *Watch) Add(s observe.Sample) {
	if !slices.Contains(w.Nodes, s.Node) {
		return
	}
	p := cmp.Or(w.pages[s.Node], &page{})
	w.pages[s.Node] = p
	if p.scrapes++; s.Err != "" {
		p.err = s.Err
		p.note(s, "its page failed: "+s.Err)
		return
	}
	if s.Start != p.start {
		p.start, p.scrapes = s.Start, p.scrapes+1
	}
	r := reading{from: s.Mono, to: s.End(), scrape: p.scrapes}
	p.shows = false
	values := map[string]float64{}
	if w.Sum == SumCluster {
		values[w.Selector.String()] = 0 // a node without such a series adds nothing
	}
	for _, key := range slices.Sorted(maps.Keys(s.Series)) { // in order, so that equal values have equal sums
		switch {
		case !w.Selector.Matches(key):
			continue
		case w.Sum != "":
			values[w.Selector.String()] += unbounded(s.Series[key])
		default:
			values[key] = unbounded(s.Series[key])
		}
		w.appeared, p.shows = true, true
	}
	for key, value := range values {
		id := seriesID{s.Node, key}
		if r.value = value; w.isBorn(id, r) {
			w.series[id] = append(w.series[id], p.answers[len(p.answers)-1])
		}
		w.series[id] = append(w.series[id], r)
	}
	r.value = 0
	p.answers = append(p.answers, r)
	w.noteAnswer(p, s)
}

// unbounded restores an infinite value of a sample.
func unbounded(value float64) float64 {
	if math.Abs(value) == math.MaxFloat64 {
		return math.Copysign(math.Inf(1), value)
	}
	return value
}

// isBorn reports whether a counter was 0 at the previous answer of its process, which lacked it. Many libraries export a series only after
// its first event. But a series can also come back, or move to a new leader, with the count that it had.
func (w *Watch) isBorn(id seriesID, r reading) bool {
	p, own := w.pages[id.node], w.series[id]
	follows := func(s []reading) bool { return len(s) > 0 && s[len(s)-1].scrape == r.scrape-1 }
	if w.MaxRate == nil || p.nan != "" || !follows(p.answers) || follows(own) {
		return false
	}
	return !slices.ContainsFunc(w.Nodes, func(node string) bool {
		s := w.series[seriesID{node, id.key}]
		return len(s) > 0 && r.value-s[len(s)-1].value <= *w.MaxRate*math.Ceil(float64(r.to-s[len(s)-1].from+int64(lateCounting))/float64(w.per()))
	})
}

// tracks returns all series by key, and then in the order of the nodes, without the readings during outages.
func (w *Watch) tracks(outages []Outage) (all []track) {
	for id, readings := range w.series {
		own := slices.DeleteFunc(slices.Clone(outages), func(o Outage) bool { return o.Node != id.node })
		all = append(all, track{id, split(readings, own, w.MaxRate != nil)})
	}
	slices.SortFunc(all, func(a, b track) int {
		return cmp.Or(cmp.Compare(a.key, b.key), slices.Index(w.Nodes, a.node)-slices.Index(w.Nodes, b.node))
	})
	return all
}

// split divides readings into stretches. A counter that falls has been reset.
func split(readings []reading, outages []Outage, counter bool) (all []stretch) {
	during := func(from, to int64) bool {
		return slices.ContainsFunc(outages, func(o Outage) bool { return o.From <= to && from-int64(Grace) <= o.To })
	}
	begin := 0
	for i, r := range readings {
		before := readings[max(0, i-1)]
		skip := during(r.from, r.to)
		if skip || r.scrape != before.scrape+1 || r.from-before.to > int64(maxGap) || counter && r.value < before.value || during(before.to, r.from) {
			if begin < i {
				all = append(all, readings[begin:i])
			}
			if begin = i; skip {
				begin++
			}
		}
	}
	if begin < len(readings) {
		all = append(all, readings[begin:])
	}
	return all
}
