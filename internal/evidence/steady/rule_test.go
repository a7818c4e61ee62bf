package steady

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// underLoad is a server that gets an order at each tick, and then makes some requests.
func underLoad(answer func(moment) Answer, makes func(moment) []Request) behaviour {
	return func(m moment) (Look, []Request) {
		if m.phase == idle {
			return serving(), nil
		}
		order := Request{From: "clients", To: "app", Name: "POST /orders", Writes: true, Answer: answer(m)}
		return serving(), append(makes(m), order)
	}
}

func always(moment) Answer { return Served }

func refusedIf(is bool) Answer {
	if is {
		return Refused
	}
	return Served
}

func nothing(moment) []Request { return nil }

// changing makes some requests until the faults, has one that fails during them, and makes others afterwards.
func changing(before, after []Request) func(moment) []Request {
	return func(m moment) []Request {
		if m.phase == loaded {
			return append([]Request{}, before...)
		}
		if m.phase == disturbed {
			return []Request{{From: "app", To: "db", Name: "connect", Answer: Refused}}
		}
		return append([]Request{}, after...)
	}
}

func TestRule(t *testing.T) {
	read := Request{From: "app", To: "db", Name: "GET item"}
	write := Request{From: "app", To: "db", Name: "SET orders:tea", Writes: true}
	with := func(r Request, change func(*Request)) Request {
		change(&r)
		return r
	}
	renamed := func(name string) Request { return with(write, func(r *Request) { r.Name = name }) }
	atOther := with(write, func(r *Request) { r.To = "other" })
	type requests = []Request
	for name, c := range map[string]struct {
		app              behaviour
		missing, warning string
	}{
		"all comes back":                    {app: underLoad(always, changing(requests{read, write}, requests{read, write}))},
		"errors inside of its replies":      {app: underLoad(always, changing(requests{read}, nil)), missing: "`GET item` from app to db"},
		"it files each job as failed":       {app: underLoad(always, changing(requests{read, write}, requests{read, renamed("LPUSH failed")})), missing: "`SET orders:tea`"},
		"it reports to an error tracker":    {app: underLoad(always, changing(requests{write}, requests{with(atOther, func(r *Request) { r.Name = "POST /errors" })})), missing: "`SET orders:tea`"},
		"a word in a name has become value": {app: underLoad(always, changing(requests{write}, requests{renamed("SET orders:{}")}))},
		"a standby takes over":              {app: underLoad(always, changing(requests{write}, requests{atOther})), warning: "now sends that to other"},
		"a cache has become warm":           {app: underLoad(always, changing(requests{read, write}, requests{write})), warning: "a cache"},
		"a mail only for new customers": {
			app: underLoad(always, func(m moment) []Request {
				if m.phase == loaded && m.every(2*tick) {
					return requests{write, atOther}
				}
				return changing(requests{write}, requests{write})(m)
			}),
			warning: "not seen in enough passes",
		},
		"a request of the first orders only": {
			app: underLoad(always, func(m moment) []Request {
				if m.phase == loaded && m.age < calmWatch+4*tick {
					return requests{atOther}
				}
				return nil
			}),
		},
		"another route was refused before the faults": {
			app: underLoad(
				func(m moment) Answer { return refusedIf(m.phase > loaded) },
				func(m moment) []Request {
					return requests{{From: "clients", To: "app", Name: "GET /", Answer: refusedIf(m.phase == loaded && m.every(5*tick))}}
				}),
			missing: "app to serve `POST /orders` again",
		},
		"one of eight connections stays dead": {
			app: underLoad(
				func(m moment) Answer { return refusedIf(m.phase > loaded && m.every(2*tick)) },
				func(moment) []Request {
					get := Request{From: "clients", To: "app", Name: "GET /"}
					return requests{get, get, get}
				}),
			missing: "app to serve as before",
		},
		"a pool that is used in turn, and a short calm": {
			app:     underLoad(func(m moment) Answer { return refusedIf(m.phase > loaded && m.every(7*tick)) }, nothing),
			missing: "app to serve as before",
		},
		"refusals that a short calm may have missed": {
			app:     underLoad(func(m moment) Answer { return refusedIf(m.phase > loaded && m.every(14*tick)) }, nothing),
			warning: "too few requests",
		},
		"each stale connection fails once": {
			app: underLoad(func(m moment) Answer {
				return refusedIf(m.phase == healed && m.age < m.healed+3*second && m.every(3*tick))
			}, nothing),
		},
		"one of two pollers has ended": {
			app: func(m moment) (Look, []Request) {
				if m.phase == disturbed {
					return running(), changing(nil, nil)(m)
				}
				return running(), poll(m.every(8*tick) || (m.phase < disturbed && m.every(4*tick)))
			},
			warning: "as often as before",
		},
		"a start that asks three times": {
			app: func(m moment) (Look, []Request) {
				return serving(), poll(m.age == 0 || m.age == 4*tick || m.age == 3*second)
			},
		},
	} {
		got := simulate(Role{}, nil, c.app)
		for what, pair := range map[string][2]string{"missing": {got.missing, c.missing}, "the warning": {got.warning, c.warning}} {
			isUnwanted := pair[1] == "" && pair[0] != "" && c.missing == ""
			if !strings.Contains(pair[0], pair[1]) || isUnwanted {
				t.Errorf("%s: %s is %q, want %q", name, what, pair[0], pair[1])
			}
		}
	}
}

