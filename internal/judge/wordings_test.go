package judge

import (
	"cmp"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// entryOfTest returns what an entry says for the first of the assertions that one test has failed in a row.
func entryOfTest(assertions ...string) string {
	var tries []runfolder.Execution
	for i, assertion := range assertions {
		message, source, _ := strings.Cut(assertion, " @ ")
		report := `<testsuite><testcase name="a"><failure message="` + message + `">def a():` + "\n&gt;   " + source + `</failure></testcase></testsuite>`
		tries = append(tries, runfolder.Execution{Number: i, Seen: new(suite.Reader).Failed(suite.Try{}, "", []suite.Report{{Text: []byte(report)}})})
	}
	var f check.Finding
	addTests(&f, tries[0].Seen.Failures, failuresAround(tries[0], tries), nil)
	return cmp.Or(f.Wordings[0].Pattern, f.Wordings[0].Text)
}

func TestWordings_DropWhatDiffersBetweenRuns(t *testing.T) {
	for one, other := range map[string]string{
		"assert 'order-17 is lost' == 'ok'":           "assert 'order-2f3a is lost' == 'ok'",
		"assert ['o1'] == []":                         "assert ['o2', 'o3', ...] == []",
		"assert '3f2a...beef' == ''":                  "assert 'face...19c' == ''",
		"stale at Sat Jan  2 10:03:33 UTC 2027":       "stale at Mon Feb 15 09:59:01 CET 2027",
		"stale at 'Sat, 02 Jan 2027 10:03:33 GMT'":    "stale at 'Wed, 31 Mar 2027 01:03:02 GMT'",
		"stale at 2027-01-02T10:03:33Z after 900µs":   "stale at 2027-01-03T01:53:03.25+01:00 after 1.2ms",
		"10.0.0.1:40000 -> localhost:41000: no order": "10.0.0.7:42000 -> localhost:39000: no order",
		"'/tmp/tmpabc/x' is empty in /a/b/shop.py:3":  "'/tmp/tmp9z/x' is empty in /c/shop.py:14",
	} {
		if entryOfTest(one) != entryOfTest(other) {
			t.Errorf("%q differs from %q", entryOfTest(one), entryOfTest(other))
		}
	}
}

func TestWordings_KeepWhatTellsFailuresApart(t *testing.T) {
	for one, other := range map[string]string{
		"assert 'stale' == 'ok'":              "assert 'lost' == 'ok'",
		"assert b'stale' == b'ok'":            "assert b'lost' == b'ok'",
		"'http://api:80/notes/7' is gone":     "'http://api:80/payments/7' is gone",
		"at 10:03:33: 2 != 1":                 "at 10:03:33: 0 != 1",
		"assert 2 == 1 @ assert charges == 1": "assert 2 == 1 @ assert mails == 1",
	} {
		if entryOfTest(one) == entryOfTest(other) {
			t.Errorf("%q and %q are both %q", one, other, entryOfTest(one))
		}
	}
}

func TestWordings_HaveAStarOnlyForRandomTexts(t *testing.T) {
	for want, tries := range map[string][]string{
		"'*' is 'lost'":         {"'qwhz' is 'lost'", "'kdpa' is 'lost'"},
		"'qwhz' is 'lost'":      {"'qwhz' is 'lost'", "'kdpa' is 'lost'", "'kdpa' is 'lost'"},
		"'lost' != '#', at `x`": {"'lost' != '*' @ x", "'stale' != '*' @ y"},
	} {
		if got := entryOfTest(tries...); got != "suite: a failed: "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
