package suite

import (
	"strings"
	"testing"
)

// printed is what a runner that exits with 0 has left.
type printed struct{ output, report string }

func inJUnit(report string) printed { return printed{report: report} }

// Each suite first runs on a sound system, then on another sound one, and then on one that has lost a job.
func TestReader_TellsASoundSystemFromABrokenOneInEachFormat(t *testing.T) {
	const (
		lost     = "got open, want finished"
		latin1   = `<?xml version="1.0" encoding="ISO-8859-1"?><testsuite><testcase name="test_caf` + "\xe9" + `">`
		plain    = `<testsuite><testcase name="test_a">`
		end      = "</testcase></testsuite>"
		begins   = "=== RUN   TestOther\n--- PASS: TestOther (0.00s)\n=== RUN   TestKept\n"
		passes   = begins + "--- PASS: TestKept (0.00s)\nPASS\n"
		outdated = begins + "=== RUN   TestKept/outdated\n    a_test.go:61: this fails on every system\n"
		fails    = "--- FAIL: TestKept (0.00s)\n    --- FAIL: TestKept/outdated (0.00s)\nFAIL\n"
		stack    = "\ngoroutine 25 [running]:\nmain.check.func1()\n\t/src/a_test.go:70 +0x27\n"
	)
	for name, c := range map[string]struct {
		sound, broken printed
		ignored, want string
	}{
		"Latin-1": {
			inJUnit(latin1 + end), inJUnit(latin1 + `<failure message="` + lost + `"/>` + end),
			"", "test_café failed: " + lost,
		},
		"colours": {
			inJUnit(plain + end), inJUnit(plain + "<failure message=\"\x1b[31mError:\x1b[0m " + lost + `"/>` + end),
			"", "test_a failed: Error: " + lost,
		},
		"a parent beside a subtest that always fails": {
			printed{output: outdated + fails},
			printed{output: outdated + "=== NAME  TestKept\n    a_test.go:63: " + lost + "\n" + fails},
			"TestKept/outdated", "TestKept failed: " + lost,
		},
		"a panic outside any test": {
			printed{output: passes},
			printed{output: begins + "panic: " + lost + "\n" + stack},
			"", "package of the suite failed: panic: " + lost,
		},
		"a timeout of Go": {
			printed{output: passes},
			printed{output: begins + "panic: test timed out after 1s\n\trunning tests:\n\t\tTestKept (1s)\n" + stack},
			"", "package of the suite failed: panic: test timed out after 1s",
		},
	} {
		r := Reader{IgnoresAll: true}
		read := func(p printed) Try {
			if p.report == "" {
				return r.ExitedWell(Try{}, p.output, nil)
			}
			return r.ExitedWell(Try{}, "", reportOf(p.report))
		}
		read(c.sound)
		r.IgnoresAll = false
		got := read(c.sound)
		hasGap := got.IsEmpty || len(got.Unread) > 0
		if got.HasFailed() || hasGap || strings.Join(got.Ignored, " ") != c.ignored {
			t.Errorf("%s, sound: %+v", name, got)
		}
		if got := failuresOf(read(c.broken)); !strings.Contains(got, c.want) {
			t.Errorf("%s, broken: got %q, want %q", name, got, c.want)
		}
	}
}

func TestReader_FailsNoTestForAReportThatIsAlwaysCutShort(t *testing.T) {
	var r Reader
	for range 2 {
		got := r.ExitedWell(Try{}, "", reportOf(`<testsuite><testcase name="test_a"></testc`))
		if got.HasFailed() || got.IsEmpty || len(got.Unread) != 1 {
			t.Errorf("%+v", got)
		}
	}
}
