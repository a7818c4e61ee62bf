package trial

import (
	"testing"

	"whitewater/internal/check"
)

func TestSymptomOf_NamesTheErrorAboveAHint(t *testing.T) {
	s := SymptomOf(check.Finding{Kind: check.KindCrash, Said: "Is it running?", Summary: "api exited by itself: exit status 2: refused … Is it running?"})
	want := check.Wording{Gist: "crash: Is it running?", Text: "crash: refused … Is it running?"}
	if len(s.wordings) != 1 || s.wordings[0] != want {
		t.Errorf("the wordings are %+v", s.wordings)
	}
}

func TestSymptoms_KeepsTwoErrorsWithOneHint(t *testing.T) {
	exit := func(cause string) check.Finding {
		return check.Finding{Verdict: check.Fail, Kind: check.KindCrash, Said: "HINT", Summary: "exit status 1: " + cause + " … HINT"}
	}
	f := exit("refused")
	f.More = []check.Finding{exit("refused"), exit("denied")}
	if got := Symptoms([]check.Finding{f}); len(got) != 2 {
		t.Errorf("the symptoms are %+v", got)
	}
}
