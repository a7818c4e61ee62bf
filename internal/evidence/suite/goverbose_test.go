package suite

import (
	"strings"
	"testing"
)

const parallelTests = `=== RUN   TestImport
=== PAUSE TestImport
=== RUN   TestPay
=== RUN   TestPay/once
    shop_test.go:7: got 2 charges, want 1
=== RUN   TestPay/never
--- FAIL: TestPay (0.00s)
    --- FAIL: TestPay/once (0.00s)
    --- PASS: TestPay/never (0.00s)
=== RUN   TestIcon
=== PAUSE TestIcon
=== CONT  TestImport
=== CONT  TestIcon
=== NAME  TestImport
    shop_test.go:12: it exists
--- FAIL: TestImport (0.25s)
=== NAME  TestIcon
    shop_test.go:30: no icon here
--- SKIP: TestIcon (0.30s)
FAIL
`

func TestReader_TellsParallelGoTestsApart(t *testing.T) {
	got := new(Reader).Failed(Try{}, parallelTests, nil)
	if Describe(got.Failures) != "TestImport failed: it exists; so did TestPay/once" || got.Tests != 2 {
		t.Errorf("%+v", got)
	}
	if got.Former.Gist() != WholeSuite+"TestImport failed: no icon here" {
		t.Errorf("the former gist is %q", got.Former.Gist())
	}
	if tests := new(Reader).ExitedWell(Try{}, strings.ReplaceAll(parallelTests, "FAIL", "PASS"), nil).Tests; tests != 4 {
		t.Errorf("a pass has %d tests", tests)
	}
}

func TestReader_TakesAllOutputAfterAPanic(t *testing.T) {
	if got := new(Reader).Failed(Try{}, parallelTests+"panic: test timed out after 1s\n", nil); !got.LacksReport() || !strings.Contains(failuresOf(got), "timed out") {
		t.Errorf("%+v", got)
	}
}

func TestReader_NamesTheTestThatHasFailedAlthoughAProgramHasPanicked(t *testing.T) {
	const panics = "=== RUN   TestMilestone\n    a_test.go:4: no reply\n--- FAIL: TestMilestone (0.00s)\npanic: nil map\n"
	const fails = "=== RUN   TestRelease\n    b_test.go:8: no title\n--- FAIL: TestRelease (0.00s)\n"
	const logs = "=== RUN   TestPay\n    c_test.go:2: paid\n--- PASS: TestPay (0.00s)\n"
	const passes = "=== RUN   TestIssue\n--- PASS: TestIssue (0.00s)\n"
	for output, want := range map[string]string{
		panics + fails:            "TestRelease failed: no title",
		fails + panics + passes:   "TestMilestone failed: no reply",
		passes + "Error: no user": "Error: no user",
		logs + "=== RUN   TestPrice\n--- FAIL: TestPrice (0.00s)\npanic: nil map\n": "paid",
	} {
		if got := Describe(new(Reader).Failed(Try{}, output, nil).Failures); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := new(Reader).Failed(Try{}, panics+fails, nil).Former.Gist(); got != WholeSuite+"TestMilestone failed: no title" {
		t.Errorf("the former gist is %q", got)
	}
}

func TestReader_KeepsTheOwnFailureOfAParent(t *testing.T) {
	output := strings.Replace(parallelTests, "--- FAIL: TestPay ", "=== NAME  TestPay\n    shop_test.go:9: no money\n--- FAIL: TestPay ", 1)
	if got := new(Reader).Failed(Try{}, output, nil); len(got.Failures) != 3 || got.Failures[2].Assertion != "no money" {
		t.Errorf("%+v", got)
	}
}

func TestReader_QuotesTheLineAfterAColon(t *testing.T) {
	const output = "=== RUN   TestPay\n\tError: Received unexpected error:\n\t\tno money\n--- FAIL: TestPay (0.00s)\n"
	got := new(Reader).Failed(Try{}, output, nil).Failures[0]
	if !strings.HasSuffix(got.String(), "error: no money") || strings.Contains(got.Gist(), "money") {
		t.Errorf("%s, with the gist %s", got, got.Gist())
	}
}
