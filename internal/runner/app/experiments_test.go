package app

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
	"whitewater/internal/system"
)

// scriptedSuite takes 6 s, unless it is long. If it leaves data behind, it fails after it has been killed once.
type scriptedSuite struct {
	isLong     bool
	leavesData bool
	wasKilled  bool
	doing      *activity.Stack
	told       []string
}

func (s *scriptedSuite) SuiteTime() time.Duration {
	if s.isLong {
		return time.Minute
	}
	return 6 * time.Second
}

func (s *scriptedSuite) SuiteSize() suite.Size { return suite.Size{Time: s.SuiteTime()} }
func (*scriptedSuite) FirstTries() []suite.Try { return make([]suite.Try, 2) }
func (*scriptedSuite) Served() int             { return 0 }

func (s *scriptedSuite) ExperimentWithSuite(ctx context.Context) (runfolder.Execution, []suite.Write) {
	s.told = append(s.told, s.doing.Current())
	if sleep.For(ctx, s.SuiteTime()) != nil {
		s.wasKilled = true
		return runfolder.Execution{Outcome: runfolder.Killed}, nil
	}
	if s.leavesData && s.wasKilled {
		return runfolder.Execution{Outcome: runfolder.Failed, Seen: suite.Try{Failures: []suite.Failure{{Test: "signup"}}}}, nil
	}
	return runfolder.Execution{Outcome: runfolder.Succeeded}, nil
}

func experimentsWith(s *scriptedSuite) *experiments {
	on := settingOf(&system.System{})
	s.doing = on.Doing
	return &experiments{on: on, StudyOptions: StudyOptions{Suite: s, EndFaults: func(context.Context) error { return nil }}}
}

func TestStudy_FindsASuiteThatTripsOverItsLeftovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := experimentsWith(&scriptedSuite{leavesData: true})
		got := Study(t.Context(), e.on, e.StudyOptions)
		if len(got.Calm) != leastCalmTries || !got.Stuck || len(got.Tripped) != suite.DecidingFailures || got.Patience != 6*time.Second {
			t.Errorf("got %+v", got)
		}
	})
}

func TestStudy_TellsEachExperiment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &scriptedSuite{}
		e := experimentsWith(s)
		e.tryCalm(t.Context())
		if err := e.tryLeftovers(t.Context()); err != nil || e.study.Stuck || len(e.study.Tripped) > 0 {
			t.Errorf("a clean suite has the study %+v (%v)", e.study, err)
		}
		for _, want := range []string{
			"calibration of the suite: pass 3 of at least 5 without faults, about 6 s",
			"calibration of the suite: kill 5 of 5, and a pass after it, about 12 s",
		} {
			if !slices.Contains(s.told, want) {
				t.Errorf("%q is not in %q", want, s.told)
			}
		}
		if left := s.doing.Current(); left != "" {
			t.Errorf("%q stays after the end", left)
		}
	})
}

func TestStudy_OfALongSuiteSharesPasses(t *testing.T) {
	for _, leavesData := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			e := experimentsWith(&scriptedSuite{isLong: true, leavesData: leavesData})
			e.isLong = true
			began := time.Now()
			e.tryCalm(t.Context())
			err := e.tryLeftovers(t.Context())
			if err != nil || len(e.study.Calm) != leastLongCalmTries || e.study.Stuck != leavesData {
				t.Errorf("got %+v (%v)", e.study, err)
			}
			if took := time.Since(began); !leavesData && took > 4*time.Minute {
				t.Errorf("it took %v", took)
			}
		})
	}
}

func TestStudy_InARowKeepsNoTryOfABrokenSystem(t *testing.T) {
	for isBroken, want := range map[bool]int{false: 3, true: 1} {
		synctest.Test(t, func(t *testing.T) {
			e := experimentsWith(&scriptedSuite{isLong: true, leavesData: isBroken, wasKilled: true})
			e.Requests = noRequests{}
			err := e.tryInARow(t.Context(), slices.Repeat([]outage{{tries: &e.study.Away}}, 9), 3*time.Minute)
			if len(e.study.Away) != want || errors.Is(err, errNoPass) != isBroken {
				t.Errorf("broken %v: %d tries (%v)", isBroken, len(e.study.Away), err)
			}
		})
	}
}

type noRequests struct{ Requests }

func (noRequests) OfClients(int64) []request.Record { return nil }
