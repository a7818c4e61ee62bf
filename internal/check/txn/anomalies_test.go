package txn_test

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/txn"
	"whitewater/pkg/harness/load"
)

// parse reads transactions such as "x+1 y=[1,2]; failed x:3 y=4 z=nil", in which + appends, : writes and = reads. They overlap and have
// a client each, but one with "then" begins after the earlier ones, and one with "same" also has the client of the one before.
// One with "long" ends after all others have begun.
func parse(text string) (ops []load.Operation, kind txn.Kind) {
	kind = txn.ListAppend
	now := int64(1)
	for i, part := range strings.Split(text, ";") {
		o := load.Operation{ID: i + 1, Client: strconv.Itoa(i), Kind: load.Txn, Outcome: load.OK}
		for _, word := range strings.Fields(part) {
			switch word {
			case "failed", "unknown":
				o.Outcome = load.Outcome(word)
			case "same":
				o.Client, now = ops[i-1].Client, now+2
			case "long":
				o.Return = 100
			case "then":
				now += 2
			default:
				m := load.Micro{Key: word[:1], Kind: map[byte]load.MicroKind{'+': load.MicroAppend, ':': load.MicroWrite, '=': load.MicroRead}[word[1]]}
				if value, err := strconv.ParseInt(word[2:], 10, 64); err == nil {
					m.Value = &value
				} else if word[2:] != "nil" && json.Unmarshal([]byte(word[2:]), &m.List) != nil {
					panic(word)
				}
				if o.Micro = append(o.Micro, m); m.Kind == load.MicroWrite {
					kind = txn.RWRegister
				}
			}
		}
		o.Call, o.Return = now, max(o.Return, now+1)
		ops = append(ops, o)
	}
	return ops, kind
}

func judge(text string, models ...txn.Model) txn.Result {
	ops, kind := parse(text)
	return txn.Check(context.Background(), txn.FromOperations(ops), txn.Options{Kind: kind, Models: models})
}

