package sim

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"
)

// bigPlan returns a plan with every kind of fault and request.
func bigPlan(seed uint64) Plan {
	r := rand.New(rand.NewPCG(seed, 1))
	p := Plan{
		Seed: seed, Nodes: 5, Spares: 2, Duration: 20 * time.Second, Clients: 4, Core: 7, Broken: true,
		Tuning:  Tuning{SnapshotEntries: 10, SnapshotKeep: -1, ChunkBytes: 64, SegmentBytes: 4096, MaxBatch: 3, LeaseReads: true},
		Network: Network{Loss: 0.02, Duplicate: 0.25, Delay: 40 * time.Millisecond, Late: 0.1},
		Disk:    Disk{Latency: 20 * time.Millisecond, Stall: 0.01},
	}
	for i := range 60 {
		at := time.Duration(i) * 300 * time.Millisecond
		p.Requests = append(p.Requests, Request{At: at, Client: r.IntN(4), Kind: requestKinds[r.IntN(5)], Key: r.IntN(4)})
	}
	for i := range 30 {
		p.Faults = append(p.Faults, Fault{
			At: time.Duration(i) * 600 * time.Millisecond, For: time.Duration(r.IntN(3000)) * time.Millisecond,
			Kind: faultKinds[i%len(faultKinds)], Target: Target{Node: r.IntN(7)}, Other: Target{Leader: true, Node: r.IntN(7)},
			Step: r.IntN(3), Pick: r.Uint64(),
		})
	}
	return p
}

func TestPlan_File(t *testing.T) {
	for _, plan := range []Plan{bigPlan(1), {Nodes: 1}, {Seed: 1<<64 - 1, Nodes: 9, Duration: time.Second}} {
		text, err := plan.Encode()
		if err != nil {
			t.Fatal(err)
		}
		got, err := ParsePlan(text)
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		if !reflect.DeepEqual(got, plan) {
			t.Errorf("wrote\n%+v\nread\n%+v", plan, got)
		}
	}
}

// TestPlan_EveryField: every field of a plan is written and read.
func TestPlan_EveryField(t *testing.T) {
	var plan, got Plan
	fill(reflect.ValueOf(&plan).Elem())
	text, err := plan.Encode()
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Load(text, &got, yaml.WithKnownFields()); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got, plan) {
		t.Errorf("wrote\n%+v\nread\n%+v", plan, got)
	}
}

// fill sets each field to a value that is not zero.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(v.Index(0))
		fill(v.Index(1))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(17)
	case reflect.Uint64:
		v.SetUint(18)
	case reflect.Float64:
		v.SetFloat(0.25)
	case reflect.String:
		v.SetString("word")
	}
}

func TestParsePlan_Refuses(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{`nodes: 0`, "0 nodes and 0 spares: use at least one node"},
		{`[]`, "line 1: cannot"},
		{`{`, "plan: "},
		{`{nodes: 9, spares: 1}`, "at most 9 together"},
		{`{nodes: 3, nodez: 1}`, "nodez"},
		{`{nodes: 3, duration: abc}`, "abc"},
		{`{nodes: 3, clients: 1, requests: [{client: 1, kind: put}]}`, "request 0: there is no client 1"},
		{`{nodes: 3, clients: 1, requests: [{kind: steal}]}`, `no kind "steal"`},
		{`{nodes: 3, faults: [{kind: kil}]}`, `no kind "kil"`},
		{`{nodes: 3, faults: [{kind: kill, target: {node: 3}}]}`, "fault 0: there is no node 3"},
	} {
		_, err := ParsePlan([]byte(c.text))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", c.text, err, c.want)
		}
	}
}

// FuzzParsePlan: a plan that was accepted can be written and read again.
func FuzzParsePlan(f *testing.F) {
	text, err := bigPlan(1).Encode()
	if err != nil {
		f.Fatal(err)
	}
	f.Add(text)
	f.Add([]byte(`{nodes: 3, faults: [{kind: kill, at: 2s}], requests: []}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		plan, err := ParsePlan(text)
		if err != nil {
			return
		}
		_ = plan.String()
		written, err := plan.Encode()
		if err != nil {
			t.Fatal(err)
		}
		again, err := ParsePlan(written)
		if err != nil {
			t.Fatalf("%v in\n%s", err, written)
		}
		if text, err := again.Encode(); err != nil || string(text) != string(written) {
			t.Errorf("%v: wrote\n%s\nthen\n%s", err, written, text)
		}
	})
}

func TestPlan_String(t *testing.T) {
	p := bigPlan(8)
	p.Faults = p.Faults[:8]
	text := p.String()
	for _, want := range []string{
		"seed 8: 5 nodes, 2 spares, 4 clients, 20s\n", "lost 2%", "60 requests from 0s to 17.7s on 4 keys: ", "  at 0s         kill n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in\n%s", want, text)
		}
	}
}

// TestFault_String: the text has only the fields that this kind of fault uses.
func TestFault_String(t *testing.T) {
	for want, f := range map[string]Fault{
		"remove n3":                        {Kind: Remove, Target: Target{Node: 1}, Other: Target{Node: 2}},
		"cut n2 n3 for 2s":                 {Kind: Cut, Target: Target{Node: 1}, Other: Target{Node: 2}, For: 2 * time.Second, Step: 7},
		"kill n2, at change 7 of its disk": {Kind: Kill, Target: Target{Node: 1}, Step: 7},
		"transfer to n3":                   {Kind: Transfer, Other: Target{Node: 2}},
		"pause the leader for 500ms":       {Kind: Pause, Target: leading, For: 500 * time.Millisecond},
	} {
		if got := f.String(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
