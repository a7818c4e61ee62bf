package monitoring_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/prometheus/model/labels"
	"go.yaml.in/yaml/v4"
)

// atEachInterval runs a test for the scrape intervals of make watch, of most installations, and of Prometheus's default.
func atEachInterval(t *testing.T, test func(t *testing.T, seconds int)) {
	for _, seconds := range []int{1, 15, 60} {
		t.Run(fmt.Sprintf("every %d s", seconds), func(t *testing.T) { test(t, seconds) })
	}
}

// replay is a test for promtool, which runs it in virtual time.
type replay struct {
	Name     string              `yaml:"name"`
	Interval string              `yaml:"interval"`
	Series   []map[string]string `yaml:"input_series"`
	Checks   []map[string]any    `yaml:"promql_expr_test"`
}

func (r *replay) add(name string, values []string) {
	r.Series = append(r.Series, map[string]string{"series": name, "values": strings.Join(values, " ")})
}

// expect says whether an expression must have a result at a time in seconds.
func (r *replay) expect(result bool, at int, expr string) {
	check := map[string]any{"expr": expr, "eval_time": fmt.Sprint(at, "s")}
	if result {
		check["expr"], check["exp_samples"] = "group("+expr+")", []map[string]any{{"labels": "{}", "value": 1}}
	}
	r.Checks = append(r.Checks, check)
}

// runReplays evaluates the rules every 13 s, so that they meet the scrapes in every phase.
func runReplays(t *testing.T, tests []replay, rules ...string) {
	t.Helper()
	text, err := yaml.Marshal(map[string]any{"rule_files": rules, "evaluation_interval": "13s", "tests": tests})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "test.yml")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	promtool(t, "test", "rules", path)
}

// replayPanels spreads what a real cluster has exported over each scrape interval. Every query that had data must still have some.
func (s *server) replayPanels(start time.Time, nodes []string, answers map[string][]series) {
	queries := readDashboards(s.t)
	var names []string
	for _, q := range queries {
		expr, err := parse(q.expr)
		if err != nil {
			s.t.Fatal(err)
		}
		names = append(names, metricsBelow(expr)...)
	}
	recorded := s.now(fmt.Sprintf("{__name__=~%q}[1h]", strings.Join(names, "|")))
	atEachInterval(s.t, func(t *testing.T, seconds int) {
		r := replay{Interval: fmt.Sprint(seconds, "s")}
		for _, line := range recorded {
			var values []string
			for i, at := range line.times { // if two scrapes share a second, the later one moves to the next
				for float64(start.Unix())+float64(len(values)) < at {
					values = append(values, "stale")
				}
				values = append(values, fmt.Sprintf("%f", line.values[i]))
			}
			r.add(labels.FromMap(line.labels).String(), values)
		}
		for _, q := range queries {
			if len(answers[q.expr]) == 0 {
				continue
			}
			times := slices.MaxFunc(answers[q.expr], func(a, b series) int { return len(a.times) - len(b.times) }).times
			step, at := seconds, times[len(times)/2]
			if q.drawing == "" {
				step, at = 1, times[0] // an annotation has its own step, and may mark only a moment
			}
			intervals := strings.NewReplacer("$__rate_interval", fmt.Sprint(4*step, "s"), "$__interval", fmt.Sprint(step, "s"))
			expr := substitute(intervals.Replace(q.expr), clusterName, nodes)
			r.expect(true, (int(at)-int(start.Unix())+1)*seconds, fmt.Sprintf("count_over_time(((%s) > -Inf)[%ds:%ds])", expr, 6*seconds, seconds))
		}
		t.Logf("%d of %d queries must have data", len(r.Checks), len(queries))
		// promtool loads samples only up to its last evaluation of rules, so one must follow the last scrape.
		r.expect(true, (int(time.Since(start).Seconds())+20)*seconds, "vector(1)")
		runReplays(t, []replay{r})
	})
}

// A Grafana does not start with two default data sources.
func TestDataSourceIsNotTheDefault(t *testing.T) {
	var file struct{ Datasources []map[string]any }
	readYAML(t, "../../deploy/grafana/provisioning/datasources/whitewater.yaml", &file)
	if file.Datasources[0]["isDefault"] == true {
		t.Error("the data source has isDefault")
	}
}
