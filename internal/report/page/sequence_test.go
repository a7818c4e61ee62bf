package page

import (
	"strings"
	"testing"

	"whitewater/internal/report/view"
)

func TestWrite_DrawsRequestsAndKeepsTextAsText(t *testing.T) {
	const text = "<u>"
	run := &view.Run{Story: "`" + text + "`", Faults: []view.Fault{{Text: text, From: 1}}, Links: []*view.Link{{From: text, To: "b"}, {From: "b", To: "b"}}}
	lost := []view.Request{{From: text, To: "b", Name: text, Result: text, Arrived: true, Replied: true}}
	run.Requests = view.Requests{
		Kinds: []view.RequestKind{{}}, Notes: []string{text}, Sequence: &view.Sequence{Fault: &run.Faults[0], Requests: lost},
		Trails: []view.Trail{{Identifier: text, Requests: lost, Lines: []view.Line{{Text: text}}}},
	}
	var page strings.Builder
	if err := Write(&page, run); err != nil {
		t.Fatal(err)
	}
	html, _, _ := strings.Cut(page.String(), "<script")
	if trail := strings.Index(html, "What carries"); trail < 0 || trail > strings.Index(html, "What happened") {
		t.Error("the trace of the identifier must come before the list of faults")
	}
	for part, want := range map[string]int{text: 0, "NaN": 0, "Zgotmpl": 0, "<h1><code>&lt;u": 1, "url(#cross)": 2, `class="began"`: 1, `class="box"`: 2} {
		if got := strings.Count(html, part); got != want {
			t.Errorf("%s appears %d times, not %d", part, got, want)
		}
	}
}
