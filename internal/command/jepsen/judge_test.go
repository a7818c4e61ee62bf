package jepsen

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"whitewater/internal/report/export"
	"whitewater/internal/report/page"
	"whitewater/pkg/harness/load"
)

// file expands entries such as "0 ok read 3", separated by semicolons. The type "do" is an invocation and its success.
func file(short string) string {
	var b strings.Builder
	for entry := range strings.SplitSeq(short, ";") {
		w := strings.SplitN(strings.TrimSpace(entry), " ", 4)
		kinds := []string{w[1]}
		if w[1] == "do" {
			kinds = []string{"invoke", "ok"}
		}
		for _, kind := range kinds {
			fmt.Fprintf(&b, "{:process %s, :type :%s, :f :%s, :value %s}\n", w[0], kind, w[2], w[3])
		}
	}
	return b.String()
}

var examples = []struct{ model, history, want string }{
	{"cas-register", "0 do read nil; 0 do write 1; 1 do cas [1 nil]; 0 do read nil", "pass"},
	{"cas-register", "0 do write 1; 1 do read nil", "fail: no order of the operations explains read nil in line 4"},
	{"cas-register", "0 invoke write 1; 1 do read nil; 1 do read 1", "pass"},
	{"cas-register", "0 invoke write 1; 0 info write :timeout; 0 do read nil; 1 do read 1", "pass"},
	{"cas-register", "0 invoke write 1; 0 fail write 1; 1 do read 1", "fail"},
	{"cas-register", "0 do write [:a 1]; 0 do write [:b 2]; 0 do cas [:a [1 3]]; 1 do read [:b 2]", "pass: 4 operations on 2 keys"},
	{"cas-register", "0 do write [:a 1]; 0 do write [:b 2]; 1 do read [:a 2]", "fail"},
	{"cas-register", "0 do write 1", "unknown: nothing to judge"},
	{"cas-register", "0 do write 1; 0 do cas 2", `line 4: "cas 2" does not fit`},
	{"cas-register", "0 invoke read nil; 0 invoke read nil", "line 2: process"},
	{"cas-register", "0 do write 1; 1 ok read 1", "line 3: an operation completes"},
	{"cas-register", "0 invoke write 1; 0 ok read 1", "line 2: process"},
	{"mutex", "0 do acquire nil; 0 invoke release nil; 1 do acquire nil", "pass"},
	{"mutex", "0 do acquire nil; 1 do acquire nil", "fail"},
	{"mutex", "0 do acquire [1 nil]; 1 do acquire [2 nil]", "pass"},
	{"mutex", ":nemesis info start nil", "unknown: nothing to judge"},
	{"set", "0 do add :a; 1 invoke add 2; 0 do read []; 0 do read #{:a}", "pass"},
	{"set", "0 do add :a; 0 do read []", "fail: the final read lacks :a"},
	{"set", "1 invoke add 2; 0 do read [2]; 0 do read []", "fail: the final read lacks 2"},
	{"set", "0 do add 1; 0 do read [1 2]", "fail: a read has 2"},
	{"set", "0 do add 1; 0 do read [1]; 0 do add 2", "unknown"},
	{"set", "0 do add 1", "unknown"},
	{"set-full", "0 do add 1; 0 do read [1]; 0 do add 2", "pass"},
	{"set-full", "0 do add 1; 0 do read [1 1]", "fail"},
	{"counter", `0 do add "2"; 1 invoke add 3; 0 do read 5`, "pass"},
	{"counter", "0 do add 2; 0 do read 5", "fail"},
	{"counter", "0 do add 2", "unknown"},
	{"unique-ids", "0 do generate 2", "unknown"},
	{"counter", "0 do add 2; 0 invoke read nil", "unknown"},
	{"counter", "0 invoke add 2", "unknown"},
	{"counter", "0 do add 1/2", "line 2: "},
	{"bank", "0 do read {0 5, 1 0}; 0 do read {0 2, 1 3}", "pass"},
	{"bank", "0 do read {0 5, 1 0}; 0 do read {0 2, 1 2}", "fail"},
	{"bank", "0 do read {0 5, 1 0}; 0 do read {0 6, 1 -1}", "fail"},
	{"bank", "0 do read {0 5, 1 0}; 0 do read {0 5, 1 nil}", "fail"},
	{"bank", "0 do read {0 5, 1 0}", "unknown"},
	{"kv", `0 do append "a" :key 1; 0 do put "b" :key 2; 1 do get "a" :key 1`, "pass"},
	{"total-queue", "0 do enqueue 1; 0 do enqueue 2; 1 do dequeue 1; 1 do drain []", "fail"},
	{"long-fork", "0 do write [[:w 0 1]]; 1 do read [[:r 0 1] [:r 1 nil]]", "pass"},
	{"list-append", "0 do txn [[:append :x 1]]; 1 do txn [[:r :x [1]]]", "pass"},
	{"list-append", "0 do txn [[:append :x 1]]; 1 do txn [[:r :x nil]]; 1 do txn [[:r :x [1]]]", "fail"},
	{"list-append", "0 do txn [[:append :x 1]]; 1 do txn [[:append :x 1]]; 1 do txn [[:r :x [1]]]", "unknown"},
	{"list-append", "0 do txn [[:append :x :a]]; 1 do txn [[:r :x [:a :b]]]", "fail"},
	{"list-append", "0 do txn [[:w :x 1]]", "line 2: "},
	{"list-append", "0 do txn [[:append :x 1]]", "unknown"},
	{"rw-register", "0 do txn [[:w :x 1]]; 1 do txn [[:r :x 1]]", "pass"},
	{"rw-register", "0 invoke txn [[:w :x 1]]; 0 fail txn nil; 1 do txn [[:r :x 1]]", "fail"},
}

