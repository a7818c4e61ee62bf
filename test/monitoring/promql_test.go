package monitoring_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
)

// targetLabels are added by Prometheus, not exported by a node (prometheus/prometheus.yml).
var targetLabels = []string{"harness_scenario", "job", "instance", "cluster", "node"}

// readExpressions returns every expression of the dashboards and of the alerts.
func readExpressions(t *testing.T) []query {
	t.Helper()
	queries := readDashboards(t)
	for _, rule := range readRules(t) {
		queries = append(queries, query{dashboard: prometheusRules, title: rule.Alert, expr: rule.Expr})
	}
	return queries
}

func TestExpressionsParse(t *testing.T) {
	for _, a := range readExpressions(t) {
		if _, err := parse(a.expr); err != nil {
			t.Errorf("%s, %q: %v", a.dashboard, a.title, err)
		}
	}
}

func TestExpressionsFitWhatAClusterExports(t *testing.T) {
	exported := scrapeCluster(t)
	exported["up"] = metric{kind: gauge}              // Prometheus adds it
	exported["harness_node_up"] = metric{kind: gauge} // a run of scenarios adds it
	exported["harness_elections_total"] = metric{kind: counter}
	exported["harness_leader_changes_total"] = metric{kind: counter}
	for _, a := range readExpressions(t) {
		expr, err := parse(a.expr)
		if err != nil {
			t.Errorf("%s, %q: %v", a.dashboard, a.title, err)
			continue
		}
		if err := checkExpression(expr, exported); err != nil {
			t.Errorf("%s, %q: %v", a.dashboard, a.title, err)
		}
	}
}

// checkExpression must reject expressions that do not fit the exported metrics.
func TestCheckRefusesWhatNothingExports(t *testing.T) {
	exported := exposition{
		"raft_term":              {kind: gauge, labels: map[string][]string{}},
		"raft_role":              {kind: gauge, labels: map[string][]string{"role": {"leader", "follower"}}},
		"raft_votes_total":       {kind: counter, labels: map[string][]string{"kind": {"vote"}}},
		"raft_wait_seconds":      {kind: histogram},
		"raft_wait_seconds_sum":  {kind: counter, labels: map[string][]string{}},
		"process_cpu_seconds_ok": {kind: gauge, labels: map[string][]string{}},
	}
	for expr, want := range map[string]string{
		`raft_trem`:                                                              "nothing exports raft_trem",
		`raft_role{role="boss"}`:                                                 `raft_role never has role="boss"`,
		`raft_term{role="leader"}`:                                               "raft_term has no label role",
		`sum by (rank) (raft_role)`:                                              "raft_role has no label rank",
		`raft_term * on (cluster, kind) raft_term`:                               "raft_term has no label kind",
		`sum by (role) (raft_role and on (node) raft_term)`:                      "ok",
		`raft_role and on (role) raft_term`:                                      "raft_term has no label role",
		`rate(raft_term[4s])`:                                                    "rate needs a counter, raft_term is a gauge",
		`increase(raft_role[4s])`:                                                "increase needs a counter, raft_role is a gauge",
		`delta(raft_votes_total[4s])`:                                            "delta needs a gauge, raft_votes_total is a counter",
		`raft_wait_seconds`:                                                      "raft_wait_seconds is a histogram: use its _bucket, _sum or _count",
		`sum by (node) (rate(raft_votes_total{kind!="x"}[4s]))`:                  "ok",
		`delta(raft_term[4s]) > on (cluster, node) raft_term`:                    "ok",
		`rate(raft_wait_seconds_sum[4s])`:                                        "ok",
		`sum by (rank) (label_replace(raft_term, "rank", "$1", "node", "n(.)"))`: "ok",
	} {
		parsed, err := parse(expr)
		if err != nil {
			t.Errorf("%s: %v", expr, err)
			continue
		}
		got := "ok"
		if err := checkExpression(parsed, exported); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: %s, want %s", expr, got, want)
		}
	}
}

// parse parses an expression as the newest Prometheus does. config_test.go tests it with an old one.
func parse(expr string) (parser.Expr, error) {
	return parser.NewParser(parser.Options{}).ParseExpr(substitute(expr, "up", []string{"n1", "n2", "n3"}))
}

