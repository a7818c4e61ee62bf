package phrase

import (
	"slices"
	"testing"
)

func TestWordings(t *testing.T) {
	for failure, formerly := range map[string][]string{
		"nothing has changed":                                 nil,
		"restarted 1 time":                                    {"restarted 1 times"},
		"bad … HINT (check, exit status 1)":                   {"HINT (check, exit status 1)"},
		"exit status 1: bad … HINT":                           {"exit status 1: HINT", "HINT"},
		"signal: aborted (core dumped): bad … HINT":           {"signal: aborted (core dumped): HINT", "HINT"},
		"exit status 1: loading… HINT":                        nil,
		"exit status 1: HINT; on standard output: bad … HINT": {"exit status 1: HINT; on standard output: HINT", "HINT"},
	} {
		if got, want := Wordings(failure), append([]string{failure}, formerly...); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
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
