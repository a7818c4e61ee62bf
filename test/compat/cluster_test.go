package compat

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
)

// cluster is what harness up has started.
type cluster struct {
	Nodes   []struct{ URL string }
	Proxy   string
	Metrics string // also serves the console
	token   string // of the console
}

func up(t *testing.T) cluster {
	t.Helper()
	harness, dir := filepath.Join(cmdtest.Bin(t), "harness"), filepath.Join(t.TempDir(), "up")
	t.Setenv("CHAOSPROXY_PROXY_METRICS", "true")
	if output, err := exec.Command(harness, "up", "--free-ports", "--dir", dir).CombinedOutput(); err != nil {
		log, _ := os.ReadFile(filepath.Join(dir, "harness.log")) // it may not exist yet
		t.Fatalf("harness up: %v\n%s%s", err, output, log)
	}
	t.Cleanup(func() {
		if output, err := exec.Command(harness, "down", "--dir", dir).CombinedOutput(); err != nil {
			t.Errorf("harness down: %v\n%s", err, output)
		}
	})
	read := func(name string) []byte {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	c := cluster{token: strings.TrimSpace(string(read("console.token")))}
	if err := json.Unmarshal(read("state.json"), &c); err != nil {
		t.Fatal(err)
	}
	return c
}

func (c cluster) urls(program string) []string {
	if program == "raftnode" {
		var all []string
		for _, n := range c.Nodes {
			all = append(all, n.URL)
		}
		return all
	}
	return []string{map[string]string{"chaosproxy": c.Proxy, "harness": c.Metrics}[program]}
}

// send returns the response to a request. It does not read a stream of events, which never ends.
func (c cluster) send(t *testing.T, method, url, body string) (status int, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if strings.HasPrefix(url, c.Metrics+"/") {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	response, err := http.DefaultTransport.RoundTrip(request) // follows no redirect
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if strings.HasSuffix(request.URL.Path, "/events") && response.StatusCode == http.StatusOK {
		return response.StatusCode, ""
	}
	all, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(all)
}

func TestCluster(t *testing.T) {
	c := up(t)
	t.Run("metrics", c.testMetrics)
	t.Run("routes", c.testRoutes)
}

// testMetrics scrapes until it has seen every metric, because some exist only on a leader or after the first request.
func (c cluster) testMetrics(t *testing.T) {
	const trigger = `{"name": "never", "when": {"all": true, "method": "No.Such"}, "do": [{"heal_all": {}}]}` // for its metrics
	if status, text := c.send(t, http.MethodPost, c.Proxy+"/triggers", trigger); status != http.StatusCreated {
		t.Fatalf("add a trigger: status %d: %s", status, text)
	}
	missing, deadline := released(t, "metric"), time.After(30*time.Second)
	for {
		for _, program := range []string{"raftnode", "chaosproxy", "harness"} {
			for _, url := range c.urls(program) {
				_, page := c.send(t, http.MethodGet, url+"/metrics", "")
				missing = slices.DeleteFunc(missing, func(metric string) bool {
					name, ours := strings.CutPrefix(metric, program+" ")
					return ours && strings.Contains(page, "# TYPE "+name+" ")
				})
			}
		}
		if len(missing) == 0 {
			return
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-deadline:
			for _, metric := range missing {
				gone(t, "metric", metric)
			}
			return
		}
	}
}

// testRoutes compares the response of each route with that of an unknown path. The body is invalid, so that little changes.
func (c cluster) testRoutes(t *testing.T) {
	for _, route := range released(t, "route") {
		words := strings.Fields(route)
		base, method, path := c.urls(words[0])[0], words[1], words[2]
		ask := func(path string) (int, string) {
			status, text := c.send(t, method, base+path, "{")
			return status, strings.ReplaceAll(text, path, "")
		}
		status, text := ask(path)
		unknownStatus, unknownText := ask("/no-such-route")
		if unknownStatus != http.StatusNotFound && unknownStatus != http.StatusMethodNotAllowed {
			t.Fatalf("cannot check route %s: an unknown path gets status %d: %s", route, unknownStatus, unknownText)
		}
		if status == http.StatusMethodNotAllowed || status == http.StatusNotFound && (text == unknownText || text == "404 page not found\n") {
			gone(t, "route", route)
		}
	}
}
