package monitoring_test

import (
	"context"
	"encoding/json"
	"math"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
)

// pollInterval is how often await tests a condition: four times per scrape.
const pollInterval = 250 * time.Millisecond

// targetGroup is one entry of the file that tells Prometheus what to scrape.
type targetGroup struct {
	Targets []string          `json:"targets"`
	Labels  map[string]string `json:"labels"`
}

// The places of the files in the directory of layOut.
const (
	copiedConfig = "deploy/prometheus/prometheus.yml"
	copiedRules  = "deploy/prometheus/rules.yml"
)

// layOut creates a directory with the committed configuration and a file of targets, where Prometheus looks for them. Alerts fire
// after a second, so that tests need not wait for the times in the file.
func layOut(t *testing.T, targets []targetGroup) string {
	t.Helper()
	root := t.TempDir()
	config, err := os.ReadFile(prometheusConfig)
	if err != nil {
		t.Fatal(err)
	}
	rules, err := os.ReadFile(prometheusRules)
	if err != nil {
		t.Fatal(err)
	}
	rules = regexp.MustCompile(`(?m)^( +for:) .*$`).ReplaceAll(rules, []byte("$1 1s"))
	discovered, err := json.Marshal(targets)
	if err != nil {
		t.Fatal(err)
	}
	for path, content := range map[string][]byte{
		filepath.Join(root, copiedConfig):          config,
		filepath.Join(root, copiedRules):           rules,
		filepath.Join(root, ".up", "targets.json"): discovered,
	} {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// server is a running Prometheus and a client of its API.
type server struct {
	t      *testing.T
	url    string
	client *http.Client
}

// startPrometheus starts the installed Prometheus with the committed configuration and waits until it is ready.
func startPrometheus(t *testing.T, targets []targetGroup) *server {
	t.Helper()
	root, address := layOut(t, targets), reservePort(t)
	startProcess(t, findPrometheus(t),
		"--config.file", filepath.Join(root, copiedConfig),
		"--storage.tsdb.path", filepath.Join(root, "tsdb"),
		"--web.listen-address", address, "--log.level", "warn")
	s := &server{
		t: t, url: "http://" + address,
		client: &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}},
	}
	s.awaitReady()
	return s
}

// startProcess starts a process that ends with the test. If the test fails it logs the end of the process's standard error.
func startProcess(t *testing.T, program string, args ...string) {
	t.Helper()
	launcher, dir := local.NewLauncher(), t.TempDir()
	t.Cleanup(launcher.Close)
	p, err := local.StartProcess(launcher, host.Command{Name: filepath.Base(program), Dir: dir, Program: program, Args: args})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := p.Kill(); err != nil {
			t.Error(err)
		}
		if !t.Failed() {
			return
		}
		stderr, err := os.ReadFile(filepath.Join(dir, "stderr.log"))
		if err != nil {
			t.Error(err)
		}
		t.Logf("the last output of %s:\n%s", program, stderr[max(0, len(stderr)-2000):])
	})
}

func (s *server) awaitReady() {
	s.t.Helper()
	s.await("Prometheus to be ready", func() bool {
		response, err := s.client.Get(s.url + "/-/ready")
		if err != nil {
			return false
		}
		_ = response.Body.Close()
		return response.StatusCode == http.StatusOK
	})
}

// in returns the same server for a subtest.
func (s *server) in(t *testing.T) *server {
	return &server{t: t, url: s.url, client: s.client}
}

// findPrometheus returns the path of the installed Prometheus, or skips the test.
func findPrometheus(t *testing.T) string {
	t.Helper()
	path, err := exec.LookPath("prometheus")
	if err != nil {
		t.Skip("needs prometheus: apt-get install prometheus")
	}
	return path
}

// await polls until condition holds. The test fails after a minute.
func (s *server) await(what string, condition func() bool) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	defer cancel()
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for !condition() {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			s.t.Fatalf("waited a minute for %s", what)
		}
	}
}

// series is one series of a query result, without NaN values.
type series struct {
	labels map[string]string
	times  []float64 // in seconds since 1970
	values []float64
}

// now evaluates an expression at the current time.
func (s *server) now(expr string) []series {
	s.t.Helper()
	return s.query("query", url.Values{"query": {expr}})
}

// since evaluates an expression for every second from start until now.
func (s *server) since(start time.Time, expr string) []series {
	s.t.Helper()
	return s.query("query_range", url.Values{
		"query": {expr}, "step": {"1"},
		"start": {strconv.FormatInt(start.Unix(), 10)},
		"end":   {strconv.FormatInt(time.Now().Unix(), 10)},
	})
}

func (s *server) query(endpoint string, parameters url.Values) []series {
	s.t.Helper()
	response, err := s.client.Get(s.url + "/api/v1/" + endpoint + "?" + parameters.Encode())
	if err != nil {
		s.t.Fatal(err)
	}
	defer response.Body.Close()
	var answer struct {
		Error string `json:"error"`
		Data  struct {
			Result []struct {
				Metric map[string]string `json:"metric"`
				Value  *sample           `json:"value"`
				Values []sample          `json:"values"`
			} `json:"result"`
		} `json:"data"`
	}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		s.t.Fatalf("%s: %v", response.Status, err)
	}
	if answer.Error != "" {
		s.t.Fatalf("%s: %s", parameters.Get("query"), answer.Error)
	}
	var found []series
	for _, r := range answer.Data.Result {
		line := series{labels: r.Metric}
		if r.Value != nil {
			r.Values = append(r.Values, *r.Value)
		}
		for _, v := range r.Values {
			if !math.IsNaN(v.value) {
				line.times, line.values = append(line.times, v.time), append(line.values, v.value)
			}
		}
		if len(line.values) > 0 {
			found = append(found, line)
		}
	}
	return found
}

// sample is a value and its time. The API sends [time, "value"].
type sample struct{ time, value float64 }

func (s *sample) UnmarshalJSON(raw []byte) error {
	var text string
	if err := json.Unmarshal(raw, &[]any{&s.time, &text}); err != nil {
		return err
	}
	value, err := strconv.ParseFloat(text, 64)
	s.value = value
	return err
}