func outcome(t *testing.T, in io.Reader, o Options) string {
	j, err := Judge(t.Context(), in, o)
	if err != nil {
		return err.Error()
	}
	if err := page.Write(io.Discard, j.View(j.Result())); err != nil {
		t.Error(err)
	}
	return fmt.Sprintf("%s: %s", j.Finding.Verdict, j.Finding.Summary)
}

func TestJudge(t *testing.T) {
	for _, e := range examples {
		if got := outcome(t, strings.NewReader(file(e.history)), Options{Model: e.model}); !strings.HasPrefix(got, e.want) {
			t.Errorf("%s: %s\ngot %s, want %s", e.model, e.history, got, e.want)
		}
	}
}

func TestJudge_CompressedJSON(t *testing.T) {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	fmt.Fprint(w, "\uFEFF[\r\n", `{"process":"a","type":"ok","f":"add","value":2},{"process":"a","type":"ok","f":"read","value":1}]`)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if got := outcome(t, &b, Options{Model: "counter"}); !strings.HasPrefix(got, "fail: a read returned 1") {
		t.Error(got)
	}
}

func TestJudge_WeakerModels(t *testing.T) {
	skew := file("0 do txn [[:r 1 nil] [:append 2 1]]; 1 do txn [[:r 2 nil] [:append 1 1]]; 2 do txn [[:r 1 [1]] [:r 2 [1]]]")
	for want, o := range map[string]Options{
		"fail: not serializable": {ConsistencyModels: []string{"serializable"}},
		"pass":                   {ConsistencyModels: []string{"snapshot-isolation"}},
		"fail: G2-item":          {ConsistencyModels: []string{"snapshot-isolation"}, Anomalies: []string{"G2"}},
		"--consistency-models":   {ConsistencyModels: []string{"strong"}},
	} {
		o.Model = "list-append"
		if got := outcome(t, strings.NewReader(skew), o); !strings.HasPrefix(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestJudge_DrawsTheCycle(t *testing.T) {
	j, err := Judge(t.Context(), strings.NewReader(file("0 do txn [[:append 1 1]]; 1 do txn [[:r 1 nil]]; 2 do txn [[:r 1 [1]]]")), Options{Model: "list-append"})
	if err != nil {
		t.Fatal(err)
	}
	if c := j.View(j.Result()).Cycle(); c == nil || len(c.Steps) != 2 || len(c.Steps[0].Micro) != 1 {
		t.Errorf("%+v", c)
	}
}

func TestJudge_Nemesis(t *testing.T) {
	text := file(":nemesis info kill :all; :nemesis info kill [n1]; :nemesis info start-partition nil; :nemesis info start nil; 0 do read 0")
	j, err := Judge(t.Context(), strings.NewReader(text), Options{Model: "counter"})
	if err != nil {
		t.Fatal(err)
	}
	if f := j.course.faults; len(f) != 2 || f[0].To != 4*time.Millisecond || f[1].Name != "start-partition" || f[1].To != 6*time.Millisecond {
		t.Errorf("%+v", f)
	}
}

func TestJudge_ReadsExports(t *testing.T) {
	ops := []load.Operation{
		{Kind: load.Put, Key: "r", Input: "v"},
		{Kind: load.Get, Key: "r", Output: "v"},
		{Kind: load.Delete, Key: "r"},
		{Kind: load.Get, Key: "r"},
		{Kind: load.Append, Key: "a", Input: "t;"},
		{Kind: load.Get, Key: "a", Output: "t;"},
		{Kind: load.Add, Input: "1"},
		{Kind: load.Read, Output: "1"},
	}
	for i := range ops {
		ops[i].ID, ops[i].Call, ops[i].Return, ops[i].Outcome = i+1, int64(10*i), int64(10*i+5), load.OK
	}
	histories := export.Histories(ops, 0)
	if len(histories) != 3 {
		t.Fatalf("%d histories", len(histories))
	}
	for _, h := range histories {
		var b bytes.Buffer
		if err := h.Write(&b); err != nil {
			t.Fatal(err)
		}
		if got := outcome(t, &b, Options{Model: h.Model}); !strings.HasPrefix(got, "pass") {
			t.Errorf("%s: %s", h.Model, got)
		}
	}
}

// FuzzJudge: each file gets an error, or a verdict and a report.
func FuzzJudge(f *testing.F) {
	for _, e := range examples {
		f.Add(e.model, file(e.history))
	}
	f.Fuzz(func(t *testing.T, model, text string) {
		if got := outcome(t, strings.NewReader(text), Options{Model: model}); strings.HasPrefix(got, ":") {
			t.Errorf("no verdict%s", got)
		}
	})
}
