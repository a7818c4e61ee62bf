package console

import (
	"strings"
	"testing"
)

func TestOutsideChanges_LeaveOutTheConsolesOwn(t *testing.T) {
	var o outsideChanges
	expect := func(cut bool, want string) {
		t.Helper()
		var texts []string
		for _, e := range o.see(&State{Links: []Link{{From: "n1", To: "n2", Cut: cut}}}) {
			texts = append(texts, e.Text)
		}
		if got := strings.Join(texts, "|"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	expect(false, "")
	expect(true, "Another program changed the links. Messages from n1 to n2 are lost.")
	expect(true, "")
	expect(false, "Another program healed all links.")
	o.during()()
	expect(false, "") // it was read before the action
	expect(true, "")
	expect(false, "Another program healed all links.")
}