// checkExpression returns an error if an expression uses a metric or a label that is not exported, or a function on the
// wrong kind of metric.
func checkExpression(expr parser.Expr, exported exposition) error {
	var errs []error
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		switch n := node.(type) {
		case *parser.VectorSelector:
			errs = append(errs, checkSelector(n, exported)...)
		case *parser.AggregateExpr:
			errs = append(errs, checkLabels(n, n.Grouping, exported)...)
		case *parser.BinaryExpr:
			if n.VectorMatching != nil {
				errs = append(errs, checkLabels(n, n.VectorMatching.MatchingLabels, exported)...)
			}
		case *parser.Call:
			errs = append(errs, checkCall(n, exported)...)
		}
		return nil
	})
	return errors.Join(errs...)
}

func checkSelector(selector *parser.VectorSelector, exported exposition) []error {
	metric, ok := exported[selector.Name]
	if !ok {
		return []error{fmt.Errorf("nothing exports %s", selector.Name)}
	}
	if metric.kind == histogram {
		return []error{fmt.Errorf("%s is a histogram: use its _bucket, _sum or _count", selector.Name)}
	}
	var errs []error
	for _, m := range selector.LabelMatchers {
		if m.Name == model.MetricNameLabel || slices.Contains(targetLabels, m.Name) {
			continue
		}
		values, ok := metric.labels[m.Name]
		switch {
		case !ok:
			errs = append(errs, fmt.Errorf("%s has no label %s", selector.Name, m.Name))
		case m.Type == labels.MatchEqual && !slices.Contains(values, m.Value):
			errs = append(errs, fmt.Errorf("%s never has %s=%q", selector.Name, m.Name, m.Value))
		}
	}
	return errs
}

// checkLabels returns an error for each metric under node that lacks a label by which node groups or matches. label_replace can
// add one.
func checkLabels(node parser.Node, names []string, exported exposition) []error {
	var errs []error
	added := labelsAdded(node)
	for _, selected := range labelSources(node) {
		metric, ok := exported[selected]
		if !ok {
			continue
		}
		for _, name := range names {
			if _, has := metric.labels[name]; !has && !slices.Contains(targetLabels, name) && !slices.Contains(added, name) {
				errs = append(errs, fmt.Errorf("%s has no label %s", selected, name))
			}
		}
	}
	return errs
}

// labelSources returns the metrics whose labels reach node. The right side of an "and" below it only filters.
func labelSources(node parser.Node) []string {
	if selector, ok := node.(*parser.VectorSelector); ok {
		return []string{selector.Name}
	}
	var names []string
	for _, child := range parser.Children(node) {
		if filter, ok := child.(*parser.BinaryExpr); ok && filter.Op == parser.LAND {
			child = filter.LHS
		}
		names = append(names, labelSources(child)...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func checkCall(call *parser.Call, exported exposition) []error {
	var need kind
	switch call.Func.Name {
	case "rate", "irate", "increase":
		need = counter
	case "delta", "idelta", "deriv", "predict_linear":
		need = gauge
	default:
		return nil
	}
	var errs []error
	for _, selected := range metricsBelow(call) {
		if metric, ok := exported[selected]; ok && metric.kind != need {
			errs = append(errs, fmt.Errorf("%s needs a %s, %s is a %s", call.Func.Name, need, selected, metric.kind))
		}
	}
	return errs
}

// metricsBelow returns the names of the metrics under node, each once.
func metricsBelow(node parser.Node) []string {
	var names []string
	parser.Inspect(node, func(n parser.Node, _ []parser.Node) error {
		if selector, ok := n.(*parser.VectorSelector); ok && !slices.Contains(names, selector.Name) {
			names = append(names, selector.Name)
		}
		return nil
	})
	return names
}

// labelsAdded returns the labels that label_replace adds under node.
func labelsAdded(node parser.Node) []string {
	var names []string
	parser.Inspect(node, func(n parser.Node, _ []parser.Node) error {
		if call, ok := n.(*parser.Call); ok && call.Func.Name == "label_replace" {
			if name, ok := call.Args[1].(*parser.StringLiteral); ok {
				names = append(names, name.Val)
			}
		}
		return nil
	})
	return names
}
