package steady

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestRule_AnExemptionEndsWithItsReason(t *testing.T) {
	next := Request{From: "app", To: "db", Name: "GET /jobs/next"}
	write := Request{From: "app", To: "db", Name: "INSERT orders", Writes: true}
	hang := changing(nil, nil)
	for name, c := range map[string]struct {
		app              behaviour
		missing, warning string
	}{
		"a name with a value looks like that of a poll": {
			app: func(m moment) (Look, []Request) {
				switch m.phase {
				case idle:
					return running(), []Request{next}
				case loaded:
					return running(), []Request{{From: "app", To: "db", Name: "GET /jobs/{}"}, next}
				}
				return running(), hang(m)
			},
			missing: "app to poll db with `GET /jobs/next`",
		},
		"a worker has a long job when the faults begin": {
			app: func(m moment) (Look, []Request) {
				if m.phase == disturbed && m.age == m.healed-tick {
					return running(), hang(m)
				}
				return running(), poll(m.phase == idle || (m.phase == disturbed && m.age < m.healed-second))
			},
			missing: "app to poll db with `POP`",
		},
		"one error without faults, and nothing else after them": {
			app: underLoad(always, func(m moment) []Request {
				r := write
				if m.phase > loaded || m.every(second) {
					r.Answer = Error
				}
				return []Request{r}
			}),
			warning: "`INSERT orders` from app to db",
		},
		"one error without faults, and some after them": {
			app: underLoad(always, func(m moment) []Request {
				r := write
				if m.every(second) {
					r.Answer = Error
				}
				return []Request{r}
			}),
		},
		"a poll that gets an error whenever there is no job": {
			app: func(m moment) (Look, []Request) {
				r := next
				if m.phase != loaded {
					r.Answer = Error
				}
				return running(), []Request{r}
			},
		},
		"one error in the start, and nothing else after the faults": {
			app: func(m moment) (Look, []Request) {
				r := write
				if m.phase != loaded {
					r.Answer = Error
				}
				if m.age == 0 {
					return serving(), []Request{r}
				}
				return underLoad(always, func(moment) []Request { return []Request{r} })(m)
			},
			warning: "`INSERT orders` from app to db",
		},
		"one of two equal polls comes back later": {
			app: func(m moment) (Look, []Request) {
				isBack := m.phase < disturbed || (m.phase == healed && m.age > m.healed+5*second)
				return running(), append(poll(isBack), Request{From: "app", To: "other", Name: "POP", Answer: Empty})
			},
		},
		"a service refuses a poll that another serves": {
			app: func(m moment) (Look, []Request) {
				ping := Request{From: "app", To: "db", Name: "PING", Answer: refusedIf(m.phase > loaded)}
				return running(), []Request{ping, {From: "app", To: "other", Name: "PING"}}
			},
			missing: "db to serve",
		},
	} {
		got := simulate(Role{}, nil, c.app)
		isUnwanted := c.missing == "" && (got.missing != "" || (c.warning == "" && got.warning != ""))
		if !strings.Contains(got.missing, c.missing) || !strings.Contains(got.warning, c.warning) || isUnwanted {
			t.Errorf("%s: %q is missing, and the warning is %q", name, got.missing, got.warning)
		}
	}
}

func TestWarn_APollThatHasComeBackIsDemandedAgain(t *testing.T) {
	r := newSuiteRun()
	polls := func(length time.Duration) {
		for end := r.age + length; r.age < end; r.age += tick {
			r.Note(Request{From: "app", To: "db", Name: "POP", Answer: Empty, Ended: origin(r.age)})
		}
	}
	round := func() []Lack {
		r.fault()
		r.age += time.Minute
		return r.Missing(origin(r.age), origin(r.age-recoveryTime), Ended)
	}
	polls(5 * second)
	r.BeginLoad(origin(r.age), Drivers, false)
	r.Warn(origin(r.age), round())
	for _, length := range []time.Duration{0, second} {
		r.BeginRound(origin(r.age))
		polls(length)
		if lacks := round(); (len(lacks) > 0) != (length > 0) {
			t.Errorf("after polls for %v, this is missing: %+v", length, lacks)
		}
	}
}

// A look holds the lock that each request needs.
func TestMissing_IsQuickWithTheMostRoutes(t *testing.T) {
	r := newSuiteRun()
	r.BeginLoad(origin(r.age), Suite, false)
	names := make([]string, mostSignatures-1)
	for i := range names {
		names[i] = fmt.Sprint("INSERT table", i)
	}
	r.pass(names...)
	r.pass(names...)
	r.fault()
	for range 3 {
		r.pass()
		for _, name := range names {
			r.Note(Request{From: "app", To: "db", Name: name, Answer: Refused, Ended: origin(r.age)})
		}
	}
	began := time.Now()
	lacks := r.Missing(origin(r.age), origin(r.age-20*second), Ended)
	if took := time.Since(began); took > 5*second || len(lacks) < len(names) {
		t.Errorf("%d lacks took %v", len(lacks), took)
	}
}

func TestWarn_OnePassOfALargeSuiteLacksARequest(t *testing.T) {
	for _, works := range []bool{true, false} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Suite, false)
		r.pass("INSERT orders")
		r.pass("INSERT orders")
		r.fault()
		deadline := origin(r.age + recoveryTime)
		r.BeginChecks()
		r.pass(map[bool][]string{true: {"INSERT orders"}}[works]...)
		lacks := r.Missing(origin(r.age), deadline, Ended)
		if warnings := r.Warn(origin(r.age), lacks); (len(warnings) == 0) != works || (!works && lacks[0].IsFailure()) {
			t.Errorf("it works: %v, and this is missing: %+v", works, lacks)
		}
	}
}