// suiteRun gives a tracker the passes of a slow suite.
type suiteRun struct {
	*Tracker
	age time.Duration
}

func newSuiteRun() *suiteRun {
	r := &suiteRun{Tracker: NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil), age: 5 * second}
	r.See(origin(r.age), []Look{{Node: "app", Began: origin(0), Runs: true}, {Node: "db", Began: origin(0), Runs: true}})
	return r
}

func (r *suiteRun) pass(names ...string) {
	r.age += 12 * second
	for _, name := range names {
		r.Note(Request{From: "app", To: "db", Name: name, Writes: true, Ended: origin(r.age)})
	}
	r.NotePass(origin(r.age))
}

func (r *suiteRun) fault() {
	r.BeginFaults(origin(r.age))
	r.NoteFault(origin(r.age))
	r.Note(Request{From: "app", To: "db", Name: "connect", Answer: Refused, Ended: origin(r.age + tick)})
	r.EndFaults(origin(r.age+second), origin(r.age+second))
}

func TestRule_ALongSuiteIsNotAwaitedButJudgedAfterItsPasses(t *testing.T) {
	for _, works := range []bool{true, false} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Suite, false)
		r.pass("INSERT orders", "INSERT settings", "INSERT settings")
		r.pass("INSERT orders")
		r.fault()
		deadline := origin(r.age + recoveryTime)
		if lacks := r.Missing(origin(r.age+2*second), deadline, Suite); len(lacks) > 0 {
			t.Errorf("the run waits for %+v", lacks)
		}
		for range 3 {
			r.pass(map[bool][]string{true: {"INSERT orders"}}[works]...)
		}
		lacks := r.Missing(origin(r.age), deadline, Ended)
		fails := len(lacks) == 1 && lacks[0].IsFailure() && !lacks[0].IsAwaited && strings.Contains(lacks[0].Text, "INSERT orders")
		if fails == works || (works && len(lacks) > 0) {
			t.Errorf("it works: %v, and this is missing: %+v", works, lacks)
		}
	}
}

func TestRule_APollThatIsTooSlowForTheWatchIsLearnedUntilTheFirstFault(t *testing.T) {
	r := newSuiteRun()
	report := func() { r.Note(Request{From: "app", To: "db", Name: "INCR reports", Ended: origin(r.age)}) }
	report()
	r.BeginLoad(origin(r.age), Drivers, false)
	for range 2 {
		r.age += 12 * second
		report()
	}
	r.fault()
	lacks := r.Missing(origin(r.age+time.Minute), origin(r.age+recoveryTime), Ended)
	if len(lacks) != 1 || !lacks[0].IsFailure() || !strings.Contains(lacks[0].Text, "every 12s") {
		t.Errorf("this is missing: %+v", lacks)
	}
}

func TestRule_AWorkerThatFollowsTheLoadIsRegular(t *testing.T) {
	for name, c := range map[string]struct {
		jobs      []int // in each pass
		isFailure bool
	}{
		"one pass behind":   {[]int{0, 1, 1, 1, 1}, true},
		"few jobs":          {[]int{0, 1, 1}, false},
		"two passes behind": {[]int{0, 0, 1, 1, 1, 1}, false},
		"two bursts":        {[]int{2, 0, 0, 0, 2}, false},
	} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Drivers, false)
		for _, jobs := range c.jobs {
			r.pass(slices.Repeat([]string{"PUT charges"}, jobs)...)
		}
		r.fault()
		deadline := origin(r.age + recoveryTime)
		for range 16 {
			r.pass("PUT failed")
		}
		lacks := r.Missing(origin(r.age), deadline, Ended)
		if len(lacks) != 1 || lacks[0].Text == "" || lacks[0].IsFailure() != c.isFailure {
			t.Errorf("%s: this is missing: %+v", name, lacks)
		}
	}
}

func TestRule_ARequestMayComeBackInAnotherForm(t *testing.T) {
	for standsFor, want := range map[string]int{"EVALSHA a": 0, "EVALSHA b": 1} {
		r := newSuiteRun()
		r.BeginLoad(origin(r.age), Drivers, false)
		for range 5 {
			r.pass("EVALSHA a")
		}
		r.fault()
		deadline := origin(r.age + recoveryTime)
		for range 16 {
			r.pass()
			r.Note(Request{From: "app", To: "db", Name: "EVAL", StandsFor: standsFor, Writes: true, Ended: origin(r.age)})
		}
		if lacks := r.Missing(origin(r.age), deadline, Ended); len(lacks) != want {
			t.Errorf("%s: this is missing: %+v", standsFor, lacks)
		}
	}
}
