package cluster

import (
	"testing"

	"whitewater/pkg/harness/observe"
)

// Term and role can be on different pages, so a new leader may be seen with its old term first.
func TestUpdate_TermAfterRole(t *testing.T) {
	w := newWatcher([]string{"n1"}, nil)
	defer w.close()
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(2))})
	w.elections[0].Mono += int64(1000 * termLag) // so that a busy machine cannot make the next reading late
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(3))})
	if len(w.elections) != 1 || w.elections[0].Term != 3 {
		t.Fatalf("elections %v, want one in term 3", w.elections)
	}
	w.elections[0].Mono -= int64(1001 * termLag)
	w.update("n1", observe.Status{Leads: new(true), Term: new(uint64(4))})
	if len(w.elections) != 2 {
		t.Errorf("elections %v, want two", w.elections)
	}
}
