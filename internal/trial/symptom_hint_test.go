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
