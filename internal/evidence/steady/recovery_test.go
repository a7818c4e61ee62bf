package steady

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// exporting serves reads all the time, and exports until the faults. After them, it gets exports at some ages, and refuses them.
func exporting(isCalled func(sinceHeal time.Duration) bool) behaviour {
	return func(m moment) (Look, []Request) {
		read := Request{From: "clients", To: "app", Name: "GET /"}
		export := Request{From: "clients", To: "app", Name: "POST /export"}
		if m.phase < healed {
			return serving(), []Request{read, export}
		}
		if !isCalled(m.age - m.healed) {
			return serving(), []Request{read}
		}
		export.Answer = Refused
		return serving(), []Request{read, export}
	}
}

func TestTracker_AKindMustBeRefusedAfterTheDeadline(t *testing.T) {
	inTime := exporting(func(since time.Duration) bool { return since < recoveryTime-2*second })
	if missing := simulate(Role{}, nil, inTime).missing; missing != "" {
		t.Errorf("refusals within the time for recovery: %q is missing", missing)
	}
	forGood := exporting(func(since time.Duration) bool { return since%(3*second) == tick })
	if missing := simulate(Role{}, nil, forGood).missing; !strings.Contains(missing, "POST /export") {
		t.Errorf("rare refusals that go on: %q is missing", missing)
	}
}

func TestTracker_ANewProcessMustServeEachKindAgain(t *testing.T) {
	app := func(m moment) (Look, []Request) {
		read := Request{From: "clients", To: "app", Name: "GET /"}
		write := Request{From: "clients", To: "app", Name: "POST /"}
		look := serving()
		if m.phase >= disturbed {
			look.Began = origin(m.healed - second)
		}
		if m.phase == healed && m.age > m.healed+second {
			look.Began = origin(m.healed + second)
			look.Failures = 1
			write.Answer = Refused
		}
		return look, []Request{read, read, read, read, read, write}
	}
	if missing := simulate(Role{}, nil, app).missing; !strings.Contains(missing, "app to serve `POST /` again") {
		t.Errorf("%q is missing", missing)
	}
}

func TestTracker_ARequestThatWasGivenUpCountsOnce(t *testing.T) {
	tracker := NewTracker(map[string]Role{"app": {Service: "app"}}, nil)
	look := serving()
	look.Node = "app"
	tracker.See(origin(0), []Look{look})
	tracker.BeginLoad(origin(second), Drivers, false)
	tracker.Note(Request{From: "clients", To: "app", Name: "GET /", Ended: origin(2 * second)})
	tracker.EndFaults(origin(5*second), origin(5*second))
	timedOut := Request{From: "clients", To: "app", Name: "GET /", Answer: Refused, Took: second, Ended: origin(6 * second)}
	tracker.NoteGivenUp(timedOut)
	tracker.Note(timedOut)
	if lacks := tracker.Missing(origin(8*second), 0, Drivers); slices.ContainsFunc(lacks, func(l Lack) bool { return l.Text != "" }) {
		t.Errorf("one timeout gives %+v", lacks)
	}
}
