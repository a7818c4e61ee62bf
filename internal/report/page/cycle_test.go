package page

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
)

func TestWrite_Cycle(t *testing.T) {
	run := &view.Run{
		Checks: []view.Check{{Name: "isolation", Verdict: check.Fail, Cycle: &check.Cycle{Anomaly: "G2-item", Edges: []check.Edge{
			{From: 1, To: 2, Kind: "rw", Key: "x", Text: "T1 missed x"}, {From: 2, To: 1, Kind: "rw", Key: "<y>", Text: "T2 missed <y>"},
		}}}},
		Operations: []view.Operation{
			{ID: 1, Client: "c1", Transaction: "r x nil, append <y> 1", Statements: "BEGIN\nCOMMIT"},
			{ID: 2, Client: "c2", Transaction: "r <y> nil, append x 2"},
		},
	}
	var b strings.Builder
	if err := Write(&b, run); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{">T2, client c2</text>", ">append &lt;y&gt; 1</text>", ">2. rw &lt;y&gt;</text>", "T1 missed x", "BEGIN\nCOMMIT"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
