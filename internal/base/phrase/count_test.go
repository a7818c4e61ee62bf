package phrase

import "testing"

func TestCount(t *testing.T) {
	for one, many := range map[string]string{
		"election": "elections", "log entry": "log entries", "key": "keys", "loss": "losses", "batch": "batches",
	} {
		for n, want := range []string{"0 " + many, "1 " + one, "2 " + many} {
			if got := Count(n, one); got != want {
				t.Errorf("%q, want %q", got, want)
			}
		}
	}
}

func TestWithFormerPlurals(t *testing.T) {
	for now, want := range map[string]string{
		"hold of 1 link, drop of 2 links":    "hold of 1 links, drop of 2 links",
		"trigger of a message on # link)":    "trigger of a message on one of # links)",
		"waiting for 1 more committed entry": "waiting for 1 more committed entries",
		"n1 time is off, and 1 timer":        "n1 time is off, and 1 timer",
	} {
		if got := WithFormerPlurals(now); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
