package runfolder

import (
	"testing"

	"whitewater/internal/check"
)

func TestWriteResult_SaysTheKindOfUnknown(t *testing.T) {
	allowed, missed := check.Finding{Verdict: check.Allowed, Excuse: "failed-disk"}, check.Finding{Verdict: check.Unknown}
	excused := check.Finding{Verdict: check.Unknown, Excuse: "busy-host"}
	for want, findings := range map[string][]check.Finding{
		"not tested": {allowed, missed},
		"in doubt":   {missed, excused},
		"":           {excused, {Verdict: check.Fail}},
	} {
		f := &Folder{Dir: t.TempDir()}
		if err := f.WriteResult(Result{Verdict: check.Worst(findings), Findings: findings}); err != nil {
			t.Fatal(err)
		}
		var got struct{ Unknown string }
		if err := f.ReadJSON(ResultFile, &got); err != nil || got.Unknown != want {
			t.Errorf("%q, %v; want %q", got.Unknown, err, want)
		}
	}
}
