package monitoring_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/report/dashboards"
)

func TestRelayPassesOnWhatThePanelsRead(t *testing.T) {
	for _, q := range readDashboards(t) {
		expr, err := parse(q.expr)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range metricsBelow(expr) {
			removed, isPassed := dashboards.Passes(name)
			if !isPassed && name != "up" {
				t.Errorf("%s reads %s: add it to keptMetrics in internal/report/dashboards", q.title, name)
			}
			if removed != "" && regexp.MustCompile(`\b`+removed+`\b`).MatchString(q.expr) {
				t.Errorf("%s reads the label %s of %s, which the relay removes", q.title, removed, name)
			}
		}
	}
}

// TestScenariosRaiseNoAlert labels the cause of each alert in rules_test.yml as the relay would.
func TestScenariosRaiseNoAlert(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("runs promtool")
	}
	var file struct {
		Tests []struct {
			replay `yaml:",inline"`
			Alerts []map[string]any `yaml:"alert_rule_test"`
		}
	}
	readYAML(t, "../../deploy/prometheus/rules_test.yml", &file)
	for _, test := range file.Tests {
		for _, s := range test.Series {
			name, labels, _ := strings.Cut(s["series"], "{")
			if name == "up" {
				name = "harness_node_up"
			}
			s["series"] = name + `{harness_scenario="true",` + labels
		}
		for _, alert := range test.Alerts {
			delete(alert, "exp_alerts")
		}
	}
	rules, err := filepath.Abs(prometheusRules)
	if err != nil {
		t.Fatal(err)
	}
	text, err := yaml.Marshal(map[string]any{"rule_files": []string{rules}, "evaluation_interval": "5s", "tests": file.Tests})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "test.yml")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	promtool(t, "test", "rules", path)
}

func TestChurnPanels_AfterAnEarlierCluster(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("runs promtool")
	}
	// n2 belongs only to the earlier cluster, which reached a higher term.
	scraped := replay{Name: "fewer nodes", Interval: "1s"}
	for name, values := range map[string][]string{
		`up{`:                         {"1 1 stale _x2 1x7", "1 1 stale"},
		`process_start_time_seconds{`: {"1 1 stale _x2 9x7", "1 1 stale"},
		`raft_term{`:                  {"9 9 stale _x2 1 1 2 4x4", "9 9 stale"},
		`raft_last_won_term{`:         {"8 8 stale _x2 1 1 2 4x4", "9 9 stale"},
		`raft_last_log_index{`:        {"9 9 stale _x2 1x7", "9 9 stale"},
		`raft_elections_finished_total{kind="vote",outcome="won",`: {"5 5 stale _x2 1 1 2 3x4", "4 4 stale"},
	} {
		for i, ofNode := range values {
			scraped.add(fmt.Sprintf(`%scluster="c",job="raft",node="n%d"}`, name, i+1), []string{ofNode})
		}
	}
	// The first run of the scenario ends within the chosen time. The second has an election before its first scrape.
	counted := replay{Name: "two runs of a scenario", Interval: "1s"}
	counted.add(`harness_elections_total{cluster="c",instance="a"}`, []string{"5 5 5 6 stale"})
	counted.add(`harness_leader_changes_total{cluster="c",instance="a"}`, []string{"4 4 4 5 stale"})
	counted.add(`harness_elections_total{cluster="c",instance="b"}`, []string{"_x5 1 2 stale"})
	counted.add(`harness_leader_changes_total{cluster="c",instance="b"}`, []string{"_x5 1 1 stale"})
	for _, r := range []*replay{&scraped, &counted} {
		for title, want := range map[string]int{"Leader changes": 2, "Elections without a winner": 1, "Elections": 3} {
			r.expect(true, 12, fmt.Sprintf("(%s) == %d", panelExpr(t, title, 1, 10), want))
		}
		r.expect(true, 30, "vector(1)") // so that promtool loads all samples
	}
	runReplays(t, []replay{scraped, counted})
}
