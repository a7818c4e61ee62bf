package suite

import (
	"fmt"
	"testing"
)

func TestJudge_TheWaitOfAnotherTestIsNoExcuse(t *testing.T) {
	var tape Tape
	tape.Add(Request{Name: "POST /jobs", Writes: true})
	tape.Add(Request{Name: "GET /jobs", Sent: 2e9, Ended: 2e9})
	tape.Add(Request{Name: "POST /pay", Writes: true, Sent: 2e9, Ended: 2e9})
	const report = `<testsuite><testcase name="job" time="%g"/><testcase name="pay" time="%g"><failure message="twice"/></testcase></testsuite>`
	for name, c := range map[string]struct {
		other, own float64
		want       Meaning
	}{"another test": {2.1, 0.1, Wrong}, "this test": {0.1, 2.1, Waited}, "a hook": {0.1, 0.1, Waited}} {
		try := new(Reader).Failed(tape.Try(), "", []Report{{Text: fmt.Appendf(nil, report, c.other, c.own)}})
		if got := (Study{Calm: []Try{tape.Try()}}).Judge(try, try.Failures[0], Circumstances{AfterPass: true}); got != c.want {
			t.Errorf("%s has waited: %v", name, got)
		}
	}
}
