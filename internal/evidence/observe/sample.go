package observe

import (
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// Sample is one scrape of one process's /metrics page.
type Sample struct {
	Node           string             `json:"node"`
	Mono           int64              `json:"mono"`             // when the scrape began, CLOCK_MONOTONIC nanoseconds
	ScrapeDuration time.Duration      `json:"duration"`         // the values were read between Mono and End()
	Series         map[string]float64 `json:"series,omitempty"` // by Key
	Start          float64            `json:"start,omitempty"`  // differs between processes of a node: process_start_time_seconds, or else a count
	Err            string             `json:"err,omitempty"`    // why the scrape failed; "" if it did not

	// NaN has the keys of the series of a [Selection] whose value was not a number. An infinite one is in Series, as ±[math.MaxFloat64].
	NaN []string `json:"nan,omitempty"`
}

// End returns when the scrape ended.
func (s Sample) End() int64 { return s.Mono + int64(s.ScrapeDuration) }

// setSeries stores the values in a form that JSON can hold.
func (s *Sample) setSeries(series map[string]float64) {
	for key, value := range series {
		if math.IsNaN(value) {
			s.NaN = append(s.NaN, key)
			delete(series, key)
		} else if math.IsInf(value, 0) {
			series[key] = math.Copysign(math.MaxFloat64, value)
		}
	}
	slices.Sort(s.NaN)
	s.Series, s.Start = series, series[startTime]
}

// Key returns the key of a series in Sample.Series. Key("x", "peer", "n2") is `x{peer="n2"}`; labels are sorted by name.
func Key(name string, labels ...string) string {
	if len(labels) == 0 {
		return name
	}
	pairs := make([]string, 0, len(labels)/2)
	for pair := range slices.Chunk(labels, 2) {
		pairs = append(pairs, fmt.Sprintf("%s=%q", pair[0], pair[1]))
	}
	slices.Sort(pairs)
	return name + "{" + strings.Join(pairs, ",") + "}"
}

// Label returns the value of a label in a Key, and false if the series does not have the label.
func Label(key, label string) (string, bool) {
	_, rest, _ := strings.Cut(key, "{")
	for {
		name, value, _ := strings.Cut(rest, "=")
		quoted, err := strconv.QuotedPrefix(value)
		if err != nil {
			return "", false
		}
		if name == label {
			value, err = strconv.Unquote(quoted)
			return value, err == nil
		}
		rest = strings.TrimPrefix(value[len(quoted):], ",")
	}
}

// State reads a metric that has one series for each possible value. It returns the label of the series that is 1, or "".
func State(series map[string]float64, metric, label string) string {
	for key, value := range series {
		if value == 1 && strings.HasPrefix(key, metric+"{") {
			text, _ := Label(key, label)
			return text
		}
	}
	return ""
}

// parsePage reads a page in Prometheus's text format. It returns the metrics for which keep returns true. A histogram becomes its
// _bucket, _sum and _count series. Values that are not finite are left out. A page with the same series twice is an error.
func parsePage(page io.Reader, keep func(metric string) bool) (map[string]float64, error) {
	series, err := parseAll(page, keep)
	maps.DeleteFunc(series, func(_ string, value float64) bool { return math.IsNaN(value) || math.IsInf(value, 0) })
	return series, err
}

// parseAll is like parsePage, but keeps all values.
func parseAll(page io.Reader, keep func(metric string) bool) (map[string]float64, error) {
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(page)
	if err != nil {
		return nil, fmt.Errorf("parse metrics: %w", err)
	}
	p := pageReader{series: map[string]float64{}}
	for name, family := range families {
		if !keep(name) {
			continue
		}
		for _, m := range family.GetMetric() {
			p.add(name, m)
		}
	}
	return p.series, p.err
}

// pageReader collects the series of one page.
type pageReader struct {
	series map[string]float64
	err    error
}

func (p *pageReader) add(name string, m *dto.Metric) {
	var labels []string
	for _, l := range m.GetLabel() {
		labels = append(labels, l.GetName(), l.GetValue())
	}
	switch {
	case m.Counter != nil:
		p.set(name, m.GetCounter().GetValue(), labels)
	case m.Gauge != nil:
		p.set(name, m.GetGauge().GetValue(), labels)
	case m.Untyped != nil:
		p.set(name, m.GetUntyped().GetValue(), labels)
	case m.Histogram != nil:
		h := m.GetHistogram()
		p.set(name+"_sum", h.GetSampleSum(), labels)
		p.set(name+"_count", float64(h.GetSampleCount()), labels)
		for _, b := range h.GetBucket() {
			p.set(name+"_bucket", float64(b.GetCumulativeCount()), append(slices.Clip(labels), "le", fmt.Sprint(b.GetUpperBound())))
		}
	case m.Summary != nil:
		p.set(name+"_sum", m.GetSummary().GetSampleSum(), labels)
		p.set(name+"_count", float64(m.GetSummary().GetSampleCount()), labels)
		for _, q := range m.GetSummary().GetQuantile() {
			p.set(name, q.GetValue(), append(slices.Clip(labels), "quantile", fmt.Sprint(q.GetQuantile())))
		}
	}
}

func (p *pageReader) set(name string, value float64, labels []string) {
	key := Key(name, labels...)
	if _, twice := p.series[key]; twice && p.err == nil {
		p.err = fmt.Errorf("series %s is on the page twice", key)
	}
	p.series[key] = value
}
