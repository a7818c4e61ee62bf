package steady

import (
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	second = time.Second
	tick   = 100 * time.Millisecond
	// The times of a simulated run, from the moment at which the tracker lets the load begin.
	loadTime, faultTime, recoveryTime = second, 2 * second, 10 * second
)

// moment is a tick of a simulated run.
type moment struct {
	age    time.Duration // since the nodes started
	phase  phase
	healed time.Duration // the age at which the faults ended
}

func (m moment) every(period time.Duration) bool { return m.age%period == 0 }

// origin keeps the times away from 0, which means "never".
func origin(age time.Duration) int64 { return int64(time.Hour + age) }

// behaviour returns what the node "app" shows at a moment, and the requests that end then.
type behaviour func(moment) (Look, []Request)

func running() Look { return Look{Began: origin(0), Runs: true} }

func serving() Look {
	look := running()
	look.Listens = true
	return look
}

func poll(when bool) []Request {
	if !when {
		return nil
	}
	return []Request{{From: "app", To: "db", Name: "POP", Answer: Empty}}
}

// looping is a process that is replaced after each period since the faults ended.
func looping(m moment, period time.Duration, clean bool) Look {
	look := running()
	if m.phase < healed {
		return look
	}
	look.Began = origin(m.age - (m.age-m.healed)%period)
	lives := (m.age - m.healed + tick) / period // an exit is counted before the next start
	look.Runs = lives == (m.age-m.healed)/period
	if clean {
		look.CleanExits = int(lives)
	} else {
		look.Failures = int(lives)
	}
	return look
}

type outcome struct {
	watched time.Duration
	missing string
	warning string
	record  Record
}

func simulate(role Role, known State, app behaviour) (o outcome) {
	role.Service = "app"
	t := NewTracker(map[string]Role{"app": role, "db": {Service: "db"}, "other": {Service: "other"}}, known)
	for m := (moment{}); ; m.age += tick {
		now := origin(m.age)
		look, requests := app(m)
		for _, r := range requests {
			r.Ended = now
			t.Note(r)
		}
		look.Node = "app"
		t.See(now, []Look{look, {Node: "db", Began: origin(0), Runs: true, Listens: true}, {Node: "other", Began: origin(0), Runs: true, Listens: true}})
		switch {
		case m.phase == idle && t.Unsettled(now) == "":
			t.BeginLoad(now, Drivers, false)
			o.watched = m.age
			m.phase = loaded
		case m.phase == loaded && m.age >= o.watched+loadTime && t.NotWorking(now) == "":
			t.BeginFaults(now)
			t.NoteFault(now)
			m.healed = m.age + faultTime
			m.phase = disturbed
		case m.phase == disturbed && m.age >= m.healed:
			t.EndFaults(now, now)
			m.phase = healed
		case m.phase == healed:
			if missing, decided := decide(t, now, origin(m.healed+recoveryTime)); decided {
				o.missing = missing
				for _, w := range t.Warn(now, t.Missing(now, origin(m.healed+recoveryTime), Drivers)) {
					o.warning += w.Text
				}
				o.record = t.Record(false)
				return o
			}
		}
	}
}

const unsure = " (unsure)"

func decide(t *Tracker, now, deadline int64) (missing string, decided bool) {
	lacks := t.Missing(now, deadline, Drivers)
	if slices.ContainsFunc(lacks, func(l Lack) bool { return l.IsAwaited }) {
		return "", false
	}
	t.Blame(lacks)
	for _, lack := range lacks {
		if lack.IsFailure() {
			missing += lack.Text
		}
		if lack.Unsure && lack.IsFailure() {
			missing += unsure
		}
	}
	return missing, true
}

