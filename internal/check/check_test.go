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
