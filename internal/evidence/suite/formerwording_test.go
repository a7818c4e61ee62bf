package suite

import "testing"

func TestWording_HasTheDirectionOfComparedValues(t *testing.T) {
	stored := Failure{Test: "orders", Assertion: "expect(locator).toHaveCount(expected) failed"}
	doubled, lost := stored, stored
	doubled.Compared = Compared{Expected: "1", Received: "2"}
	lost.Compared = Compared{Expected: "1", Received: "0"}
	textOf := func(f Failure) string {
		text, _ := Wording(f, nil)
		return text
	}
	if textOf(doubled) == textOf(lost) || SameMessage(doubled, lost) {
		t.Errorf("a lost order is like a doubled one: %q", textOf(lost))
	}
	if FormerWording(doubled, nil) != textOf(stored) || !SameMessage(doubled, stored) {
		t.Errorf("what release 0.8 has stored no longer fits: %q", FormerWording(doubled, nil))
	}
	whole := Failure{Assertion: `Received: "Sorry"`}
	if got := FormerWording(doubled, &whole); got != textOf(whole) {
		t.Errorf("an entry for the whole output no longer fits: %q", got)
	}
}

func TestReader_ARetryHidesNoFailureFromTheReporter(t *testing.T) {
	const begin = `<testsuite name="s"><testcase name="orders" classname="a.spec.js">`
	ofUser := Report{Name: "junit.xml", Text: []byte(begin + `</testcase></testsuite>`)}
	own := Report{Name: PlaywrightReport + "1.xml", Text: []byte(begin + `<failure message="2 != 1"/></testcase></testsuite>`)}
	if got := new(Reader).ExitedWell(Try{}, "", []Report{ofUser, own}); len(got.Failures) != 1 {
		t.Errorf("%+v", got)
	}
}
