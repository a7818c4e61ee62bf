package attempts

import (
	"context"
	"errors"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

const quickJob = 30 * time.Millisecond

func kill() plan.Step { return plan.Step{Name: "kill", Action: &fault.Kill{}} }

func atRequest(name string, then request.Action) plan.Step {
	return plan.Step{Name: string(then), Action: &fault.Request{Name: name, Then: then}}
}

func TestRest_WaitsOnlyOnceAndOnlyForJobs(t *testing.T) {
	for jobTime, want := range map[time.Duration]time.Duration{0: 0, quickJob: usualTail} {
		s := &shop{jobTime: jobTime}
		s.simulate(t, func(t *testing.T) {
			err := errors.Join(s.attempts.Rest(t.Context()), s.attempts.Rest(t.Context()))
			if got := time.Since(s.began); err != nil || got != want {
				t.Errorf("with jobs of %v: it took %v, want %v: %v", jobTime, got, want, err)
			}
		})
	}
}

// Each event has its time in seconds. A wait may end a tenth later than its cause.
func TestMake_Waits(t *testing.T) {
	lostCharge := atRequest("POST /charges", request.Lose)
	noRequest := atRequest("POST /refunds", request.Lose)
	noRequest.Within = yamlfile.Duration(3 * time.Second)
	alone := kill()
	alone.Test = "TestOrder"
	for name, c := range map[string]struct {
		shop *shop
		step plan.Step
		want string
	}{
		"a kill comes in the middle of the suite, and lasts for half a second": {
			&shop{}, kill(), "0.0 run, 0.2 kill, 0.7 kill-end, 0.7 run, 1.1 reported",
		},
		"a stop comes before the suite": {
			&shop{}, plan.Step{Name: "stop", Action: &fault.Stop{}}, "0.0 stop, 0.5 stop-end, 0.5 run, 0.9 unnoticed",
		},
		"a connection first gets time to be idle": {
			&shop{}, atRequest("", request.Forget), "1.2 forget, 1.7 forget-end, 1.7 run, 2.1 unnoticed",
		},
		"the suite is repeated with growing pauses until it passes": {
			&shop{downFor: 800 * time.Millisecond}, kill(), "0.0 run, 0.2 kill, 0.7 kill-end, 0.7 run, 1.6 run, 2.0 reported",
		},
		"it is given up after three runs": {
			&shop{downFor: never}, kill(),
			"0.0 run, 0.2 kill, 0.7 kill-end, 0.7 run, 1.6 run, 3.0 run, 3.4 stuck, 3.4 reported",
		},
		"a request is awaited for the time of its step": {
			&shop{}, noRequest, "0.0 arm lose, 0.0 run, 3.4 missed",
		},
		"a job that comes after the suite can still be hit": {
			&shop{jobTime: 900 * time.Millisecond, retryTime: time.Second, ignores: true}, lostCharge, "0.0 arm lose, 0.0 run, 2.0 unnoticed",
		},
		"a job that a test has missed is awaited until it is done": {
			&shop{jobTime: quickJob, retryTime: 10 * time.Second}, lostCharge,
			"0.0 arm lose, 0.0 run, 10.8 run, 11.2 arm hold, 11.2 run, 11.6 go on, 11.6 run, 12.0 late",
		},
		"it is lost after the whole time for recovery": {
			&shop{jobTime: quickJob, retryTime: never}, lostCharge,
			"0.0 arm lose, 0.0 run, 20.7 run, 21.1 arm hold, 21.1 run, 21.5 go on, 21.5 run, 21.9 lost",
		},
		"a job that no test misses gets less time": {
			&shop{jobTime: quickJob, retryTime: never, ignores: true}, lostCharge, "0.0 arm lose, 0.0 run, 9.0 unnoticed",
		},
		"a single test first runs without the fault": {
			&shop{}, alone,
			"0.0 run TestOrder, 0.4 run TestOrder, 0.6 kill, 1.1 kill-end, 1.1 run TestOrder, 1.5 reported",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.shop.simulate(t, func(t *testing.T) {
				if err := c.shop.attempt(t.Context(), c.step); err != nil {
					t.Fatal(err)
				}
				c.shop.wantEvents(t, c.want)
			})
		})
	}
}

func TestMake_EndsWithItsContext(t *testing.T) {
	s := &shop{jobTime: quickJob, retryTime: never}
	s.simulate(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), usualTail+5*time.Second)
		defer cancel()
		if err := s.attempt(ctx, atRequest("POST /charges", request.Lose)); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("it gave %v", err)
		}
		s.wantEvents(t, "0.0 arm lose, 0.0 run, 5.0 undecided")
	})
}

func TestRunEachTest_LetsTheJobsOfEachTestEnd(t *testing.T) {
	s := &shop{jobTime: 600 * time.Millisecond, ignores: true}
	s.simulate(t, func(t *testing.T) {
		err := s.attempts.Rest(t.Context())
		s.forget()
		if err := errors.Join(err, s.attempts.RunEachTest(t.Context())); err != nil || len(s.selection.Tests) != 2 {
			t.Errorf("%+v: %v", s.selection, err)
		}
		s.wantEvents(t, "0.0 run TestOrder, 0.7 run TestOther")
	})
}
