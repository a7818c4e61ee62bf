package campaign

import (
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/runfolder"
)

func TestStarts_FollowWhatTheFirstCosts(t *testing.T) {
	for name, c := range map[string]struct {
		length           time.Duration
		share            float64
		whenBusy, ifIdle int // further starts at once
	}{
		"quick":          {time.Second, 1, 3, 3},
		"slow, but idle": {time.Minute, 0.1, 3, 3},
		"half as costly": {time.Minute, 0.5, 0, 2},
		"costly":         {time.Minute, 0.9, 0, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			s := &starts{busy: func() time.Duration { return time.Duration(c.share * float64(time.Since(began))) }}
			first := s.take(false, false, time.Hour)
			if s.take(true, false, time.Hour) != nil {
				t.Errorf("%s: the first start is not alone", name)
			}
			time.Sleep(c.length)
			first.started()
			further := func(isIdle bool, left time.Duration) (n int) {
				for ; n < 3; n++ {
					next := s.take(isIdle, false, left)
					if next == nil {
						break
					}
					defer next.end()
				}
				return n
			}
			if busy, idle, late := further(false, time.Hour), further(true, time.Hour), further(true, c.length); busy != c.whenBusy || idle != c.ifIdle || late != busy {
				t.Errorf("%s: %d further starts when busy, %d when idle, and %d shortly before the end", name, busy, idle, late)
			}
		})
	}
}

func TestStarts_ALullCrowdsNoSuiteThatKeepsTheProcessorsBusy(t *testing.T) {
	for pass, want := range map[time.Duration]int{time.Second: 4, 20 * time.Second: 2} {
		s := &starts{cost: 50 * time.Second, share: 0.8, firstShare: 0.8}
		s.notePass(pass)
		for s.running < 4 && s.take(true, false, time.Hour) != nil {
			s.starting--
			s.running++
		}
		if s.running != want {
			t.Errorf("with a pass of %v, %d systems run, want %d", pass, s.running, want)
		}
	}
}

func TestStarts_ARunWithOneTestMakesNoOtherSeemCheap(t *testing.T) {
	s := &starts{cost: 50 * time.Second, share: 0.8, firstShare: 0.8}
	light := s.take(false, true, time.Hour)
	light.isLight = true
	light.started()
	if s.take(false, false, time.Hour) != nil {
		t.Errorf("a busy machine gets another start, which is said to take %v", s.cost)
	}
}

func TestRounds_CountOnlyIfAllChecksHaveRun(t *testing.T) {
	last := runfolder.Command{Name: "finally_x", Kind: runfolder.Finally}
	for round, want := range []bool{true, false} {
		commands := runfolder.Commands{Chosen: []runfolder.Command{last}, Executions: []runfolder.Execution{{Command: last, Round: round}}}
		if ChecksEachRound(commands) != want {
			t.Errorf("the check first runs in round %d", round)
		}
	}
}