func TestTracker(t *testing.T) {
	job := Role{EndWithin: 10 * second, MustStay: true}
	write := Request{From: "clients", To: "db", Name: "PUSH", Writes: true}
	work := Request{From: "app", To: "db", Name: "SET", Writes: true}
	call := func(answer Answer) []Request {
		return []Request{{From: "clients", To: "app", Name: "GET /", Answer: answer}}
	}
	for name, c := range map[string]struct {
		role          Role
		app           behaviour
		watched       time.Duration // at least, and at most half as much again
		says, missing string
	}{
		"a poller that reconnects after 5 s": {
			app: func(m moment) (Look, []Request) {
				return running(), poll(m.every(second) && (m.phase < disturbed || (m.phase == healed && m.age > m.healed+5*second)))
			},
			watched: calmWatch, says: "stays, polls db with `POP` every 1s",
		},
		"a poller that hangs": {
			app:     func(m moment) (Look, []Request) { return running(), poll(m.every(second) && m.phase < disturbed) },
			watched: calmWatch, says: "polls db", missing: "app to poll db with `POP`",
		},
		"a slow poller that hangs": {
			app: func(m moment) (Look, []Request) {
				look := running()
				look.Sleep = 5 * second
				look.LongSleep = true
				return look, poll(m.every(5*second) && m.phase < disturbed)
			},
			watched: 10 * second, says: "every 5s", missing: "app to poll db with `POP`",
		},
		"a poller of which only the heartbeat goes on": {
			app: func(m moment) (Look, []Request) {
				return running(), append(poll(m.phase < disturbed), Request{From: "app", To: "db", Name: "BEAT"})
			},
			watched: calmWatch, says: "one more", missing: "app to poll db with `POP`",
		},
		"a poller that gets only errors": {
			app: func(m moment) (Look, []Request) {
				if m.phase >= disturbed {
					return running(), []Request{{From: "app", To: "db", Name: "POP", Answer: Error}}
				}
				return running(), poll(true)
			},
			watched: calmWatch, says: "polls db", missing: "app to poll db with `POP`",
		},
		"a server whose poller hangs": {
			app:     func(m moment) (Look, []Request) { return serving(), append(poll(m.phase < disturbed), call(Served)...) },
			watched: calmWatch, says: "polls db", missing: "app to poll db with `POP`",
		},
		"a poller that is too busy to be idle": {
			app: func(m moment) (Look, []Request) {
				if m.phase >= disturbed {
					return running(), []Request{work}
				}
				return running(), poll(true)
			},
			watched: calmWatch, says: "polls db",
		},
		"a worker that recycles itself": {
			app: func(m moment) (Look, []Request) {
				if m.phase == idle {
					return running(), poll(true)
				}
				return looping(m, 2*second, true), append(poll(true), work)
			},
			watched: calmWatch, says: "stays",
		},
		"a service that seeds, and then only stays": {
			app:     func(m moment) (Look, []Request) { return running(), append(poll(m.age < 2*second), write) },
			watched: calmWatch, says: "stays, calls db",
		},
		"a server that refuses again": {
			app: func(m moment) (Look, []Request) {
				look := looping(m, time.Hour, false)
				look.Listens = true
				if m.phase == healed && m.age > m.healed+second {
					return look, call(Refused)
				}
				return look, call(Served)
			},
			watched: calmWatch, says: "serves", missing: "app to serve",
		},
		"a poller with a long job": {
			app: func(m moment) (Look, []Request) {
				look := running()
				look.LongSleep = m.phase >= disturbed
				if m.phase == disturbed {
					return look, []Request{work}
				}
				return look, poll(m.every(second) && m.phase < disturbed)
			},
			watched: calmWatch, says: "polls db",
		},
		"a worker that only warms up": {
			app:     func(m moment) (Look, []Request) { return running(), poll(m.age < 2*second) },
			watched: calmWatch, says: "stays, calls db",
		},
		"a worker that sleeps first": {
			app: func(m moment) (Look, []Request) {
				look := running()
				look.Sleep = 6 * second
				return look, poll(m.age >= 6*second)
			},
			watched: 6*second + calmWatch, says: "polls db",
		},
		"a job that sleeps first": {
			role: job,
			app: func(m moment) (Look, []Request) {
				if m.age >= 15*second {
					return Look{Began: origin(0), Down: true, Completed: origin(15 * second)}, nil
				}
				look := running()
				look.Sleep = 15 * second
				return look, nil
			},
			watched: 15 * second, says: "ends after 15s",
		},
		"a container that only stays alive": {
			role: job,
			app: func(moment) (Look, []Request) {
				look := running()
				look.Dormant = true
				return look, nil
			},
			watched: calmWatch, says: "stays, calls nobody",
		},
		"a job in a loop": {
			app: func(m moment) (Look, []Request) {
				return looping(moment{age: m.age, phase: healed}, 2*second, true), nil
			},
			watched: calmWatch, says: "ends after 1.9s, again and again",
		},
		"a job in a loop that hangs": {
			app: func(m moment) (Look, []Request) {
				if m.phase < disturbed {
					return looping(moment{age: m.age, phase: healed}, 2*second, true), poll(m.every(2 * second))
				}
				return Look{Began: origin(2 * second), Runs: true, CleanExits: 1}, nil
			},
			watched: calmWatch, says: "again and again", missing: "app to end or to make requests again",
		},
		"a worker that exits with 0 after every start": {
			app:     func(m moment) (Look, []Request) { return looping(m, 2*second, true), nil },
			watched: calmWatch, says: "stays", missing: "app to keep running",
		},
		"a server that crashes 2 s after every start": {
			app: func(m moment) (Look, []Request) {
				look := looping(m, 2*second, false)
				look.Listens = true
				return look, nil
			},
			watched: calmWatch, says: "stays, serves", missing: "app to keep running",
		},
		"a server that refuses for 5 s": {
			app: func(m moment) (Look, []Request) {
				if m.phase == disturbed || (m.phase == healed && m.age < m.healed+5*second) {
					return serving(), call(Refused)
				}
				return serving(), call(Served)
			},
			watched: calmWatch, says: "serves",
		},
		"a server that refuses every other request": {
			app: func(m moment) (Look, []Request) {
				if m.phase >= disturbed && m.every(2*tick) {
					return serving(), call(Refused)
				}
				return serving(), call(Served)
			},
			watched: calmWatch, says: "serves", missing: "app to serve as before",
		},
		"a server that has always done so": {
			app: func(m moment) (Look, []Request) {
				if m.every(2 * tick) {
					return serving(), call(Refused)
				}
				return serving(), call(Served)
			},
			watched: calmWatch, says: "serves",
		},
		"a consumer that is deaf": {
			app: func(m moment) (Look, []Request) {
				if m.phase == idle {
					return running(), poll(m.age == 0)
				}
				if m.phase == loaded {
					return running(), []Request{write, work}
				}
				look := running()
				look.Sleep = 8 * second // a timer of its runtime
				return look, []Request{write}
			},
			watched: calmWatch, says: "calls db", missing: "`SET` from app to db to succeed again",
		},
		"a relay that polls, but delivers no more": {
			app: func(m moment) (Look, []Request) {
				switch m.phase {
				case idle:
					return running(), poll(true)
				case loaded:
					return running(), append(poll(true), write, work)
				case disturbed:
					return running(), []Request{write, {From: "app", To: "db", Name: "SET", Answer: Refused}}
				}
				return running(), append(poll(true), write)
			},
			watched: calmWatch, says: "polls db", missing: "`SET` from app to db to succeed again",
		},
		"a poller that finds nothing new in the writes": {
			app: func(m moment) (Look, []Request) {
				if m.phase == loaded {
					return running(), append(poll(true), write, work)
				}
				return running(), append(poll(true), write)
			},
			watched: calmWatch, says: "polls db",
		},
		"a poller that crashes, and then blocks": {
			app: func(m moment) (Look, []Request) {
				if m.phase < healed || m.age < m.healed+second {
					return looping(m, time.Hour, false), poll(true)
				}
				return Look{Began: origin(m.healed + second), Runs: true, Failures: 1}, nil
			},
			watched: calmWatch, says: "polls db", missing: "app to poll db",
		},
		"a server that refuses only its writes": {
			app: func(m moment) (Look, []Request) {
				post := Request{From: "clients", To: "app", Name: "POST /", Answer: Served}
				if m.phase >= disturbed {
					post.Answer = Refused
				}
				if m.every(5 * tick) {
					return serving(), append(call(Served), post)
				}
				return serving(), call(Served)
			},
			watched: calmWatch, says: "serves", missing: "app to serve `POST /` again",
		},
		"a server that hangs until its callers give up": {
			app: func(m moment) (Look, []Request) {
				if m.phase < disturbed {
					return serving(), call(Served)
				}
				if m.phase == healed && (m.age-m.healed)%(4*second) == 3*second {
					return serving(), call(Refused)
				}
				return serving(), nil
			},
			watched: calmWatch, says: "serves", missing: "app to serve",
		},
		"a consumer whose load has ended": {
			app: func(m moment) (Look, []Request) {
				if m.phase == loaded {
					return running(), []Request{write, work}
				}
				return running(), poll(m.age == 0)
			},
			watched: calmWatch, says: "calls db",
		},
	} {
		first := simulate(c.role, nil, c.app)
		if first.watched < c.watched || first.watched > c.watched*3/2 {
			t.Errorf("%s: it was watched for %v, want %v", name, first.watched, c.watched)
		}
		second := simulate(c.role, first.record.Services, c.app)
		if second.watched > first.watched && !strings.HasSuffix(first.missing, unsure) {
			t.Errorf("%s: the second run watched it for %v", name, second.watched)
		}
		for _, got := range []outcome{first, second} {
			if says := got.record.Services["app"].String(); !strings.Contains(says, c.says) {
				t.Errorf("%s: it %s, want %q", name, says, c.says)
			}
			if !strings.Contains(got.missing, c.missing) || (c.missing == "" && got.missing != "") {
				t.Errorf("%s: %q is missing, want %q", name, got.missing, c.missing)
			}
		}
	}
}

