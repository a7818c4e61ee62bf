package uptime

import (
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
)

const tick = 10 * time.Millisecond

// loadOf makes a request for each letter, one in each tick: served (.), slow (s), failed (x), unclear (?), left out (-), or served by
// another service (o). A space is a tick without a request, and brackets enclose a fault.
func loadOf(picture string) (l Load) {
	now := int64(time.Second)
	for _, letter := range picture {
		q := Request{Service: "api", Sent: now + 1, Ended: now + int64(time.Millisecond)}
		q.Outcome = map[rune]Outcome{'x': Failed, '?': Unclear, '-': LeftOut}[letter]
		switch letter {
		case '[':
			l.Faults = append(l.Faults, check.Fault{From: now})
		case ']':
			l.Faults[len(l.Faults)-1].To = now
		case 's':
			now += int64(10 * tick)
			q.Ended = now
		case 'o':
			q.Service = "other"
		}
		if !strings.ContainsRune("[] ", letter) {
			l.Requests = append(l.Requests, q)
		}
		now += int64(tick)
	}
	return l
}

func TestCheck_SaysIfNoStopMetARequest(t *testing.T) {
	for _, idle := range []bool{false, true} {
		l := loadOf("[..........]")
		l.Faults[0].Kind = check.FaultStop
		if !idle {
			l.Faults[0].From = l.Requests[0].Sent + 1
		}
		got := Check(l, Limits{Share: 1}).Judge(t.Context(), &check.Run{})
		if strings.Contains(got.Measured, "draining is untested") != idle {
			t.Errorf("idle %v: %s", idle, got.Measured)
		}
	}
}

func TestCheck(t *testing.T) {
	all := Limits{Share: 1}
	most := Limits{Share: 0.9}
	brief := Limits{Outage: 5 * tick}
	for name, c := range map[string]struct {
		picture string
		limits  Limits
		want    check.Verdict
	}{
		"no error":                     {"[.....-.....]", all, check.Pass},
		"an error after the fault":     {"[..........]x", all, check.Fail},
		"exactly the share":            {"[....x.....]", most, check.Pass},
		"calm time makes up nothing":   {"[...xx.....]....................", most, check.Fail},
		"too few":                      {"[...]..........", all, check.Unknown},
		"too few for the share":        {"[..........]", Limits{Share: 0.99}, check.Unknown},
		"a fault without requests":     {"[..........].[ ].", all, check.Unknown},
		"nothing":                      {"", all, check.Unknown},
		"unclear and decisive":         {"[....?.....]", all, check.Unknown},
		"unclear and harmless":         {"[....?.....]", most, check.Pass},
		"unclear hides no error":       {"[????x?????]", all, check.Fail},
		"slow":                         {"[....s.....]", Limits{Share: 1, Latency: tick}, check.Fail},
		"seldom slow":                  {"[....s.....]", Limits{Share: 0.9, Latency: tick}, check.Pass},
		"short outages":                {"[.xxx.xxx...]", brief, check.Pass},
		"a long outage":                {"[.xxxxxxx...]", brief, check.Fail},
		"an outage until the end":      {"[...xxxxxxx]", brief, check.Fail},
		"left out within an outage":    {"[.xxx-xxx....]", brief, check.Unknown},
		"all left out":                 {"[---]", brief, check.Unknown},
		"a hang":                       {"[....s.....]", brief, check.Fail},
		"another service hides none":   {"[.xoxoxoxo..]", brief, check.Fail},
		"a pause of the load":          {"[.....         .....]", brief, check.Pass},
		"a pause after an error":       {"[....xxx   .....]", brief, check.Unknown},
		"a long pause between errors":  {"[....x        x.....]", brief, check.Unknown},
		"an outage that is unreadable": {"[.???????...]", brief, check.Unknown},
	} {
		if got := Check(loadOf(c.picture), c.limits).Judge(t.Context(), &check.Run{}); got.Verdict != c.want {
			t.Errorf("%s: %s, want %s: %s", name, got.Verdict, c.want, got.Summary)
		}
	}
}
