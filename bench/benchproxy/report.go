package main

import (
	"fmt"
	"math"
	"runtime"
	"strings"
	"time"

	"whitewater/bench/tabulate"
)

// results are all values, by figure and target, in the order of the turns.
type results map[string]map[string][]float64

// add takes a measurement.
func (r results) add(t *target, take func(*target) (map[string]float64, error)) error {
	values, err := take(t)
	if err != nil {
		return fmt.Errorf("%s: %w", t.name, err)
	}
	for figure, v := range values {
		if r[figure] == nil {
			r[figure] = make(map[string][]float64)
		}
		r[figure][t.name] = append(r[figure][t.name], v)
	}
	return nil
}

// compare returns the median of f over the values that two targets have in the same turn.
func (r results) compare(figure, a, b string, f func(a, b float64) float64) float64 {
	var compared []float64
	for i, v := range r[figure][a] {
		compared = append(compared, f(v, r[figure][b][i]))
	}
	return tabulate.Median(compared)
}

func ratio(a, b float64) float64      { return a / b }
func difference(a, b float64) float64 { return a - b }

// goal is a limit for a figure or a ratio.
type goal struct {
	text     string
	measured float64
	least    float64
	most     float64
}

func (r results) goals() []goal {
	none := math.Inf(1)
	return []goal{
		{"throughput at least 0.95 of io.Copy's", r.compare(throughput, chaosproxy, plainCopy, ratio), 0.95, none},
		{"added round trip at most 1.1 of io.Copy's", r.compare(roundTrip, chaosproxy, direct, difference) / r.compare(roundTrip, plainCopy, direct, difference), 0, 1.1},
		{"at most 0.5 CPU s per GB", tabulate.Median(r[cpuPerGB][chaosproxy]), 0, 0.5},
		{"at most 16 KiB per idle connection", tabulate.Median(r[memoryPerIdle][chaosproxy]), 0, 16},
		{"with a latency toxic at least twice Toxiproxy's throughput", r.compare(throughput, chaosproxyToxic, toxiproxyToxic, ratio), 2, none},
		{"message mode at least 0.85 of io.Copy's calls", r.compare(callsPerSecond, chaosproxyRPC, plainCopy, ratio), 0.85, none},
		{"message mode at most one allocation per frame", tabulate.Median(r[allocsPerFrame][chaosproxyRPC]), 0, 1},
	}
}

// report returns the tables.
func report(r results, rounds int, took time.Duration) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Medians of %d rounds in %s; %s, %d CPUs.\n\n", rounds, took.Round(time.Second), runtime.Version(), runtime.NumCPU())
	b.WriteString(tabulate.Head(append([]string{""}, figures()...)...))
	for _, t := range []string{direct, plainCopy, toxiproxy, chaosproxy, toxiproxyToxic, chaosproxyToxic, chaosproxyRPC} {
		row := []string{t}
		for _, figure := range figures() {
			row = append(row, number(tabulate.Median(r[figure][t])))
		}
		b.WriteString(tabulate.Row(row...))
	}
	b.WriteString("\n" + tabulate.Head("goal", "measured", "met"))
	for _, g := range r.goals() {
		met := "no"
		if g.measured >= g.least && g.measured <= g.most {
			met = "yes"
		}
		fmt.Fprintf(&b, "| %s | %.2f | %s |\n", g.text, g.measured, met)
	}
	return b.String()
}

func number(v float64) string {
	switch {
	case math.IsNaN(v):
		return ""
	case v >= 100:
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.2f", v)
}
