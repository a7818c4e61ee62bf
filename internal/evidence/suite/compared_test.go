package suite

import (
	"html"
	"strings"
	"testing"
)

// failureOfPlaywright reads a report with an error of some matcher.
func failureOfPlaywright(matcher, values string) Failure {
	message := "expect(locator)." + matcher + "(expected) failed"
	details := "  a.spec.js:3:1 › pays \n\n    Error: " + message + "\n\n" + values + "\n\n    > 5 |   await expect(list)." + matcher + "(want);\n" +
		"    Retry #1\n    Error: " + message + "\nExpected: 8\nReceived: 9\n"
	var r Reader
	return r.Failed(Try{}, "", reportOf(payWith(`<failure message="`+message+`">`+html.EscapeString(details)+"</failure>"))).Failures[0]
}

func TestCompared_IsQuoted(t *testing.T) {
	const log = "\nCall log:\n  - waiting for getByRole('list')\n    7 × locator resolved to 2 elements"
	const diff = "Locator: getByRole('list')\nTimeout: 2000ms\n- Expected  - 0\n+ Received  + 1\n\n  Array [\n    \"Tea\",\n+   \"Tea\",\n  ]"
	for _, c := range []struct {
		matcher, values, want string
		direction             int
	}{
		{"toHaveCount", "Locator:  getByRole('row').nth(3)\nExpected: 1\nReceived: 2\nTimeout:  2000ms" + log, "Expected: 1 Received: 2", -1},
		{"toHaveText", "Expected: \"2 notes\"\nReceived: \"1 note\"", `Expected: "2 notes" Received: "1 note"`, 1},
		{"toContainText", "Expected substring: \"4 left\"\nReceived string:    \"Tea 12\n  3 left\"" + log, `Expected: "4 left" Received: "Tea 12 3 left"`, 0},
		{"toBeVisible", "Expected: visible\nTimeout: 2000ms\nError: element(s) not found" + log, "Expected: visible Received: element(s) not found", 0},
		{"toHaveText", diff + log, `Expected: (nothing) Received: "Tea"`, -1},
		{"toBeOK", "Call log:\n  - → POST /orders\n  - ← 302 Found\n  - ← 500 Internal Server Error\n    - age: 1", "Expected: 2xx Received: 500 Internal Server Error", 0},
	} {
		f := failureOfPlaywright(c.matcher, c.values)
		if !strings.HasSuffix(f.String(), "(expected) failed "+c.want) || f.direction() != c.direction {
			t.Errorf("%s: got %q with the direction %d, want %q and %d", c.matcher, f, f.direction(), c.want, c.direction)
		}
	}
}

func TestCompared_TellsOnlyTooManyFromTooFew(t *testing.T) {
	with := func(received string) Failure {
		return failureOfPlaywright("toHaveText", "Expected: \"1\"\nReceived: "+received)
	}
	if SameMessage(with(`"2"`), with(`"0"`)) || !SameMessage(with(`"2"`), with(`"3"`)) || !SameMessage(with(`"Ada's 7"`), with("\"Bob\n0\"")) {
		t.Error("the words decide, or the numbers do not")
	}
	if SameNumbers(with(`"2"`), with(`"3"`)) || !with("503").quotesOneOf([]string{"POST /orders got 503"}) {
		t.Error("the numbers are overlooked")
	}
}

func TestCompared_ChangesNoKnownFinding(t *testing.T) {
	const gist = "suite: pay failed: expect(locator).toHaveCount(expected) failed"
	f := failureOfPlaywright("toHaveCount", "Expected: 1\nReceived: 2")
	if text := FormerWording(f, nil); f.Gist() != gist || text != gist+", at `await expect(list).toHaveCount(want);`" {
		t.Errorf("the gist is %q, and the wording %q", f.Gist(), text)
	}
}

func TestReader_PrefersTheUsersReportOfPlaywright(t *testing.T) {
	own := Report{Name: PlaywrightReport + "1.xml", Text: []byte(payWith(`<failure message="ours"/>`))}
	theirs := reportOf(`<testsuite><testcase name="[wide] pay"><failure message="theirs"/></testcase></testsuite>`)
	var r Reader
	if got := r.Failed(Try{}, "Error: all", append([]Report{own}, theirs...)); failuresOf(got) != "[wide] pay failed: theirs" || got.Tests != 1 {
		t.Errorf("with both reports: %+v", got)
	}
	if got := r.Failed(Try{}, "Error: all", []Report{own}); failuresOf(got) != "pay failed: ours" || got.Former == nil {
		t.Errorf("with one report: %+v", got)
	}
}
