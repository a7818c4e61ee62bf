package steady

import (
	"testing"
	"time"
)

func TestBeginRound_DemandsThePollsAgain(t *testing.T) {
	tracker := NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil)
	age := time.Duration(0)
	pass := func(length time.Duration, polls bool) (lacks []Lack) {
		for end := age + length; age < end; age += tick {
			for _, r := range poll(polls) {
				r.Ended = origin(age)
				tracker.Note(r)
			}
			tracker.See(origin(age), []Look{{Node: "app", Began: origin(0), Runs: true}, {Node: "db", Began: origin(0), Runs: true, Listens: true}})
		}
		return tracker.Missing(origin(age), 0, Ended)
	}
	pass(5*second, true)
	tracker.BeginLoad(origin(age), Drivers, false)
	tracker.BeginFaults(origin(age))
	for _, polls := range []bool{true, false} {
		pass(second, polls)
		tracker.EndFaults(origin(age), origin(age))
		if lacks := pass(5*second, polls); (len(lacks) == 0) != polls {
			t.Errorf("the worker polls: %v, and this is missing: %v", polls, lacks)
		}
		tracker.BeginRound(origin(age))
	}
}

func TestNoteFault_BlamesNoFaultForAPollThatHadStopped(t *testing.T) {
	for _, stopsEarly := range []bool{true, false} {
		tracker := NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil)
		age := time.Duration(0)
		pass := func(length time.Duration, polls bool) {
			for end := age + length; age < end; age += tick {
				for _, r := range poll(polls) {
					r.Ended = origin(age)
					tracker.Note(r)
				}
				tracker.See(origin(age), []Look{{Node: "app", Began: origin(0), Runs: true}, {Node: "db", Began: origin(0), Runs: true, Listens: true}})
			}
		}
		pass(5*second, true)
		tracker.BeginLoad(origin(age), Drivers, false)
		tracker.EndFaults(origin(age), origin(age))
		pass(second, true)
		tracker.BeginRound(origin(age))
		pass(5*second, !stopsEarly)
		tracker.NoteFault(origin(age))
		tracker.Note(Request{From: "app", To: "db", Name: "SET", Answer: Refused, Ended: origin(age)})
		tracker.EndFaults(origin(age), origin(age))
		pass(5*second, false)
		lacks := tracker.Missing(origin(age), 0, Ended)
		if len(lacks) == 0 || lacks[0].Unsure != stopsEarly {
			t.Errorf("the poll has stopped before the fault: %v, and this is missing: %+v", stopsEarly, lacks)
		}
	}
}

func TestMissing_APollThatEndsAsAFaultBeginsMayHaveFinished(t *testing.T) {
	for failed, isUnsure := range map[string]bool{"connect": true, "GET /backfill": false} {
		tracker := NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil)
		age := time.Duration(0)
		pass := func(length time.Duration, names ...string) {
			for end := age + length; age < end; age += tick {
				for _, name := range names {
					tracker.Note(Request{From: "app", To: "db", Name: name, Ended: origin(age)})
				}
				tracker.See(origin(age), []Look{{Node: "app", Began: origin(0), Runs: true}, {Node: "db", Began: origin(0), Runs: true, Listens: true}})
			}
		}
		pass(5*second, "GET /jobs", "GET /backfill")
		tracker.BeginLoad(origin(age), Drivers, false)
		tracker.BeginFaults(origin(age))
		tracker.Note(Request{From: "app", To: "db", Name: failed, Answer: Refused, Ended: origin(age)})
		tracker.EndFaults(origin(age), origin(age))
		pass(5*second, "GET /jobs")
		if lacks := tracker.Missing(origin(age), 0, Ended); len(lacks) != 1 || lacks[0].Unsure != isUnsure {
			t.Errorf("after a failure of %s, this is missing: %+v", failed, lacks)
		}
	}
}
