package attempt

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

// trafficOf reads a run with one word for each second. "POST=201" is a call, which takes a second more for each "~". "pay" is a write within
// the last call, and "&mail" one in the background. "!" marks the one that is hit, and "-" one that gets no reply. "get" is a read, "log" goes
// to another service, and the call "WS" cannot be read.
func trafficOf(story string, now int64) (_ *Traffic, hit request.Hit) {
	var t Traffic
	var call int64
	for word := range strings.FieldsSeq(story) {
		now += int64(time.Second)
		name, answer, isCall := strings.Cut(strings.Trim(word, "&!-~"), "=")
		if isCall {
			call = now
			r := suite.Request{Name: name, Answer: answer, Writes: name != "GET", Refused: answer >= "500", Sent: now}
			r.Opaque = name == "WS"
			r.Ended = now + int64(time.Second)*int64(1+strings.Count(word, "~"))
			if answer >= "400" {
				r.Error = answer
			}
			t.AddCall(Call{Request: r, Sum: 1, Asked: []request.Token{1}})
			continue
		}
		w := Work{Route: Route{"api", "db", name}, Call: call, Sent: now, Ended: now, Writes: name != "get", IsDone: !strings.Contains(word, "-")}
		w.IsCommitted = w.Writes
		if !w.IsDone {
			w.Trouble = Unanswered
		}
		if name == "log" {
			w.To = "logs"
		}
		if strings.Contains(word, "&") {
			w.Call = request.NoCall
		}
		if strings.Contains(word, "!") {
			hit = request.Hit{Aim: request.Aim{Then: request.Lose}, Sent: now, Call: w.Call}
		}
		t.AddWork(w)
	}
	return &t, hit
}

func baselineOf(stories ...string) *Baseline {
	var runs []*Traffic
	for n, story := range stories {
		run, _ := trafficOf(story, int64(n)*int64(time.Hour))
		runs = append(runs, run)
	}
	return NewBaseline(runs)
}

func TestBaseline_Compare(t *testing.T) {
	b := baselineOf("GET=200 POST=201 pay PUT=500")
	shows := func(answer string, done int, isMasked bool) Evidence {
		return Evidence{Call: "POST", Answer: answer, Done: done, Usual: 1, IsWrite: true, IsMasked: isMasked}
	}
	once, failed, refusal := shows("201", 1, false), shows("503", 0, false), []string{"503"}
	repeated := shows("503", 1, false)
	repeated.AnswerToRepeat = "201"
	for story, want := range map[string]Facts{
		"GET=200 POST=201 pay PUT=500": {},
		"GET=404 POST=201 pay":         {Rejection: "`GET` got 404"},
		"POST=201 !-pay pay":           {Evidence: once},
		"POST=201 !pay pay":            {Evidence: shows("201", 2, true)},
		"POST=201 !-pay":               {Evidence: shows("201", 0, true)},
		"POST=503 !-pay":               {Evidence: failed, Refusals: refusal},
		"POST=429 !-pay":               {Evidence: shows("429", 0, false), Refusals: []string{"429"}},
		"POST=404 !-pay":               {Evidence: shows("404", 0, false), Rejection: "`POST` got 404"},
		"POST=302 !-pay":               {Evidence: shows("302", 0, false), Rejection: "`POST` got a redirect"},
		"POST=201 !pay GET=404":        {Evidence: once},
		"POST=200 !-pay":               {Evidence: shows("200", 0, true), Rejection: "`POST` got 200 in place of 201"},
		"POST=503 !-pay POST=201 pay":  {Evidence: repeated, Refusals: refusal, Repeated: "POST", IsOvercome: true, RepeatsWrite: true, Slowed: Delay{"POST", 2, time.Second}},
		"GET=503 POST=201 !pay":        {Evidence: once, Refusals: refusal, IsDisturbed: true},
		"POST=201~~ !pay GET=200~":     {Evidence: once, Slowed: Delay{Call: "POST", Nth: 1, Took: 4 * time.Second}},
		"POST=201 &!pay &pay":          {Evidence: Evidence{Done: 2, Usual: 1, IsWrite: true, IsMasked: true}, IsOfJob: true},
		"POST=201 &!pay &pay GET=200":  {Evidence: Evidence{Done: 2, Usual: 1, IsWrite: true, IsMasked: true}, IsOfJob: true, WasDoneInTime: true},
		"POST=201 &!pay GET=200 &pay":  {Evidence: Evidence{Done: 2, Usual: 1, IsWrite: true, IsMasked: true}, IsOfJob: true},
		"POST=201 !-pay &pay":          {Evidence: shows("201", 0, true), IsOfJob: true},
	} {
		run, hit := trafficOf(story, 0)
		if want.Evidence.Call != "" {
			want.Nth = 1
		}
		if got := b.Compare(run, hit, hit.Sent); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", story, got, want)
		}
	}
}

func TestBaseline_DoubledLeavesOutWhatComesByChance(t *testing.T) {
	run, _ := trafficOf("POST=201 -pay pay &mail &mail &sweep &sweep", 0)
	got := baselineOf("POST=201 pay &mail", "POST=201 pay &mail &sweep").Doubled(run)
	if len(got) != 1 || got[0] != "`mail` from api to db" {
		t.Errorf("got %q", got)
	}
}

func TestBaseline_Missing(t *testing.T) {
	b := baselineOf("POST=201 pay &mail PUT=200 &sweep", "POST=201 pay GET=200 &mail PUT=200")
	const mail = "`mail` from api to db"
	for story, want := range map[string]string{
		"POST=201 &mail PUT=200":  "",
		"POST=201 GET=200 mail":   "",
		"POST=503":                "",
		"POST=201":                mail,
		"POST=201 &-mail":         mail,
		"POST=201 &mail POST=201": mail,
	} {
		run, _ := trafficOf(story, 0)
		if got := strings.Join(b.Missing(run), ", "); got != want {
			t.Errorf("%s: got %q, want %q", story, got, want)
		}
	}
	if !b.HasJobs() || baselineOf("&sweep POST=201 pay").HasJobs() {
		t.Error("a job is just the background work that follows a write")
	}
}

func TestBaseline_KnowsAJobThatFallsWithinACall(t *testing.T) {
	const outside, inside = "POST=202 &pay GET=200", "POST=202 GET=200 pay"
	run, hit := trafficOf("POST=202 GET=200 !-pay", 0)
	alone, _ := trafficOf(inside, 0)
	for name, c := range map[string]struct {
		*Baseline
		isOfJob bool
	}{
		"in one run":          {baselineOf(outside, inside), true},
		"in the whole suite":  {baselineOf(outside).OfPart(alone), true},
		"never":               {baselineOf(inside), false},
		"a call makes it too": {baselineOf("POST=202 &pay GET=200 pay"), false},
	} {
		if got := c.Compare(run, hit, hit.Sent).IsOfJob; got != c.isOfJob {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
