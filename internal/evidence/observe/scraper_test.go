package observe

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"whitewater/pkg/chaos/socket"
)

// page serves a growing counter. No other server gets its port before the test ends.
func page(t *testing.T, start float64, value *atomic.Int64) *httptest.Server {
	port, err := socket.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = port.Close() })
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "# TYPE process_start_time_seconds gauge\nprocess_start_time_seconds %g\n", start)
		fmt.Fprintf(w, "# TYPE raft_commit_index gauge\nraft_commit_index %d\n", value.Add(1))
		fmt.Fprintf(w, "# TYPE other gauge\nother 1\n")
	}))
	_ = server.Listener.Close()
	if server.Listener, err = net.ListenTCP("tcp", port.Addr()); err != nil {
		t.Fatal(err)
	}
	server.Start()
	t.Cleanup(server.Close)
	return server
}

// recorder receives recorded samples.
type recorder chan Sample

func (r recorder) Write(line []byte) (int, error) {
	var s Sample
	if err := json.Unmarshal(line, &s); err != nil {
		return 0, err
	}
	r <- s
	return len(line), nil
}

func TestScraper_FollowsRestartsAndKeepsFailures(t *testing.T) {
	var value atomic.Int64
	first, second := page(t, 1, &value), page(t, 2, &value)
	var url atomic.Value
	url.Store(first.URL)
	recorded := make(recorder, 20_000) // as many as the test can last
	s, err := NewScraper(ScraperOptions{
		Targets:  func() []Target { return []Target{{Node: "n1", URL: url.Load().(string) + "/metrics"}} },
		Interval: 2 * time.Millisecond,
		Timeout:  20 * time.Second,
		Record:   recorded,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Stop()
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	await := func(ok func(Sample) bool) {
		t.Helper()
		for {
			select {
			case sample := <-recorded:
				if ok(sample) {
					return
				}
			case <-ctx.Done():
				t.Fatal("no such sample")
			}
		}
	}
	await(func(s Sample) bool { return s.Start == 1 && s.Series["raft_commit_index"] >= 3 })
	first.Close()
	if got, err := s.ScrapeNow(ctx, "n1"); err == nil || got.Err == "" {
		t.Errorf("scrape of a dead page: %+v, %v", got, err)
	}
	url.Store(second.URL)
	await(func(s Sample) bool { return s.Start == 2 })
	if _, err := s.ScrapeNow(ctx, "n1"); err != nil {
		t.Error(err)
	}
	if _, err := s.ScrapeNow(ctx, "n9"); err == nil {
		t.Error("the scrape of an unknown node succeeded")
	}
	s.Stop()
	s.Stop() // does nothing
	samples := s.Samples()["n1"]
	failed := 0
	for i, sample := range samples {
		if i > 0 && sample.Mono < samples[i-1].Mono {
			t.Errorf("sample %d is out of order", i)
		}
		if sample.Err != "" {
			failed++
			continue
		}
		if _, ok := sample.Series["other"]; ok {
			t.Error("a metric that no check uses was kept")
		}
	}
	if failed == 0 {
		t.Error("failures were not kept")
	}
}

func TestScraper_NeedsTargets(t *testing.T) {
	if _, err := NewScraper(ScraperOptions{}); err == nil {
		t.Error("no error without targets")
	}
}
