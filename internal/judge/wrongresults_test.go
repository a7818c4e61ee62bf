package judge

import (
	"testing"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

func TestSighting_RecursInAnotherTest(t *testing.T) {
	in := func(test string) FailedTest {
		return FailedTest{
			Failure: suite.Failure{Test: test, Assertion: "got 2, want 1"}, Hits: []request.Aim{{Name: "POST /pay"}},
			meaning: suite.Wrong, control: suite.Mishandled, afterPass: true,
		}
	}
	if !in("a").recursAs(in("b"), suite.Study{}) {
		t.Error("the same assertion after the same fault does not count")
	}
	if in("a").recursAs(in("b"), suite.Study{Calm: []suite.Try{{Failures: []suite.Failure{in("c").Failure}}}}) {
		t.Error("it counts although a third test has that flake")
	}
	for name, change := range map[string]func(first, again *FailedTest){
		"a control without an answer": func(first, _ *FailedTest) { first.control = suite.Unlike },
		"another fault":               func(_, again *FailedTest) { again.Hits = nil },
		"another assertion":           func(_, again *FailedTest) { again.Assertion = "got 3, want 1" },
		"an error":                    func(_, again *FailedTest) { again.meaning = suite.Stopped },
		"possible leftovers":          func(_, again *FailedTest) { again.afterPass = false },
	} {
		first, again := in("a"), in("b")
		change(&first, &again)
		if first.recursAs(again, suite.Study{}) {
			t.Errorf("it counts in spite of %s", name)
		}
	}
}
