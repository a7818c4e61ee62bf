package suite

import (
	"slices"
	"testing"
)

func TestStudy_KnowsTheWordsForALimitThatItCannotSee(t *testing.T) {
	for _, said := range []string{
		"responded with 429", "the status code was 429", "returns a 429", "HTTPException: 429", "status:     429",
		"429 Client Error:  for url", "HTTP/1.1 429", "a status of 429", "server returned 429", "assert 429 == 404",
	} {
		if (Study{}).LimitSpentBy([]Try{{Failures: []Failure{{Assertion: said}}}}) == "" {
			t.Errorf("%q names no limit", said)
		}
	}
	for _, said := range []string{"HTTP 500 after 429 ms", "http://api/x/429", "at http_test.go:429", "response has 429 rows"} {
		if (Study{}).LimitSpentBy([]Try{{Failures: []Failure{{Assertion: said}}}}) != "" {
			t.Errorf("%q names a limit", said)
		}
	}
}

func TestStudy_BlamesAFaultForALimitOnlyIfTheCalmSystemHasServedAsMuch(t *testing.T) {
	const tooMany = "GET got 429"
	pass := Try{Served: 1}
	limited := Try{Legible: true, Failures: []Failure{{Test: "search"}}, Errors: []string{tooMany}, Stops: []Stop{{Error: tooMany}}}
	broken := Try{Failures: limited.Failures, Errors: []string{tooMany, "PUT got 500"}, Stops: []Stop{{Error: "PUT got 500", Refused: true}}}
	var tape Tape
	tape.Add(Request{Name: "GET", Error: tooMany})
	expects := tape.Try()
	tape.Add(Request{Name: "GET", Error: tooMany})
	twice := tape.Try()
	twice.Failures = limited.Failures
	besideLoad := limited
	besideLoad.Legible = false
	encrypted := Try{Failures: []Failure{{Test: "search", Assertion: "assert 429 == 200"}}}
	passes := func(n int, then ...Try) []Try { return append(slices.Repeat([]Try{pass}, n), then...) }
	for name, c := range map[string]struct {
		calm, run []Try
		want      string
	}{
		"one try more than in the study": {passes(8), passes(8, limited), tooMany},
		"as many tries":                  {passes(8), passes(7, limited, limited), ""},
		"the limit refills":              {passes(8), passes(2, limited, pass, limited), tooMany},
		"a test has polled":              {passes(8), passes(2, Try{Polls: 50}, limited), tooMany},
		"the study has met it":           {passes(8, limited), passes(2, limited), tooMany},
		"a service fails as well":        {passes(8), passes(20, broken), ""},
		"a test expects the status":      {[]Try{expects}, passes(20, limited), ""},
		"and another gets it too":        {[]Try{expects}, passes(20, twice), tooMany},
		"other commands make requests":   {passes(8), passes(2, besideLoad), tooMany},
		"a number that is no status":     {passes(8), passes(20, Try{Failures: []Failure{{Assertion: "assert 429 == 430"}}}), ""},
		"only the test sees it":          {passes(8), passes(2, encrypted), "a test says that it got 429"},
	} {
		if got := (Study{Calm: c.calm}).LimitSpentBy(c.run); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	ofTwo := Study{Calm: passes(8)}.WithKillsOf(Study{Calm: passes(8)})
	if got := ofTwo.LimitSpentBy(passes(10, limited)); got != tooMany {
		t.Errorf("the passes of two systems add up: got %q", got)
	}
}

func TestIsRateLimit(t *testing.T) {
	for text, want := range map[string]bool{
		"`GET /` to api got 429":          true,
		"`Get` to api got grpc 8":         true,
		"`GET /` to api got 4290":         false,
		"`SET a got 429` to db got error": false,
		"429":                             false,
	} {
		if isRateLimit(text) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}
