package monitoring_test

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

var pictures = flag.String("pictures", "", "folder for pictures of the dashboards, and for the answers of Prometheus that they show")

// draw draws the dashboards in a browser, with the answer of Prometheus to each expression. A test of the report does it, because the
// module of that test has the charts and the client of the browser.
func draw(t *testing.T, answers map[string][]series) {
	t.Helper()
	type line struct {
		Labels map[string]string `json:"labels"`
		Times  []float64         `json:"times"`
		Values []float64         `json:"values"`
	}
	recorded := map[string][]line{}
	for expr, answer := range answers {
		for _, s := range answer {
			recorded[expr] = append(recorded[expr], line{s.labels, s.times, s.values})
		}
	}
	text, err := json.Marshal(recorded)
	if err != nil {
		t.Fatal(err)
	}
	dir, flags := t.TempDir(), []string{}
	if *pictures != "" {
		if dir, err = filepath.Abs(*pictures); err != nil {
			t.Fatal(err)
		}
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		flags = []string{"-pictures", dir}
	}
	file := filepath.Join(dir, "answers.json")
	if err := os.WriteFile(file, text, 0o644); err != nil {
		t.Fatal(err)
	}
	args := append([]string{"test", "-C", "../browser", "-vet=off", "-v", "-run", "^TestDashboards$", ".", "-answers", file}, flags...)
	output, err := cmdtest.Go(t, args...).CombinedOutput()
	if err != nil {
		t.Errorf("the dashboards are not right: go %s: %v", strings.Join(args, " "), err)
	}
	t.Logf("%s", output)
}
