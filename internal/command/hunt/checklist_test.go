package hunt

import (
	"strings"
	"testing"
)

func TestOptions_OfferOnlyTheFaultsOfTheirCommand(t *testing.T) {
	for _, f := range []*Command{Checklist(), {}} {
		f.Faults = []string{"lost-reply"}
		_, err := f.options()
		if err == nil || !strings.Contains(err.Error(), " lose-reply,") || strings.Contains(err.Error(), "partition") == f.isChecklist {
			t.Errorf("got %v", err)
		}
	}
}
