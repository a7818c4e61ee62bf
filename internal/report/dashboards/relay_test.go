package dashboards

import (
	"fmt"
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

func TestGather_LabelsEachProcess(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, `raft_term{node="own"} 7`) }))
	defer node.Close()
	nodes := []observe.Target{{Node: "n1", URL: node.URL}, {Node: "n2"}}
	var page strings.Builder
	all := gather(t.Context(), node.Client(), []*Cluster{{Name: `a "b"`, Nodes: func() []observe.Target { return nodes }}})
	if err := writePage(&page, all); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`raft_term{exported_node="own",cluster="a \"b\"",instance="a \"b\"/n1",job="raft",node="n1"} 7`,
		`harness_node_up{cluster="a \"b\"",instance="a \"b\"/n2",job="raft",node="n2"} 0`,
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("no %s in:\n%s", want, &page)
		}
	}
}

func TestShow_WaitsOnlyOnceForAPrometheusThatHasStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		r := &Relay{next: make(chan struct{}), scrapedAt: began}
		for range 3 {
			r.Show(t.Context(), &Cluster{})()
		}
		if waited := time.Since(began); waited != scrapeGap || len(r.clusters) > 0 {
			t.Errorf("waited %v, want %v; %d clusters are left", waited, scrapeGap, len(r.clusters))
		}
	})
}
