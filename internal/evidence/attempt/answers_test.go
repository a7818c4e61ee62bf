package attempt

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

func factsOf(usual, story string) Facts {
	run, hit := trafficOf(story, 0)
	return baselineOf(usual).Compare(run, hit, hit.Sent)
}

func TestCompare_ALaterErrorExplainsOnlyIfItsCallMetTheOutage(t *testing.T) {
	const usual = "POST=201 pay GET=200 log get PUT=200 get pay"
	for story, explains := range map[string]bool{
		"POST=201 !pay pay GET=500 log get":                  false, // it has read the doubled row
		"POST=201 !-pay GET=503 log get":                     false,
		"POST=201 !-pay pay GET=500 log -get":                true, // another connection of the pool is dead
		"POST=201 !-pay pay GET=503":                         true, // a circuit breaker is open
		"POST=201 !-pay pay GET=503 log":                     true,
		"POST=201 !-pay GET=200 log get PUT=500 get":         false, // it has missed the lost row
		"POST=201 !-pay pay GET=429 log get":                 true,
		"POST=202 !-pay GET=500 log get":                     true, // nothing was promised
		"POST=201 &!-pay GET=500 log get":                    true, // that is how a job reports its failure
		"POST=503 !pay POST=201 pay GET=200 log get PUT=200": true,
	} {
		if got := factsOf(usual, story); (len(got.Refusals) > 0) != explains || (got.Unexplained == "") != explains {
			t.Errorf("%s: %+v", story, got)
		}
	}
	if got := factsOf("GET=200 log get GET=200 log", "GET=200 log !-get GET=503 log"); len(got.Refusals) == 0 {
		t.Errorf("with a cold cache and an open circuit breaker: %+v", got)
	}
	for answer, explains := range map[string]bool{"500": false, "502": true, "503": true} {
		if got := factsOf("POST=201 pay GET=200", "POST=201 !-pay GET="+answer); (len(got.Refusals) > 0) != explains {
			t.Errorf("a call that never asks another service gets %s: %+v", answer, got)
		}
	}
	if got := factsOf("POST=201 &pay GET=200 get", "POST=201 &!pay &pay GET=500 get"); len(got.Refusals) > 0 {
		t.Errorf("after a job that was done twice: %+v", got)
	}
}

func TestCompare_AnotherAnswerCountsOnlyIfItsCallMetTheOutage(t *testing.T) {
	const usual = "POST=201 pay PUT=302 get"
	for story, want := range map[string]string{
		"POST=201 !pay pay PUT=302 get":  "",
		"POST=201 !pay pay PUT=200 get":  "",
		"POST=201 !-pay pay PUT=200":     "`PUT` got 200 in place of 302",
		"POST=201 !pay pay PUT=302 -get": "`PUT` got a redirect",
	} {
		if got := factsOf(usual, story).Rejection; got != want {
			t.Errorf("%s: got %q, want %q", story, got, want)
		}
	}
	if got := factsOf("POST=201 pay PUT=200 get pay", "POST=201 !-pay PUT=500 get"); !strings.Contains(got.Rejection, "circuit breaker") {
		t.Errorf("a call that lacks only the request that was hit: %+v", got)
	}
	for _, sameAnswer := range [][2]string{
		{"GET=304 get", "GET=200 !-get"}, {"GET=401 get", "GET=200 !-get"}, {"POST=201 pay PUT=200 log pay", "POST=201 !-pay PUT=404 log"},
	} {
		if got := factsOf(sameAnswer[0], sameAnswer[1]).Rejection; got != "" {
			t.Errorf("%q: %q", sameAnswer, got)
		}
	}
}

func TestCompare_MoreWork(t *testing.T) {
	const usual, pay, log = "POST=201 pay log GET=200 get", "`pay` from api to db", "`log` from api to logs"
	for story, want := range map[string]string{
		"POST=503 !pay POST=201 pay log":                 pay,
		"POST=503 pay !log POST=201 pay log":             log + pay,
		"POST=503 pay !-log GET=200 POST=201 pay log":    pay,
		"POST=503 !pay POST=201 pay log GET=500 get":     pay,
		"POST=503 !-pay POST=201 pay log":                "",
		"POST=503 pay !log POST=201 log":                 "", // the service has noticed the repeat
		"POST=503 !pay POST=200 pay log":                 "",
		"POST=503 !pay POST=201 pay log GET=200 PUT=503": "",
		"POST=302 !pay pay log":                          pay,
		"POST=302 !pay log log":                          "",
	} {
		if got := strings.Join(factsOf(usual, story).MoreWork, ""); got != want {
			t.Errorf("%s: got %q, want %q", story, got, want)
		}
	}
	if e := factsOf(usual, "POST=503 !pay POST=201 pay log").Evidence; e.Done != 2 || e.AnswerToRepeat != "201" || !e.IsMasked {
		t.Errorf("the work of both calls is not counted: %+v", e)
	}
	for _, between := range []string{"", "GET=200"} {
		if f := factsOf("POST=201 pay GET=200 POST=201 pay", "POST=503 !pay "+between+" POST=201 pay"); f.Repeated != "" {
			t.Errorf("the next test is taken for a repeat: %+v", f)
		}
	}
	for usual, story := range map[string]string{"POST=200 log GET=200 log": "POST=502 !log POST=200 log", "POST=200 POST": "POST=502 !POST POST=200 POST"} {
		if f := factsOf(usual, story); f.Repeated == "" || len(f.MoreWork) > 0 {
			t.Errorf("a session or a gateway counts as more work: %+v", f)
		}
	}
}