func TestTracker_Work(t *testing.T) {
	tracker := NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil)
	step := func(what string, want bool, requests ...Request) {
		for _, r := range requests {
			tracker.Note(r)
		}
		if got, _ := tracker.Work(nil); got != want {
			t.Errorf("%s: work is %v", what, got)
		}
		tracker.BeginSkip()
	}
	idlePoll, check := poll(true)[0], Request{From: "clients", To: "db", Name: "GET"}
	tracker.Note(idlePoll)
	tracker.BeginLoad(1, Drivers, false)
	tracker.BeginChecks()
	step("polls and the check", false, idlePoll, check)
	step("the same again", false, idlePoll, check)
	step("a job", true, Request{From: "app", To: "db", Name: "SET"}, check)
	step("the next job", true, Request{From: "app", To: "db", Name: "SET", Writes: true}, check)
	check.Answer = Empty
	step("the check finds nothing", false, idlePoll, check)
	check.Answer = Served
	step("the check finds something", true, check)
}

func TestTracker_ACrashLoopNamesItsLastFailure(t *testing.T) {
	o := simulate(Role{}, nil, func(m moment) (Look, []Request) {
		look := looping(m, second, false)
		look.LastFailure = "exit status 1: no table"
		return look, poll(true)
	})
	if !strings.Contains(o.missing, "its last failure: exit status 1: no table") {
		t.Errorf("got %q", o.missing)
	}
}
