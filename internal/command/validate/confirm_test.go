package validate

import (
	"strings"
	"testing"

	"whitewater/pkg/harness/load"
)

// late returns a run whose failover takes 8 s.
func late(t *testing.T) *run {
	r := sound(t)
	r.history = nil
	r.put(38, load.OK)
	return r
}

func TestLateFailover_FailsOnlyTwice(t *testing.T) {
	first := Table{late(t).failover()}
	for _, c := range []struct {
		second Table
		want   Result
		seen   string
	}{
		{first, Fails, "measured 8s"},
		{Table{sound(t).failover()}, Unknown, "measured 2s"},
		{nil, Unknown, notReached},
	} {
		both := first.withSecondTry(c.second)
		if len(both) != 1 || both[0].Result != c.want || !strings.HasPrefix(both[0].Seen, "measured 8s, stated 3s; on try 2: "+c.seen) {
			t.Errorf("%+v, want %s with %q", both, c.want, c.seen)
		}
	}
}

func TestLateFailover_HidesNoOtherFailure(t *testing.T) {
	first := Table{late(t).failover()}
	lost := Row{Name: "restart", Result: Fails}
	if !first.isOnlyLate() || append(first, lost).isOnlyLate() || (Table{lost}).isOnlyLate() {
		t.Error("only a late failover by itself deserves a second try")
	}
	if both := first.withSecondTry(Table{lost}); !both.Has(Fails) {
		t.Errorf("the failure of the second try is missing: %+v", both)
	}
}

func TestLateFailover_IsNotPrintedEarly(t *testing.T) {
	r := late(t)
	r.began[stepReplaced] = 39 * second
	if rows := r.settled(Table{r.failover()}); len(rows) > 0 {
		t.Errorf("%+v", rows)
	}
}
