package suite

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// failuresOfFile reads what a real runner has written.
func failuresOfFile(t *testing.T, name string) []Failure {
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	var r Reader
	if filepath.Ext(name) == ".xml" {
		return r.Failed(Try{}, "", []Report{{Text: text}}).Failures
	}
	return r.Failed(Try{}, string(text), nil).Failures
}

func TestReader_QuotesRealRunners(t *testing.T) {
	for file, want := range map[string]string{
		"pytest.xml":   "test_shop.py::test_charges_once failed: assert 2 == 1",
		"go.jsonl":     "TestCharges/once failed: placing an order; got 2 charges, want 1",
		"jest.xml":     "shop charges once failed: Error: expect(received).toBe(expected) // Object.is equality Expected: 1 Received: 2; so did shop waits",
		"vitest.xml":   "b.vi.test.mjs › shop > charges once failed: expected 2 to be 1 // Object.is equality; so did b.vi.test.mjs › shop > waits",
		"mocha.xml":    "shop › charges once failed: Expected values to be strictly equal: 2 !== 1; so did shop.waits",
		"node.xml":     "test › charges once failed: Expected values to be strictly equal:2 !== 1; so did test.waits",
		"rspec.xml":    "shop_spec › shop charges once failed: expected: 1 got: 2",
		"junit.xml":    "ShopTest.chargesOnce() failed: expected: <1> but was: <2>",
		"pytest.txt":   "test_charges_once failed: assert 2 == 1",
		"unittest.txt": "test_charges_once failed: AssertionError: 2 != 1",
		"go.txt":       "TestCharges/once failed: placing an order; got 2 charges, want 1",
		"rspec.txt":    "shop charges once failed: Failure/Error: it(\"charges once\") { expect(2).to eq(1) } expected: 1 got: 2",
		"mocha.txt":    "shop charges once failed: AssertionError [ERR_ASSERTION]: Expected values to be strictly equal: 2 !== 1",
		"vitest.txt":   "b.vi.test.mjs > shop > waits failed: Error: Test timed out in 600ms.",
		"jest.txt":     "shop › waits failed: thrown: \"Exceeded timeout of 600 ms for a test.",
	} {
		if got := Describe(failuresOfFile(t, file)); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s", file, got)
		}
	}
}

func TestFailure_ReportsTheTimeLimitOfItsRunner(t *testing.T) {
	for _, file := range []string{"jest.xml", "vitest.xml", "mocha.xml", "node.xml"} {
		if all := failuresOfFile(t, file); all[0].reportsTimeLimit() || !all[1].reportsTimeLimit() {
			t.Errorf("%s: %+v", file, all)
		}
	}
}

func TestReader_LeavesOutWhatAPassPrints(t *testing.T) {
	var r Reader
	r.ExitedWell(Try{}, `{"Action":"output","Test":"TestCharges/once","Output":"    shop_test.go:9: placing an order\n"}`, nil)
	text, _ := os.ReadFile("testdata/go.jsonl")
	if got := r.Failed(Try{}, string(text), []Report{{Text: []byte("<damaged")}}).Failures; len(got) != 1 || got[0].Assertion != "got 2 charges, want 1" {
		t.Errorf("%+v", got)
	}
}

func TestSameMessage_OfWholeOutputs(t *testing.T) {
	var r Reader
	r.ExitedWell(Try{}, "..\nRan 2 tests", nil)
	of := func(output string) Failure { return r.Failed(Try{}, output, nil).Failures[0] }
	const pay, ship = "FAIL: pay\nAssertionError: 0 != 1\n", "FAIL: ship\nValueError: no parcel p-17\n"
	known := of("FF\n" + pay + ship + "2 failures")
	for output, want := range map[string]bool{
		"\x1b[31mF.\x1b[0m\n" + pay + "1 failure\nRan 2 tests": true,
		"FAIL: ship\nValueError: no parcel p-99":               true,
		"FAIL: pay\nAssertionError: charged twice":             false,
	} {
		if SameMessage(of(output), known) != want {
			t.Errorf("%q", output)
		}
	}
	if SameMessage(of("it is stored 2 times"), of("it is stored  times")) {
		t.Error("a number is like none")
	}
	if SameMessage(of("FAIL: pay\nAssertionError: 2 != 1"), of(pay)) {
		t.Error("one too many is like one too few")
	}
}

