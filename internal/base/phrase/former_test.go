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
