package page

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
)

func TestWrite_SaysWhatACheckSaw(t *testing.T) {
	const saw = "n1 sent 19 heartbeats to n2 within one second"
	text := reportText(t, nil, nil, check.Finding{Check: "heartbeat-rate", Verdict: check.Fail, When: at(2), Node: "n1", Summary: "+2.000s " + saw})
	if want := "2.00 s The check heartbeat-rate failed: " + saw + "."; !strings.Contains(text, want) {
		t.Errorf("want %q in: %.900s", want, text)
	}
}

func TestWrite_ShowsTheSettingsAndLabelsTheDescription(t *testing.T) {
	run := &view.Run{
		Scenario: "steady", Verdict: check.Fail, Description: "Nothing goes wrong.",
		Again: `harness run 'a --set b.yaml' --set tick=50ms --set 'name=<b> c' --seed 7`,
	}
	var page strings.Builder
	if err := Write(&page, run); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"steady <code>--set tick=50ms --set &#39;name=&lt;b&gt; c&#39;</code>", "expectation:</b> Nothing goes wrong."} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestWrite_HasNoExpectationWithoutAScenario(t *testing.T) {
	for _, run := range []*view.Run{{IsObserved: true}, {Model: "register"}} {
		run.Verdict = check.Pass
		run.Description = "What was judged."
		var page strings.Builder
		if err := Write(&page, run); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(page.String(), "<p>What was judged.</p>") {
			t.Errorf("observed: %v, model %q: the description is missing, or has a label", run.IsObserved, run.Model)
		}
	}
}
