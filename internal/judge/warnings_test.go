package judge

import (
	"fmt"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/writes"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

func TestWarnings_LeaveNoAllowedFailureSilent(t *testing.T) {
	allowed := func(excuse, summary string) check.Finding {
		return check.Finding{Check: "c", Verdict: check.Allowed, Excuse: excuse, Summary: summary, Kind: check.KindCommand, Place: check.Place{Code: summary}}
	}
	noted := func(name string) check.Finding {
		return check.Finding{Check: name, Verdict: check.Pass, Notes: []string{"noted"}}
	}
	got := completed(t, &plan.Plan{}).warnings([]check.Finding{
		allowed("suite-as-load", "usual"), allowed("tried-again", "usual too"),
		allowed("flaky-suite", "first"), allowed("flaky-suite", "second"), allowed("a-new-excuse", "new"),
		noted(nameInstruments), noted(plan.FindMetrics), noted("fencing"), noted("fencing"),
	})
	if want := "[c: first c: new fencing: noted]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestWarnings_NameATimeOutThatCouldNotPass(t *testing.T) {
	j := completed(t, &plan.Plan{})
	j.course.Skips = []record.Skip{{From: 3, To: 5, For: record.SkipForTimeouts}}
	j.course.Differences = []record.Difference{{What: "a wait was late", From: 4}, {What: "stuck", From: 5}}
	if got := fmt.Sprint(j.warnings(nil)); got != "[instruments: stuck]" {
		t.Error(got)
	}
}

func TestWarnings_AnEarlierTryHidesNoExcuseOfTheLast(t *testing.T) {
	try := func(excuse string) check.Finding {
		return check.Finding{Check: "c", Verdict: check.Allowed, Excuse: excuse, Summary: excuse, Kind: check.KindCommand, Place: check.Place{Code: "suite"}}
	}
	j := completed(t, &plan.Plan{})
	joined := join([]check.Finding{try("tried-again"), try("tried-again"), try("not-yet-noticed")}, quotesOf(&j.course))
	if got := fmt.Sprint(j.warnings(joined)); got != "[c: not-yet-noticed]" {
		t.Error(got)
	}
}

func TestWarnings_ALostWriteHasAnInterval(t *testing.T) {
	lost := check.Finding{Check: writes.NameLost, Verdict: check.Allowed, When: 3, Seen: 9}
	if w := warningOf(lost); w.When != 0 || w.Since != 3 || w.Until != 9 {
		t.Errorf("a loss: %+v", w)
	}
	lost.Kind = writes.KindUnclear
	if w := warningOf(lost); w.When != 0 || w.Until != 0 {
		t.Errorf("an unclear change: %+v", w)
	}
}
