package page

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestWriteIndex_SaysNoLeaderOnlyIfLeadersAreKnown(t *testing.T) {
	for name, c := range map[string]struct {
		leaders []runfolder.Leader
		isKnown bool
	}{
		"one leader":              {[]runfolder.Leader{{Node: "n1", Term: 1, Mono: 5}}, true},
		"services":                {nil, false},
		"a leader for each group": {[]runfolder.Leader{{Node: "n1", Term: 1, Group: "a"}}, false},
	} {
		result := runfolder.Result{Scenario: "crash", Verdict: check.Pass, End: 10, Leaders: c.leaders, Faults: []check.Fault{{Kind: "kill", From: 2, To: 4}}}
		var page strings.Builder
		if err := WriteIndex(&page, Index{Entries: []Entry{EntryOf(result)}}); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{"<title>no leader</title>", "Who led", "hatching without one"} {
			if strings.Contains(page.String(), text) != c.isKnown {
				t.Errorf("%s: the index has %q: %v, want %v", name, text, !c.isKnown, c.isKnown)
			}
		}
	}
}
