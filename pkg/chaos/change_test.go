package chaos

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/toxic"
)

// nodesFixture makes a msgpack-rpc link for each ordered pair of nodes.
func nodesFixture(t *testing.T, nodes ...string) *proxyFixture {
	f := newProxyFixture(t, Options{})
	for _, from := range nodes {
		for _, to := range nodes {
			if from != to {
				f.link(Proxy{Name: from + "->" + to, Upstream: "127.0.0.1:0", Protocol: ProtocolMsgpackRPC, Source: from, Target: to})
			}
		}
	}
	return f
}

func TestBatch_IsOneStep(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	before := time.Now()
	applied, err := f.Apply(f.ctx,
		AddToxic{"n1->n2", Toxic{Type: toxic.Latency}},
		AddFault{AllLinks(), fault.Fault{Type: fault.Drop, Probability: new(0.5)}},
		Partition{Name: "p", Groups: [][]string{{"n1"}, {"n2"}}},
		RemoveFault{Name: "drop_request"},
		RemoveToxic{"n1->n2", "latency_downstream"},
	)
	must(t, err)
	if applied.At.Before(before.Round(0)) || len(applied.Results) != 5 || applied.Results[4] != nil {
		t.Fatalf("applied %+v", applied)
	}
	p := applied.Results[2].(Partition)
	if !slices.Equal(p.Links, []string{"n1->n2", "n2->n1"}) {
		t.Errorf("the partition touches %q", p.Links)
	}
}

func TestBatch_IsAllOrNothing(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	taken := listener(t).Addr().String()
	before, err := f.Proxies(f.ctx)
	must(t, err)
	off := false
	other := "127.0.0.1:9"
	_, err = f.Apply(
		f.ctx,
		PutGroup{"g", []string{"n1"}},
		AddWatch{Name: "w"},
		Create{Name: "new", Upstream: "127.0.0.1:9", Enabled: true},
		Delete{"n2->n1"},
		Update{Link: "n1->n2", Enabled: &off, Upstream: &other},
		AddToxic{"n1->n2", Toxic{Type: toxic.Latency}},
		Partition{Name: "p", Groups: [][]string{{"g"}, {"n2"}}},
		Create{Name: "impossible", Listen: taken, Upstream: "127.0.0.1:9", Enabled: true},
	)
	if err == nil || !strings.Contains(err.Error(), "address already in use") {
		t.Fatalf("err = %v", err)
	}
	after, err := f.Proxies(f.ctx)
	must(t, err)
	same, _ := json.Marshal(before)
	if got, _ := json.Marshal(after); string(got) != string(same) {
		t.Errorf("links after a batch that failed:\n%s\nbefore:\n%s", got, same)
	}
	groups, err := f.Groups(f.ctx)
	must(t, err)
	partitions, err := f.Partitions(f.ctx)
	must(t, err)
	watches, err := f.Watches(f.ctx)
	must(t, err)
	if len(groups)+len(partitions)+len(watches) > 0 {
		t.Errorf("left behind: %v %v %v", groups, partitions, watches)
	}
	for _, p := range after {
		dialReset(t, p.Listen) // listens, as before, and resets as its upstream is not known
	}
	if f.metric("chaosproxy_link_enabled", "link=new") != -1 {
		t.Error("the link that was not made has series")
	}
}

func TestBatch_Refusals(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	f.refuses("/batch", map[string]string{
		`{"changes":[]}`:                                      "missing required field: changes",
		`{"changes":[{}]}`:                                    "exactly one field",
		`{"changes":[{"heal_all":{},"reset":{}}]}`:            "exactly one field",
		`{"changes":[{"heal_all":{}},{"explode":{}}]}`:        `unknown change "explode": use one of create, `,
		`{"changes":[{"heal_all":{}},{"heal":{"name":"x"}}]}`: "partition not found (change 2 of 2; none was made)",
		`{"changes":[{"delete":{"link":"n1->n2"}},{"create":{"name":"n1->n2","upstream":"127.0.0.1:1"}}]}`: "deleted in the same step",
		`{"changes":[{"add_toxic":{"link":"n1->n2","toxic":{"type":"latency","colour":"red"}}}]}`:          `unknown field "colour"`,
		`{"changes":[{"partition":{"name":"r","shape":"ring","nodes":["n1","n2"]}}]}`:                      "name at least 4",
		`{"changes":[{"partition":{"name":"r","shape":"star","groups":[["n1"],["n2"]]}}]}`:                 `shape "star"`,
		`{"changes":[{"partition":{"name":"b","shape":"bridge","groups":[["n1"],["n2"]]}}]}`:               "exactly three",
		`{"changes":[{"partition":{"name":"p","groups":[["n1"],["n9"]]}}]}`:                                `no link has node "n9"`,
		`{"changes":[{"partition":{"name":"p","groups":[["n1"],["n2"]],"duration_ms":-1}}]}`:               "duration_ms -1",
		`{"changes":[{"add_fault":{"all":true,"from":["n1"],"fault":{"type":"drop"}}}]}`:                   "give one of",
		`{"changes":[{"add_fault":{"from":["n1"],"to":["n1"],"fault":{"type":"drop"}}}]}`:                  "no link leads from",
		`{"changes":[{"put_group":{"name":"n1","nodes":["n2"]}}]}`:                                         "a node has that name",
	})
}

