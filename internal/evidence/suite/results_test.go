package suite

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
)

func reportOf(text string) []Report { return []Report{{Name: "a.xml", Text: []byte(text)}} }

// payWith returns a report with a test that passes, and the test pay with some elements.
func payWith(elements string) string {
	return `<testsuite><testcase name="ship"/><testcase name="pay">` + elements + `</testcase></testsuite>`
}

func failuresOf(try Try) string {
	var all []string
	for _, f := range try.Failures {
		all = append(all, f.String())
	}
	return strings.Join(all, " | ")
}

func TestReader_BelievesAReportWhateverTheExitCodeIs(t *testing.T) {
	plain := payWith(`<failure message="2 cafés"/>`)
	latin := strings.ReplaceAll(plain, "é", "\xe9")
	for name, report := range map[string]string{
		"plain":           plain,
		"retry passed":    payWith(`<flakyFailure message="2 cafés"/><flakyFailure message="it exists"/>`),
		"only a trace":    payWith(`<flakyError><stackTrace>2 cafés</stackTrace></flakyError>`),
		"ISO-8859-1":      `<?xml version="1.0" encoding="ISO-8859-1"?>` + latin,
		"UTF-16":          "\xff\xfe" + strings.Join(strings.Split(latin, ""), "\x00") + "\x00",
		"colours":         payWith("<failure>\x1b[31m2\x1b[0m cafés\a</failure>"),
		"escaped colours": payWith(`<failure message="&#27;[31m2&#x1b;[0m cafés"/>`),
		"pytest's":        payWith(`<failure message="#x1B[31m2#x1B[0m cafés"/>`),
	} {
		var r Reader
		for _, got := range []Try{r.ExitedWell(Try{}, "", reportOf(report)), r.Failed(Try{}, "", reportOf(report))} {
			if failuresOf(got) != "pay failed: 2 cafés" || got.Tests != 1 {
				t.Errorf("%s: %+v", name, got)
			}
		}
	}
}

func TestReader_NamesAReportThatItCannotRead(t *testing.T) {
	got := new(Reader).ExitedWell(Try{}, "", []Report{
		{Name: "cut.xml", Text: []byte("<testsuite>")},
		{Name: "invoice.xml", Text: []byte("<invoice>")},
		{Name: "nunit.xml", Text: []byte("<test-run/>")},
		{Name: "huge.xml", Text: []byte("<testsuite"), Err: errors.New("too large")},
	})
	want := []string{"cut.xml: XML syntax error on line 1: unexpected EOF", "nunit.xml: it is no JUnit XML", "huge.xml: too large"}
	if !slices.Equal(got.Unread, want) || got.IsEmpty {
		t.Errorf("%+v", got)
	}
}

func TestReader_KnowsWhenNoTestHasRun(t *testing.T) {
	for _, c := range []struct {
		output, report, skipped string
		isEmpty                 bool
	}{
		{"all is well", "<a/>", "", false},
		{`{"action":"fail"}`, "<a/>", "", false},
		{"", payWith("<skipped/>"), "pay", false},
		{"", `<testsuite><testcase name="pay"><skipped/></testcase></testsuite>`, "pay", true},
		{"", payWith(`<skipped type="todo" message="true"/> <failure message="x">a > b</failure>`), "pay", false},
		{"", "<testsuites/>", "", true},
		{"=== RUN   TestPay\n--- SKIP: TestPay (0.00s)\nPASS", "<a/>", "TestPay", true},
		{`{"Action":"skip","Test":"TestPay"}`, "<a/>", "TestPay", true},
		{"testing: warning: no tests to run\nPASS", "<a/>", "", true},
	} {
		got := new(Reader).ExitedWell(Try{}, c.output, reportOf(c.report))
		if got.IsEmpty != c.isEmpty || strings.Join(got.Skipped, " ") != c.skipped || got.HasFailed() {
			t.Errorf("%+v: %+v", c, got)
		}
	}
	var r Reader
	r.ExitedWell(Try{}, "", reportOf(payWith("")))
	if !r.ExitedWell(Try{}, "the runner has crashed", nil).IsEmpty {
		t.Error("it does not miss the usual report")
	}
	if !r.ExitedWell(Try{}, "the runner has crashed", reportOf("<testsuites>")).IsEmpty {
		t.Error("it takes half a report for the usual one")
	}
}

func TestReader_IgnoresNoOtherTestOfTheSameName(t *testing.T) {
	broken := reportOf(payWith(`<failure message="old"/>`))
	r := Reader{IgnoresAll: true}
	calm := r.ExitedWell(Try{}, "", slices.Concat(broken, reportOf(payWith(""))))
	r.IgnoresAll = false
	got := r.ExitedWell(Try{}, "", slices.Concat(broken, reportOf(payWith(`<failure message="twice"/>`))))
	if calm.HasFailed() || failuresOf(got) != "pay failed: twice" || calm.ignores(got.Failures[0]) {
		t.Errorf("%+v, then %+v", calm, got)
	}
}

