package proxy

import (
	"context"
	"slices"
	"testing"
	"time"

	"whitewater/internal/network"
	"whitewater/pkg/harness/record"
)

// notingLinker only stores what it gets.
type notingLinker struct {
	Linker
	upstreams map[network.Link]string
	refreshed []network.Link
}

func (n *notingLinker) CreateLinks(_ context.Context, specs []LinkSpec) (map[network.Link]string, error) {
	for _, s := range specs {
		n.upstreams[s.Link] = s.Upstream
	}
	return nil, nil
}

func (n *notingLinker) Refresh(_ context.Context, l network.Link) error {
	n.refreshed = append(n.refreshed, l)
	return nil
}

func twoNodes(t *testing.T, shared bool) (*Network, *notingLinker) {
	t.Helper()
	linker := &notingLinker{upstreams: map[network.Link]string{}}
	n, err := New(t.Context(), Options{Linker: linker, Shared: shared, Listen: func(int) string { return "" }, Layout: network.Layout{
		Nodes: []string{"n1", "n2"}, Peer: []string{"peer"},
		Listen: map[string]map[string]string{
			"n1": {"peer": "127.0.0.1:101", "data": "127.0.0.1:102"}, "n2": {"peer": "127.0.0.1:201", "data": "127.0.0.1:202"},
		},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return n, linker
}

func TestCalling(t *testing.T) {
	n, linker := twoNodes(t, false)
	began := time.Now()
	for _, port := range []uint16{101, 102, 201, 202, 443} {
		n.Calling("n1", port)
	}
	if want := []network.Link{{From: "n1", To: "n2"}}; !slices.Equal(linker.refreshed, want) {
		t.Errorf("refreshed %v, want %v", linker.refreshed, want)
	}
	if got, want := n.direct.since(began), []record.Bypass{{From: "n1", To: "n2", Number: 202}}; !slices.Equal(got, want) {
		t.Errorf("direct calls %v, want %v", got, want)
	}
	if got := n.direct.since(time.Now().Add(time.Second)); len(got) != 0 {
		t.Errorf("earlier calls count: %v", got)
	}
}

func TestNew_NodesReachThemselves(t *testing.T) {
	n, linker := twoNodes(t, true)
	own := network.Link{From: "n2", To: "n2"}
	if linker.upstreams[own] != "127.0.0.1:201" {
		t.Errorf("links %v", linker.upstreams)
	}
	if slices.Contains(n.o.Layout.Links(), own) {
		t.Error("faults would act on a node's calls to itself")
	}
}

func TestHitsByLink(t *testing.T) {
	hits := hitsByLink(map[string]float64{
		`chaosproxy_faults_matched_total{fault="drop",link="n1->n2"}`:       2,
		`chaosproxy_faults_matched_total{fault="black_hole",link="n1->n2"}`: 3,
		`chaosproxy_faults_matched_total{fault="drop",link="n2->n1"}`:       7,
		`chaosproxy_frames_total{link="n1->n2"}`:                            1000,
	})
	if got := hits.ByLink; got["n1->n2"]["drop"] != 2 || got["n1->n2"]["black_hole"] != 3 || got["n2->n1"]["drop"] != 7 || hits.Calls != 1000 || len(got) != 2 {
		t.Errorf("hits %v", hits)
	}
}

// The proxy creates the series of a fault's method before any message has it.
func TestHitsByLink_ListsOnlyMethodsThatPassed(t *testing.T) {
	hits := hitsByLink(map[string]float64{
		`chaosproxy_frames_total{kind="request",link="n1->n2",method="Put"}`:   0,
		`chaosproxy_frames_total{kind="request",link="n1->n2",method="A.Put"}`: 3,
		`chaosproxy_frames_total{kind="request",link="n2->n1",method="A.Put"}`: 1,
	})
	if len(hits.Methods) != 1 || hits.Methods[0] != "A.Put" {
		t.Errorf("methods %q, want only A.Put", hits.Methods)
	}
}