// Names are shown in terminals, and are part of labels and paths.
func TestNames_Refusals(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	rows := make(map[string]string)
	for _, change := range []string{
		`{"create":{"name":NAME,"upstream":"127.0.0.1:1"}}`,
		`{"create":{"name":"l","upstream":"127.0.0.1:1","source":NAME}}`,
		`{"create":{"name":"l","upstream":"127.0.0.1:1","target":NAME}}`,
		`{"add_toxic":{"link":"n1->n2","toxic":{"type":"noop","name":NAME}}}`,
		`{"add_fault":{"all":true,"fault":{"type":"drop","name":NAME}}}`,
		`{"partition":{"name":NAME,"groups":[["n1"],["n2"]]}}`,
		`{"put_group":{"name":NAME,"nodes":["n1"]}}`,
		`{"add_watch":{"name":NAME}}`,
		`{"add_trigger":{"name":NAME,"when":{"all":true},"do":[{"heal_all":{}}]}}`,
	} {
		for _, name := range []string{`"\u001b[2J"`, `"` + strings.Repeat("n", maxNameBytes+1) + `"`} {
			rows[`{"changes":[`+strings.ReplaceAll(change, "NAME", name)+`]}`] = "at most 1024 bytes and no control characters"
		}
	}
	f.refuses("/batch", rows)
}

func TestDuration_EndsWhatHasOne(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	_, err := f.Apply(f.ctx,
		AddToxic{"n1->n2", Toxic{Type: toxic.Latency, DurationMS: 120}},
		AddFault{AllLinks(), fault.Fault{Type: fault.Drop, DurationMS: 120}},
		AddFault{AllLinks(), fault.Fault{Name: "stays", Type: fault.Drop}},
		Partition{Name: "p", Groups: [][]string{{"n1"}, {"n2"}}, DurationMS: 120},
	)
	must(t, err)
	partitions, err := f.Partitions(f.ctx)
	must(t, err)
	if len(partitions) != 1 || partitions[0].ExpiresMS < 1 || partitions[0].ExpiresMS > 120 || partitions[0].DurationMS != 120 {
		t.Errorf("in force: %+v", partitions)
	}
	f.awaitMetric(0, "chaosproxy_faults_active", "fault=black_hole", "link=n1->n2")
	f.awaitMetric(0, "chaosproxy_faults_active", "fault=latency", "link=n1->n2")
	faults, err := f.Faults(f.ctx)
	must(t, err)
	if len(faults["n1->n2"]) != 1 || len(faults["n2->n1"]) != 1 {
		t.Errorf("left: %v", faults)
	}
}

// A new partition with the name of an old one does not end with the old one's duration.
func TestDuration_EndsWithRemoval(t *testing.T) {
	t.Parallel()
	f := nodesFixture(t, "n1", "n2")
	short := Partition{Name: "p", Groups: [][]string{{"n1"}, {"n2"}}, DurationMS: 50}
	_, err := Do(f.ctx, f, short)
	must(t, err)
	if _, err = Do(f.ctx, f, Heal{"p"}); !errors.Is(err, ErrPartitionNotFound) { // on a busy machine it may have ended
		must(t, err)
	}
	short.DurationMS = 0
	_, err = Do(f.ctx, f, short)
	must(t, err)
	other := Partition{Name: "q", Groups: [][]string{{"n1"}, {"n2"}}, DurationMS: 100}
	_, err = Do(f.ctx, f, other)
	must(t, err)
	f.await(func() bool {
		_, err := Do(f.ctx, f, Heal{"q"})
		return errors.Is(err, ErrPartitionNotFound)
	}, "q does not end")
	if all, err := f.Partitions(f.ctx); err != nil || len(all) != 1 || all[0].Name != "p" || all[0].ExpiresMS != 0 {
		t.Errorf("left: %v %v", all, err)
	}
}
