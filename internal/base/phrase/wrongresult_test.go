package phrase

import (
	"slices"
	"testing"
)

func TestWordings_HasTheFormerWrongResult(t *testing.T) {
	for why, former := range map[string]string{
		WithoutError: "2 == 1 (suite-during-faults, although no error stopped it)",
		NeedsTheWork: "2 == 1 (suite-during-faults, but not if the request is lost before any work is done)",
	} {
		if got := Wordings(WrongResult("2 == 1", why)); !slices.Contains(got, former) {
			t.Errorf("%q lacks %q", got, former)
		}
	}
}
