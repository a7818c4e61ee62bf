package app

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner/activity"
	"whitewater/internal/system"
)

// settingOf returns the setting of a run without a cluster, whose system has 10 s to recover.
func settingOf(sys *system.System) Setting {
	sys.Recovery = yamlfile.Duration(10 * time.Second)
	return Setting{Plan: &plan.Plan{}, Stage: &stage.Stage{System: sys, Log: slog.New(slog.DiscardHandler)}, Doing: &activity.Stack{}}
}

func TestSettling_CountsFromTheUseOrTheEndOfTheFaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sys := &system.System{}
		sys.Tests.Destructive = true
		var used time.Time
		s := &Settling{on: settingOf(sys), forgottenUse: func() time.Time { return used }}
		wantWait := func(when string, want time.Duration) {
			t.Helper()
			began := time.Now()
			if err := s.Await(t.Context()); err != nil || time.Since(began) != want {
				t.Errorf("%s: waited %v (%v), want %v", when, time.Since(began), err, want)
			}
		}
		s.NoteHealed()
		wantWait("without a forgotten connection", 0)

		used = time.Now()
		time.Sleep(time.Minute)
		s.NoteHealed()
		wantWait("after a use during the faults", 10*time.Second)

		used = time.Now()
		time.Sleep(4 * time.Second)
		s.BeginRound()
		s.NoteHealed()
		wantWait("after a use in the round before", 6*time.Second)
	})
}
