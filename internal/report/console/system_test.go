package console

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/driver"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/evidence/observe"
)

// TestReadPages: a node shows what its status pages contain, and nothing else.
func TestReadPages(t *testing.T) {
	pages := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"leads": true, "term": 3, "commit": 17}`) // the client reports an error
	}))
	t.Cleanup(pages.Close)
	o := &observer{readers: map[string]*observe.StatusReader{}}
	for id, page := range map[string]observe.StatusPage{
		"n1": {URL: pages.URL, Leads: "leads", Term: "int(term)", Commit: "int(commit)"},
		"n2": {URL: pages.URL, Leads: "!leads"},
		"n3": {URL: pages.URL, Commit: "int(commit)"},
	} {
		reader, err := observe.NewStatusReader([]observe.StatusPage{page})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(reader.Close)
		o.readers[id] = reader
	}
	for _, want := range []Node{{ID: "n1", Role: Leader, Term: 3, Commit: 17}, {ID: "n2", Role: Follower}, {ID: "n3", Role: Runs, Commit: 17}, {ID: "n4", Role: Runs}} {
		got := Node{ID: want.ID}
		if err := o.readPages(t.Context(), &got); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	}
}

func TestAddDetails_TakesALabsStatusIfThereIsOne(t *testing.T) {
	pages := http.NewServeMux()
	pages.HandleFunc("/lab/v1/status", func(w http.ResponseWriter, _ *http.Request) {
		const status = `{"role": "follower", "term": 4, "leader": "n2", "commit_index": 18, "applied_index": 18,
			"heartbeats": {"last_second": 7, "peak": 9}}`
		_, _ = io.WriteString(w, status) // the client reports an error
	})
	server := httptest.NewServer(pages)
	t.Cleanup(server.Close)
	o := &observer{can: abilities{details: raftnode.RaftNode{}}, client: server.Client()}
	for _, want := range []Node{
		{URL: server.URL + "/lab", Role: Follower, Term: 4, Commit: 18, Applied: 18, Leader: "n2", Heartbeats: driver.Heartbeats{LastSecond: 7, Peak: 9}},
		{URL: server.URL + "/other", Role: Leader, Term: 3, Commit: 17},
	} {
		got := Node{URL: want.URL, Role: Leader, Term: 3, Commit: 17}
		o.addDetails(t.Context(), &got)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	}
}
