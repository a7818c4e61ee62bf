package monitoring_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// dashboardFile is the part of a dashboard that contains queries, in Grafana's classic model.
type dashboardFile struct {
	Panels      []panel `json:"panels"`
	Annotations struct {
		List []annotation `json:"list"`
	} `json:"annotations"`
}

// panel is a panel or a row. A collapsed row contains its panels.
type panel struct {
	Title   string `json:"title"`
	Type    string `json:"type"`
	Targets []struct {
		Expr   string `json:"expr"`
		Legend string `json:"legendFormat"`
	} `json:"targets"`
	FieldConfig struct {
		Defaults field `json:"defaults"`
	} `json:"fieldConfig"`
	Panels []panel `json:"panels"`
}

// field says how a panel shows values.
type field struct {
	Unit     string   `json:"unit"`
	Min      *float64 `json:"min"` // the ends of the axis; nil: chosen by Grafana
	Max      *float64 `json:"max"`
	NoValue  string   `json:"noValue"` // is shown instead of an empty chart
	Mappings []struct {
		Options map[string]any `json:"options"` // the text and colour of each value
	} `json:"mappings"`
}

type annotation struct {
	Name   string `json:"name"`
	Expr   string `json:"expr"`
	Legend string `json:"titleFormat"`
}

// query is one expression of a dashboard.
type query struct {
	dashboard string
	title     string // of the panel or annotation
	expr      string // with Grafana's variables
	legend    string // with {{label}} for the value of a label
	drawing   string // the panel's type, or "" for an annotation
	field     field
}

// readDashboards returns every expression of every committed dashboard.
func readDashboards(t *testing.T) []query {
	t.Helper()
	paths, err := filepath.Glob("../../deploy/grafana/dashboards/*.json")
	if err != nil {
		t.Fatal(err)
	}
	var queries []query
	for _, path := range paths {
		raw, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var d dashboardFile
		if err := json.Unmarshal(raw, &d); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		name := filepath.Base(path)
		queries = append(queries, panelQueries(name, d.Panels)...)
		for _, a := range d.Annotations.List {
			queries = append(queries, query{dashboard: name, title: a.Name, expr: a.Expr, legend: a.Legend})
		}
	}
	if len(queries) == 0 {
		t.Fatal("the dashboards contain no query: run `go run .` in deploy/grafana/generate")
	}
	return queries
}

func panelQueries(dashboard string, panels []panel) []query {
	var queries []query
	for _, p := range panels {
		for _, target := range p.Targets {
			queries = append(queries, query{dashboard, p.Title, target.Expr, target.Legend, p.Type, p.FieldConfig.Defaults})
		}
		queries = append(queries, panelQueries(dashboard, p.Panels)...)
	}
	return queries
}

// rateInterval is Grafana's value of $__rate_interval for a scrape interval of 1s: four scrapes.
const rateInterval = "4s"

// substitute replaces Grafana's variables in an expression.
func substitute(expr, cluster string, nodes []string) string {
	return strings.NewReplacer(
		"$__rate_interval", rateInterval,
		"$__interval", "1s",
		"$__range", "5m",
		"$cluster", cluster,
		"$node", "("+strings.Join(nodes, "|")+")",
	).Replace(expr)
}
