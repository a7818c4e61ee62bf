package writes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

func TestLost_TellsARevertFromOtherChanges(t *testing.T) {
	const paid, open = `{"state": "paid"}`, `{"state": "open"}`
	const ab, noon, keyed = `{"tags": ["a", "b"]}`, `{"due": "2030-01-01T12:00:00Z"}`, `{"keys": {"hunter22": "on"}}`
	wide := func(others int) string {
		text := `{"state": "paid"`
		for n := range others {
			text += fmt.Sprintf(`, "f%d": true`, n)
		}
		return text + "}"
	}
	type texts = [2]string // for a resource from before the fault, and for one from after it
	both := func(text string) texts { return texts{text, text} }
	for name, c := range map[string]struct {
		write      string
		status     int
		first      string // what a GET before the write shows; "": there is none
		read, last texts
		want       string
	}{
		"unchanged":             {paid, 200, "", both(paid), both(paid), "pass"},
		"reverted":              {paid, 200, "", both(paid), texts{open, paid}, "fail"},
		"plain text":            {"new", 200, "", both("new"), texts{"old", "new"}, "fail"},
		"as before an action":   {"", 200, open, both(paid), texts{open, paid}, "fail"},
		"on after an action":    {"", 200, open, both(paid), texts{`{"state": "sent"}`, paid}, "pass allowed"},
		"not set by the client": {"", 200, "", both(paid), texts{open, paid}, "pass allowed"},
		"only accepted":         {paid, 202, "", both(paid), texts{open, paid}, "pass allowed"},
		"a worker goes on":      {open, 200, "", both(open), both(paid), "pass"},
		"a worker was late":     {open, 200, "", texts{open, paid}, both(paid), "pass allowed"},
		"a counter":             {paid, 200, "", both(`{"views": 1}`), both(`{"views": 2}`), "pass"},
		"a replica has lagged":  {"", 200, "", texts{"null", "tea"}, both("tea"), "pass"},
		"a time":                {paid, 200, "", both(`{"at": "10:01:07"}`), texts{`{"at": "10:01:09"}`, `{"at": "10:01:07"}`}, "pass"},
		"only echoed":           {paid, 200, paid, both(paid), texts{open, paid}, "pass allowed"},
		"a set in a new order":  {ab, 200, "", both(ab), texts{`{"tags": ["b", "a"]}`, ab}, "pass allowed"},
		"a shorter list":        {ab, 200, "", both(ab), texts{`{"tags": ["a"]}`, ab}, "fail"},
		"a number spelt anew":   {`{"n": 10}`, 200, "", both(`{"n": 10}`), texts{`{"n": 10.00}`, `{"n": 10}`}, "pass allowed"},
		"a time spelt anew":     {noon, 200, "", both(noon), texts{`{"due": "2030-01-01T13:00:00.000+01:00"}`, noon}, "pass allowed"},
		"an earlier time":       {noon, 200, "", both(noon), texts{`{"due": "2030-01-01T11:00:00Z"}`, noon}, "fail"},
		"one field more":        {paid, 200, "", both(wide(63)), texts{wide(64), wide(63)}, "pass"},
		"a key is a value":      {keyed, 200, "", both(keyed), texts{`{"keys": {"hunter22": "off"}}`, keyed}, "fail"},
		"beside a counter":      {paid, 200, "", both(`{"n": 1, "state": "paid"}`), texts{`{"n": 2, "state": "open"}`, `{"n": 2, "state": "paid"}`}, "fail"},
	} {
		s := newScript()
		s.call("POST /login", c.write, 200, "") // so no value of it identifies a resource
		for i := range 2 {
			if i == 1 {
				s.fault(check.FaultKill)
			}
			if c.first != "" {
				s.call("GET "+pathOf(i), "", 200, c.first)
			}
			s.call("PUT "+pathOf(i), c.write, c.status, "")
			s.call("GET "+pathOf(i), "", 200, c.read[i])
		}
		s.call("PUT /posts/9", "", 200, "") // both have now seen a later write
		s.serve = func(target string) (int, string) { return 200, c.last[target[len(target)-1]-'0'] }
		if got := verdicts(s.end(t), check.PromiseNoLostWrites); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func verdicts(r Run, promise string) string {
	var words []string
	for _, f := range Judge(r, []string{promise}) {
		words = append(words, string(f.Verdict))
	}
	return strings.Join(words, " ")
}

func TestLost_SparesAWorkerThatActsLater(t *testing.T) {
	for delay := time.Second; delay < time.Minute; delay += time.Second {
		s, born := newScript(), map[string]int64{}
		for n := range 10 {
			if n == 5 {
				s.fault(check.FaultKill)
			}
			born[pathOf(n)] = s.now
			s.call("PUT "+pathOf(n), `{"state": "paid"}`, 200, "")
			s.call("GET "+pathOf(n), "", 200, `{"state": "paid"}`)
			s.wait(time.Second)
		}
		s.serve = func(target string) (int, string) {
			if time.Duration(s.now-born[target]) > delay {
				return 200, `{"state": "sent"}`
			}
			return 200, `{"state": "paid"}`
		}
		if got := verdicts(s.end(t), check.PromiseNoLostWrites); !strings.HasPrefix(got, "pass") {
			t.Errorf("after %v: got %q", delay, got)
		}
	}
}

func TestDoubled_OnlyWarnsOfARowForEachAttempt(t *testing.T) {
	for name, c := range map[string]struct{ table, first, failed, want string }{
		"after a failed call":       {"hooks", "", "http", "pass allowed"},
		"by its name":               {"delivery_attempts", "lost: ", "", "pass allowed"},
		"no attempt has failed":     {"hooks", "", "", "fail"},
		"the first was not known":   {"hooks", "lost: ", "http", "fail"},
		"a job was delivered again": {"blogs", "", "amqp", "fail"},
	} {
		insert := func(ref string) string { return fmt.Sprintf("INSERT INTO %s VALUES ('%s')", c.table, ref) }
		s := newScript()
		s.order("ref-0")
		s.sql(insert("ref-0"))
		s.fault(check.FaultRequest)
		s.order("ref-1")
		s.sql(c.first + insert("ref-1"))
		if c.failed != "" {
			call := request.Record{Outcome: request.Closed}
			call.Kind = request.Kind{From: "api", To: "partner", Protocol: c.failed, Name: "PUT /hooks"}
			call.Content.Carries([]byte("ref-1"))
			s.add(call)
		}
		s.sql(insert("ref-1"))
		if got := verdicts(s.end(t), check.PromiseNoDoubledWrites); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestLost_SparesAChangeForWhichAClientHasPolled(t *testing.T) {
	for reads, want := range map[int]string{2: "pass allowed", 5: "pass"} {
		s := newScript()
		s.call("PUT "+pathOf(0), "", 200, "")
		for range reads {
			s.call("GET "+pathOf(0), "", 200, `{"sent": []}`)
		}
		s.fault(check.FaultKill)
		s.call("PUT "+pathOf(1), "", 200, "")
		s.call("GET "+pathOf(1), "", 200, `{"sent": [1]}`)
		s.call("PUT /posts/9", "", 200, "")
		s.serve = func(target string) (int, string) { return 200, `{"sent": [` + target[len(target)-1:] + `]}` }
		if got := verdicts(s.end(t), check.PromiseNoLostWrites); got != want {
			t.Errorf("after %d reads: got %q, want %q", reads, got, want)
		}
	}
}
