package validate

import (
	"strings"
	"testing"

	"whitewater/internal/check"
)

func TestRead_VouchesForDataOnlyAfterTheFinalReads(t *testing.T) {
	for verdict, want := range map[check.Verdict]Result{check.Fail: Fails, check.Unknown: Unknown} {
		r := sound(t)
		r.findings = []check.Finding{{Check: findFinalReads, Verdict: verdict, Summary: "k1: status 500"}}
		if row := r.restart(); row.Result != want || !strings.Contains(row.Seen, "k1: status 500") || len(r.findings) > 0 {
			t.Errorf("final reads are %s: %+v", verdict, row)
		}
	}
}
