package campaignfolder

import "testing"

func TestHeadline_RepeatsNothing(t *testing.T) {
	for story, want := range map[string]string{
		"":                  "lost 12 orders",
		"Lost 3 orders.":    "Lost 3 orders.",
		"A read was stale.": "A read was stale. First seen as: lost 12 orders",
	} {
		if got := headline(story, "lost 12 orders"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestHeadline_IgnoresIdentifiers(t *testing.T) {
	const story = "Order o1df87a was charged twice in 1.5s after a fault."
	if got := headline(story, "order oa498c was charged twice in 2s"); got != story {
		t.Error(got)
	}
}