func TestCompare_NextRead(t *testing.T) {
	const usual = "POST=201 pay PUT=200 GET=200 DELETE=200"
	for story, want := range map[string]string{
		"POST=503 !-pay PUT=200 GET=200": "GET",
		"POST=503 !-pay PUT=200":         "",
		"POST=503 !-pay DELETE=200":      "",
		"POST=503 !-pay GET=200":         "",
		"POST=201 !-pay PUT=200 GET=200": "",
	} {
		if got := factsOf(usual, story); got.NextRead != want || got.IsReadBack != (want != "") {
			t.Errorf("%s: %+v", story, got)
		}
	}
}

func TestCompare_UnreadDataMattersOnlyIfTheFaultMayHaveReachedIt(t *testing.T) {
	const usual = "WS=1 POST=201 pay GET=200 WS=1 &get"
	for story, isApart := range map[string]bool{
		"WS=1 POST=201 !pay pay GET=200 WS=1 &get":  true,
		"POST=202 &!-pay WS=1 &get":                 false, // it may tell of the failed job
		"WS=1 POST=201 GET=200 &!pay":               true,
		"WS=1 POST=500 !pay WS=1 &get":              true,
		"WS=1 GET=200 &!pay":                        false, // it may have caused that job
		"WS=1~~ POST=201 !pay":                      false,
		"WS=1 POST=201 !pay pay GET=200 WS=1 &-get": false,
		"WS=1 POST=201 !pay pay GET=200 WS=1":       false,
		"WS=1 POST=201 !pay pay GET=200 WS=2 &get":  false,
	} {
		if got := factsOf(usual, story).IsUnreadApart; got != isApart {
			t.Errorf("%s: %v", story, got)
		}
	}
}

func TestCompare_CallsThatTheSuiteHasLeft(t *testing.T) {
	for name, c := range map[string]struct {
		took               time.Duration
		isStream, explains bool
	}{
		"for another page": {took: time.Millisecond},
		"after a timeout":  {took: time.Second, explains: true},
		"a stream":         {took: time.Second, isStream: true},
	} {
		run, hit := trafficOf("POST=201 !pay pay", 0)
		left := suite.Request{Name: "GET", Answer: "no reply", Error: "no reply", Refused: true, Sent: int64(time.Minute)}
		left.Ended = left.Sent + int64(c.took)
		run.AddCall(Call{Request: left, IsLeft: true, IsStream: c.isStream})
		got := baselineOf("POST=201 pay GET=200").Compare(run, hit, hit.Sent)
		if (len(got.Refusals) > 0) != c.explains || got.Unexplained != "" {
			t.Errorf("%s: %+v", name, got)
		}
		got = baselineOf("POST=201 pay GET=200").Compare(run, request.Hit{}, hit.Sent)
		if len(got.Refusals) == 0 && got.Rejection == "" {
			t.Errorf("%s, after a fault at no request: %+v", name, got)
		}
	}
}

func TestCompare_AServiceInTheMiddleIsJudgedByItsRequests(t *testing.T) {
	for name, c := range map[string]struct {
		inner    Trouble
		then     request.Action
		explains bool
	}{
		"it has got its data":          {then: request.LoseReply},
		"its data is wrong":            {inner: Rejected, then: request.LoseReply},
		"the fault may hold its locks": {inner: Rejected, then: request.LeaveDead, explains: true},
		"its store misses a row":       {inner: Failed, then: request.Lose},
		"its store cannot work":        {inner: Declined, then: request.LoseReply, explains: true},
	} {
		run, hit := trafficOf("POST=201 !pay pay GET=500 get", 0)
		hit.Then = c.then
		read := &run.work[len(run.work)-1]
		read.Trouble = c.inner
		run.AddWork(Work{Route: Route{"gateway", "db", "PING"}, Call: read.Call})
		run.AddWork(Work{Route: Route{"gateway", "api", "GET"}, Call: read.Call, Trouble: Declined})
		if got := baselineOf("POST=201 pay GET=200 get").Compare(run, hit, hit.Sent); (len(got.Refusals) > 0) != c.explains {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestCompare_ALoginTellsTheTestOnlyIfMostCallsHaveAnother(t *testing.T) {
	for _, ofNextTest := range []uint64{1, 2} {
		usual, _ := trafficOf("PUT=200 pay GET=200 GET=200 GET=200", 0)
		run, hit := trafficOf("PUT=500 !-pay GET=200 GET=200 GET=200", 0)
		for _, calls := range [][]Call{usual.calls, run.calls} {
			for i, login := range []uint64{1, 1, ofNextTest, 3} {
				calls[i].Asked = nil
				calls[i].Login = login
			}
		}
		if got := NewBaseline([]*Traffic{usual}).Compare(run, hit, hit.Sent); got.IsReadBack != (ofNextTest != 1) {
			t.Errorf("with the login %d in the next test: %+v", ofNextTest, got)
		}
	}
}

func BenchmarkCompare(b *testing.B) {
	for _, forms := range []int{1000, 10_000} {
		rest := strings.Repeat(" PUT=302 get pay &get WS=1", forms)
		usual := baselineOf("POST=201 pay" + rest)
		run, hit := trafficOf("POST=201 !pay pay"+rest, 0)
		b.Run(fmt.Sprint(forms), func(b *testing.B) {
			for b.Loop() {
				usual.Compare(run, hit, hit.Sent)
			}
		})
	}
}

func TestCompare_A4xxMayStandForThe500OfAnOpenBreaker(t *testing.T) {
	run, hit := trafficOf("POST=201 !-pay pay GET=401 log", 0)
	run.work[len(run.work)-1].Trouble = Failed
	if got := baselineOf("POST=201 pay GET=200 log get").Compare(run, hit, hit.Sent); got.Rejection != "`GET` got 401" {
		t.Errorf("%+v", got)
	}
}
