package attempts

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/onetest"
	"whitewater/pkg/harness/record"
)

const (
	callTime = 100 * time.Millisecond
	recovery = 20 * time.Second
	never    = time.Hour
)

// shop is a system and its suite on the clock of package synctest. A run of the suite orders, and then reads three times.
// With a jobTime, a job charges the order so long after it, and the suite fails unless that is done by its end.
type shop struct {
	jobTime   time.Duration
	retryTime time.Duration // after which a job repeats a charge that was lost
	ignores   bool          // the suite does not look at the charge
	downFor   time.Duration // how long the suite fails after a kill has ended

	attempts Attempts
	trap     trap.Trap
	life     context.Context // of the jobs

	mu        sync.Mutex
	began     time.Time
	events    []string
	open      map[string]*trap.Set // by the name of the step; nil: a fault at no request
	downUntil time.Time
	selection runfolder.Selection
}

// simulate calls a test when the suite has passed twice.
func (s *shop) simulate(t *testing.T, test func(*testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		s.life = t.Context()
		s.open = map[string]*trap.Set{}
		s.attempts = Attempts{Faults: s, Commands: s, Recovery: recovery, Recorder: NewRecorder(map[string]string{"api": "api", "pay": "pay"})}
		for range 2 {
			s.RunTest(t.Context(), "")
			time.Sleep(s.jobTime)
		}
		s.forget()
		test(t)
	})
}

// forget lets the list of events and their clock begin anew.
func (s *shop) forget() {
	s.began = time.Now()
	s.events = nil
}

func (s *shop) note(event string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.events = append(s.events, fmt.Sprintf("%.1f %s", time.Since(s.began).Seconds(), event))
}

func (s *shop) wantEvents(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(s.events, ", "); got != want {
		t.Errorf("\n got %s\nwant %s", got, want)
	}
}

// attempt makes one after the rest, and notes its outcome.
func (s *shop) attempt(ctx context.Context, st plan.Step) error {
	if err := s.attempts.Rest(ctx); err != nil {
		return err
	}
	s.attempts.Recorder.Seal()
	s.forget()
	outcome, err := s.attempts.Make(ctx, &st)
	s.note(string(outcome))
	return err
}

func (s *shop) RunTest(ctx context.Context, test string) runfolder.Execution {
	s.note(strings.TrimSpace("run " + test))
	s.attempts.Recorder.BeginSuite()
	var isCharged atomic.Bool
	isUp := true
	for n, name := range []string{"POST /orders", "GET /orders", "GET /orders", "GET /orders"} {
		_ = sleep.For(ctx, callTime)
		isUp = s.call(name) && isUp
		if n == 0 && isUp && s.jobTime > 0 {
			go s.charge(&isCharged)
		}
	}
	x := runfolder.Execution{Outcome: runfolder.Succeeded, Test: test, Seen: suite.Try{Legible: true}}
	missesCharge := s.jobTime > 0 && !s.ignores && !isCharged.Load()
	if !isUp || missesCharge {
		x.Outcome = runfolder.Failed
		x.Seen.Failures = []suite.Failure{{Test: "TestOrder", Assertion: "it is not charged"}}
	}
	s.attempts.Recorder.EndSuite(x.Outcome == runfolder.Succeeded, nil)
	return x
}

// answered returns a request that has just succeeded. Records have the real clock, so they take no time.
func answered(from, to, name string) request.Record {
	now := record.Monotonic()
	return request.Record{Kind: request.Kind{From: from, To: to, Protocol: "http", Name: name}, Sent: now, Ended: now, Outcome: request.OK}
}

func (s *shop) call(name string) (isUp bool) {
	s.mu.Lock()
	isUp = !time.Now().Before(s.downUntil)
	s.mu.Unlock()
	r := answered(network.Clients, "api", name)
	r.Call = r.Sent
	if !isUp {
		r.Outcome = request.Closed
	}
	s.attempts.Recorder.Observe(r)
	return isUp
}

func (s *shop) charge(isCharged *atomic.Bool) {
	for pause := s.jobTime; sleep.For(s.life, pause) == nil; pause = s.retryTime {
		r := answered("api", "pay", "POST /charges")
		k := s.trap.Offer(request.Moment{Kind: r.Kind, Sent: r.Sent})
		for k != nil && k.Ended() == 0 && s.life.Err() == nil { // it is held
			_ = sleep.For(s.life, time.Millisecond)
		}
		isLost := k != nil && k.Then == request.Lose
		if isLost {
			r.Outcome = request.Closed
		}
		s.attempts.Recorder.Observe(r)
		if !isLost {
			isCharged.Store(true)
			return
		}
	}
}

func (s *shop) Do(ctx context.Context, st *plan.Step, armed func(*trap.Set) <-chan struct{}) ([]check.Fault, error) {
	if armed != nil {
		r := requestOf(st)
		s.note("arm " + string(r.Then))
		set := s.trap.Arm([]trap.Rule{{From: []string{"api"}, To: []string{"pay"}, Name: r.Name, Then: r.Then}})
		defer set.Close()
		s.open[st.Name] = set
		return nil, awaitHit(ctx, set, armed(set))
	}
	healed, isHeal := st.Action.(*fault.Heal)
	if isHeal && s.open[string(*healed)] != nil {
		s.open[string(*healed)].End()
		return nil, nil
	}
	s.note(st.Name)
	s.mu.Lock()
	defer s.mu.Unlock()
	if isHeal {
		delete(s.open, string(*healed))
		s.downUntil = time.Now().Add(s.downFor)
		return nil, nil
	}
	s.open[st.Name] = nil
	s.downUntil = time.Now().Add(never)
	return []check.Fault{{Request: &request.Hit{}}}, nil
}

func awaitHit(ctx context.Context, set *trap.Set, over <-chan struct{}) error {
	for len(set.Strikes()) == 0 {
		select {
		case <-over:
			return ctx.Err()
		case <-time.After(time.Millisecond):
		}
	}
	return nil
}

func (s *shop) IsOpen(step string) bool {
	_, isOpen := s.open[step]
	return isOpen
}

func (s *shop) Stall(after *trap.Set, isOfJob bool) func() {
	end := s.trap.Stall(after, isOfJob)
	return func() {
		s.note("go on")
		end()
	}
}

func (s *shop) Pause()                      {}
func (s *shop) Drain(context.Context) error { return nil }
func (s *shop) FirstTries() []suite.Try     { return []suite.Try{{Legible: true}} }
func (s *shop) SuiteTime() time.Duration    { return 4 * callTime }
func (s *shop) HasPassedAlone(string) bool  { return true }

func (s *shop) NoteSelection(selection runfolder.Selection) { s.selection = selection }

func (s *shop) NoteAttempt(r attempt.Record) {
	if r.IsStuck {
		s.note("stuck")
	}
}

func (s *shop) Selector(context.Context) onetest.Selector {
	return onetest.Selector{Tests: []string{"TestOrder", "TestOther"}}
}

func (s *shop) CanSelect(ctx context.Context, test string) bool {
	return slices.Contains(s.Selector(ctx).Tests, test)
}