func TestReader_NamesATestAsPytestDoes(t *testing.T) {
	const report = `<testsuite name="pytest"><testcase classname="e2e.test_shop.TestPay" name="test_once[1.5]"><failure/></testcase></testsuite>`
	if got := new(Reader).Failed(Try{}, "", []Report{{Text: []byte(report)}}).Failures[0].Test; got != "e2e/test_shop.py::TestPay::test_once[1.5]" {
		t.Error(got)
	}
}

func TestReader_LimitsAReport(t *testing.T) {
	nested := func(depth int, name string) Failure {
		test := `<testcase name="` + name + `"><failure/></testcase>`
		report := strings.Repeat("<testsuite>", depth) + test + strings.Repeat("</testsuite>", depth)
		return new(Reader).Failed(Try{}, "no", []Report{{Text: []byte(report)}}).Failures[0]
	}
	if got := nested(2000, "deep"); got.Test != "" {
		t.Errorf("it has read %+v", got)
	}
	if got := len(nested(5, strings.Repeat("n", 100_000)).Test); got == 0 || got > 2*longestMessage {
		t.Errorf("a name has %d bytes", got)
	}
}

func TestReader_CountsTheTestsThatHaveRun(t *testing.T) {
	const report = `<testsuite><testcase/><testcase/><testcase><skipped/></testcase></testsuite>`
	const events = `{"Action":"pass","Test":"A"}` + "\n" + `{"Action":"skip","Test":"B"}` + "\n" + `{"Action":"pass"}`
	var r Reader
	if got := [...]int{r.ExitedWell(Try{}, "", []Report{{Text: []byte(report)}}).Tests, r.ExitedWell(Try{}, events, nil).Tests, r.ExitedWell(Try{}, "60 passed", nil).Tests}; got != [...]int{2, 1, 0} {
		t.Error(got)
	}
}

func TestReader_SkipsTheNameThatPHPUnitPrintsFirst(t *testing.T) {
	const report = `<testsuite><testcase name="testPay"><failure>Shop\PayTest::testPay
Failed asserting that 2 matches expected 1.</failure></testcase></testsuite>`
	if got := new(Reader).Failed(Try{}, "", []Report{{Text: []byte(report)}}).Failures[0]; got.Assertion != "Failed asserting that 2 matches expected 1." {
		t.Errorf("%+v", got)
	}
}

func TestReader_SaysWhyPytestCouldNotLoadAFile(t *testing.T) {
	const report = `<testsuite><testcase name="test_pay"><error message="collection failure">Traceback:
    import requests
E   ModuleNotFoundError: No module named 'requests'</error></testcase></testsuite>`
	const want = "test_pay failed: collection failure after ModuleNotFoundError: No module named 'requests'"
	if got := new(Reader).Failed(Try{}, "", []Report{{Text: []byte(report)}}).Failures[0]; got.String() != want {
		t.Error(got)
	}
}

func TestReader_KeepsWhatAnAssertionSaysOfALongValue(t *testing.T) {
	output := "=== RUN   TestList\n    a_test.go:1:\n\tError: \"[" + strings.Repeat(`id:\"x\" `, 200) + "]\" should have 2 item(s), but has 3\n--- FAIL: TestList (0.00s)\n"
	if got := new(Reader).Failed(Try{}, output, nil).Failures[0]; got.Assertion != `Error: "[id:…" should have 2 item(s), but has 3` {
		t.Error(got)
	}
}

func TestReader_SaysThatATestWentOnAfterAnError(t *testing.T) {
	const unexpected = "    a_test.go:1:\n\tError: \tReceived unexpected error:\n\t\tEOF\n"
	for before, want := range map[string]bool{unexpected: true, "": false, unexpected + "=== RUN   TestList\n": false} {
		output := "=== RUN   TestList\n" + before + "    a_test.go:2:\n\tError: \tShould be true\n--- FAIL: TestList (0.00s)\n"
		for _, end := range []string{"", "panic: runtime error: index out of range [0] with length 0\n"} {
			got := new(Reader).Failed(Try{}, output+end, nil).Failures[0]
			if got.Assertion != "Error: Should be true" || strings.Contains(got.String(), "had gone on") != want {
				t.Error(got)
			}
		}
	}
}
