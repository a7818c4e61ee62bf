package check

import "testing"

func TestWorst(t *testing.T) {
	all := func(verdicts ...Verdict) []Finding {
		var findings []Finding
		for _, v := range verdicts {
			findings = append(findings, Finding{Verdict: v})
		}
		return findings
	}
	for _, tc := range []struct {
		findings []Finding
		want     Verdict
	}{
		{nil, Unknown},
		{all(Pass, Pass), Pass},
		{all(Pass, Unknown, Pass), Unknown},
		{all(Unknown, Fail, Pass), Fail},
		{all(Pass, ""), Unknown},
		{all(Pass, NotObserved), Pass},
		{all(NotObserved), Unknown},
	} {
		if got := Worst(tc.findings); got != tc.want {
			t.Errorf("worst of %v is %s, want %s", tc.findings, got, tc.want)
		}
	}
}

func TestJudge_LeavesOutChecksThatCannotApply(t *testing.T) {
	checks := []Check{{Name: "votes", From: EventLog}, {Name: "applied", From: Applied}}
	findings := Judge(t.Context(), &Run{Missing: EventLog | Applied, Irrelevant: EventLog}, checks)
	if len(findings) != 1 || findings[0].Check != "applied" || findings[0].Verdict != NotObserved {
		t.Errorf("findings: %+v", findings)
	}
}