func TestCheck_Anomalies(t *testing.T) {
	const ru, rc, si, ser = txn.ReadUncommitted, txn.ReadCommitted, txn.SnapshotIsolation, txn.Serializable
	for _, c := range []struct {
		name             string
		forbids, allows  txn.Model
		history, nearest string
	}{
		{"G0", ru, "", "x+1 y+1; x+2 y+2; x=[1,2] y=[2,1]", "x+1 y+1; x+2 y+2; x=[1,2] y=[1,2]"},
		{"G0-process", "strong-session-read-uncommitted", ser, "x+1; same x+2; x=[2,1]", "x+1; then x+2; x=[2,1]"},
		{"G0-realtime", "strong-read-uncommitted", "strong-session-serializable", "x+1; then x+2; x=[2,1]", "unknown x+1; same x+2; x=[2,1]"},
		{"G1a", rc, ru, "failed x+1; x=[1]", "unknown x+1; x=[1]"},
		{"G1a", rc, ru, "failed x:1; x=1", "unknown x:1; x=1"},
		{"G1b", rc, ru, "x+1 x+2; x=[1]", "x+1 x=[1] x+2; x=[1,2]"},
		{"G1b", rc, ru, "x:1 x:2; x=1", "x:1 x=1 x:2; x=2"},
		{"G1c", rc, ru, "x+1 y=[1]; y+1 x=[1]", "x+1 y=[]; y+1 x=[1]"},
		{"G1c", rc, ru, "x:1 y=1; y:1 x=1", "x:1 y=nil; y:1 x=1"},
		{"G1c-process", "strong-session-read-committed", ser, "x=[1]; same x+1", "x=[1]; then x+1"},
		{"G1c-realtime", "strong-read-committed", ser, "x=[1]; then unknown x+1", "x=[1]; unknown x+1"},
		{"G-single", si, rc, "x+1 y+1; x=[1] y=[]", "x+1 y+1; x=[] y=[]"},
		{"G-single", si, rc, "unknown x+1 y+1; y+2; x=[1] y=[]", "unknown x+1 y+1; y+2; x=[] y=[]"},
		{"G-single", si, rc, "x:1 y:1; x=1 x:2 y:2; x=1 y=2", "x:1 y:1; x=1 x:2 y:2; x=2 y=2"},
		{"G-single-process", "strong-session-snapshot-isolation", ser, "x+1; same x=[]", "x+1; then x=[]"},
		{"G-single-process", "strong-session-snapshot-isolation", ser, "x:1; same x:2; same x=1", "x:1; then x:2; same x=1"},
		{"G-single-realtime", "strong-snapshot-isolation", "strong-session-serializable", "x+1; then x=[]", "unknown x+1; then x=[]"},
		{"G-single-realtime", "strong-serializable", "strong-session-serializable", "x:1; then x:2; then x=1", "x:1; x:2; then x=1"},
		{"G-nonadjacent", si, rc, "x+1; y+1; x=[1] y=[]; x=[] y=[1]", "x+1; y+1; x=[1] y=[]; x=[1] y=[1]"},
		{"G-nonadjacent-process", "strong-session-snapshot-isolation", ser, "x+1; same y=[]; y+1; same x=[]", "x+1; same y=[]; y+1; x=[]"},
		{"G-nonadjacent-realtime", "strong-snapshot-isolation", ser, "x+1; long y+1; long y=[1] x=[]; then y=[]", "x+1; long y+1; long y=[1] x=[]; y=[]"},
		{"G2-item-realtime", txn.StrictSerializable, "strong-snapshot-isolation", "x+1; long x=[] y+1; then y=[]", "x+1; long x=[] y+1; y=[]"},
		{"G2-item", txn.RepeatableRead, si, "x=[] y+1; y=[] x+1", "x=[] y+1; y=[1] x+1"},
		{"G2-item", ser, si, "x=nil y:1; y=nil x:1", "x=nil y:1; y=1 x:1"},
		{"G2-item-process", "strong-session-serializable", ser, "x=[] y+1; x+1; same y=[]", "x=[] y+1; x+1; then y=[]"},
		{"lost-update", si, rc, "x=[] x+1; x=[] x+2", "x=[] x+1; failed x=[] x+2"},
		{"lost-update", si, rc, "x:1; x=1 x:2; x=1 x:3", "x:1; x=1 x:2; x=2 x:3"},
		{"dirty-update", rc, ru, "failed x+1; x+2; x=[1,2]", "failed x+1; x+2; x=[2]"},
		{"duplicate-elements", ru, "", "x+1; x=[1,1]", "x+1; x=[1]"},
		{"garbage-read", ru, "", "x+1; x=[2]", "x+2; x=[2]"},
		{"garbage-read", ru, "", "x:1; x=2", "x:2; x=2"},
		{"incompatible-order", rc, ru, "x+1; x+2; x=[1]; x=[2,1]", "x+1; x+2; x=[2]; x=[2,1]"},
		{"incompatible-order", rc, ru, "x+1 x+2; x=[2]", "x+1 x+2; x=[1,2]"},
		{"internal", si, rc, "x+1 x=[]", "x+1 x=[1]"},
		{"internal", si, rc, "x+1; x=[] x=[1]", "x+1; x=[1] x=[1]"},
		{"internal", si, rc, "x:1; x:2 x=1", "x:1; x:2 x=2"},
		{"future-read", rc, ru, "x=[1] x+1", "x=[] x+1"},
		{"future-read", rc, ru, "x=1 x:1", "x=nil x:1"},
	} {
		r := judge(c.history, c.forbids)
		if r.Verdict != check.Fail || !slices.ContainsFunc(r.Anomalies, func(a txn.Anomaly) bool { return a.Name == c.name }) {
			t.Errorf("%s: want %s, got %s", c.history, c.name, r.Summary)
		}
		if r := judge(c.nearest, c.forbids); r.Verdict != check.Pass {
			t.Errorf("near miss %s: %s", c.nearest, r.Summary)
		}
		if c.allows != "" && judge(c.history, c.allows).Verdict != check.Pass {
			t.Errorf("%s does not pass %s", c.history, c.allows)
		}
	}
}

