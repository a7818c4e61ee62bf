package dashboards

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/evidence/observe"
)

func TestIsWatched_OnlyWhileMakeWatchRuns(t *testing.T) {
	const neverUsed = 1 << 30
	for name, want := range map[string]bool{fmt.Sprint(os.Getpid(), ".pid"): true, fmt.Sprint(neverUsed, ".pid"): false, fmt.Sprint(os.Getpid(), ".json"): false} {
		folder := t.TempDir()
		if err := os.WriteFile(filepath.Join(folder, name), nil, 0o644); err != nil {
			t.Fatal(err)
		}
		if IsWatched(folder) != want {
			t.Errorf("with %s: want %v", name, want)
		}
	}
}

// slowNode answers after its delay.
type slowNode struct{ delay time.Duration }

func (n *slowNode) RoundTrip(*http.Request) (*http.Response, error) {
	time.Sleep(n.delay)
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("# TYPE raft_term gauge\nraft_term 7\nraft_role{role=\"leader\"} 1\n"))}, nil
}

func TestGather_KeepsASlowNodeAndDropsOneThatIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const (
			labels = `harness_scenario="true",job="raft",cluster="a \"b\"",instance="a \"b\"/n1",node="n1"`
			term   = "} 1\nraft_term{" + labels + "} 7\nraft_role{" + labels + `,role="leader"} 1`
			down   = "harness_node_up{" + labels + "} 0"
		)
		node := &slowNode{}
		target := observe.Target{Node: "n1", URL: "http://n1/metrics"}
		clusters := []*Cluster{{Name: `a "b"`, Nodes: func() []observe.Target { return []observe.Target{target} }}}
		expect := func(has, lacks string) {
			t.Helper()
			began := time.Now()
			page := string(gather(&http.Client{Transport: node}, clusters))
			if !strings.Contains(page, has) || strings.Contains(page, lacks) || time.Since(began) > answerTime {
				t.Errorf("after %v; want %s and not %s in:\n%s", time.Since(began), has, lacks, page)
			}
		}
		expect(term, down)
		node.delay = 2 * time.Second
		expect(term, down)
		target.URL = ""
		expect(down, term)
		time.Sleep(node.delay)
		expect(down, term)
	})
}

func TestShow_WaitsOnlyOnceForAPrometheusThatHasStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		r := newRelay()
		r.scrapedAt = began
		for range 3 {
			r.Show(t.Context(), &Cluster{})()
		}
		if waited := time.Since(began); waited != scrapeGap || len(r.clusters) > 0 {
			t.Errorf("waited %v, want %v; %d clusters are left", waited, scrapeGap, len(r.clusters))
		}
		if len(r.Gaps()) != 1 {
			t.Errorf("the gaps are %v, want one", r.Gaps())
		}
	})
}

func TestGaps_NameTheClustersThatMissedAScrape(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const abandoned = 7 // while the second cluster is shown
		r := newRelay()
		r.scrapedAt = time.Now()
		go func() {
			for i := 1; i <= 11; i++ {
				time.Sleep(scrapeInterval)
				ctx, giveUp := context.WithCancel(t.Context())
				if i == abandoned {
					giveUp()
				}
				r.serve(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodGet, "/metrics", nil))
				giveUp()
			}
		}()
		for _, name := range []string{"whole", "late"} {
			r.Show(t.Context(), &Cluster{Name: name, Nodes: func() []observe.Target { return nil }})()
		}
		if gaps := r.Gaps(); len(gaps) != 1 || gaps["late"] != 2*scrapeInterval {
			t.Errorf("the gaps are %v, want 2s of late", gaps)
		}
	})
}
