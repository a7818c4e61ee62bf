package dashboards

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// series names one series of a process.
type series struct {
	name   string
	labels string // each with a comma before it, and without the bucket
	bucket string // the label "le", in the same form; "": none
}

// whole returns the name that all buckets of a histogram share.
func (s series) whole() series { return series{name: s.name, labels: s.labels} }

type sample struct {
	series
	value    float64
	onceUsed bool // see [keeping]
}

// readSamples returns what the relay keeps of a page. It works on the text, because a full parser would take a whole processor for the
// pages of six clusters each second.
func readSamples(page io.Reader) ([]sample, error) {
	kept := keptMetrics()
	var samples []sample
	positions := map[series]int{}
	lines := bufio.NewScanner(page)
	for lines.Scan() {
		line := lines.Text()
		end := max(0, strings.IndexAny(line, "{ "))
		how, isKept := kept[line[:end]]
		if !isKept {
			continue
		}
		s, err := parseSample(line[:end], line[end:], how)
		if err != nil {
			return nil, err
		}
		if position, isKnown := positions[s.series]; isKnown {
			samples[position].value += s.value
			continue
		}
		positions[s.series] = len(samples)
		samples = append(samples, s)
	}
	return halveBuckets(samples), lines.Err()
}

// parseSample reads the labels and the value that follow a name.
func parseSample(name, rest string, how keeping) (sample, error) {
	s := sample{series: series{name: name}, onceUsed: how.onceUsed}
	rest = strings.TrimPrefix(rest, "{")
	for strings.Contains(rest, "=") {
		label, after, _ := strings.Cut(rest, "=")
		value, err := strconv.QuotedPrefix(after)
		if err != nil {
			return s, fmt.Errorf("the label %s of %s: %w", label, name, err)
		}
		rest = strings.TrimPrefix(after[len(value):], ",")
		switch label {
		case how.sumOver:
		case "le":
			s.bucket = ",le=" + value
		default:
			s.labels += "," + label + "=" + value
		}
	}
	number, _, _ := strings.Cut(strings.TrimLeft(rest, "} "), " ") // a time may follow
	var err error
	s.value, err = strconv.ParseFloat(number, 64)
	return s, err
}

// halveBuckets removes every second bucket of each histogram. Buckets are cumulative, so the next one includes its observations.
func halveBuckets(samples []sample) []sample {
	counts := map[series]int{}
	return slices.DeleteFunc(samples, func(s sample) bool {
		if s.bucket == "" || s.bucket == `,le="+Inf"` {
			return false
		}
		counts[s.whole()]++
		return counts[s.whole()]%2 == 1
	})
}

// usedSeries has the series of a process that have been above 0. They stay on the page from then on.
type usedSeries map[series]bool

// appendPage writes the samples with further labels, which no metric of a node or of the proxy has. A counter that is used for the first
// time is written as 0, because Prometheus sees a rise only between two samples. Its value follows at the next scrape.
func (used usedSeries) appendPage(page []byte, samples []sample, labels string) []byte {
	isNew := map[series]bool{}
	for _, s := range samples {
		if s.onceUsed && s.value != 0 && !used[s.whole()] {
			used[s.whole()] = true
			isNew[s.whole()] = true
		}
	}
	for _, s := range samples {
		if s.onceUsed && !used[s.whole()] {
			continue
		}
		if isNew[s.whole()] && onlyRises(s.name) {
			s.value = 0
		}
		page = appendSample(page, s.name, labels+s.labels+s.bucket, s.value)
	}
	return page
}

func appendSample(page []byte, name, labels string, value float64) []byte {
	return fmt.Appendf(page, "%s{%s} %v\n", name, labels, value)
}
