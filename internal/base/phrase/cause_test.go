package phrase

import "testing"

func TestCauseBefore(t *testing.T) {
	for _, c := range []struct{ exit, cause, formerly string }{
		{"exit status 1: bad … HINT", "bad", "exit status 1: HINT"},
		{"signal: aborted (core dumped): bad … HINT", "bad", "signal: aborted (core dumped): HINT"},
		{"exit status 1: loading… HINT", "", "exit status 1: loading… HINT"},
		{"exit status 1: HINT; on standard output: bad … HINT", "", "exit status 1: HINT; on standard output: HINT"},
	} {
		if cause, formerly := CauseBefore("HINT", c.exit), AsFormerly(c.exit); cause != c.cause || formerly != c.formerly {
			t.Errorf("%q has the cause %q, and was %q", c.exit, cause, formerly)
		}
	}
}
