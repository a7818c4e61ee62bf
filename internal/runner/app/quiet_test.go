package app

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// lastingPeriod is a quiet period that has been granted, and ends after a time.
type lastingPeriod time.Duration

func (lastingPeriod) Allow()                 {}
func (lastingPeriod) Asked() <-chan struct{} { return nil }

func (p lastingPeriod) Await(ctx context.Context) error { return sleep.For(ctx, time.Duration(p)) }

func TestQuiet_LeavesOutTheStepsOfAFaultThatItHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q Quiet
		q.Follow(settingOf(&system.System{}).Stage, lastingPeriod(time.Second), nil)
		q.lifted = []string{"cut"}
		q.skipping = true
		heal := new(fault.Heal("cut"))
		var done []string
		for _, st := range []plan.Step{
			{Name: "await 1", Action: &step.Await{}},
			{Name: "heal 1", Action: heal},
			{Name: "restart", Action: &step.Restart{}},
			{Name: "cut", Action: &fault.Partition{}},
			{Name: "await 2", Action: &step.Await{}},
			{Name: "heal 2", Action: heal},
		} {
			err := q.Step(t.Context(), &st, func(context.Context) error {
				done = append(done, st.Name)
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if want := []string{"cut", "await 2", "heal 2"}; !slices.Equal(done, want) {
			t.Errorf("carried out %q, want %q", done, want)
		}
		if q.Held() != 4*time.Second || !q.HasLifted() {
			t.Errorf("the timeline has stood still for %v, and a fault was ended early: %t", q.Held(), q.HasLifted())
		}
	})
}
