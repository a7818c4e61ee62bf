package suite

import "testing"

func TestFailure_EndsWithAnErrorOfItsTry(t *testing.T) {
	const reset = `Get "http://127.0.0.1:80/v1/feeds/7": read tcp 127.0.0.1:3395->127.0.0.1:80: read: connection reset by peer`
	for _, c := range []struct {
		assertion, error string
		want             bool
	}{
		{reset, "`GET /` to app got no reply", true},
		{reset, "`GET /` to app got 500", false},
		{"shop: internal server error", "`GET /` to app got 500", true},
		{"shop: not found", "`GET /` to app got 404", false},
		{reset + "\nit was charged twice", "`GET /` to app got no reply", false},
		{"got 2 charges, want 1, after connection refused", "app took no connection on port 80", false},
	} {
		if got := (Failure{Test: "pay", Assertion: c.assertion}).endsWithOneOf([]string{c.error}); got != c.want {
			t.Errorf("%+v", c)
		}
	}
}

func TestJudge_AfterHalfDoneWorkOnlyABareErrorIsExpected(t *testing.T) {
	for assertion, want := range map[string]Meaning{
		`Post "http://shop/pay": EOF`:           Expected,
		`charged twice after: connection reset`: Stopped,
	} {
		f := Failure{Test: "pay", Assertion: assertion}
		try := Try{Legible: true, Failures: []Failure{f}, Errors: []string{"`POST /pay` to shop got no reply"}, Retried: 1}
		if got := (Study{}).Judge(try, f, Circumstances{AfterPass: true, HalfDone: true}); got != want {
			t.Errorf("%s: %v", assertion, got)
		}
	}
}

func TestJudge_CountsARefusalThatCalmPassesHaveToo(t *testing.T) {
	f := Failure{Test: "shorten", Assertion: "it was not created"}
	with := func(refusals int) Try {
		var tape Tape
		for range refusals {
			tape.Add(Request{Name: "POST /links", Error: "`POST /links` to app got 500", Refused: true})
		}
		return tape.Try()
	}
	for refusals, want := range map[int]Meaning{1: Wrong, 2: Expected} {
		try := with(refusals)
		try.Failures = []Failure{f}
		if got := (Study{Calm: []Try{with(1)}}).Judge(try, f, Circumstances{AfterPass: true}); got != want {
			t.Errorf("with %d refusals: %v", refusals, got)
		}
	}
}

func TestJudge_ATryThatGotNowhereShowsAnOutage(t *testing.T) {
	failures := []Failure{{Test: "check", Assertion: "unexpected error"}}
	study := Study{Calm: []Try{{Legible: true}}, Slow: []Try{{Failures: failures}}}
	try := Try{Legible: true, Failures: failures, Errors: []string{"got grpc 4000"}, Stops: []Stop{{Error: "got grpc 4000"}}}
	if got := study.Judge(try, failures[0], Circumstances{AfterPass: true}); got != Expected {
		t.Error(got)
	}
}

func TestJudge_ATimeoutOfAClientIsNoWrongResult(t *testing.T) {
	var tape Tape
	tape.Add(Request{Name: "POST /links", Error: "`POST /links` to app got no reply", Refused: true, Ended: 10e9})
	tape.Add(Request{Name: "POST /links", Sent: 10e9, Ended: 10e9 + 1}) // of the next test
	for assertion, want := range map[string]Meaning{
		"TimeoutError: timed out":              Expected,
		"the operation was ended by a timeout": Waited,
		"after a timeout: got 2 links, want 1": Stopped,
	} {
		try := tape.Try()
		try.Failures = []Failure{{Test: "shorten", Assertion: assertion}}
		if got := (Study{}).Judge(try, try.Failures[0], Circumstances{AfterPass: true, HalfDone: true}); got != want {
			t.Errorf("%s: %v", assertion, got)
		}
	}
}

func TestJudge_AClientMayGiveUpJustBeforeItsReply(t *testing.T) {
	for assertion, want := range map[string]bool{"TimeoutError: timed out": true, "TimeoutError: no invoice came": false} {
		f := Failure{Test: "pay", Assertion: assertion, Took: 5e9}
		try := Try{Legible: true, Failures: []Failure{f}, Slowest: 6e9}
		if got := (Study{}).Judge(try, f, Circumstances{AfterPass: true}); (got == Expected) != want {
			t.Errorf("%s: %v", assertion, got)
		}
	}
}

func TestRejection_IsAnUnusualStatusThatATestQuotes(t *testing.T) {
	study := Study{Calm: []Try{{Errors: []string{"GET got 404"}}}}
	try := Try{Errors: []string{"GET got 404", "GET got 429", "POST got 401", "DELETE got 403", "PUT got 403"}}
	for assertion, want := range map[string]string{"status 401": "POST got 401", "status 404": "", "status 429": "", "status 403": "", "2 == 1": ""} {
		if got := study.Rejection(try, Failure{Assertion: assertion}); got != want {
			t.Errorf("%s: %q", assertion, got)
		}
	}
}

func TestJudge_AQuotedRedirectIsLikeAQuotedStatus(t *testing.T) {
	for assertion, want := range map[string]Meaning{"/back?error=server_error": Expected, "no code in {'error': ['error']}": Expected, "2 == 1": Stopped} {
		f := Failure{Test: "login", Assertion: assertion}
		const got = "GET got " + RedirectOfServer
		try := Try{Legible: true, Failures: []Failure{f}, Errors: []string{got}, Stops: []Stop{{Error: got, Refused: true}}}
		if got := (Study{}).Judge(try, f, Circumstances{AfterPass: true, HalfDone: true}); got != want {
			t.Errorf("%s: %v", assertion, got)
		}
	}
}

func TestFollowsRefusal_GoesByTheOrderOfRequests(t *testing.T) {
	refused := Request{Name: "POST", Error: "POST got 503", Refused: true, Ended: 2}
	for name, c := range map[string]struct {
		before []Request
		sent   int64
		want   bool
	}{
		"right after it":          {[]Request{refused}, 5, true},
		"beside it":               {[]Request{refused}, 1, false},
		"after a further success": {[]Request{refused, {Name: "PUT", Sent: 3, Ended: 4}}, 5, false},
	} {
		var tape Tape
		for _, r := range c.before {
			tape.Add(r)
		}
		tape.Add(Request{Name: "GET", Error: "GET got 404", Sent: c.sent, Ended: 6})
		if got := (Study{}).FollowsRefusal(tape.Try(), "GET got 404"); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestJudge_SeesTheStatusBehindTheMessageOfATest(t *testing.T) {
	for compared, want := range map[string]Meaning{"500 == 201": Expected, "500 in (200, 201)": Expected, "409 == 201": Stopped, "500 == 1000": Stopped} {
		report := `<testsuite><testcase name="a"><failure message="AssertionError: no order&#10;assert ` + compared + `"/></testcase></testsuite>`
		try := Try{Legible: true, Errors: []string{"POST got 500"}, Stops: []Stop{{Error: "POST got 500", Refused: true}}}
		try = new(Reader).Failed(try, "", []Report{{Text: []byte(report)}})
		f := try.Failures[0]
		if got := (Study{}).Judge(try, f, Circumstances{AfterPass: true, HalfDone: true}); got != want || f.Gist() != "suite: a failed: AssertionError: no order" {
			t.Errorf("%s: %v for %q", compared, got, f.Gist())
		}
	}
}
