package observe

import (
	"compress/gzip"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestSelection_KeepsOnlyItsSeries(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery == "format=prometheus" {
			fmt.Fprint(w, "\uFEFFup 1\r\n# TYPE wait histogram\r\nwait_bucket{le=\"1.0\"} 3\r\nwait_bucket{le=\"+Inf\"} 4\r\nwait_sum 9\r\n",
				"not a metric\r\nupper 2\r\nupper 2\r\nprocess_start_time_seconds{job=\"a\"} 77")
		}
	}))
	defer server.Close()
	s, err := NewScraper(ScraperOptions{
		Targets: func() []Target { return []Target{{Node: "n1", URL: server.URL + "?format=prometheus"}} }, Timeout: 60e9,
		Select: &Selection{Names: []string{"up", "wait_bucket"}, Keep: func(_, key string) bool { return key == "up" || strings.Contains(key, "1.0") }},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Stop()
	got, err := s.ScrapeNow(t.Context(), "n1")
	if want := map[string]float64{"up": 1, `wait_bucket{le="1.0"}`: 3, startTime: 77}; err != nil || !maps.Equal(got.Series, want) || got.Start != 77 {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestSelection_RefusesTooManySeries(t *testing.T) {
	var page strings.Builder
	for i := range maxSelected + 1 {
		fmt.Fprintf(&page, "x{key=\"%d\"} 1\n", i)
	}
	s := Selection{Names: []string{"x"}, Keep: func(string, string) bool { return true }}
	if _, err := s.read("n1", strings.NewReader(page.String())); err == nil || !strings.Contains(err.Error(), "choose fewer") {
		t.Error(err)
	}
}

func TestSelection_ReadsCompressedOpenMetrics(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		page := gzip.NewWriter(w)
		fmt.Fprint(page, `x{a="} # \""} 3 17.5 # {trace="a"} 1
x +Inf # {trace="a"} 1
{"a.b","c.d"="e"} 4
{c="f","a.b"} NaN
{"other",c="a.b"} 5
# EOF`)
		if err := page.Close(); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	s, err := NewScraper(ScraperOptions{
		Targets: func() []Target { return []Target{{Node: "n1", URL: server.URL}} }, Timeout: 60e9,
		Select: &Selection{Names: []string{"x", "a.b"}, Keep: func(_, _ string) bool { return true }},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Stop()
	got, err := s.ScrapeNow(t.Context(), "n1")
	if want := map[string]float64{`x{a="} # \""}`: 3, "x": math.MaxFloat64, `a.b{c.d="e"}`: 4}; err != nil || !maps.Equal(got.Series, want) || len(got.NaN) != 1 {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestSelection_RefusesAPageWithoutMetrics(t *testing.T) {
	s := Selection{Names: []string{"x"}, Keep: func(string, string) bool { return true }}
	for page, readable := range map[string]bool{
		"": true, "# EOF\n": true, "oops\nother 1\n": true, "<html>\n<p>wait 5 s</p>": false, `{"error": 1}`: false, "{}": false, `{"a.b"} NaN`: true, "try later": false,
	} {
		if _, err := s.read("n1", strings.NewReader(page)); (err == nil) != readable {
			t.Errorf("%q: %v", page, err)
		}
	}
}
