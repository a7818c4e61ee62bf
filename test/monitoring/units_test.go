package monitoring_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/prometheus/promql/parser"
)

// quantity is what a value measures, as powers of base units: bytes per second are {bytes: 1, seconds: -1}, and a number is {}.
type quantity struct {
	bytes, seconds int
	total          bool // since the start of the process: no panel should show it
}

// quantities are what Grafana's units stand for.
var quantities = map[string]quantity{
	"none":        {},
	"short":       {},
	"percentunit": {},
	"s":           {seconds: 1},
	"bytes":       {bytes: 1},
	"count:/s":    {seconds: -1},
	"reqps":       {seconds: -1},
	"binBps":      {bytes: 1, seconds: -1},
}

func TestUnitsFitTheMetrics(t *testing.T) {
	for _, q := range readDashboards(t) {
		if q.drawing == "" {
			continue // an annotation shows no value
		}
		if err := checkUnit(q); err != nil {
			t.Errorf("%s, %q: %v", q.dashboard, q.title, err)
		}
	}
}

// checkUnit derives what a query measures from the names of its metrics, and compares it with the panel's unit.
func checkUnit(q query) error {
	want, ok := quantities[q.field.Unit]
	if !ok {
		return fmt.Errorf("the tests do not know unit %q: add it to quantities", q.field.Unit)
	}
	expr, err := parse(q.expr)
	if err != nil {
		return err
	}
	got := measured(expr)
	if q.drawing == "heatmap" {
		got = observed(expr) // the unit is that of the buckets
	}
	switch {
	case got.total:
		return fmt.Errorf("%s is a total since the start of the process: use rate or increase", q.expr)
	case got != want:
		return fmt.Errorf("unit %s stands for %+v, but %s is %+v", q.field.Unit, want, q.expr, got)
	}
	return nil
}

// measured returns what an expression measures.
func measured(expr parser.Expr) quantity {
	switch e := expr.(type) {
	case *parser.VectorSelector:
		return named(e.Name)
	case *parser.MatrixSelector:
		return measured(e.VectorSelector)
	case *parser.SubqueryExpr:
		return measured(e.Expr)
	case *parser.ParenExpr:
		return measured(e.Expr)
	case *parser.AggregateExpr:
		return measured(e.Expr)
	case *parser.BinaryExpr:
		left, right := measured(e.LHS), measured(e.RHS)
		switch e.Op {
		case parser.MUL:
			return quantity{left.bytes + right.bytes, left.seconds + right.seconds, left.total || right.total}
		case parser.DIV:
			return quantity{left.bytes - right.bytes, left.seconds - right.seconds, left.total || right.total}
		case parser.LOR: // the total of a process that has just started may stand in for a difference
			left.total = right.total
		case parser.SUB:
			left.total = left.total && !right.total
		}
		return left
	case *parser.Call:
		return returned(e)
	}
	return quantity{} // a number
}

// returned is what a function's result measures.
func returned(call *parser.Call) quantity {
	if call.Func.Name == "histogram_quantile" {
		return observed(call)
	}
	if call.Func.Name == "time" {
		return quantity{seconds: 1}
	}
	q := measured(call.Args[0])
	switch call.Func.Name {
	case "rate":
		q.seconds--
		q.total = false
	case "increase":
		q.total = false
	}
	return q
}

// observed returns what the histogram under an expression observes.
func observed(expr parser.Expr) quantity {
	for _, name := range metricsBelow(expr) {
		if histogram, ok := strings.CutSuffix(name, "_bucket"); ok {
			return named(histogram)
		}
	}
	return quantity{}
}

// named returns what a metric measures by its name.
func named(metric string) quantity {
	var q quantity
	for _, suffix := range []string{"_total", "_sum", "_count", "_bucket"} {
		if base, ok := strings.CutSuffix(metric, suffix); ok {
			q.total = true
			if suffix == "_count" || suffix == "_bucket" {
				return q // a number of observations
			}
			metric = base
		}
	}
	switch {
	case strings.HasSuffix(metric, "_seconds"):
		q.seconds = 1
	case strings.HasSuffix(metric, "_bytes"):
		q.bytes = 1
	}
	return q
}

// checkUnit must reject units that do not fit.
func TestCheckRefusesUnitsThatDoNotFit(t *testing.T) {
	for _, c := range []struct{ unit, drawing, expr, want string }{
		{"s", "timeseries", `raft_age_seconds`, ""},
		{"short", "timeseries", `raft_age_seconds`, "unit short stands for"},
		{"bytes", "timeseries", `raft_log_bytes`, ""},
		{"bytes", "timeseries", `rate(raft_sent_bytes_total[4s])`, "unit bytes stands for"},
		{"binBps", "timeseries", `sum by (node) (rate(raft_sent_bytes_total[4s]))`, ""},
		{"short", "timeseries", `raft_votes_total`, "use rate or increase"},
		{"short", "timeseries", `sum(raft_votes_total)`, "use rate or increase"},
		{"short", "timeseries", `increase(raft_votes_total[4s])`, ""},
		{"short", "timeseries", `rate(raft_votes_total[4s])`, "unit short stands for"},
		{"short", "timeseries", `raft_votes_total - raft_votes_total offset 5s`, ""},
		{"percentunit", "timeseries", `rate(raft_busy_seconds_total[4s])`, ""},
		{"s", "timeseries", `rate(raft_busy_seconds_total[4s])`, "unit s stands for"},
		{"s", "timeseries", `increase(raft_wait_seconds_sum[4s]) / (increase(raft_wait_seconds_count[4s]) > 0)`, ""},
		{"s", "timeseries", `histogram_quantile(0.99, sum by (le) (rate(raft_wait_seconds_bucket[4s])))`, ""},
		{"reqps", "timeseries", `histogram_quantile(0.99, sum by (le) (rate(raft_wait_seconds_bucket[4s])))`, "unit reqps stands for"},
		{"s", "heatmap", `sum by (le) (increase(raft_wait_seconds_bucket[4s]))`, ""},
		{"s", "heatmap", `sum by (le) (increase(raft_batch_entries_bucket[4s]))`, "unit s stands for"},
		{"furlongs", "timeseries", `raft_age_seconds`, "do not know unit"},
	} {
		got := ""
		if err := checkUnit(query{expr: c.expr, drawing: c.drawing, field: field{Unit: c.unit}}); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s in %s: %q, want %q", c.expr, c.unit, got, c.want)
		}
	}
}