func TestCheck_Unknown(t *testing.T) {
	for _, history := range []string{"x+1", "x+1; x+1; x=[1] y=[]", "x+1; x=1 y=[]", "x:1; x=[1] y=nil", "failed x=[]"} {
		if r := judge(history); r.Verdict != check.Unknown {
			t.Errorf("%s: %s", history, r.Summary)
		}
	}
	if r := judge("x+1; x=[1]", "serial"); r.Verdict != check.Unknown || !strings.Contains(r.Summary, "choose from") {
		t.Errorf("unknown model: %s", r.Summary)
	}
}

func TestCheck_ForeignWrites(t *testing.T) {
	for history, want := range map[string]check.Verdict{
		"x:2; same x=3; same x=2":           check.Fail,
		"x:2; same x=2; same x=3":           check.Fail,
		"x:2; same x=2; same x=3; same x=2": check.Fail,
		"y:1; y=1; x:2; same x=3":           check.Fail,
		"x:2; same x=3; same x=3":           check.Fail,
		"y=3; x:2; same x=3":                check.Fail,
		"x:2; x=2; x=3; x=4":                check.Unknown,
	} {
		ops, kind := parse(history)
		if r := txn.Check(t.Context(), txn.FromOperations(ops), txn.Options{Kind: kind, ForeignWrites: true}); r.Verdict != want || (r.Foreign == 0) != (want == check.Fail) {
			t.Errorf("%s: %+v", history, r)
		}
	}
}

func TestIsolation_Finding(t *testing.T) {
	ops, _ := parse("x=[] y+1; y=[] x+1")
	run := &check.Run{History: ops}
	f := txn.Isolation(txn.Serializable).Judge(t.Context(), run)
	edge := check.Edge{From: 1, To: 2, Kind: "rw", Key: "x", Text: "T1 read key x as [], without the 1 that T2 appended."}
	summary := "not serializable: found G2-item; the strongest not ruled out: strong-snapshot-isolation"
	if f.Summary != summary || f.Cycle == nil || f.Cycle.Edges[0] != edge || len(f.Operations) != 2 {
		t.Errorf("%+v %+v", f, f.Cycle)
	}
	run.Promises = []string{"eventual", "snapshot-isolation"}
	if f := txn.Isolation(txn.Serializable).Judge(t.Context(), run); f.Verdict != check.Pass {
		t.Errorf("%+v", f)
	}
}

// A read that is stale by many transactions takes one edge of real time to explain.
func TestCheck_ShortCycleThroughTime(t *testing.T) {
	ops, kind := parse("x+1;" + strings.Repeat(" y=[];", 50) + " x=[]")
	for i := range ops {
		ops[i].Client, ops[i].Call, ops[i].Return = strconv.Itoa(i%2), int64(10*i), int64(10*i+15)
	}
	r := txn.Check(t.Context(), txn.FromOperations(ops), txn.Options{Kind: kind})
	if len(r.Anomalies) != 1 || !slices.Equal(r.Anomalies[0].Txns, []int{52, 1}) {
		t.Errorf("%+v", r.Anomalies)
	}
}

func TestCheck_InferredOrder(t *testing.T) {
	for _, c := range []struct {
		history, name, reason string
		forbids, allows       txn.Model
	}{
		{"a:1 b:2; a=1 b:3; b=2 a:4", "G2-item", "the 1 of T1 comes before the 4 of T3, because T1 precedes T3: T1 wrote 2 to key b", txn.Serializable, txn.SnapshotIsolation},
		{"x:1 y:1; x:2 y:2; x=1 y=2", "G-single", "the 1 of T1 comes before the 2 of T2, because", txn.SnapshotIsolation, txn.ReadCommitted},
		{"a=[] b+1 c+2; b=[] a+3 c+4", "G-single", "two writers of a key must not overlap", txn.SnapshotIsolation, txn.ReadCommitted},
	} {
		r := judge(c.history, c.forbids)
		explains := func(e check.Edge) bool { return strings.Contains(e.Text, c.reason) }
		if len(r.Anomalies) != 1 || r.Anomalies[0].Name != c.name || !slices.ContainsFunc(r.Anomalies[0].Cycle, explains) {
			t.Errorf("%s: %+v", c.history, r.Anomalies)
		}
		if r := judge(c.history, c.allows); r.Verdict != check.Pass {
			t.Errorf("%s: %s", c.history, r.Summary)
		}
	}
}
