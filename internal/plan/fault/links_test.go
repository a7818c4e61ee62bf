package fault

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/pkg/chaos"
)

// parsed returns the fault of a step, such as "kill: n1".
func parsed[F stage.Fault](t *testing.T, text string) F {
	t.Helper()
	var found stage.Fault
	err := yamlfile.Parse("f", []byte(text), &map[string]any{}, func(at yamlfile.Value) {
		v := stage.Value{Value: at, File: &stage.File{Nodes: 5}}
		if f, ok := stage.ReadOne(v, All()); ok {
			found = f
			f.Validate(v.At(f.Key()))
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return found.(F)
}

// newProxy returns a proxy with a link for each ordered pair of the nodes n1 to n5.
func newProxy(t *testing.T) (*chaos.Server, []cluster.Link) {
	t.Helper()
	s := chaos.NewServer(chaos.Options{})
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	var links []cluster.Link
	nodes := []string{"n1", "n2", "n3", "n4", "n5"}
	for _, from := range nodes {
		for _, to := range nodes {
			if from == to {
				continue
			}
			l := cluster.Link{From: from, To: to}
			links = append(links, l)
			apply(t, s, chaos.Create{Name: l.Name(), Upstream: "127.0.0.1:1", Protocol: chaos.ProtocolMsgpackRPC, Source: from, Target: to})
		}
	}
	return s, links
}

func apply(t *testing.T, s *chaos.Server, changes ...chaos.Change) []any {
	t.Helper()
	a, err := s.Apply(changes...)
	if err != nil {
		t.Fatal(err)
	}
	return a.Results
}

func linkNames(links []cluster.Link) []string {
	var names []string
	for _, l := range links {
		names = append(names, l.Name())
	}
	slices.Sort(names)
	return names
}

func TestEffectOf_OfAPartition(t *testing.T) {
	s, links := newProxy(t)
	for name, c := range map[string]struct {
		step   string
		groups [][]string
		cut    int
	}{
		"groups":  {"{groups: [n1, rest]}", [][]string{{"n1"}, {"n2", "n3"}}, 4},
		"call":    {"{groups: [n1, rest], one_way: call}", [][]string{{"n1"}, {"n2", "n3"}}, 2},
		"refused": {"{groups: [n1, rest], mode: refuse}", [][]string{{"n1"}, {"n2", "n3"}}, 4},
		"bridge":  {"{shape: bridge, groups: [n1, n3, rest]}", [][]string{{"n1", "n2"}, {"n3"}, {"n4", "n5"}}, 8},
		"ring":    {"{shape: ring, nodes: all}", nil, 10},
	} {
		change := parsed[*Partition](t, "partition: "+c.step).change(name, c.groups, []string{"n1", "n2", "n3", "n4", "n5"}, 0)
		f := network.EffectOf(chaos.Changes{change}, links)
		if got := apply(t, s, change)[0].(chaos.Partition).Links; !slices.Equal(got, linkNames(f.Affected)) || len(got) != c.cut {
			t.Errorf("%s: the proxy cuts %v, the ledger has %v, want %d links", name, got, linkNames(f.Affected), c.cut)
		}
		apply(t, s, f.Undo...)
	}
}

// Nothing that the first group sends arrives. The links contain only the calls of the first group. The direction says that replies are lost
// too.
func TestEffectOf_OfLostPackets(t *testing.T) {
	_, links := newProxy(t)
	change := parsed[*Partition](t, "partition: {groups: [n1, rest], one_way: packets}").change("x", [][]string{{"n1"}, {"n2", "n3"}}, nil, 0)
	if got, want := linkNames(network.EffectOf(chaos.Changes{change}, links).Affected), []string{"n1->n2", "n1->n3"}; !slices.Equal(got, want) {
		t.Errorf("links %v, want %v", got, want)
	}
}

// The proxy accepts each type of message fault with all its keys.
func TestMessageFault_Change(t *testing.T) {
	s, links := newProxy(t)
	for step, want := range map[string]string{
		"drop: {kind: response, method: M, count: 2}":                        `{"type":"drop","kind":"response","method":"M","probability":null,"count":2}`,
		"delay: {delay: 20ms, jitter: 1500us, distribution: pareto, nth: 3}": `{"type":"delay","kind":"","method":"","probability":null,"nth":3,"delay_ms":20,"jitter_ms":1.5,"distribution":"pareto"}`,
		"error: {match: 'len(Entries) == 0', probability: 0.25}":             `{"type":"error","kind":"","method":"","match":"len(Entries) == 0","probability":0.25}`,
		"duplicate: {copies: 3, delay: 5ms}":                                 `{"type":"duplicate","kind":"","method":"","probability":null,"delay_ms":5,"copies":3}`,
		"reorder: {window: 6, window_time: 15ms}":                            `{"type":"reorder","kind":"","method":"","probability":null,"window":6,"window_ms":15}`,
		"hold: {kind: response}":                                             `{"type":"hold","kind":"response","method":"","probability":null}`,
		"corrupt: {field: Term, value: 7}":                                   `{"type":"corrupt","kind":"","method":"","probability":null,"field":"Term","value":7}`,
		"corrupt: {kind: response, field: Success, value: false, method: M}": `{"type":"corrupt","kind":"response","method":"M","probability":null,"field":"Success","value":false}`,
		"corrupt: {field: Entries, value: [{Index: 1}], match: 'Term == 3'}": `{"type":"corrupt","kind":"","method":"","match":"Term == 3","probability":null,"field":"Entries","value":[{"Index":1}]}`,
	} {
		change, err := parsed[*Message](t, step).change("", chaos.Between([]string{"n1"}, nil), 0)
		if err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(change.Fault)
		if err != nil {
			t.Fatal(err)
		}
		if got := `{` + string(text[len(`{"name":"",`):]); got != want {
			t.Errorf("%s: the change at the proxy is\n%s, want\n%s", step, got, want)
		}
		change.Fault.Name = "f"
		f := network.EffectOf(chaos.Changes{change}, links)
		if got, want := linkNames(f.Affected), []string{"n1->n2", "n1->n3", "n1->n4", "n1->n5"}; !slices.Equal(got, want) {
			t.Errorf("%s: on %v, want %v", step, got, want)
		}
		apply(t, s, change)
		apply(t, s, f.Undo...)
	}
}

func TestToxic_BothStreamsOfEachLink(t *testing.T) {
	s, links := newProxy(t)
	toxic := parsed[*Toxic](t, "toxic: {of: n1, type: bandwidth, attributes: {rate: 16}}")
	changes, err := toxic.on(append(toxic.waysOf("n1->n2"), toxic.waysOf("n2->n1")...), "slow", time.Minute)
	if err != nil || len(changes) != 4 {
		t.Fatalf("%d changes (%v), want one for each stream of each link", len(changes), err)
	}
	apply(t, s, changes...)
	f := network.EffectOf(changes, links)
	if got := linkNames(f.Affected); !slices.Equal(got, []string{"n1->n2", "n2->n1"}) {
		t.Errorf("on %v", got)
	}
	apply(t, s, f.Undo...)
}

func TestForMessageOn(t *testing.T) {
	do := chaos.Changes{
		chaos.Partition{Name: "x.1.$n", Groups: [][]string{{selector.Source}, {selector.Target}}},
		chaos.AddToxic{Link: wordReverse, Toxic: chaos.Toxic{Type: "latency"}},
		chaos.AddFault{Targets: chaos.Between([]string{"n3"}, []string{"n4"})},
	}
	changes, err := forMessageOn(cluster.Link{From: "n1", To: "n2"}, do)
	if err != nil {
		t.Fatal(err)
	}
	_, links := newProxy(t)
	if got, want := linkNames(network.EffectOf(changes, links).Affected), []string{"n1->n2", "n2->n1", "n3->n4"}; !slices.Equal(got, want) {
		t.Errorf("the links %v can be affected, want %v", got, want)
	}
}
