package suite

import (
	"fmt"
	"testing"
)

func TestCompare_SeesTheAssertionsThatTheControlHasGonePast(t *testing.T) {
	const unexpected = "    a_test.go:1: \n\tError: \tReceived unexpected error:\n\t\tEOF\n"
	const status = "    a_test.go:1: got the status 500\n"
	const empty = "    a_test.go:4: \n\tError: \tShould NOT be empty\n"
	const last = "    a_test.go:9: \n\tError: \tShould be true\n"
	count := func(line, got int) string {
		return fmt.Sprintf("    a_test.go:%d: \n\tError: \tNot equal:\n\t\texpected: 1\n\t\tactual  : %d\n", line, got)
	}
	try := func(failures string) Try {
		return new(Reader).Failed(Try{}, "=== RUN   TestList\n"+failures+"--- FAIL: TestList (0.00s)\n", nil)
	}
	panicked := "=== RUN   TestList\n" + status + count(2, 0) + last + "--- FAIL: TestList (0.00s)\npanic: runtime error: nil map\n"
	control := []Try{try(unexpected + count(2, 0) + empty + last), new(Reader).Failed(Try{}, panicked, nil)}
	for name, c := range map[string]struct {
		failures string
		want     Control
	}{
		"the empty result of the failed call": {unexpected + count(2, 0), AlsoClean},
		"likewise, and the control panics":    {status + count(2, 0), AlsoClean},
		"a message of mere values":            {status + "    e2e_test.go:52: 20 != 10\n", Mishandled},
		"a message of one line":               {status, AlsoClean},
		"a message that begins in a new line": {status + "    a_test.go:7: \n        got: 2\n        want: 1\n", Mishandled},
		"a double charge":                     {unexpected + count(2, 2), Mishandled},
		"a double charge, and a later lapse":  {unexpected + count(2, 2) + empty, Mishandled},
		"the same words at another line":      {unexpected + count(3, 0), Mishandled},
		"a lost charge, without any error":    {count(2, 0), Mishandled},
	} {
		halfDone := try(c.failures)
		if got := (Study{}).Compare(halfDone, halfDone.Failures[0], control); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestCompare_TakesNoOtherTestForTheOneThatHasGoneOn(t *testing.T) {
	output := func(test string) string {
		return "=== RUN   " + test + "\n    a_test.go:40: the order is missing\n--- FAIL: " + test + " (0.00s)\n"
	}
	halfDone := new(Reader).Failed(Try{}, output("TestCard"), nil)
	control := new(Reader).Failed(Try{}, output("TestBank")+"panic: runtime error: nil map\n", nil)
	if got := (Study{}).Compare(halfDone, halfDone.Failures[0], []Try{control}); got == AlsoClean {
		t.Errorf("got %s", got)
	}
}

func TestMarkOfValues_IgnoresWhatIsQuoted(t *testing.T) {
	if one, other := markOfValues(`    e2e_test.go:2: "a/b c"`), markOfValues(`    e2e_test.go:2: ""`); one != other {
		t.Errorf("%q differs from %q", one, other)
	}
	if bare := markOfValues(`    e2e_test.go:2: 200`); bare == markOfValues(`    e2e_test.go:2: "charged twice"`) {
		t.Errorf("a quoted value also has the mark %q", bare)
	}
}

func TestCompare_TakesNoUsualLogOfMereValuesForAnAssertion(t *testing.T) {
	const status, missing = "    e2e_test.go:1: got the status 500\n", "    e2e_test.go:2: the order is missing\n"
	for _, log := range []string{"    e2e_test.go:20: 1.2s\n", "    e2e_test.go:20: \n        [1 2 3]\n"} {
		var r Reader
		r.ExitedWell(Try{}, "=== RUN   TestList\n"+log+"--- PASS: TestList (0.00s)\n", nil)
		try := func(failures string) Try {
			return r.Failed(Try{}, "=== RUN   TestList\n"+failures+log+"--- FAIL: TestList (0.00s)\n", nil)
		}
		for failures, want := range map[string]Control{status: AlsoClean, status + "    e2e_test.go:20: 20 != 10\n": Mishandled} {
			halfDone := try(failures)
			if got := (Study{}).Compare(halfDone, halfDone.Failures[0], []Try{try(status + missing)}); got != want {
				t.Errorf("%q: got %s, want %s", failures+log, got, want)
			}
		}
	}
}