func TestReader_IgnoresNoWholePackageForOneTest(t *testing.T) {
	const (
		broken = "--- FAIL: TestOld (0.00s)\n    a_test.go:1: old\nFAIL\nFAIL\tshop\t1.0s\nFAIL\n"
		news   = "--- FAIL: TestPay (0.00s)\n    --- FAIL: TestPay/a (0.00s)\n        a_test.go:2: twice\n    a_test.go:3: lost\n"
	)
	r := Reader{IgnoresAll: true}
	calm := r.ExitedWell(Try{}, broken, nil)
	r.IgnoresAll = false
	got := r.ExitedWell(Try{}, news+broken, nil)
	if calm.HasFailed() || calm.IsEmpty || failuresOf(got) != "TestPay/a failed: twice | TestPay failed: lost" {
		t.Errorf("%+v, then %+v", calm, got)
	}
	if !r.Failed(Try{}, news+broken, nil).LacksReport() {
		t.Error("users' entries for the whole output no longer match")
	}
}

// asEvents turns the output of "go test -v" into that of -json.
func asEvents(t *testing.T, verbose string) string {
	var events strings.Builder
	add := func(e goEvent) {
		if err := json.NewEncoder(&events).Encode(e); err != nil {
			t.Fatal(err)
		}
	}
	test := ""
	for _, line := range withoutColours(verbose) {
		if turn := goTurn.FindStringSubmatch(line); turn != nil {
			test = turn[2]
		}
		add(goEvent{Action: "output", Package: "shop", Test: test, Output: line + "\n"})
		if result := goResult.FindStringSubmatch(line); result != nil {
			add(goEvent{Action: strings.ToLower(result[1]), Package: "shop", Test: result[2]})
		}
	}
	add(goEvent{Action: "fail", Package: "shop"})
	return events.String()
}

func TestReader_CountsParentsAndPackagesOfGo(t *testing.T) {
	const (
		fails   = "=== RUN   TestPay\n    a_test.go:1: twice\n--- FAIL: TestPay (0.00s)\n"
		begins  = "=== RUN   TestShip\n"
		subtest = "=== RUN   TestShip/a\n    a_test.go:2: stale\n--- FAIL: TestShip/a (0.00s)\n"
	)
	for output, want := range map[string]string{
		fails:                                  "TestPay failed: twice",
		fails + "panic: nil map [recovered]\n": "TestPay failed: twice",
		fails + begins + "panic: test timed out after 1s\n":      "TestPay failed: twice | package shop failed: panic: test timed out after 1s",
		fails + begins + "panic: nil map\n":                      "TestPay failed: twice | package shop failed: panic: nil map",
		fails + begins + "no database\n":                         "TestPay failed: twice | package shop failed: no database",
		begins + "--- PASS: TestShip (0.00s)\nPASS\nrows leak\n": "package shop failed: rows leak",
		begins + subtest + "--- FAIL: TestShip (0.00s)\n":        "TestShip/a failed: stale",

		begins + "    a_test.go:3: lost\n" + subtest + "--- FAIL: TestShip (0.00s)\n": "TestShip/a failed: stale | TestShip failed: lost",
	} {
		output += "FAIL\tshop\t1.0s\nFAIL\n"
		for _, form := range []string{output, asEvents(t, output)} {
			if got := failuresOf(new(Reader).ExitedWell(Try{}, form, nil)); got != want {
				t.Errorf("got %q, want %q of\n%s", got, want, form)
			}
		}
	}
}

func TestReader_CountsTheRerunsOfPytest(t *testing.T) {
	for output, want := range map[string]string{
		"RERUN a.py::test_pay[a b]\nRERUN a.py::test_pay[a b]\n2 passed, 2 rerun in 0.1s": "a.py::test_pay[a b]",
		"=== 2 passed, 1 rerun in 0.10s ===":                                              "a test",
	} {
		got := new(Reader).ExitedWell(Try{}, output, reportOf(payWith("")))
		if len(got.Failures) != 1 || got.Failures[0].Test != want {
			t.Errorf("%+v", got)
		}
	}
}

func TestStudy_LetsNoTestAccuseThatItHasIgnored(t *testing.T) {
	study := Study{Calm: slices.Repeat([]Try{{Ignored: []string{"pay"}}}, 100)}
	for test, accuses := range map[string]bool{"pay": false, "ship": true} {
		failed := Try{Failures: []Failure{{Test: test}}}
		if luck := study.Luck(slices.Repeat([]Try{failed}, 10)); (luck == NoLuck) != accuses {
			t.Errorf("%s: %v", test, luck)
		}
	}
}

func FuzzReader(f *testing.F) {
	f.Add(parallelTests, payWith("<flakyFailure>\x1b[0m</flakyFailure>"))
	f.Fuzz(func(t *testing.T, output, report string) {
		if !new(Reader).Failed(Try{}, output, reportOf(report)).HasFailed() {
			t.Error("a failed try has no failure")
		}
	})
}

func TestReader_IgnoresAGoTestOnlyInItsOwnPackage(t *testing.T) {
	for _, start := range []string{"", "=== RUN   TestCreate\n"} {
		failure := start + "--- FAIL: TestCreate (0.00s)\nFAIL\nFAIL\t"
		r := Reader{IgnoresAll: true}
		r.ExitedWell(Try{}, failure+"a\t0.1s\n", nil)
		r.IgnoresAll = false
		got := r.ExitedWell(Try{}, failure+"a\t0.1s\n"+failure+"b\t0.1s\n", nil)
		if len(got.Failures) != 1 || got.Failures[0].Package != "b" {
			t.Errorf("after %q: %+v", start, got.Failures)
		}
	}
}
