package listdriver

import (
	"slices"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

// outcomesOf returns the names of the decisions about a fault.
func (w *world) outcomesOf(fault listed.Fault) (names []string) {
	for _, d := range w.journal {
		if d.Fault == fault.Name() {
			names = append(names, d.Outcome)
		}
	}
	return names
}

func TestJournal_TellsOfFaultsThatCameAfterAFailure(t *testing.T) {
	const made = 4
	for want, actedBefore := range map[string]int{"trouble-before-faults": 0, "after-trouble": 1} {
		o, items := optionsOf(t), lostReplies(made+1)
		o.Copies = 1
		w := newWorld(t, o, items, nil)
		for len(w.made) < made && w.step() {
		}
		r := w.runs[0]
		for n := range r.look.Faults {
			r.look.Faults[n].From = int64(10 * (n + 1))
		}
		r.look.Result.Verdict = check.Fail
		r.look.Result.Findings = []check.Finding{{Check: "books", Verdict: check.Fail, When: int64(10*actedBefore + 5)}}
		w.must(r.copy.End(r, r.look, Timing{}))
		got := w.outcomesOf(w.made[made-1].Fault)
		if !slices.Equal(got, []string{want}) || w.dropped != made-actedBefore {
			t.Errorf("the last fault has %q, want %q; %d were dropped", got, want, w.dropped)
		}
	}
}

func TestJournal_SaysWhyAConfirmationWasNotNeeded(t *testing.T) {
	items := lostReplies(1)
	w := newWorld(t, optionsOf(t), items, map[string]trait{items[0].Name(): wrong})
	for len(w.runs) < 2 && w.step() {
	}
	w.entries[0].set(listed.Result{Standing: listed.Failed})
	if got := w.finish().outcomesOf(items[0]); !slices.Equal(got, []string{"wrong-result", "settled-elsewhere"}) {
		t.Errorf("the journal has %q", got)
	}
}
