package steady

import (
	"strings"
	"testing"
)

func TestTracker_ASecondRunTellsALongJobFromAWorkerThatGivesUp(t *testing.T) {
	role := Role{EndWithin: 10 * second, MustStay: true}
	endingWhen := func(ends func(moment) bool) behaviour {
		var end int64
		return func(m moment) (Look, []Request) {
			if m.age == 0 {
				end = 0
			}
			if end == 0 && ends(m) {
				end = origin(m.age)
			}
			return Look{Began: origin(0), Runs: end == 0, Down: end != 0, Completed: end}, poll(end == 0)
		}
	}
	job := endingWhen(func(m moment) bool { return m.age >= 12*second })
	worker := endingWhen(func(m moment) bool { return m.phase == disturbed })
	for name, c := range map[string]struct {
		app   behaviour
		gives bool
	}{"job": {job, false}, "worker": {worker, true}} {
		first := simulate(role, nil, c.app).record
		if len(first.Left) != 1 || first.Left[0].Confirmed {
			t.Errorf("%s: the first run has %+v", name, first.Left)
		}
		later := simulate(role, State{}.With(first.Services), c.app).record
		if gives := len(later.Left) > 0; gives != c.gives || (gives && !later.Left[0].Confirmed) {
			t.Errorf("%s: the second run has %+v", name, later.Left)
		}
	}
}

func TestTracker_ASecondRunTellsABackfillFromAPollThatHangs(t *testing.T) {
	for name, c := range map[string]struct {
		polls func(moment) bool
		hangs bool
	}{
		"backfill": {func(m moment) bool { return m.age < 6*second }, false},
		"poll":     {func(m moment) bool { return m.phase < disturbed }, true},
	} {
		app := func(m moment) (Look, []Request) { return running(), poll(c.polls(m)) }
		first := simulate(Role{}, nil, app)
		later := simulate(Role{}, State{}.With(first.record.Services), app)
		if !strings.HasSuffix(first.missing, unsure) || strings.HasSuffix(later.missing, unsure) || (later.missing != "") != c.hangs {
			t.Errorf("%s: first %q is missing, and then %q", name, first.missing, later.missing)
		}
	}
}

func TestTracker_ASecondRunWaitsForALateFirstRequest(t *testing.T) {
	late := func(m moment) (Look, []Request) { return running(), poll(m.age >= 6*second) }
	first := simulate(Role{}, nil, late).record
	later := simulate(Role{}, State{}.With(first.Services), late).record
	if len(first.Early) != 1 || len(later.Early) != 0 {
		t.Errorf("the first fault was early for %v, and then for %v", first.Early, later.Early)
	}
}
